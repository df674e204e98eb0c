#pragma once

/// @file
/// @deprecated Include "inbox/table/placeholder.hpp".

#include "inbox/table/deprecated.hpp"
#include "inbox/table/placeholder.hpp"
