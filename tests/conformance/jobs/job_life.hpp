// Plays one row of the table in job_life_test.cpp, with a job for each column.
#pragma once

#include <atomic>
#include <format>
#include <future>
#include <sstream>

#include "inbox/test/standard_stand.hpp"
#include "inbox/workflow.hpp"

namespace inbox::test::job_life {

enum event_column { no_event, cancelling, expiry, replacement, redriving };
inline constexpr std::array event_names{"no event", "cancel", "expiry",
                                        "replacement", "redrive"};

struct life {
  std::string script;
  std::array<std::string, event_names.size()> fates;

  bool has(std::string_view step) const {
    return script.find(step) != std::string::npos;
  }
};

/// The lease form uses the standard table, and the others a described one.
struct life_stand : stand {
  explicit life_stand(cell where)
    : stand{where,
            {.processed_at = true,
             .headers = true,
             .last_error = true,
             .history = true,
             .created_at = true,
             .unique_key = true}} {
    sessions = 12;
    how_served.control_interval = 20ms;
    how_served.drain_grace = 1h;
    if (is_lease())
      unbox(api.migrate(name(job_table)));
    db().run(unbox(api.ddl(queue(), true))); // with the control table
  }

  subscription life_queue(std::uint32_t attempts = 9) const {
    subscription_settings settings{.workers = event_names.size(),
                                   .poll_interval = 10ms,
                                   .lease = 12h,
                                   .max_attempts = attempts};
    if (is_lease())
      return unbox(standard_queue("emails", settings, name(job_table)));
    settings.dead_letter = "dead";
    return queue(settings);
  }

  std::string job_table = is_lease() ? "inbox_jobs" : "jobs";
  std::string unfinished = is_lease()
                             ? "finished_at IS NULL"
                             : "processed_at IS NULL AND name <> 'dead'";
  std::string dead = is_lease() ? "status = 'failed'" : "name = 'dead'";
  admin api{make_pool()};
  admin canceller{make_pool()};
};

/// Every delay is an hour. The last service's clock is two hours ahead.
class life_run {
public:
  life_run(life_stand& place, life row)
    : stand_{place}, row_{std::move(row)}, queue_{place.life_queue()} {}

  ~life_run() { stop_service(); }

  void check() {
    CAF_MESSAGE(to_string(stand_.where()) << ": " << row_.script);
    add_jobs();
    std::istringstream script{row_.script};
    for (std::string step; script >> step;)
      play(step);
    serve(queue_, 2h, last_runs_.answering(ack()));
    INBOX_UNTIL(stand_, count(stand_.unfinished) == 0);
    stop_service();
    for (std::size_t at = 0; at < ids_.size(); ++at)
      if (!row_.fates[at].empty())
        CAF_CHECK_EQUAL(label(at) + fate_of(ids_[at]),
                        label(at) + row_.fates[at]);
    CAF_CHECK_EQUAL(
      std::ranges::count(last_runs_.all(), "newer", &call::payload),
      row_.fates[replacement].empty() ? 0 : 1);
    stand_.db().run("DELETE FROM " + stand_.job_table);
  }

private:
  void play(const std::string& step) {
    const std::map<std::string, handled> outcomes{
      {"ack", ack()},         {"retry", retry_after(1h)},
      {"snooze", snooze(1h)}, {"drop", drop("dropped")},
      {"die", retry()},       {"drain", cut_short()}};
    if (outcomes.contains(step))
      end_runs(outcomes.at(step));
    else if (step == "EVENT")
      cause_events();
    else if (step == "start")
      start();
    else if (step == "wait")
      park();
    else if (step == "claim")
      claim();
    else if (step == "crash")
      crash();
    else if (step == "redrive")
      unbox(stand_.api.redrive(queue_));
    else if (step == "late")
      backdate_deadline();
    else if (step == "cancel")
      unbox(stand_.api.cancel(queue_, ids_));
  }

  value add(const new_row& job) {
    const auto rows = rows_of(queue_, {&job, 1}, host_now());
    return unbox(stand_.api.enqueue(queue_, rows)).at(0);
  }

  void add_jobs() {
    for (const auto* event : event_names)
      ids_.push_back(add({.payload = event,
                          .delay = row_.has("delay") ? 1h : 0h,
                          .unique_key = event,
                          .expires = ids_.size() == expiry ? 90min : 900min}));
  }

  void start() {
    const auto hold = [this](const call&, context& job) -> handled {
      if (!gate_.wait(job))
        ++stopped_;
      gate_.wait();
      return answer_;
    };
    serve(stand_.life_queue(row_.has("die") ? 1 : 9), 0h,
          first_runs_.answering(hold));
    INBOX_UNTIL(stand_, first_runs_.size() == ids_.size());
  }

  void end_runs(handled answer) {
    answer_ = std::move(answer);
    if (row_.has("drain")) {
      service_->drain(true);
      INBOX_UNTIL(stand_, stopped_ == ids_.size());
    }
    gate_.open();
    stop_service();
    await_cancel();
  }

  void park() {
    serve(queue_, 0h, last_runs_.answering(ack()));
    INBOX_UNTIL(stand_, count("status = 'pending' AND run_id IS NOT NULL")
                          == std::ssize(ids_));
    stop_service();
  }

  /// All that the database sees of a process that will crash.
  void claim() {
    const auto database = unbox(stand_.make_pool().to);
    trip request;
    request.statements = unbox(database->speaks().build(queue_));
    request.claim = claim_order{.number = 1, .limit = 1};
    while (doomed_.size() < ids_.size()) {
      auto& worker = *doomed_.emplace_back(database->connect());
      unbox(worker.open());
      CAF_REQUIRE(unbox(*worker.run(request, host_now()).claim).rows->size()
                  == 1);
    }
  }

  void crash() {
    doomed_.clear();
    if (stand_.is_lease())
      stand_.db().run("UPDATE inbox_jobs SET locked_until = "
                      + stand_.db().instant(host_now() - 1min)
                      + " WHERE status = 'running'");
    await_cancel();
  }

  void cause_events() {
    if (!row_.fates[replacement].empty())
      add({.payload = "newer",
           .delay = 1h,
           .unique_key = event_names[replacement],
           .on_duplicate = duplicate::replace});
    unbox(stand_.api.redrive(queue_, {.ids = {ids_[redriving]}}));
    cancel_ = std::async(std::launch::async, [this] {
      return stand_.canceller.cancel(queue_, {ids_[cancelling]},
                                     {.wait = 2min});
    });
    if (service_)
      INBOX_UNTIL(stand_, stopped_ == 1);
    else if (!doomed_.empty())
      INBOX_UNTIL(stand_,
                  stand_.db().count(
                    "SELECT count(*) FROM inbox_control WHERE kind = 'cancel'")
                    == 1);
    else
      await_cancel();
  }

  void await_cancel() {
    if (cancel_.valid())
      CAF_CHECK(unbox(cancel_.get()).at(0) != cancel_state::in_work);
  }

  /// Lets the expiry come before the last service, whose clock is ahead.
  void backdate_deadline() {
    stand_.db().run(std::format(
      R"(UPDATE {} SET {} = '{{"{}": "2020-01-01T00:00:00Z"}}' WHERE id = {})",
      stand_.job_table, stand_.is_lease() ? "headers" : "meta", expiry_header,
      id_text(ids_[expiry])));
  }

  workflow<> sleep_first(std::string payload, steps& s, handler rest) {
    if (row_.has("saga"))
      co_await s.handle_cancel();
    try {
      if (payload != "newer")
        co_await s.sleep("pause", 1h);
      (void)rest(s.job().job(), const_cast<context&>(s.job()));
    } catch (const workflow_cancelled&) {
      ++clean_ups_;
    }
  }

  void serve(const subscription& queue, duration ahead, handler function) {
    stand_.how_served.clock = [ahead] { return host_now() + ahead; };
    service_ = &stand_.make_service();
    const auto sleeper = [this, function](std::string payload, steps& s) {
      return sleep_first(std::move(payload), s, function);
    };
    if (row_.has("wait"))
      service_->serve(queue, workflow_handler{sleeper});
    else
      service_->serve(queue, function);
    unbox(service_->start());
  }

  void stop_service() {
    if (service_)
      stand_.stop(*std::exchange(service_, nullptr));
  }

  std::int64_t count(const std::string& condition) const {
    return stand_.db().count("SELECT count(*) FROM " + stand_.job_table
                             + " WHERE " + condition);
  }

  std::string end_of(const value& id) const {
    const auto job = "id = " + id_text(id);
    if (count(job + " AND " + stand_.dead) == 1)
      return "dead";
    for (const std::string why :
         {"cancelled", "expired", "replaced", "dropped"})
      if (count(
            std::format("{} AND last_error LIKE '{}%'{}", job, why,
                        stand_.is_lease() ? " AND status = 'discarded'" : ""))
          == 1)
        return why == "cancelled" && clean_ups_ == 1 ? "cleaned up" : why;
    return count(job + (stand_.is_lease() ? " AND status = 'done'" : "")) == 1
             ? "done"
             : "lost";
  }

  std::string fate_of(const value& id) const {
    std::string runs;
    for (const auto& run : last_runs_.of(*id.view().as_integer()))
      runs += run.payload == "newer" && run.attempt == 1
                ? "renewed"
                : std::format("run {}", run.attempt);
    const auto end = end_of(id);
    return runs.empty() || end != "done" ? runs + end : runs;
  }

  std::string label(std::size_t column) const {
    return std::format("{}, {}, {}: ", to_string(stand_.where()), row_.script,
                       event_names[column]);
  }

  life_stand& stand_;
  life row_;
  subscription queue_;
  std::vector<value> ids_;
  calls first_runs_;
  calls last_runs_;
  door gate_;
  handled answer_ = ack();
  std::atomic<std::size_t> stopped_{0}; ///< handlers that were asked to stop
  std::atomic<int> clean_ups_{0};
  service* service_ = nullptr;
  std::future<expected<std::vector<cancel_state>>> cancel_;
  std::vector<std::unique_ptr<connection>> doomed_;
};

} // namespace inbox::test::job_life
