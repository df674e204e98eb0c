#pragma once

/// @file
/// @deprecated Include "inbox/json.hpp".

#include "inbox/json.hpp"
