#pragma once

/// @file
/// @deprecated Include "inbox/values/outcome.hpp".

#include "inbox/values/outcome.hpp"
