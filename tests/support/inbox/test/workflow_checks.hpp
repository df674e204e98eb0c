#pragma once

// What the suites of workflows share. Included after CAF_SUITE.

#include "inbox/test/workflow_fixture.hpp"

namespace inbox::test::workflow_checks {

using text = std::string;
using shop = workflow_shop;

inline void check_has(const text& whole, std::string_view part) {
  if (whole.find(part) == text::npos)
    CAF_ERROR('"' << whole << "\" lacks \"" << part << '"');
  else
    CAF_CHECK(!whole.empty());
}

inline void redrive(shop& at, const value& id) {
  CAF_CHECK_EQUAL(unbox(at.operators.redrive(at.queue, {.ids = {id}})).rows,
                  1U);
}

inline signal_result send(shop& at, const value& id, text name, int data = 0) {
  return unbox(send_signal(at.operators, at.jobs, id, std::move(name), data));
}

/// Creates the table `flows`, which deletes finished jobs.
inline subscription create_deleting_queue(shop& at) {
  auto spec = standard_spec(unbox(table_name::parse(at.name_of("flows"))));
  spec.status_values = {};
  spec.attempts_from = 1;
  std::erase_if(spec.columns, [](const table_column& column) {
    using enum column_role;
    return column.role != id && column.role != payload
           && column.role != retry_after && column.role != locked_until
           && column.role != run_id && column.role != attempt
           && column.role != parent;
  });
  subscription flows{.name = "flows",
                     .description = unbox(table::make(spec)),
                     .settings = {.poll_interval = 50ms}};
  unbox(at.operators.create_tables(flows));
  return flows;
}

inline std::int64_t count_rows(shop& at, const text& table) {
  return at.db->count("SELECT count(*) FROM " + table);
}

/// Waits for the next extension of a running job's lease.
inline bool is_extended(const shop& at, const value& id) {
  const auto before = at.column(id, "locked_until");
  return eventually([&] { return at.column(id, "locked_until") != before; });
}

/// What `doctor` reports about waits.
inline text stuck_waits(admin& operators, const subscription& queue) {
  text all;
  for (const auto& found : unbox(operators.doctor(queue)))
    all += found.check == "waits" ? found.text : "";
  return all;
}

/// Ends when its owner does, so that handlers may use the test's variables.
struct stops_first {
  shop& at;
  ~stops_first() { at.server.reset(); }
};

} // namespace inbox::test::workflow_checks
