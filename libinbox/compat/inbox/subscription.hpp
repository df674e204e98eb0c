#pragma once

/// @file
/// @deprecated Include "inbox/table/subscription.hpp".

#include "inbox/table/subscription.hpp"
