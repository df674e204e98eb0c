#pragma once

/// @file
/// @deprecated Include "inbox/describe/custom.hpp".

#include "inbox/describe/custom.hpp"
