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
      const auto job = "queue=" + row.queue + " id=" + id;
      return place_.logged(job + " write=", log_level::warning) > 0
             || place_.logged(job + " event=", log_level::error) > 0;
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
