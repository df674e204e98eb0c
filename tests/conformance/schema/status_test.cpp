// Tables with a status column, in every form and on every database.
#define CAF_SUITE conformance_status
#include "inbox/test/conformance.hpp"

#include "inbox/admin.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using plays = column_role;

table_column column_of(column_role what) {
  return {.name = std::string{to_string(what)},
          .role = what,
          .generated = what == plays::id};
}

/// The table "tasks", whose columns are named after their roles.
table_spec tasks(const stand& s,
                 const std::vector<column_role>& roles = {
                   plays::group, plays::retry_after, plays::attempt,
                   plays::status, plays::processed_at, plays::last_error}) {
  table_spec spec;
  spec.schema = s.schema();
  spec.name = "tasks";
  spec.columns = {column_of(plays::id), column_of(plays::payload)};
  for (const auto what : roles) {
    spec.columns.push_back(column_of(what));
    if (what == plays::group)
      spec.columns.back().name = "name";
    if (what == plays::attempt)
      spec.attempts_from = 0;
  }
  if (s.is_lease())
    spec.columns.push_back(column_of(plays::locked_until));
  if (s.is_advisory())
    spec.lock_key = s.key_of("{id}", "tasks");
  return spec;
}

subscription queue_of(table_spec spec, subscription_settings settings = {}) {
  settings.poll_interval = 50ms;
  return {.name = "emails",
          .description = unbox(table::make(std::move(spec))),
          .settings = std::move(settings)};
}

subscription created(stand& s, table_spec spec,
                     subscription_settings settings = {}) {
  auto queue = queue_of(std::move(spec), std::move(settings));
  s.create(queue);
  return queue;
}

void enqueue(stand& s, const subscription& queue,
             const std::vector<new_row>& jobs) {
  unbox(admin{s.make_pool()}.enqueue(queue, rows_of(queue, jobs, host_now())));
}

void set_status(stand& s, int id, const std::string& literal) {
  s.db().run("UPDATE tasks SET status = " + literal
             + " WHERE id = " + std::to_string(id));
}

/// One column of every row, by id: "done failed".
std::string all_of(stand& s, const std::string& column = "status") {
  std::string all;
  for (const auto& r :
       s.db().ask("SELECT " + column + " FROM tasks ORDER BY id"))
    all += (all.empty() ? "" : " ") + r.at(0).value_or("NULL");
  return all;
}

/// What other connections see of a claimed job.
std::string claimed(const stand& s) {
  return s.counts_at_claim() ? "running" : "pending";
}

handled as_payload_says(const call& job, context& /*about*/) {
  if (job.payload == "fail" || (job.payload == "flaky" && job.attempt == 1))
    return retry("busy");
  if (job.payload == "later")
    return retry_after(1h);
  if (job.payload == "snooze")
    return snooze(1h);
  return job.payload == "drop" ? drop("no such address") : ack();
}

std::vector<new_row> jobs_of(const std::vector<std::string>& payloads) {
  std::vector<new_row> jobs;
  jobs.reserve(payloads.size());
  for (const auto& payload : payloads)
    jobs.push_back({.payload = payload});
  return jobs;
}

std::string advice_of(stand& s, const subscription& queue, const char* check) {
  const auto all = unbox(admin{s.make_pool()}.doctor(queue));
  const auto found = std::ranges::find(all, check, &finding::check);
  return found == all.end() ? "none" : found->text;
}

} // namespace

CONFORMANCE("status", "every outcome writes its status and the attempts made") {
  stand s{where};
  auto spec = tasks(s);
  spec.columns.push_back(column_of(plays::history));
  const auto queue = created(s, spec, {.max_attempts = 3});
  enqueue(s, queue,
          jobs_of({"ok", "flaky", "fail", "drop", "later", "snooze"}));
  auto& served = s.serve(queue, as_payload_says);
  INBOX_UNTIL(s, s.seen.ended() == 9);
  s.stop(served);
  CAF_CHECK_EQUAL(all_of(s), "done done failed failed pending pending");
  CAF_CHECK_EQUAL(all_of(s, "attempt"), "1 2 3 1 1 0");
  CAF_CHECK_EQUAL(all_of(s, "CASE WHEN processed_at IS NULL THEN 0 ELSE 1 END"),
                  "1 1 1 1 0 0");
  CAF_CHECK_EQUAL(s.seen.of(3).front().attempt, 1U);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM tasks WHERE history LIKE "
                               "'% attempt 1: busy%attempt 3: busy%'"),
                  1);
}

CONFORMANCE("status", "abandoned jobs run, and other statuses are left alone") {
  stand s{where};
  const auto queue = created(s, tasks(s, {plays::status}));
  enqueue(s, queue, std::vector<new_row>(5));
  set_status(s, 1, "'done'");
  set_status(s, 2, "'failed'");
  set_status(s, 3, "'draft'");
  set_status(s, 4, "'running'");
  s.serve(queue, ack());
  INBOX_UNTIL(s, all_of(s) == "done failed draft done done");
  CAF_CHECK_EQUAL(s.seen.ids(), (std::vector<std::int64_t>{4, 5}));
  admin api{s.make_pool()};
  CAF_CHECK(!unbox(api.has_work(queue)));
  CAF_CHECK((unbox(api.stats(queue)).counts
             == std::array<std::uint64_t, 5>{0, 0, 0, 3, 1}));
  CAF_CHECK_EQUAL(unbox(api.list(queue)).jobs.size(), 3U);
  CAF_CHECK(unbox(api.cancel(queue, {3}))
            == std::vector{cancel_state::not_found});
}

CONFORMANCE("status", "a drain makes running jobs ready again") {
  door never;
  stand s{where};
  const auto queue = created(s, tasks(s), {.drain_timeout = 0s});
  enqueue(s, queue, std::vector<new_row>(3));
  auto& served = s.serve(queue, after(never, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(all_of(s).starts_with(claimed(s)));
  s.stop(served);
  CAF_CHECK_EQUAL(all_of(s), "pending pending pending");
  CAF_CHECK_EQUAL(all_of(s, "attempt"), "0 0 0");
}

CONFORMANCE("status", "a status that the application sets meanwhile stays") {
  door gate;
  stand s{where};
  const auto queue = created(s, tasks(s));
  enqueue(s, queue, std::vector<new_row>(2));
  s.serve(queue, after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  set_status(s, 1, "'cancelled'");
  gate.open();
  INBOX_UNTIL(s, all_of(s).ends_with("done"));
  CAF_CHECK_EQUAL(all_of(s), "cancelled done");
}

CONFORMANCE("status", "a job runs while its lease is extended, until released") {
  door never;
  stand s{where};
  const auto queue = created(s, tasks(s), {.lease = 2s});
  enqueue(s, queue, std::vector<new_row>(1));
  s.serve(queue, after(never, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto first_lease = all_of(s, "locked_until");
  INBOX_UNTIL(s, all_of(s, "locked_until") != first_lease);
  CAF_CHECK_EQUAL(all_of(s), "running");
  s.db().run("UPDATE tasks SET retry_after = "
             + s.db().instant(host_now() + 1h));
  CAF_CHECK_EQUAL(unbox(admin{s.make_pool()}.release(queue, {})).rows, 1U);
  CAF_CHECK_EQUAL(all_of(s), "pending");
  never.open();
}

CONFORMANCE("status", "dead jobs are listed, redriven and pruned in place") {
  stand s{where};
  auto spec = tasks(s);
  spec.status_values.discarded = "dropped";
  const auto queue = created(s, spec, {.max_attempts = 2});
  enqueue(s, queue, jobs_of({"ok", "fail", "fail", "drop"}));
  auto& served = s.serve(queue, as_payload_says);
  INBOX_UNTIL(s, all_of(s) == "done failed failed dropped");
  s.stop(served);
  admin api{s.make_pool()};
  CAF_CHECK((unbox(api.stats(queue)).counts
             == std::array<std::uint64_t, 5>{0, 0, 0, 2, 2}));
  for (const auto order : {job_order::id, job_order::preview}) {
    const auto dead = unbox(
      api.list(queue, {.state = job_state::dead, .order = order}));
    CAF_REQUIRE_EQUAL(dead.jobs.size(), 2U);
    CAF_CHECK(dead.jobs[0].attempts_made == 2);
  }
  CAF_CHECK(unbox(api.show(queue, 2, job_location::dead_letters)).has_value());
  CAF_CHECK(!unbox(api.show(queue, 2, job_location::queue)));
  CAF_CHECK_EQUAL(unbox(api.redrive(queue, {.ids = {1, 2, 4}})).rows, 1U);
  CAF_CHECK_EQUAL(all_of(s, "attempt"), "1 0 2 1");
  CAF_CHECK_EQUAL(unbox(api.stats(queue)).count(job_state::ready), 1U);
  CAF_CHECK_EQUAL(unbox(api.prune(queue, {.older_than = 1h})).rows, 0U);
  unbox(api.prune(queue, {}));
  CAF_CHECK_EQUAL(all_of(s), "pending failed");
  unbox(api.prune(queue, {.dead = true}));
  CAF_CHECK_EQUAL(all_of(s), "pending");
}

CONFORMANCE("status", "move and cancel change unfinished jobs only") {
  stand s{where};
  const auto queue = created(s, tasks(s));
  enqueue(s, queue, std::vector<new_row>(4));
  set_status(s, 1, "'draft'");
  set_status(s, 2, "'running'");
  admin api{s.make_pool()};
  CAF_CHECK(unbox(api.cancel(queue, {3}))
            == std::vector{cancel_state::cancelled});
  auto others = queue;
  others.name = "others";
  CAF_CHECK_EQUAL(unbox(api.move(queue, others)).rows, 2U);
  CAF_CHECK_EQUAL(all_of(s), "draft pending failed pending");
  CAF_CHECK_EQUAL(all_of(s, "name"), "emails others emails others");
}

CONFORMANCE("status", "the column may be an enum or a small integer") {
  for (const bool is_enum : {true, false}) {
    stand s{where};
    auto spec = tasks(s, {plays::attempt, plays::status});
    spec.status_values = is_enum
                           ? job_statuses{.ready = "new",
                                          .running = "it's on",
                                          .done = "ok",
                                          .dead = "bad"}
                           : job_statuses{
                             .ready = 1, .running = 2, .done = 0, .dead = -1};
    const auto queue = created(s, spec, {.max_attempts = 2});
    const std::string labels = "('ok', 'bad', 'new', 'it''s on')";
    if (is_enum && s.is_postgres())
      s.db().run("CREATE TYPE state AS ENUM " + labels
                 + "; ALTER TABLE tasks "
                   "DROP status, ADD status state");
    if (is_enum && s.is_mariadb())
      s.db().run("ALTER TABLE tasks MODIFY status ENUM" + labels);
    enqueue(s, queue, jobs_of({"flaky", "fail"}));
    auto& served = s.serve(queue, as_payload_says);
    INBOX_UNTIL(s, all_of(s) == (is_enum ? "ok bad" : "0 -1"));
    s.stop(served);
    CAF_CHECK_EQUAL(unbox(admin{s.make_pool()}.redrive(queue)).rows, 1U);
    CAF_CHECK_EQUAL(all_of(s), is_enum ? "ok new" : "0 1");
    // SQLite has no enums, so only the other type is wrong there.
    spec.status_values = is_enum && s.is_sqlite() ? job_statuses{.ready = 1,
                                                                 .running = 2,
                                                                 .done = 0,
                                                                 .dead = -1}
                                                  : job_statuses{};
    CAF_CHECK(says(s.refusal_of(queue_of(spec)),
                   is_enum && s.is_sqlite() ? "status 1" : "pending"));
  }
}

CONFORMANCE("status", "a FIFO group passes its finished and dead jobs") {
  stand s{where};
  auto spec = tasks(s, {plays::group, plays::attempt, plays::status});
  spec.fifo = true;
  const auto queue = created(s, spec, {.max_attempts = 2});
  enqueue(s, queue, jobs_of({"ok", "fail", "flaky", "ok"}));
  set_status(s, 1, "'draft'");
  s.serve(queue, as_payload_says);
  INBOX_UNTIL(s, all_of(s) == "draft failed done done");
  CAF_CHECK_EQUAL(s.seen.ids(), (std::vector<std::int64_t>{2, 2, 3, 3, 4}));
}

CONFORMANCE("status", "a unique key is taken until its job is finished") {
  stand s{where};
  auto spec = tasks(s, {plays::unique_key, plays::attempt, plays::status});
  spec.columns.at(2).replaces = !s.is_advisory();
  const auto queue = created(s, spec);
  const new_row job{.payload = "ok", .unique_key = "report"};
  enqueue(s, queue, {job, job});
  CAF_CHECK_EQUAL(all_of(s) + " " + all_of(s, "attempt"), "pending 0");
  set_status(s, 1, "'done'");
  enqueue(s, queue, {job});
  // MySQL has no partial index, so there a finished job keeps its key.
  CAF_CHECK_EQUAL(all_of(s), s.is_mariadb() ? "done" : "done pending");
}

CONFORMANCE("status", "doctor and the start warn of an unmapped status") {
  stand s{where};
  s.db().run("ALTER TABLE jobs ADD state varchar(20) DEFAULT 'Ohio'");
  s.add({.due_in = 1h});
  CAF_CHECK_EQUAL(advice_of(s, s.queue(), "status"), "none");
  s.add({.due_in = 1h});
  s.add({.due_in = 1h});
  s.add({.group = "others"});
  s.db().run(
    "UPDATE jobs SET state = CASE id WHEN 1 THEN 'new' ELSE 'done' END");
  const auto text = advice_of(s, s.queue(), "status");
  CAF_CHECK(text.starts_with("column \"state\""));
  CAF_CHECK(text.ends_with("3 rows would run (done: 2, new: 1)"));
  s.stop(s.serve(s.queue(), ack()));
  CAF_CHECK_EQUAL(s.logged("3 rows would run", log_level::warning), 1U);
}

CONFORMANCE("status", "a custom release runs for an interrupted job") {
  door never;
  stand s{where, {.last_error = true}};
  s.custom = {{.what = event::release,
               .database = "",
               .texts = {"UPDATE " + s.name()
                         + " SET last_error = 'released' WHERE id = :id"}}};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.drain_timeout = 0s}),
                         after(never, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.stop(served);
  const auto job = s.find(id).value_or(stored{});
  CAF_CHECK(job.last_error == "released");
  CAF_CHECK(!job.locked_until);
}

CONFORMANCE("status", "a custom settlement keeps the status that it writes") {
  stand s{where};
  auto spec = tasks(s);
  spec.custom = {{.what = event::ack,
                  .database = "",
                  .texts = {"UPDATE " + s.name("tasks")
                            + " SET status = 'sent' WHERE id = :id"}}};
  const auto queue = created(s, spec);
  enqueue(s, queue, jobs_of({"flaky"}));
  s.serve(queue, as_payload_says);
  INBOX_UNTIL(s, all_of(s) == "sent");
  if (s.is_lease())
    CAF_CHECK_EQUAL(
      s.db().count("SELECT count(*) FROM tasks WHERE locked_until > "
                   + s.db().instant(host_now())),
      0);
}

CONFORMANCE("status", "a custom dead letter needs no table of that name") {
  stand s{where, {.group = false}};
  s.custom = {{.what = event::dead_letter,
               .database = "",
               .texts = {"DELETE FROM " + s.name() + " WHERE id = :id"}}};
  const auto named = s.queue({.max_attempts = 1, .dead_letter = "nowhere"});
  admin api{s.make_pool()};
  CAF_CHECK(advice_of(s, named, "dead letters").find("does not exist")
            != std::string::npos);
  for (const auto& queue : {named, s.queue({.max_attempts = 1})}) {
    const auto id = s.add();
    CAF_CHECK_EQUAL(unbox(api.stats(queue)).count(job_state::ready), 1U);
    auto& served = s.serve(queue, retry());
    INBOX_UNTIL(s, s.count() == 0);
    s.stop(served);
    CAF_CHECK(!unbox(api.show(queue, id)));
    check_refused(refusal(api.redrive(queue)), errc::declaration);
  }
}

CONFORMANCE("status", "a column that counts from 1 shows the attempts made") {
  stand s{where, {.processed_at = true}};
  const auto queue = s.queue({.max_attempts = 3, .dead_letter = "dead"});
  s.add({.payload = "ok"});
  s.add({.payload = "later"});
  s.add({.due_in = 1h});
  s.add({.payload = "fail"});
  auto& served = s.serve(queue, as_payload_says);
  INBOX_UNTIL(s, s.seen.ended() == 5);
  s.stop(served);
  admin api{s.make_pool()};
  std::vector<value> made;
  for (const auto& job : unbox(api.list(queue)).jobs)
    made.push_back(job.attempts_made);
  CAF_CHECK((made == std::vector<value>{1, 1, 0}));
  const auto dead = unbox(api.list(queue, {.state = job_state::dead}));
  CAF_CHECK(dead.jobs.at(0).attempts_made == 3);
}
