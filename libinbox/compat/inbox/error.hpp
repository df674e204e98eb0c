#pragma once

/// @file
/// @deprecated Include "inbox/values/error.hpp".

#include "inbox/values/error.hpp"
