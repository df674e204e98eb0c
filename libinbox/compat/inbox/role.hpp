#pragma once

/// @file
/// @deprecated Include "inbox/table/role.hpp".

#include "inbox/table/deprecated.hpp"
#include "inbox/table/role.hpp"
