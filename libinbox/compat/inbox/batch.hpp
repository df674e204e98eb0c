#pragma once

/// @file
/// @deprecated Include "inbox/delivery/batch.hpp".

#include "inbox/delivery/batch.hpp"
#include "inbox/delivery/delivery.hpp"
