#pragma once

/// @file
/// @deprecated Include "inbox/values/value.hpp".

#include "inbox/values/value.hpp"
