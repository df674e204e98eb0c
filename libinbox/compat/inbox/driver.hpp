#pragma once

/// @file
/// @deprecated Include "inbox/statements/driver.hpp".

#include "inbox/statements/driver.hpp"
