#pragma once

// What the checks of all examples share.

#include <iostream>
#include <stdexcept>

#include "inbox/inbox.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/testing/test_service.hpp"

inline void check(bool holds, const std::string& expectation) {
  if (!holds)
    throw std::runtime_error{"expected: " + expectation};
}

/// A migrated database, with a service that has not started.
struct fixture {
  fixture() { inbox::or_exit(inbox::migrate(database.pool())); }

  /// The job's stored result, or an empty string.
  template <class Job>
  std::string result(const inbox::job_queue<Job>& queue, const inbox::value& id) {
    return inbox::or_exit(admin.result(*queue.to_subscription(), id)).result.value_or("");
  }

  inbox::testing::temporary_sqlite database;
  SQLite::Database connection{database.path(), SQLite::OPEN_READWRITE, 30'000};
  inbox::admin admin{database.pool()};
  inbox::testing::test_service service{database.pool()};
};

// Each throws or exits if one of its examples does not do what the manual says.
namespace actor_examples { void run(); }
namespace description_examples { void run(); }
namespace handler_examples { void run(); }
namespace monitor_example { void run(); }
namespace node_examples { void run(); }
namespace workflow_examples { void run(); }
