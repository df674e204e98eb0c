// Each statement that serves several jobs, with each kind of trouble in some of
// them: twice as many jobs as there are connections, for three leases.
#define CAF_SUITE troubled_jobs
#include "trouble.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr int healthy_rows = 4;
constexpr int jobs_each = troubled_rows + healthy_rows + 1; ///< One comes late.
/// Ten queues meet their trouble at once, which takes over a thousand
/// statements. On a busy machine they have to fit into half a lease.
constexpr duration table_lease = 2 * trouble_lease;

/// A queue whose jobs all need one kind of statement.
struct shared_statement {
  std::string queue;
  std::string status; ///< of a job that has ended; empty if it is deleted
  outcome result = ack();
  subscription_settings settings{};
};

std::vector<shared_statement> shared_statements_of_jobs() {
  return {
    {.queue = "claim", .status = "done"},
    {.queue = "ordered",
     .status = "done",
     .settings = {.ordered_by_key = true}},
    {.queue = "fair", .status = "done", .settings = {.fair_by_key = true}},
    {.queue = "renewal", .status = "done"},
    {.queue = "ack", .status = "done"},
    {.queue = "result", .status = "done", .result = ack_with("1")},
    {.queue = "follow_up", .status = "done"},
    {.queue = "retry", .status = "pending", .result = retry_after(1h)},
    {.queue = "snooze", .status = "pending", .result = snooze(1h)},
    {.queue = "drop", .status = "discarded", .result = drop("no")},
    {.queue = "dead",
     .status = "failed",
     .result = retry(),
     .settings = {.max_attempts = 1}},
    {.queue = "delete", .status = "", .settings = {.delete_when_done = true}},
    {.queue = "steps", .status = "done"}};
}

/// These queues are first served when the trouble has begun.
bool starts_late(const shared_statement& row) {
  return row.queue == "claim" || row.queue == "ordered" || row.queue == "fair";
}

class troubled_table {
public:
  troubled_table(standard_stand& place, trouble kind)
    : place_{place}, kind_{kind} {}

  ~troubled_table() {
    may_end_.open();
    renewals_may_end_.open();
    for (auto* running : services_)
      place_.stop(*running);
  }

  void run() {
    for (const auto& row : rows_)
      unbox(place_.api.create_tables(subscription_of(row)));
    troublemaker application{place_, kind_, "inbox_jobs", locks_by_trigger_};
    for (const auto& row : rows_)
      for (int number = 0; number < troubled_rows + healthy_rows; ++number)
        add(row, number % 3 == 1 ? "fine" : "odd");
    serve(false);
    INBOX_UNTIL(place_, place_.jobs_where("status = 'running'")
                          == std::int64_t{10} * (troubled_rows + healthy_rows));
    for (const auto& id : application.begin("payload = 'odd'"))
      if (kind_ == trouble::key_lock)
        application.take_key("after " + id);
    serve(true);
    may_end_.open();
    CAF_MESSAGE("the other jobs end, and later ones run");
    for (const auto& row : rows_)
      add(row, "late");
    for (const auto& row : rows_)
      await_end(row, row.queue == "renewal" ? "payload = 'late'"
                                            : "payload <> 'odd'");
    CAF_MESSAGE("the log and doctor name the troubled jobs");
    for (const auto& row : rows_)
      if (is_noticed(row))
        check_names(row);
    application.end_after(3 * table_lease);
    CAF_MESSAGE("afterwards they end too, and none has run twice");
    renewals_may_end_.open();
    for (const auto& row : rows_)
      await_end(row, "1 = 1");
    const auto runs = place_.seen.ids();
    CAF_CHECK_EQUAL(runs.size(), (rows_.size() - 1) * jobs_each);
    // A rejected checkpoint fails its attempt, since the step may be the cause.
    if (kind_ != trouble::rejection)
      CAF_CHECK_EQUAL(first_steps_.load(), jobs_each);
    CAF_CHECK_EQUAL(std::set(runs.begin(), runs.end()).size(), runs.size());
    CAF_CHECK_EQUAL(place_.jobs_where("attempts > 1 AND queue <> 'steps'"), 0);
    CAF_CHECK_EQUAL(place_.jobs_where("queue = 'next'"), jobs_each);
    CAF_CHECK_EQUAL(stopped_.load(), 0);
    INBOX_UNTIL(place_, findings_of(rows_.front()).empty());
  }

private:
  [[nodiscard]] subscription
  subscription_of(const shared_statement& row) const {
    auto settings = row.settings;
    settings.workers = troubled_rows + healthy_rows;
    settings.poll_interval = 500ms;
    settings.lease = table_lease;
    return unbox(jobs_of(row).to_subscription(std::move(settings)));
  }

  [[nodiscard]] job_queue<std::string>
  jobs_of(const shared_statement& row) const {
    return job_queue<std::string>{row.queue, place_.name("inbox_jobs")};
  }

  void add(const shared_statement& row, const std::string& payload) {
    unbox(jobs_of(row).enqueue(place_.api, payload,
                               {.partition_key = std::to_string(++keys_)}));
  }

  handler waiting_handler(const shared_statement& row) {
    return place_.seen.answering([this, row](const call& job, context& about) {
      const bool goes_on = row.queue == "renewal" && job.payload != "late";
      may_end_.wait(about);
      if (goes_on) {
        about.report({.done = 1, .total = 2});
        renewals_may_end_.wait(about);
      }
      stopped_ += about.why() == stop_reason::none ? 0 : 1;
      if (row.queue != "follow_up")
        return row.result;
      return ack().then(next_, "x",
                        {.unique_key = "after " + std::to_string(job.id)});
    });
  }

  void serve(bool is_late) {
    auto& server = place_.make_service();
    services_.push_back(&server);
    for (const auto& row : rows_) {
      if (starts_late(row) && !is_late)
        continue;
      if (row.queue != "steps") {
        server.serve(subscription_of(row), waiting_handler(row));
        continue;
      }
      server.serve(subscription_of(row),
                   [this](std::string, steps& run) -> workflow<void> {
                     co_await run.step("first", [this] {
                       ++first_steps_;
                       may_end_.wait();
                     });
                     co_await run.step("second", [] {});
                   });
    }
    unbox(server.start());
  }

  void await_end(const shared_statement& row, const std::string& which) {
    auto open = "queue = '" + row.queue + "' AND " + which;
    if (!row.status.empty())
      open += " AND (status <> '" + row.status + "'"
              + (row.status == "pending" ? " OR run_at = created_at)" : ")");
    INBOX_UNTIL(place_, place_.jobs_where(open) == 0);
  }

  /// A claim skips a locked row without noticing it. On Postgres, a foreign
  /// key's lock blocks nothing but a deletion.
  [[nodiscard]] bool is_noticed(const shared_statement& row) const {
    if (kind_ == trouble::foreign_key && place_.is_postgres())
      return row.status.empty();
    if (kind_ == trouble::key_lock && !locks_by_trigger_)
      return row.queue == "follow_up";
    return !starts_late(row) || kind_ == trouble::key_lock
           || kind_ == trouble::rejection;
  }

  std::string findings_of(const shared_statement& row) {
    std::string text;
    for (const auto& found : unbox(place_.api.doctor(subscription_of(row))))
      if (found.check == "locked jobs" || found.check == "rejected jobs")
        text += found.text;
    return text;
  }

  void check_names(const shared_statement& row) {
    std::vector<std::string> ids;
    for (const auto& job :
         place_.db().ask("SELECT id FROM inbox_jobs WHERE queue = '" + row.queue
                         + "' AND payload = 'odd'"))
      ids.push_back(job.at(0).value_or(""));
    CAF_REQUIRE_EQUAL(std::ssize(ids), troubled_rows);
    const auto is_logged = [&](const std::string& id) {
      return place_.logged("queue=" + row.queue + " id=" + id + " write=",
                           log_level::warning)
             > 0;
    };
    INBOX_UNTIL(place_, std::ranges::all_of(ids, is_logged));
    const auto names_all = [&ids](const std::string& text) {
      return std::ranges::all_of(ids, [&text](const std::string& id) {
        return text.find(" " + id) != std::string::npos;
      });
    };
    INBOX_UNTIL(place_, names_all(findings_of(row)));
  }

  standard_stand& place_;
  trouble kind_;
  std::vector<shared_statement> rows_ = shared_statements_of_jobs();
  bool locks_by_trigger_ = !has_slow_triggers(place_);
  job_queue<std::string> next_{"next", place_.name("inbox_jobs")};
  std::vector<service*> services_;
  door may_end_;
  door renewals_may_end_;
  std::atomic<int> stopped_{0}; ///< handlers that were asked to stop
  std::atomic<int> first_steps_{0};
  int keys_ = 0;
};

void check_table(standard_stand& place, trouble kind) {
  troubled_table{place, kind}.run();
}

/// Serves "q" with jobs that end together when the door opens.
void serve_until(standard_stand& place, door& gate, int jobs,
                 const calls::answer& result) {
  place.serve(place.standard({.workers = static_cast<std::uint32_t>(jobs)}),
              [&gate, result](const call& job, context& about) {
                gate.wait(about);
                return result(job, about);
              });
  INBOX_UNTIL(place, std::cmp_equal(place.seen.size(), jobs));
}

} // namespace

CAF_TEST(on Postgres the other jobs go on and none runs twice) {
  for_each_trouble(cell::postgres_lease, check_table);
}

CAF_TEST(on MariaDB the other jobs go on and none runs twice) {
  for_each_trouble(cell::mariadb_lease, check_table);
}

CAF_TEST(on SQLite the other jobs go on and none runs twice) {
  for_each_trouble(cell::sqlite_lease, check_table);
}

CAF_TEST(a transaction that locks jobs and keys in any order has no deadlock) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    door gate;
    standard_stand place{where};
    const job_queue<std::string> next{"next", place.name("inbox_jobs")};
    place.add_backlog("", 6);
    serve_until(place, gate, 6, [next](const call& job, context&) {
      return job.id % 2 == 0
               ? ack()
               : ack().then(next, "x",
                            {.unique_key = "after " + std::to_string(job.id)});
    });
    const auto application = place.client();
    application->run("BEGIN");
    application->run("SELECT id FROM inbox_jobs WHERE id = 6 FOR UPDATE");
    application->run("INSERT INTO inbox_jobs (queue, payload, unique_key) "
                     "VALUES ('next', 'x', 'after 5')");
    gate.open();
    for (const auto* id : {"1", "2", "3", "4", "5"}) {
      std::this_thread::sleep_for(10ms);
      application->run(std::string{"SELECT id FROM inbox_jobs WHERE id = "} + id
                       + " FOR UPDATE");
    }
    application->run("COMMIT");
    INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 6);
    CAF_CHECK_EQUAL(place.jobs_where("queue = 'next'"), 3);
    CAF_CHECK_EQUAL(place.seen.size(), 6U);
  }
}

CAF_TEST(a locked row stops no claim in a table so small that it is scanned) {
  if (!has_server(cell::mariadb_lease))
    return;
  standard_stand place{cell::mariadb_lease};
  place.add_backlog("", 10);
  const auto queue = place.standard({.workers = 10});
  troublemaker application{place, trouble::row_lock, "inbox_jobs"};
  application.begin("id = 5");
  const auto& server = place.serve(queue, ack_with("1"));
  INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 9);
  CAF_CHECK_EQUAL(place.figures(server).failed_claims, 0U);
}

CAF_TEST(a corrected row takes the outcome that it has rejected) {
  door gate;
  standard_stand place{cell::sqlite_lease};
  place.enqueue("x", {.unique_key = "k"});
  place.db().run("CREATE TRIGGER no BEFORE UPDATE ON inbox_jobs WHEN "
                 "NEW.status = 'done' AND NEW.priority = 0 BEGIN SELECT "
                 "RAISE(ABORT, 'no'); END");
  serve_until(place, gate, 1, [](const call&, context&) { return ack(); });
  gate.open();
  INBOX_UNTIL(place, place.logged("rejects the job's outcome") > 0);
  place.db().run("UPDATE inbox_jobs SET priority = 1, unique_key = NULL");
  INBOX_UNTIL(place, place.jobs_where("status = 'done' AND attempts = 1") == 1);
}

CAF_TEST(a column that a lease extension changes outdates no outcome) {
  stand place{cell::sqlite_lease};
  auto& db = place.db();
  db.run("CREATE TABLE stamped (id INTEGER PRIMARY KEY, note TEXT, writes "
         "INTEGER DEFAULT 0, locked_until TEXT)");
  db.run("CREATE TRIGGER stamp AFTER UPDATE OF locked_until ON stamped BEGIN "
         "UPDATE stamped SET writes = writes + 1 WHERE id = NEW.id; END");
  db.run("CREATE TRIGGER no BEFORE DELETE ON stamped WHEN OLD.note = 'odd' "
         "BEGIN SELECT RAISE(ABORT, 'no'); END");
  db.run("INSERT INTO stamped (note) VALUES ('odd')");
  table_spec spec;
  spec.name = "stamped";
  spec.columns = {{.name = "id", .role = column_role::id},
                  {.name = "note", .role = column_role::data},
                  {.name = "writes", .role = column_role::data},
                  {.name = "locked_until", .role = column_role::locked_until}};
  place.serve({.name = "stamped",
               .description = unbox(table::make(std::move(spec))),
               .settings = {.poll_interval = 20ms, .lease = trouble_lease}},
              ack());
  INBOX_UNTIL(place, db.count("SELECT writes FROM stamped") >= 5);
  CAF_CHECK_EQUAL(place.seen.size(), 1U);
  CAF_MESSAGE("a real change between two extensions still does");
  std::this_thread::sleep_for(trouble_lease / 4);
  db.run("UPDATE stamped SET note = 'fine'");
  INBOX_UNTIL(place, place.count("stamped") == 0);
  CAF_CHECK_EQUAL(place.seen.size(), 2U);
}

CAF_TEST(a job whose follow-up is rejected can be cancelled) {
  door gate;
  standard_stand place{cell::sqlite_lease};
  const job_queue<std::string> next{"next", place.name("inbox_jobs")};
  const auto id = place.enqueue("x");
  place.db().run("CREATE TRIGGER no BEFORE INSERT ON inbox_jobs BEGIN SELECT "
                 "RAISE(ABORT, 'no'); END");
  serve_until(place, gate, 1,
              [next](const call&, context&) { return ack().then(next, "x"); });
  gate.open();
  INBOX_UNTIL(place, place.logged("rejects the job's outcome") > 0);
  unbox(place.api.cancel(place.standard(), {id}));
  INBOX_UNTIL(place, place.jobs_where("status = 'discarded'") == 1);
  CAF_CHECK_EQUAL(place.seen.size(), 1U);
}

CAF_TEST(doctor says when it cannot look for troubled jobs) {
  standard_stand place{cell::sqlite_lease};
  const auto queue = place.standard();
  const auto unknown = [&] {
    return std::ranges::count(unbox(place.api.doctor(queue)), "troubled jobs",
                              &finding::check);
  };
  CAF_CHECK_EQUAL(unknown(), 0);
  place.db().run("ALTER TABLE inbox_processes DROP COLUMN status");
  CAF_CHECK_EQUAL(unknown(), 1);
}

CAF_TEST(a rejected claim stops no other job where connections hold the jobs) {
  for (const auto where : {cell::postgres_advisory, cell::mariadb_advisory,
                           cell::sqlite_advisory}) {
    if (!has_server(where))
      continue;
    stand place{where};
    troublemaker application{place, trouble::rejection, "jobs"};
    place.add({.payload = "odd", .id = 1});
    place.add({.payload = "fine", .id = 2});
    application.begin("id = 1");
    place.serve(place.queue({.poll_interval = 10ms}), ack());
    INBOX_UNTIL(place, place.count() == 1);
    CAF_CHECK_EQUAL(place.logged("id=1 write=claim"), 1U);
    application.end_after(0s);
    INBOX_UNTIL(place, place.count() == 0);
  }
}

CAF_TEST(claims pass over rejected jobs in tables with other kinds of id) {
  for (const auto where : lease_cells)
    for (const bool is_binary : {false, true}) {
      if (!has_server(where))
        continue;
      stand place{where};
      const auto type = !is_binary           ? "VARCHAR(20)"
                        : place.is_mariadb() ? "VARBINARY(16)"
                                             : place.types().octets;
      place.db().run(
        "CREATE TABLE keyed (id " + type + " PRIMARY KEY, payload "
        + place.types().octets + ", locked_until " + place.types().instant
        + " NULL, CHECK (locked_until IS NULL OR length(id) > 2))");
      for (const auto* id : {"ab", "abc"})
        place.db().run(
          "INSERT INTO keyed (id, payload) VALUES ("
          + (is_binary ? place.db().octets(id) : "'" + std::string{id} + "'")
          + ", " + place.db().octets("x") + ")");
      table_spec spec;
      spec.schema = place.schema();
      spec.name = "keyed";
      spec.columns = {
        {.name = "id", .role = column_role::id},
        {.name = "payload", .role = column_role::payload},
        {.name = "locked_until", .role = column_role::locked_until}};
      const auto described = unbox(table::make(std::move(spec)));
      place.serve({.name = "keyed", .description = described, .settings = {}},
                  ack());
      INBOX_UNTIL(place, place.count("keyed") == 1);
    }
}
