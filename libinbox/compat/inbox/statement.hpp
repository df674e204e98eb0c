#pragma once

/// @file
/// @deprecated Include "inbox/statements/statement.hpp".

#include "inbox/statements/statement.hpp"
#include "inbox/table/deprecated.hpp"
