// A lock on the whole job table that lasts longer than a lease, as an index
// build or a dump takes it.
#define CAF_SUITE locked_table
#include "trouble.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Half of the jobs end under the lock, and the others after it. Two more
/// services wait for work.
void check_lock(cell where, const std::string& lock, const std::string& unlock,
                bool is_transactional = false) {
  if (!has_server(where))
    return;
  CAF_MESSAGE(to_string(where) << ": " << lock);
  door during;
  door after;
  std::atomic<int> stopped{0};
  standard_stand place{where};
  place.add_backlog("", 4);
  const auto queue = place.standard({.workers = 4,
                                     .poll_interval = 100ms,
                                     .lease = trouble_lease,
                                     .max_attempts = 1});
  const auto plain = place.seen.answering([&](const call& job, context& about) {
    (job.id % 2 == 0 && !is_transactional ? during : after).wait(about);
    stopped += about.stopping().stop_requested() ? 1 : 0;
    return ack();
  });
  const handler answer{
    [&plain](const delivery& job, context& about) { return plain(job, about); },
    {.writes_in = is_transactional ? "postgres" : ""}};
  place.serve(queue, answer);
  INBOX_UNTIL(place, place.seen.size() == 4);
  place.serve(queue, answer);
  place.serve(queue, answer);
  const auto owner = place.client();
  owner->run(lock);
  during.open();
  // All leases run out, and the other services' probes find that.
  std::this_thread::sleep_for(2 * trouble_lease);
  owner->run(unlock);
  // Another service finishes this only after its claims have begun again.
  place.enqueue("later");
  INBOX_UNTIL(place, place.seen.size() >= 5);
  after.open();
  INBOX_UNTIL(place, place.jobs_where("finished_at IS NULL") == 0);
  CAF_CHECK_EQUAL(place.jobs_where("status = 'done' AND attempts = 1"), 5);
  CAF_CHECK_EQUAL(place.seen.size(), 5U);
  CAF_CHECK_EQUAL(stopped.load(), 0);
}

} // namespace

CAF_TEST(jobs outlast a lock that lets readers in) {
  const std::string both = "inbox_jobs, inbox_processes";
  for (const bool is_transactional : {false, true})
    check_lock(cell::postgres_lease,
               "BEGIN; LOCK TABLE " + both + " IN SHARE MODE", "COMMIT",
               is_transactional);
  check_lock(cell::mariadb_lease,
             "LOCK TABLES inbox_jobs READ, inbox_processes READ",
             "UNLOCK TABLES");
}

CAF_TEST(jobs outlast a lock that keeps readers out) {
  check_lock(cell::postgres_lease, "BEGIN; LOCK TABLE inbox_jobs", "COMMIT");
  check_lock(cell::mariadb_lease, "LOCK TABLES inbox_jobs WRITE",
             "UNLOCK TABLES");
}

CAF_TEST(a job outlasts a lock on SQLite that outcomes and claims wait for) {
  door during;
  door after;
  std::atomic<int> stopped{0};
  standard_stand place{cell::sqlite_lease};
  place.add_backlog("", 6);
  place.serve(place.standard({.workers = 3, .lease = trouble_lease}),
              [&](const call& job, context& about) {
                (job.id == 1 ? after : during).wait(about);
                stopped += about.stopping().stop_requested() ? 1 : 0;
                return ack();
              });
  INBOX_UNTIL(place, place.seen.size() == 3);
  const auto owner = place.client();
  owner->run("BEGIN IMMEDIATE");
  during.open();
  std::this_thread::sleep_for(trouble_lease * 3 / 2); // All leases run out.
  owner->run("COMMIT");
  INBOX_UNTIL(place, place.jobs_where("status = 'done'") >= 5);
  after.open();
  INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 6);
  CAF_CHECK_EQUAL(place.seen.size(), 6U);
  CAF_CHECK_EQUAL(stopped.load(), 0);
}

CAF_TEST(a service that has missed a lock on SQLite lets holders extend first) {
  std::atomic<time_point> started{};
  standard_stand place{cell::sqlite_lease};
  place.add_backlog("", 1);
  auto queue = place.standard({.lease = trouble_lease});
  // By default, an idle queue only probes.
  queue.settings.poll_interval = subscription_settings{}.poll_interval;
  place.serve(queue, [&](const call&, context&) {
    started = host_now();
    return ack();
  });
  INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 1);
  // Another process has the job, and no probe finds it while the file is
  // locked.
  const auto lease_end = host_now() + trouble_lease;
  const auto owner = place.client();
  owner->run("UPDATE inbox_jobs SET status = 'running', finished_at = NULL, "
             "locked_until = "
             + owner->instant(lease_end));
  owner->run("BEGIN IMMEDIATE");
  std::this_thread::sleep_until(lease_end - 50ms);
  const auto unlocked = host_now();
  owner->run("COMMIT");
  INBOX_UNTIL(place, place.seen.size() == 2);
  // A blocked extension is repeated so often.
  CAF_CHECK_GREATER(started.load() - unlocked, trouble_lease / 5);
}

CAF_TEST(doctor names a lock that keeps only writers out) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    standard_stand place{where};
    const auto queue = place.standard();
    const auto owner = place.client();
    owner->run(place.is_mariadb() ? "LOCK TABLES inbox_jobs READ"
                                  : "BEGIN; LOCK inbox_jobs IN SHARE MODE");
    const auto found = unbox(place.api.doctor(queue));
    CAF_REQUIRE_EQUAL(found.size(), 1U);
    CAF_CHECK_EQUAL(found.front().check, "locked");
  }
}

CAF_TEST(jobs outlast a long transaction on SQLite) {
  check_lock(cell::sqlite_lease, "BEGIN IMMEDIATE", "COMMIT");
}
