// Limits take at most a quarter of Postgres's lock table. These tests use up
// that share, so no other suite may run beside them.
#define CAF_SUITE conformance_lock_share
#include "inbox/test/conformance.hpp"

#include "inbox/postgres/pool.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct lock_holder {
  lock_holder(const pool& source, std::int64_t first_number)
    : locks{unbox(unbox(source.to)->locks())}, first{first_number} {
    unbox(locks->open());
  }

  /// @returns the error that ended it before `most` locks, if any.
  std::string lock_up_to(std::int64_t most) {
    for (; held < most; ++held)
      if (const auto taken = locks->lock_one(std::array{first + held}); !taken)
        return taken.error().message();
    return {};
  }

  void unlock_all() {
    while (held > 0)
      unbox(locks->unlock(first + --held));
  }

  std::unique_ptr<number_locks> locks;
  std::int64_t first;
  std::int64_t held = 0;
};

std::int64_t advisory_locks(stand& s) {
  return s.db().count(
    "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'");
}

} // namespace

CAF_TEST(connections to all databases share a quarter of the lock table) {
  stand s{cell::postgres_lease};
  const auto quarter = s.db().count(
    "SELECT current_setting('max_connections')::int * "
    "current_setting('max_locks_per_transaction')::int / 4");
  lock_holder first{s.make_pool(), 1'000'000};
  lock_holder second{s.make_pool(), 2'000'000};
  lock_holder elsewhere{postgres::pool(s.address() + "&dbname=postgres"), 1};
  for (auto* holder : {&first, &second, &elsewhere}) {
    CAF_CHECK(holder->lock_up_to(quarter).find("max_locks_per_transaction")
              != std::string::npos);
    CAF_CHECK_GREATER(holder->held, 0);
    CAF_REQUIRE(advisory_locks(s) <= quarter);
  }
  CAF_CHECK_GREATER(first.held, quarter / 2);
  first.unlock_all();
  INBOX_UNTIL(s, elsewhere.lock_up_to(quarter / 3).empty());
  first.lock_up_to(quarter);
  CAF_CHECK_LESS_OR_EQUAL(advisory_locks(s), quarter);
}

CAF_TEST(steady traffic keeps its reservations) {
  stand s{cell::postgres_lease};
  INBOX_UNTIL(s, advisory_locks(s) == 0);
  lock_holder holder{s.make_pool(), 1'000'000};
  CAF_CHECK_EQUAL(holder.lock_up_to(100), "");
  const auto reservations = advisory_locks(s) - 100;
  holder.unlock_all();
  CAF_CHECK_GREATER(reservations, 0);
  CAF_CHECK_EQUAL(advisory_locks(s), reservations);
}
