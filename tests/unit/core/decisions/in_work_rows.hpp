#pragma once

// Rows for the tests of `in_work`: of a queue that gives up at the fifth
// attempt.

#include "inbox/decisions/in_work.hpp"
#include "inbox/test/deliveries.hpp"
#include "start_instant.hpp"

namespace inbox::test {

inline shared_statements capped_at_five() {
  return jobs({{column_role::id, column_type::integer},
               {column_role::group, column_type::text},
               {column_role::partition_key, column_type::text},
               {column_role::attempt, column_type::integer},
               {column_role::locked_until, column_type::time}},
              [](subscription_settings& s) {
                s.max_attempts = 5;
                s.dead_letter = "dead";
              });
}

inline shared_delivery row_of(delivery_number number, std::int64_t id,
                              int attempt = 1, const value& key = {}) {
  static const auto of = capped_at_five();
  return std::make_shared<const delivery>(
    deliver(of, {id, "emails", key, attempt, {}}, time_point{30s}, number));
}

struct crashed_row {
  std::int64_t id = 1;
  int attempt = 1;
  std::uint32_t limit = 25;
  value history{};
};

/// A job of a queue with 16 workers, in a table that has a history.
inline shared_delivery crashed_job(delivery_number number,
                                   const crashed_row& row) {
  const auto of = jobs({{column_role::id, column_type::integer},
                        {column_role::attempt, column_type::integer},
                        {column_role::locked_until, column_type::time},
                        {column_role::history, column_type::text}},
                       [&row](subscription_settings& settings) {
                         settings.workers = settings.prefetch = 16;
                         settings.lease = 30s;
                         settings.max_attempts = row.limit;
                       });
  return std::make_shared<const delivery>(deliver(
    of, {row.id, row.attempt, {}, row.history}, time_point{30s}, number));
}

} // namespace inbox::test
