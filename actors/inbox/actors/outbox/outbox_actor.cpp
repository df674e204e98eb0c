#include "inbox/actors/outbox/outbox_actor.hpp"

#include <set>

#include "inbox/actors/outbox/resend_backlog.hpp"
#include "inbox/actors/sessions/connection_pool.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/values/fault_point.hpp"

namespace inbox::actors {

namespace {

record_key key_of(const records& table, const value& id) {
  return {.name = table.name(), .id = records::write_id(id)};
}

class outbox_state {
public:
  using interface_type = outbox_actor;
  static inline const char* name = "inbox.outbox";

  explicit outbox_state(outbox_actor::pointer self) : self_{self} {}

  outbox_actor::behavior_type start(outbox_actor_settings settings) {
    settings_ = std::make_shared<outbox_actor_settings>(std::move(settings));
    backlog_ = resend_backlog{settings_->outbox.resend_after};
    if (settings_->outbox.keep)
      arm(prune_timer, prune_interval);
    return {
      [this](const resend_later& request) { on_resend(request); },
      [this](const resend_step_ended& step) { on_step_ended(step.report); },
      [this](const check_record& request) { check(request); },
      [this](const record_checked& result) { on_checked(result); },
      [this](const release_record& request) { on_released(request); },
      [this](const mark_records& request) { mark(request.marks); },
      [this](const marks_written& written) { on_written(written); },
      [this](const close_outbox& request) { on_close(request); },
      [this](tick due) { on_timer(due.timer); },
    };
  }

private:
  static constexpr std::uint64_t resend_timer = 0;
  static constexpr std::uint64_t mark_timer = 1;
  static constexpr std::uint64_t prune_timer = 2;
  static constexpr std::uint64_t retry_timer = 3;
  static constexpr duration prune_interval = 1min;

  // -- publishing -------------------------------------------------------------

  void on_resend(const resend_later& request) {
    if (request.delay > duration::zero())
      backlog_.add_later(request.task, now() + request.delay);
    else
      backlog_.add(request.task);
    if (request.cause && !backlog_.is_failing()) {
      log_outage(*request.task, *request.cause);
      backlog_.back_off(now());
    }
    resend();
  }

  void resend() {
    if (closing_)
      return;
    if (auto task = backlog_.start(now()))
      return submit(resend_step(std::move(task)));
    const auto due = backlog_.next_due();
    if (due && (resend_timers_.empty() || *due < *resend_timers_.begin())) {
      resend_timers_.insert(*due);
      arm(resend_timer, std::chrono::ceil<duration>(*due - now()));
    }
  }

  /// The step holds no actor, because a publisher may outlive the system.
  session_job resend_step(resend_backlog::task task) const {
    return [task = std::move(task), settings = settings_](connection* database,
                                                          const failure* why) {
      auto page = database ? task->read(*database, settings->outbox.clock())
                           : std::unexpected(*why);
      settings->run_sender([task, page = std::move(page),
                            options = settings->outbox,
                            stop = settings->stopping] {
        resend_step_ended ended;
        if (page)
          ended.report = task->send(*page, resend_policy{options}, options.log,
                                    stop);
        else
          ended.report.trouble = page.error();
        return ended;
      });
    };
  }

  void on_step_ended(const resend_report& report) {
    const auto task = backlog_.finish(report, now());
    if (report.trouble)
      log_outage(*task, *report.trouble);
    else if (!backlog_.has_ready_tasks())
      has_logged_outage_ = false;
    if (report.fatal)
      settings_->on_rejection(*report.fatal);
    mark({.table = task->table(), .kind = event::ack, .ids = report.processed});
    resend();
  }

  void log_outage(const resend_task& task, const failure& why) {
    if (why.code() != errc::closed && !std::exchange(has_logged_outage_, true))
      warn("cannot publish messages at the moment; they are recorded and will "
           "be sent later",
           *task.table(), why);
  }

  // -- handling ---------------------------------------------------------------

  void check(const check_record& request) {
    const auto& record = request.record;
    const auto arrival = book_.on_arrival(record, request.job, request.ticket);
    if (arrival == delivery_book::arrival::undecided)
      undecided_.emplace(record, request);
    else if (request.is_copy.begin())
      request.is_copy.finish(arrival == delivery_book::arrival::copy);
    else // the caller has given up
      on_checked(
        {.record = record, .ticket = request.ticket, .is_waiting = false});
  }

  void on_checked(const record_checked& result) {
    book_.on_checked(result.record, result.ticket, result.is_waiting);
    std::vector<check_record> again;
    while (auto waiting = undecided_.extract(result.record))
      again.push_back(std::move(waiting.mapped()));
    for (const auto& request : again)
      check(request);
  }

  void on_released(const release_record& request) {
    book_.on_released(request.record, request.ticket);
  }

  // -- marking and pruning ----------------------------------------------------

  void mark(const mark_batch& marks) {
    const bool ends_deliveries = marks.kind != event::retry
                                 && settings_->outbox.when
                                      == processed::when_handled;
    for (const auto& id : marks.ids) {
      const bool is_queued = marks_.add(marks.table, marks.kind, id);
      if (ends_deliveries)
        book_.on_processed(key_of(*marks.table, id));
      if (ends_deliveries && !is_queued)
        book_.on_marked(key_of(*marks.table, id));
    }
    write_marks();
  }

  void write_marks() {
    if (closing_ && !is_marking_ && marks_.empty() && !backlog_.is_running())
      closing_->deliver({});
    if (is_marking_)
      return;
    auto batch = marks_.take(now());
    if (!batch)
      return wait_for_retry();
    is_marking_ = true;
    marking_since_ = now();
    submit([marks = std::move(*batch), me = outbox_actor{self_},
            settings = settings_](connection* database, const failure* why) {
      const auto write = [&] {
        const store::lock_wait_limit limit{*database, store::brief_lock_wait};
        return marks.table->mark(*database, marks.ids, marks.kind,
                                 settings->outbox.clock());
      };
      fault_point("handled");
      auto result = database ? write() : std::unexpected(*why);
      fault_point("marked");
      tell_anonymously(
        me, marks_written{.marks = marks, .result = std::move(result)});
    });
  }

  void wait_for_retry() {
    const auto due = marks_.next_retry();
    if (!due || *due >= retry_armed_)
      return;
    retry_armed_ = *due;
    arm(retry_timer, std::chrono::ceil<duration>(*due - now()));
  }

  /// @returns whether the error may be due to single records, which now wait.
  bool set_aside(const mark_batch& marks, const failure& why) {
    // A lock is logged after about a second, which on MySQL is a single try.
    const std::uint32_t lasting = now() - marking_since_ >= 1s ? 0 : 8;
    const bool is_lock = why.code() == errc::busy;
    const bool is_alone = marks.ids.size() == 1;
    if ((!is_lock && (!why.is_refusal() || (closing_ && is_alone)))
        || !marks_.set_aside(marks, is_lock ? lock_backoff : rejection_backoff,
                             now()))
      return false;
    if (is_alone && marks.failures == (is_lock ? lasting : 0))
      settings_->outbox.log(
        {.level = log_level::warning,
         .text = "cannot mark a record as processed at the moment; it would be "
                 "sent again after a restart",
         .fields = {{"name", marks.table->name()},
                    {"id", id_text(marks.ids.front())},
                    {"error", why.to_string()}}});
    return true;
  }

  void on_written(const marks_written& written) {
    const auto& [marks, result] = std::tie(written.marks, written.result);
    if (!result && set_aside(marks, result.error())) {
      is_marking_ = false;
      return write_marks();
    }
    if (!result && can_retry(marks, result.error())) {
      if (++mark_failures_ == 1)
        warn("cannot mark records as processed at the moment; they would be "
             "sent again after a restart",
             *marks.table, result.error());
      marks_.put_back(marks);
      return arm(mark_timer, resend_policy::retry_delay(mark_failures_));
    }
    if (result)
      mark_failures_ = 0;
    else
      warn("some records may not have been marked as processed, and would be "
           "sent again",
           *marks.table, result.error());
    if (marks.kind != event::retry)
      for (const auto& id : marks.ids)
        book_.on_marked(key_of(*marks.table, id));
    // More marks share a commit after a short wait.
    if (!closing_ && !marks_.has_full_batch())
      return arm(mark_timer, 2ms);
    is_marking_ = false;
    write_marks();
  }

  /// The built-in mark changes nothing the second time; a custom one might. A
  /// refusal, such as a missing right, can be fixed while the service runs.
  bool can_retry(const mark_batch& marks, const failure& why) const {
    if (why.is_outcome_unknown())
      return !marks.table->has_custom(marks.kind);
    return !closing_ || why.is_retryable();
  }

  void prune_old_records() {
    submit([settings = settings_](connection* database, const failure*) {
      const auto& outbox = settings->outbox;
      if (!database) // the pool has logged the outage
        return;
      const auto deleted = settings->prune(*database,
                                           outbox.clock() - *outbox.keep);
      if (!deleted)
        outbox.log({.level = log_level::warning,
                    .text = "cannot delete old records at the moment",
                    .fields = {{"error", deleted.error().to_string()}}});
    });
    arm(prune_timer, prune_interval);
  }

  void on_close(const close_outbox& request) {
    closing_ = request.done;
    marks_.hurry();
    write_marks();
  }

  // -- timers and connections -------------------------------------------------

  void on_timer(std::uint64_t timer) {
    if (timer == prune_timer)
      return prune_old_records();
    if (timer == retry_timer) {
      retry_armed_ = instant::max();
      return write_marks();
    }
    if (timer == mark_timer) {
      is_marking_ = false;
      return write_marks();
    }
    resend_timers_.erase(resend_timers_.begin());
    resend();
  }

  void arm(std::uint64_t timer, duration wait) {
    tell_after(self_, outbox_actor{self_}, wait, tick{timer});
  }

  void submit(session_job job) {
    tell(self_, settings_->pool, do_job{.job = std::move(job)});
  }

  void warn(std::string text, const records& table, const failure& why) const {
    settings_->outbox.log(
      {.level = log_level::warning,
       .text = std::move(text),
       .fields = {{"name", table.name()}, {"error", why.to_string()}}});
  }

  instant now() const { return steady_now(self_); }

  outbox_actor::pointer self_;
  std::shared_ptr<const outbox_actor_settings> settings_; ///< shared with jobs
  resend_backlog backlog_{duration::zero()};
  std::multiset<instant> resend_timers_; ///< when the armed ones fire
  bool has_logged_outage_ = false;
  delivery_book book_;
  std::multimap<record_key, check_record> undecided_;
  mark_queue marks_;
  bool is_marking_ = false; ///< a batch is being written, or waits for a retry
  instant marking_since_{};
  instant retry_armed_ = instant::max(); ///< when `retry_timer` fires
  std::uint64_t mark_failures_ = 0;      ///< in a row
  std::optional<reply<void>> closing_;
};

} // namespace

outbox_actor spawn_outbox(caf::actor_system& system,
                          outbox_actor_settings settings) {
  return spawn_state<outbox_state>(system, std::move(settings));
}

} // namespace inbox::actors
