#pragma once

/// @file
/// @deprecated Include "inbox/statements/dialect.hpp".

#include "inbox/statements/dialect.hpp"
