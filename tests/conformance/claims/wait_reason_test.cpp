// A limit, a blocking job and a pause differ from missing workers.
#define CAF_SUITE conformance_wait_reason
#include "inbox/test/standard_stand.hpp"
#include "ordered_stand.hpp"

#include "inbox/admin/jobs/wait_decision.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// The reason and the runnable jobs.
template <class Report>
std::string summary_of(const Report& report) {
  return std::string{to_string(report.reason)} + " "
         + std::to_string(report.runnable);
}

std::string decided(queue_capacity capacity, std::vector<key_class> keys) {
  wait_facts facts{.backlog = {.is_served = true},
                   .capacity = capacity,
                   .keys = std::move(keys)};
  for (const auto& key : facts.keys) {
    facts.backlog.ready += key.keys * key.ready;
    facts.backlog.running += key.keys * key.running;
  }
  return summary_of(decide_wait(facts));
}

wait_report wait_of(stand& s, const subscription& queue) {
  admin api{s.make_pool()};
  const auto stats = unbox(api.stats(queue));
  return unbox(api.explain_wait(
    queue, {.ready = stats.count(job_state::ready),
            .running = stats.count(job_state::in_work),
            .oldest_ready_seconds = stats.oldest_ready_seconds}));
}

void add_late_jobs(standard_stand& s, const std::string& key, int count) {
  for (; count > 0; --count)
    s.db().run("INSERT INTO inbox_jobs (queue, payload, partition_key, run_at) "
               "VALUES ('q', 'x', '"
               + key + "', '2020-01-01 00:00:00.000')");
}

/// Asks as a tool that does not know the queue's settings.
void await_reason(standard_stand& s, const std::string& summary) {
  CAF_MESSAGE(summary);
  const auto queue = unbox(s.jobs.to_subscription({}));
  INBOX_UNTIL(s, summary_of(wait_of(s, queue)) == summary);
}

bool doctor_reports(standard_stand& s, const std::string& text) {
  return std::ranges::any_of(
    unbox(s.api.doctor(s.standard())),
    [&text](const finding& found) { return found.text.ends_with(text); });
}

} // namespace

CAF_TEST(a rate limit is the reason only for the keys that have reached it) {
  const key_class busy{.ready = 500, .running = 4};
  const key_class others{.keys = 1000, .ready = 2};
  queue_capacity capacity{.jobs = 4, .most_a_minute = 60};
  CAF_CHECK_EQUAL(decided(capacity, {others}), "rate_limit 0");
  CAF_CHECK_EQUAL(decided(capacity, {busy}), "workers 64");
  capacity.limited_keys = 991;
  CAF_CHECK_EQUAL(decided(capacity, {others, busy}), "workers 24");
  CAF_CHECK_EQUAL(decided(capacity, {busy}), "rate_limit 4");
  CAF_CHECK_EQUAL(decided(capacity, {busy, {.ready = 9, .has_key = false}}),
                  "workers 13");
  CAF_CHECK_EQUAL(
    decided({.jobs = 4, .most_a_minute = 60, .is_saturated = true}, {others}),
    "workers 2000");
}

CAF_TEST(prefetched jobs lack workers and new jobs do not) {
  const queue_capacity ordered{.jobs = 4, .is_ordered = true};
  const key_class blocked{.ready = 9, .is_first_delayed = true};
  CAF_CHECK_EQUAL(decided(ordered, {{.keys = 50, .ready = 9, .running = 1}}),
                  "workers 50");
  CAF_CHECK_EQUAL(
    decided(ordered, {blocked, {.keys = 7, .ready = 1, .is_late = false}}),
    "blocked 7");
  CAF_CHECK_EQUAL(decided({.is_ordered = true}, {blocked}), "workers 0");
}

CAF_TEST(a concurrency limit differs from missing workers and from a pause) {
  for (const auto where : lease_cells) {
    door gate;
    standard_stand s{where};
    const auto queue = s.standard({.workers = 2, .most_at_once = 2});
    add_late_jobs(s, "a", 5);
    CAF_CHECK_EQUAL(summary_of(wait_of(s, queue)), "no_service 2");
    s.serve(queue, after(gate, ack()));
    await_reason(s, "concurrency_limit 2");
    INBOX_UNTIL(s, doctor_reports(s, "most_at_once = 2"));
    add_late_jobs(s, "b", 5);
    await_reason(s, "workers 4");
    INBOX_UNTIL(s, doctor_reports(s, "too few workers, or handlers are stuck"));
    unbox(s.api.pause(queue));
    INBOX_UNTIL(s, wait_of(s, queue).reason == wait_reason::paused);
    gate.open();
  }
}

CAF_TEST(a rate limit is the reason while a service runs) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto queue = s.standard({.most_a_minute = 1});
    add_late_jobs(s, "a", 9);
    CAF_CHECK_EQUAL(summary_of(wait_of(s, queue)), "no_service 1");
    s.serve(queue, ack());
    await_reason(s, "rate_limit 0");
    INBOX_UNTIL(s, doctor_reports(s, "most_a_minute = 1"));
  }
}

CAF_TEST(doctor names the job that blocks a key) {
  for (const auto where : lease_cells) {
    door gate;
    standard_stand s{where};
    const auto queue = s.standard({.ordered_by_key = true});
    s.enqueue("x", {.delay = 1h, .partition_key = "a"});
    add_late_jobs(s, "a", 3);
    CAF_CHECK_EQUAL(summary_of(wait_of(s, queue)), "no_service 0");
    s.serve(queue, after(gate, ack()));
    await_reason(s, "blocked 0");
    CAF_CHECK(doctor_reports(s,
                             "the key \"a\" runs in order, and waits for "
                             "job 1, which is delayed or waits for a retry"));
    unbox(s.api.retry_now(queue, {value{"1"}}));
    INBOX_UNTIL(s, doctor_reports(s, "job 1, which is running"));
    add_late_jobs(s, "b", 3);
    await_reason(s, "workers 2");
    gate.open();
  }
}

CAF_TEST(doctor sees busy workers behind the backlog of a blocked key) {
  door gate;
  standard_stand s{cell::sqlite_lease};
  s.enqueue("x", {.delay = 1h, .partition_key = "a"});
  s.add_backlog("a", look_statements::first);
  s.db().run(
    "UPDATE inbox_jobs SET run_at = '2019-01-01 00:00:00.000' WHERE id > 1");
  add_late_jobs(s, "b", 2);
  add_late_jobs(s, "c", 2);
  s.serve(s.standard({.ordered_by_key = true}), after(gate, ack()));
  INBOX_UNTIL(s, doctor_reports(s, "too few workers, or handlers are stuck"));
  gate.open();
}

CAF_TEST(a FIFO group waits for its first job) {
  for (const auto where :
       {cell::sqlite_lease, cell::postgres_row_lock, cell::mariadb_row_lock}) {
    stand s{where, {.priority = true}};
    const auto queue = test::ordering::redescribed(
      s.queue(), [](table_spec& spec) { spec.fifo = true; });
    s.add({.priority = 2, .due_in = -1h});
    s.add({.priority = 2, .due_in = -1h});
    CAF_CHECK_EQUAL(summary_of(wait_of(s, queue)), "no_service 1");
    s.add({.id = 77, .priority = 1, .due_in = 1h});
    CAF_CHECK_EQUAL(summary_of(wait_of(s, queue)), "blocked 0");
    CAF_CHECK(wait_of(s, queue).cause.find("job 77,") != std::string::npos);
  }
}

CAF_TEST(a blocking job is found in a table with UUIDs) {
  stand s{cell::postgres_row_lock, {.partition_key = true, .created_at = true}};
  s.add({.id = 1, .due_in = 1h, .partition_key = "a", .age = 2h});
  s.add({.id = 3, .due_in = -1h, .partition_key = "a", .age = 1h});
  s.db().run("CREATE TABLE uuids AS SELECT * FROM jobs");
  s.db().run("ALTER TABLE uuids ALTER id TYPE uuid USING md5(id::text)::uuid");
  const auto use_uuids = [](table_spec& spec) {
    spec.name = "uuids";
    for (auto& column : spec.columns)
      if (column.role == column_role::id)
        column.type = column_type::text;
  };
  const auto queue = test::ordering::redescribed(
    s.queue({.ordered_by_key = true}), use_uuids);
  CAF_CHECK(wait_of(s, queue).cause.starts_with(
    "the key \"a\" runs in order, and waits for job c4ca4238"));
}
