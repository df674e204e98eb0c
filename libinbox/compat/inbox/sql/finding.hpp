#pragma once

/// @file
/// @deprecated Include "inbox/statements/finding.hpp".

#include "inbox/statements/finding.hpp"
