#pragma once

// What many tests read, compiled once for all of them.

#include <format>
#include <fstream>
#include <future>
#include <random>
#include <shared_mutex>

#include "inbox/actors/caf.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/admin.hpp"
#include "inbox/describe.hpp"
#include "inbox/durable.hpp"
#include "inbox/handler.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/json.hpp"
#include "inbox/settings.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/test/dsl.hpp"
#include "inbox/test/unit.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/values/detail/json_instances.hpp"
#include "inbox/workflow.hpp"

#undef CAF_SUITE // each test names its own
