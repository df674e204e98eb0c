#pragma once

/// @file
/// @deprecated Include "inbox/statements/statement_set.hpp".

#include "inbox/statements/statement_set.hpp"
