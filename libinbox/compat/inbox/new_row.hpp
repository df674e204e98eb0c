#pragma once

/// @file
/// @deprecated Include "inbox/table/new_row.hpp".

#include "inbox/table/new_row.hpp"
