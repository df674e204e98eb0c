#pragma once

/// @file
/// @deprecated Include "inbox/values/log.hpp".

#include "inbox/values/log.hpp"
