#pragma once

/// @file
/// @deprecated Include "inbox/delivery/handler_adapt.hpp" and "inbox/json.hpp".

#include "inbox/delivery/delivery.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/json.hpp"
