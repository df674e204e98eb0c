#pragma once

/// @file
/// @deprecated Include "inbox/table/column_type.hpp".

#include "inbox/table/column_type.hpp"
#include "inbox/table/deprecated.hpp"
