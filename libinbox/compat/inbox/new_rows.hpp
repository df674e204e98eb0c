#pragma once

/// @file
/// @deprecated Include "inbox/table/new_rows.hpp".

#include "inbox/table/new_rows.hpp"
