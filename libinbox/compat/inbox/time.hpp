#pragma once

/// @file
/// @deprecated Include "inbox/values/time.hpp".

#include "inbox/values/time.hpp"
