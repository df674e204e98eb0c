#define CAF_SUITE conformance_results
#include "inbox/test/conformance.hpp"

#include <atomic>
#include <future>

#include <caf/scoped_actor.hpp>

#include "inbox/actors/client/result_watcher.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/actors/result_reader.hpp"
#include "inbox/commit/column_write.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/commit/job_end.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A stand with the table `family`, which has the roles of results and
/// children, in the form of the cell.
struct family_stand : stand {
  explicit family_stand(cell where, bool has_status = true) : stand{where} {
    using enum column_role;
    spec.schema = schema();
    spec.name = "family";
    spec.columns = {{.name = "id",
                     .role = id,
                     .generated = true,
                     .type = column_type::integer}};
    for (const auto role : {group, payload, retry_after, attempt, processed_at,
                            last_error, result, progress, run_id, parent})
      add_column(role);
    if (has_status) {
      add_column(status);
      spec.status_values.discarded = "discarded";
    }
    if (is_lease())
      add_column(locked_until);
    if (is_advisory())
      spec.lock_key = key_of("{id}", "family");
    unbox(tool.create_tables(jobs()));
  }

  void add_column(column_role role) {
    using enum column_role;
    const bool is_time = role == retry_after || role == processed_at
                         || role == locked_until;
    spec.columns.push_back({.name = "c_" + std::string{to_string(role)},
                            .role = role,
                            .type = is_time           ? column_type::time
                                    : role == attempt ? column_type::integer
                                                      : column_type::text});
  }

  subscription jobs(const std::string& queue = "work",
                    std::uint32_t workers = 1) const {
    subscription_settings settings{.workers = workers, .poll_interval = 50ms};
    settings.max_attempts = 2;
    settings.on_failure = retry_it;
    if (spec.status_values.discarded.is_null())
      settings.dead_letter = "dead";
    return {.name = queue,
            .description = unbox(table::make(spec)),
            .settings = settings};
  }

  value enqueue(const std::string& payload) {
    const new_row job{.payload = payload};
    const auto queue = jobs();
    return unbox(tool.enqueue(queue, rows_of(queue, {&job, 1}, host_now())))[0];
  }

  /// Adds children to "work", and their parent to "after".
  value fan_out(const std::vector<std::string>& payloads) {
    child_jobs children{.queue = jobs()};
    for (const auto& payload : payloads)
      children.jobs.push_back({.payload = payload});
    return unbox(tool.enqueue_after(jobs("after"), {}, {&children, 1}));
  }

  job_result ended(const value& id, const std::string& queue = "work") {
    return unbox(tool.wait_for_result(jobs(queue), id, 30s));
  }

  std::vector<child_status> children(const value& parent) {
    return unbox(tool.children(jobs("after"), parent));
  }

  /// "done=a dead=boom": each child's state, and its result or error.
  std::string outcomes(const value& parent) {
    std::string all;
    for (const auto& child : children(parent))
      all += (all.empty() ? "" : " ") + std::string{to_string(child.state)}
             + "=" + child.result.value_or(child.error);
    return all;
  }

  bool is_parent_due() { return unbox(tool.has_work(jobs("after"))); }

  std::int64_t rows_in(const std::string& table) {
    return db().count("SELECT count(*) FROM " + name(table));
  }

  table_spec spec;
  admin tool{make_pool()};
};

/// Ends a job as its payload says, and returns any other payload as the result.
outcome by_payload(std::string_view payload, std::uint64_t attempt) {
  if (payload == "fail" || (payload == "second" && attempt == 1))
    return retry("boom");
  if (payload == "drop")
    return drop("no use");
  if (payload == "large" || payload == "largest")
    return ack_with(
      std::string(max_result_size + (payload == "large" ? 1 : 0), 'x'));
  if (payload == "binary")
    return ack_with("\xff");
  return payload == "second" ? ack() : ack_with(std::string{payload});
}

handled obey(const delivery& job, context& about) {
  return by_payload(job.payload(), about.attempt());
}

template <class Db>
handler obey_in_transaction() {
  return adapt(
    [](const std::string& payload, transaction<Db>&, context& about) {
      return by_payload(payload, about.attempt());
    });
}

/// Submits a fenced write, and waits for its outcome.
expected<void> write_fenced(const delivery& job, std::uint64_t done) {
  std::promise<expected<void>> outcome;
  job.of().channel->submit(
    job, {.all = {progress_write({.done = done})}},
    [&outcome](expected<void> went) { outcome.set_value(std::move(went)); });
  return outcome.get_future().get();
}

} // namespace

CONFORMANCE("R-1", "a result or the final error is stored with the job") {
  for (const bool has_status : {true, false}) {
    family_stand s{where, has_status};
    const auto done = s.enqueue("it's \xf0\x9f\x93\xa6");
    check_refused(refusal(s.tool.wait_for_result(s.jobs(), done, 1ms)),
                  errc::timed_out);
    s.serve(s.jobs(), handler{obey});
    CAF_CHECK_EQUAL(s.ended(done).result.value_or(""), "it's \xf0\x9f\x93\xa6");
    const auto dead = s.ended(s.enqueue("fail"));
    CAF_CHECK(dead.state == result_state::dead && dead.error == "boom");
    const auto dropped = s.ended(s.enqueue("drop"));
    CAF_CHECK(dropped.state == result_state::dropped && !dropped.result);
    const auto retried = s.ended(s.enqueue("second"));
    CAF_CHECK(retried.state == result_state::done && retried.error.empty());
    check_refused(refusal(s.tool.result(s.jobs(), 999)), errc::no_such_job);
  }
}

CONFORMANCE("R-1", "a result that cannot be stored leaves the job done") {
  family_stand s{where};
  s.db().run(s.is_sqlite() ? "CREATE TRIGGER picky BEFORE UPDATE ON family "
                             "WHEN NEW.c_result = 'refused' BEGIN SELECT "
                             "RAISE(ABORT, 'picky'); END"
                           : "ALTER TABLE " + s.name("family")
                               + " ADD CONSTRAINT picky CHECK (c_result <> "
                                 "'refused')");
  const std::vector ids{s.enqueue("refused"), s.enqueue("large"),
                        s.enqueue("binary")};
  const auto neighbour = s.enqueue("fine");
  s.serve(s.jobs(), [](const call& job, context&) {
    return by_payload(job.payload, job.attempt);
  });
  for (const auto& id : ids) {
    const auto job = s.ended(id);
    CAF_CHECK(job.state == result_state::done && !job.result);
    CAF_CHECK(job.error.starts_with(result_not_stored));
  }
  CAF_CHECK_EQUAL(s.ended(neighbour).result.value_or(""), "fine");
  CAF_CHECK_EQUAL(s.ended(s.enqueue("largest")).result.value_or("").size(),
                  max_result_size);
  CAF_CHECK_EQUAL(s.seen.size(), 5U);
}

CONFORMANCE("R-1", "an actor answers a request for a result") {
  family_stand s{where};
  const auto id = s.enqueue("hello");
  caf::actor_system_config config;
  configure(config);
  caf::actor_system host{config};
  const auto reader = spawn_result_reader(host, s.make_pool());
  const caf::scoped_actor self{host};
  const auto request = [&](duration timeout) {
    result_reply reply;
    actors::ask(self.ptr(), reader, 60s,
                await_result{.queue = s.jobs(), .id = id, .timeout = timeout})
      .receive([&reply](result_reply& got) { reply = std::move(got); },
               [](const caf::error&) { CAF_ERROR("no reply"); });
    return reply.job;
  };
  CAF_CHECK(!unbox(request(0s)).has_ended());
  check_refused(refusal(request(20ms)), errc::timed_out);
  s.serve(s.jobs(), handler{obey});
  CAF_CHECK_EQUAL(unbox(request(30s)).result.value_or(""), "hello");
}

CONFORMANCE("R-1", "the result of a local job needs no poll") {
  family_stand s{where};
  actors::private_system system;
  const actors::result_watcher watcher{
    system.get(), unbox(s.make_pool().to), {}, 24h};
  const auto watch = [&](const value& id, duration timeout) {
    const auto reply = std::make_shared<std::promise<expected<job_result>>>();
    watcher.add(std::make_shared<subscription>(s.jobs()),
                {.id = id,
                 .timeout = timeout,
                 .done = [reply](const expected<job_result>& job) {
                   reply->set_value(job);
                 }});
    return reply->get_future();
  };
  const auto id = s.enqueue("hello");
  auto done = watch(id, 1h);
  auto dead = watch(s.enqueue("fail"), 1h);
  CAF_CHECK(!unbox(watch(id, 0s).get()).has_ended()); // all were read once
  s.serve(s.jobs(), handler{obey});
  CAF_CHECK_EQUAL(unbox(done.get()).result.value_or(""), "hello");
  CAF_CHECK_EQUAL(unbox(dead.get()).error, "boom");
}

CONFORMANCE("R-2", "progress is visible while the job runs") {
  door gate;
  family_stand s{where};
  const auto id = s.enqueue("x");
  s.serve(s.jobs(), [&gate](const call&, context& about) {
    for (std::uint64_t done = 1; done <= 10'000; ++done)
      about.report({.done = done, .total = 10'001, .message = "copying"});
    gate.wait(about);
    about.report({.done = 10'001, .total = 10'001});
    return ack();
  });
  const job_progress seen{
    .done = 10'000, .total = 10'001, .message = "copying"};
  INBOX_UNTIL(s, unbox(s.tool.result(s.jobs(), id)).progress == seen);
  gate.open();
  CAF_CHECK_EQUAL(s.ended(id).progress.value_or(seen).done, 10'001U);
}

CAF_TEST(progress is written four times a second at most) {
  std::atomic<bool> is_over{false};
  family_stand s{cell::sqlite_lease};
  s.db().run("CREATE TABLE writes (progress text)");
  s.db().run("CREATE TRIGGER counts AFTER UPDATE OF c_progress ON family BEGIN "
             "INSERT INTO writes VALUES (new.c_progress); END");
  const auto id = s.enqueue("x");
  const auto began = std::chrono::steady_clock::now();
  s.serve(s.jobs(), [&is_over](const call&, context& about) {
    for (std::uint64_t done = 1; !is_over; ++done) {
      about.report({.done = done});
      std::this_thread::yield();
    }
    return ack();
  });
  INBOX_UNTIL(s, s.rows_in("writes") >= 4);
  const auto writes = s.rows_in("writes");
  const auto intervals = (std::chrono::steady_clock::now() - began) / 250ms;
  is_over = true;
  CAF_CHECK_LESS_OR_EQUAL(writes, intervals + 1);
  CAF_CHECK(s.ended(id).has_ended());
}

CONFORMANCE("R-2", "a holder that has lost its lease writes nothing") {
  door gate;
  std::atomic<int> written{0};
  std::atomic<bool> was_refused{false};
  family_stand s{where};
  const auto parent = s.fan_out({"x"});
  auto& server = s.serve(
    s.jobs(), handler{[&](const delivery& job, context&) -> handled {
      written += write_fenced(job, 1) ? 1 : 0;
      gate.wait();
      const auto late = write_fenced(job, 2);
      was_refused = !late && late.error().code() == errc::interrupted;
      return ack_with("late");
    }});
  INBOX_UNTIL(s, written == 1);
  s.db().run("UPDATE " + s.name("family")
             + " SET c_attempt = c_attempt + 1 WHERE c_group = 'work'");
  gate.open();
  INBOX_UNTIL(s, was_refused.load());
  s.stop(server);
  const auto job = unbox(s.tool.result(s.jobs(), s.children(parent)[0].id));
  CAF_CHECK(!job.has_ended());
  CAF_CHECK_EQUAL(job.progress.value_or(job_progress{}).done, 1U);
  CAF_CHECK_EQUAL(s.outcomes(parent), "unfinished=");
}

CONFORMANCE("R-3", "a parent runs once, after every kind of end") {
  family_stand s{where};
  const auto parent = s.fan_out({"a", "fail", "drop", "b", "c", "d"});
  const auto ids = s.children(parent);
  unbox(s.tool.cancel(s.jobs(), {ids[3].id}));
  unbox(s.tool.move(s.jobs(), s.jobs("other"), {.ids = {ids[4].id}}));
  s.db().run("UPDATE " + s.name("family")
             + " SET c_status = 'done', c_processed_at = "
             + s.db().instant(host_now() - 48h) + " WHERE id = " + ids[5].id);
  auto& server = s.serve(s.jobs(), handler{obey});
  INBOX_UNTIL(s, s.outcomes(parent).starts_with("done=a dead=boom dropped"));
  s.stop(server);
  CAF_CHECK(!s.is_parent_due());
  // A prune skips locked rows, and a closed connection's locks may linger.
  INBOX_UNTIL(s, unbox(s.tool.prune(s.jobs(), {.older_than = 24h})).rows > 0);
  const char* const all
    = "done=a dead=boom dropped=no use cancelled=cancelled moved=the job was "
      "moved to other pruned=the job was pruned";
  CAF_CHECK_EQUAL(s.outcomes(parent), std::string{all});
  auto& after_server = s.serve(s.jobs("after"), ack());
  CAF_CHECK(s.ended(parent, "after").state == result_state::done);
  s.stop(after_server);
  CAF_CHECK_EQUAL(s.seen.size(), 1U);
  const prune_options everything{.older_than = -1h};
  INBOX_UNTIL(s, unbox(s.tool.prune(s.jobs("after"), everything)).rows > 0);
  CAF_CHECK_EQUAL(s.rows_in("inbox_children") + s.rows_in("inbox_fan_outs"), 0);
}

CONFORMANCE("R-3", "a redriven child does not count twice") {
  family_stand s{where};
  const auto parent = s.fan_out({"fail", "waits"});
  const auto ids = s.children(parent);
  s.db().run("UPDATE " + s.name("family") + " SET c_retry_after = "
             + s.db().instant(host_now() + 1h) + " WHERE id = " + ids[1].id);
  auto& first = s.serve(s.jobs(), handler{obey});
  CAF_CHECK(s.ended(ids[0].id).state == result_state::dead);
  s.stop(first);
  unbox(s.tool.redrive(s.jobs()));
  s.serve(s.jobs(), ack_with("again"));
  CAF_CHECK_EQUAL(s.ended(ids[0].id).result.value_or(""), "again");
  CAF_CHECK_EQUAL(s.outcomes(parent), "dead=boom unfinished=");
  const auto retried = unbox(s.tool.retry_now(s.jobs("after"), {parent}));
  CAF_CHECK_EQUAL(retried.missing.size(), 1U);
  CAF_CHECK(!s.is_parent_due());
}

CONFORMANCE("R-3", "racing children wake each parent once, and not early") {
  std::atomic<int> early{0};
  family_stand s{where};
  s.serve(s.jobs("after"), [&early, database = s.make_pool()](const call& job,
                                                              context& about) {
    const auto children = admin{database}.children(about.job().of(), job.id);
    for (const auto& child : children.value_or(std::vector<child_status>(1)))
      early += child.result == "x" ? 0 : 1;
    return ack();
  });
  s.serve(s.jobs("work", 3), handler{obey});
  if (!s.is_sqlite() || s.is_lease()) // one process has a file's advisory keys
    s.serve(s.jobs("work", 3), handler{obey});
  std::vector<value> parents;
  for (const std::size_t size : {0U, 1U, 2U, 3U, 2U, 150U})
    parents.push_back(s.fan_out(std::vector<std::string>(size, "x")));
  for (const auto& parent : parents)
    CAF_CHECK(s.ended(parent, "after").state == result_state::done);
  CAF_CHECK_EQUAL(s.seen.size(), parents.size());
  CAF_CHECK_EQUAL(early.load(), 0);
}

CONFORMANCE("R-3", "children of a transactional handler count") {
  family_stand s{where};
  const auto parent = s.fan_out({"a", "fail", "drop"});
  s.serve(s.jobs(), s.is_postgres()  ? obey_in_transaction<postgres_db>()
                    : s.is_mariadb() ? obey_in_transaction<mysql_db>()
                                     : obey_in_transaction<sqlite_db>());
  INBOX_UNTIL(s, s.is_parent_due());
  CAF_CHECK_EQUAL(s.outcomes(parent), "done=a dead=boom dropped=no use");
  CAF_CHECK_EQUAL(s.ended(s.children(parent)[0].id).result.value_or(""), "a");
}

CONFORMANCE("R-3", "cancelling a parent cancels its children") {
  door gate;
  family_stand s{where};
  const auto parent = s.fan_out({"runs", "waits", "waits"});
  s.serve(s.jobs("after"), ack());
  s.serve(s.jobs(), after(gate, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(unbox(s.tool.cancel(s.jobs("after"), {parent}))[0]
            == cancel_state::cancelled);
  CAF_CHECK(s.ended(parent, "after").state == result_state::cancelled);
  for (const auto& child : s.children(parent))
    CAF_CHECK(s.ended(child.id).state == result_state::cancelled);
  CAF_CHECK(s.seen.of(parent.view().as_integer().value_or(0)).empty());
}

CONFORMANCE("R-3", "many children in the standard table are cancelled") {
  stand s{where};
  admin tool{s.make_pool()};
  unbox(tool.migrate(s.name("standard")));
  const job_queue<std::string> queue{"work", s.name("standard")};
  const auto other = unbox(queue.enqueue(tool, "no child"));
  const auto parent = unbox(queue.enqueue_after(
    tool, "", {queue.as_children(std::vector<std::string>(300))}));
  const auto jobs = unbox(queue.to_subscription());
  unbox(tool.cancel(jobs, {parent}));
  const auto children = unbox(tool.children(jobs, parent));
  CAF_CHECK_EQUAL(
    std::ranges::count(children, child_state::cancelled, &child_status::state),
    300);
  check_refused(refusal(queue.wait(tool, children.back().id, 0s)),
                errc::job_failed, {"cancelled"});
  CAF_CHECK(!unbox(tool.result(jobs, other)).has_ended());
}

CONFORMANCE("R-3", "a cancellation may race with children that end") {
  family_stand s{where};
  const auto parent = s.fan_out(std::vector<std::string>(20, "x"));
  s.serve(s.jobs("work", 2), handler{obey});
  CAF_CHECK(unbox(s.tool.cancel(s.jobs("after"), {parent}))[0]
            == cancel_state::cancelled);
  INBOX_UNTIL(s, s.outcomes(parent).find("unfinished") == std::string::npos);
  CAF_CHECK(!s.is_parent_due());
}

CONFORMANCE("R-3", "a service refuses a table that lacks what its roles need") {
  family_stand s{where};
  s.db().run("DROP TABLE " + s.name("inbox_workflow_versions"));
  check_refused(s.refusal_of(s.jobs()), errc::schema, {"workflow tables"});
  std::erase_if(s.spec.columns, [](const table_column& c) {
    return c.role == column_role::status || c.role == column_role::processed_at;
  });
  s.spec.status_values = {};
  check_refused(refusal(check(s.jobs())), errc::declaration, {"result column"});
}

CONFORMANCE("R-3", "a fan-out that is refused adds nothing") {
  family_stand s{where};
  child_jobs children{.queue = s.jobs(),
                      .jobs = std::vector<new_row>(max_children + 1)};
  const auto add = [&] {
    return refusal(s.tool.enqueue_after(s.jobs("after"), {}, {&children, 1}));
  };
  check_refused(add(), errc::invalid_setting, {"limit of 100000"});
  children.jobs = {{.payload = "x"}, {.priority = 1}};
  check_refused(add(), errc::missing_role, {"priority"});
  CAF_CHECK_EQUAL(s.rows_in("family") + s.rows_in("inbox_fan_outs"), 0);
}
