#pragma once

/// @file
/// @deprecated Include "inbox/delivery/delivery.hpp".

#include "inbox/delivery/delivery.hpp"
