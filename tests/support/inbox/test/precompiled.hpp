#pragma once

// What every test reads, compiled once for all of them.

#include "inbox/actors/service.hpp"
#include "inbox/json.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/test/dsl.hpp"
#include "inbox/test/unit.hpp"
#include "inbox/values/detail/json_instances.hpp"

#undef CAF_SUITE // each test names its own
