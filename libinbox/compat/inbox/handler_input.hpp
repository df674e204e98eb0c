#pragma once

/// @file
/// @deprecated Include "inbox/delivery/handler_input.hpp" and "inbox/json.hpp".

#include "inbox/delivery/delivery.hpp"
#include "inbox/delivery/handler_input.hpp"
#include "inbox/json.hpp"
