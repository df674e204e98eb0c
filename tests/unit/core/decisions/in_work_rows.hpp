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

} // namespace inbox::test
