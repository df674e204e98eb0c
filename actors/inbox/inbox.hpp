#pragma once

// All that a service needs beside its database's own headers: tables described
// by structs, handlers, and the service that runs them. JSON: "inbox/json.hpp".
// Typed jobs in the standard table: "inbox/DATABASE/jobs.hpp".

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/describe.hpp"
#include "inbox/handler.hpp"
#include "inbox/version.hpp"
