#pragma once

/// @file
/// @deprecated Include "inbox/values/headers.hpp".

#include "inbox/values/headers.hpp"
