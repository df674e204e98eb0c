#pragma once

// Headers that "inbox/actors/service.hpp" was released with and no longer needs
// itself. nlohmann_json takes longer to compile than the rest of a service, so
// "inbox/inbox.hpp" and this project define INBOX_EXPLICIT_INCLUDES.

#ifndef INBOX_EXPLICIT_INCLUDES
#include "inbox/delivery/delivery.hpp"
#include "inbox/json.hpp"
#endif
