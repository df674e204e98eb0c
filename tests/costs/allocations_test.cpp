#define CAF_SUITE allocations
#include "allocation_hook.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr int warm_up = 2000;
constexpr int prefetch = 100;

/// A busy machine makes more and smaller claims of leases. Each one beyond the
/// fewest that would do costs this much, which says nothing of a row.
double of_extra_claims(const stand& s, std::uint64_t claims, int rows) {
  const auto extra = static_cast<double>(claims) - double(rows) / prefetch;
  return s.is_lease() ? extra * (s.is_mariadb() ? 200 : 70) : 0;
}

/// Allocations a row from its claim to its settlement, by a queue that has
/// been running. The rows are there at once, as in a drain.
double per_row(stand& s, subscription queue, handler with) {
  auto& served = s.serve(std::move(queue), std::move(with));
  const auto drain = [&](int rows) {
    s.add_many(rows);
    INBOX_UNTIL(s, s.count() == 0);
  };
  drain(warm_up);
  const int rows = s.is_lease() ? 20000 : s.is_advisory() ? 1000 : 4000;
  const auto before = allocations_elsewhere();
  const auto claims_before = s.figures(served).claims;
  drain(rows);
  const auto made = static_cast<double>(allocations_elsewhere() - before);
  const auto claims = s.figures(served).claims - claims_before;
  const auto found = (made - of_extra_claims(s, claims, rows)) / rows;
  s.stop(served);
  CAF_MESSAGE("allocations a row: " << found);
  return found;
}

subscription queue_of(const stand& s) {
  subscription_settings how{.workers = 4, .poll_interval = 10ms};
  if (s.is_lease())
    how.prefetch = prefetch;
  return s.queue(how);
}

/// Allocations within the calls of a handler for a hundred rows. Nothing else
/// differs between two handlers, and no chance moves this count.
std::uint64_t in_calls_of(const handler& counted, cell where) {
  std::atomic<std::uint64_t> made{0};
  stand s{where};
  for (int i = 0; i < 100; ++i)
    s.add({.payload = std::string(100, 'x')}); // a copy has to allocate
  s.serve(queue_of(s), handler{[&](const delivery& row, context& about) {
            const auto before = allocations_here();
            auto answer = counted(row, about);
            made += allocations_here() - before;
            return answer;
          }});
  INBOX_UNTIL(s, s.count() == 0);
  return made;
}

/// Of the payload's octets.
handler octets() {
  return adapt([](std::span<const std::byte>) { return ack(); });
}

/// The same queue with ids too long to be kept in place.
subscription with_text_ids(stand& s) {
  s.db().run("ALTER TABLE jobs RENAME TO numbers");
  const bool postgres = s.is_postgres();
  s.db().run(
    "CREATE TABLE jobs (id text PRIMARY KEY DEFAULT "
    + std::string{postgres ? "repeat(md5(random()::text), 2)"
                           : "(hex(randomblob(32)))"}
    + ", name text, attempt integer DEFAULT 1, locked_until "
    + (postgres ? "timestamptz, payload bytea)" : "text, payload blob)"));
  s.db().run("CREATE INDEX words ON jobs (name, id)");
  auto queue = queue_of(s);
  table_spec spec;
  spec.schema = queue.description.name().schema();
  spec.name = "jobs";
  for (const auto& c : queue.description.columns())
    if (c.role != column_role::retry_after)
      spec.columns.push_back(c);
  spec.columns.front().type = column_type::text;
  queue.description = unbox(table::make(std::move(spec)));
  return queue;
}

/// mysql-connector-c++ copies each value it is given and each one it gives
/// back, and a transaction of a row is six statements of it.
double most(stand& s) {
  const auto where = s.where();
  // Four trips a row, and a look more where others got there first; each look
  // reads eight candidates more than it takes.
  if (is_advisory(where))
    return is_mariadb(where) ? 300 : 80;
  if (is_mariadb(where) && !is_lease(where))
    return 80;
  if (is_mariadb(where))
    return 11;
  return is_lease(where) ? 2 : 12;
}

} // namespace

CONFORMANCE("costs", "a row costs few allocations") {
  stand s{where};
  CAF_CHECK(per_row(s, queue_of(s), octets()) <= most(s));
}

CONFORMANCE("C-330", "a handler of the row costs no more than one of octets") {
  CAF_CHECK_EQUAL(in_calls_of(octets(), where), 0u);
  CAF_CHECK_EQUAL(in_calls_of(adapt([](const row&) {}), where), 0u);
}

CONFORMANCE("C-331", "a text id costs one allocation more than a number") {
  stand numbers{where};
  const auto of_numbers = per_row(numbers, queue_of(numbers), octets());
  stand words{where};
  const auto of_words = per_row(words, with_text_ids(words), octets());
  CAF_CHECK(of_words <= of_numbers + 1.2);
}

CAF_TEST(a message that no outbox tracks costs nothing) {
  int sent = 0;
  // Without a database, so that any call of one would fail.
  outbox box;
  table_spec spec;
  spec.name = "outbox";
  spec.columns = {{"id", column_role::id}};
  box.track("orders", unbox(table::make(std::move(spec))));
  const auto out = box.wrap(publisher{[&sent](const outgoing&) {
    ++sent;
    return expected<void>{};
  }});
  const outgoing message{"a name that is too long to be kept in place", "x"};
  const auto before = allocations_here();
  for (int i = 0; i < 1000; ++i)
    CAF_REQUIRE(out(message).has_value());
  CAF_CHECK_EQUAL(allocations_here() - before, 0u);
  CAF_CHECK_EQUAL(sent, 1000);
}
