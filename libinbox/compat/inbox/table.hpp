#pragma once

/// @file
/// @deprecated Include "inbox/table/table.hpp".

#include "inbox/table/table.hpp"
