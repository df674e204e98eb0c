#include "inbox/actors/delivery_log.hpp"

#include "inbox/actors/notify/ended_jobs.hpp"
#include "inbox/delivery/tracer.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

/// Why a row did not go to its handler. One that reads payloads in front of a
/// table without them gets none of its rows (C-271).
std::string unread(const subscription& of, const failure& why) {
  if (of.description.has(column_role::payload)
      || why.code() != errc::undecodable || !why.cause())
    return "cannot decode the job";
  return "the handler reads a payload, and " + of.description.name().qualified()
         + " has none; make it take the described struct, or const inbox::row&";
}

log_entry job_entry(log_level level, std::string text, const delivery& job) {
  log_entry entry{level,
                  std::move(text),
                  {{"queue", job.of().name}, {"id", job.id().to_display()}}};
  if (const auto key = inbox::detail::actor_key_of(job); !key.empty())
    entry.fields.emplace_back("actor", to_printable(key, 255));
  if (job.attempt())
    entry.fields.emplace_back("attempt", std::to_string(*job.attempt()));
  return entry;
}

} // namespace

delivery_log::delivery_log(shared_statements of, log_sink to,
                           std::shared_ptr<queue_counters> counters,
                           std::shared_ptr<after_calls> after)
  : of_{std::move(of)},
    to_{std::move(to)},
    counters_{std::move(counters)},
    after_{std::move(after)} {}

void delivery_log::cannot_settle(const failure& why) {
  tell({log_level::error,
        "cannot settle a job because its id is unreadable",
        {{"queue", of_->of().name}}},
       why);
}

void delivery_log::concluded(const delivery& d, const conclusion& c) {
  if (c.fault) {
    const bool ran = !is_unreadable(c.fault->code());
    if (ran)
      counters_->add<&queue_snapshot::failed>();
    else
      counters_->add<&queue_snapshot::undecodable>();
    auto entry = job_entry(
      ran || is_first(d.id().to_display()) ? log_level::warning
                                           : log_level::debug,
      ran ? "the handler failed" : unread(of_->of(), *c.fault), d);
    entry.fields.emplace_back("event", to_string(c.decision.end.what));
    tell(std::move(entry), c.fault);
  }
  if (c.decision.note == settle_note::capped)
    tell_row("the job used its last attempt and is dead-lettered", d);
  if (c.decision.note == settle_note::expired)
    expired(d);
  if (c.decision.note == settle_note::too_old)
    tell_row("the job is older than max_age and is dead-lettered", d);
  if (c.decision.note == settle_note::no_retry_after)
    tell_row(
      "the table has no retry_after column, so the delayed retry runs at once",
      d);
}

/// After an outage many jobs expire at once, so only one a second is logged
/// above the debug level.
void delivery_log::expired(const delivery& job) {
  counters_->add<&queue_snapshot::expired>();
  const auto now = instant::clock::now();
  std::unique_lock lock{mutex_};
  const bool is_due = now >= next_expiry_line_;
  if (is_due)
    next_expiry_line_ = now + 1s;
  lock.unlock();
  tell_row("the job has expired and is discarded", job, {},
           is_due ? log_level::info : log_level::debug);
}

void delivery_log::cancelled(const delivery& d) {
  tell_row("the job was cancelled before it ran", d, {}, log_level::info);
}

void delivery_log::cancelled_while_running(const std::string& id) {
  tell({log_level::info,
        "the job was cancelled, and its handler was asked to stop",
        {{"queue", of_->of().name}, {"id", id}}},
       {});
}

void delivery_log::lost_while_running(const delivery& d) {
  tell_row("the lease was lost while the handler ran; its outcome counts only "
           "if no other worker claimed the job",
           d);
}

void delivery_log::overdue(const delivery& d) {
  tell_row("the handler exceeded its timeout of "
             + in_words(of_->of().settings.timeout)
             + "; it was asked to stop, and occupies its worker until it does",
           d);
}

void delivery_log::stands_still(bool does) {
  const auto& of = of_->of();
  tell({does ? log_level::error : log_level::info,
        does ? "the queue is stalled: every worker is stuck in a handler; "
               "unblock the handlers, or restart the service"
             : "the queue is running again: a stuck handler has returned",
        {{"queue", of.name}, {"workers", std::to_string(of.settings.workers)}}},
       {});
}

void delivery_log::abandoned(const delivery& d) {
  tell_row(
    "the handler did not stop in time; its job is released while it still runs",
    d);
}

void delivery_log::settled(const settlement& end, const inbox::settled& result,
                           instant now) {
  if (after_)
    after_->on_settled(end, result);
  if (!comes_back(end.what))
    ended_jobs::report(of_->of().name, end.id);
  switch (result.went) {
    case inbox::settled::how::done: count(end.what); break;
    case inbox::settled::how::lost:
      counters_->add<&queue_snapshot::lost>();
      tell_end(of_->of().ended_by_others ? log_level::debug
                                         : log_level::warning,
               "settled too late: another worker has claimed the job, or it "
               "was deleted",
               end);
      break;
    default: failed(end, result.why, now);
  }
}

void delivery_log::failed(const settlement& end,
                          const std::optional<failure>& why, instant now) {
  if (why && why->is_refusal())
    return refused(end, *why);
  std::unique_lock lock{mutex_};
  const bool told = why && why->is_session_lost() && !losses_.begins(now);
  lock.unlock();
  tell_end(told ? log_level::debug : log_level::error,
           "could not save the job's outcome; the job will run again if it has "
           "attempts left",
           end, why);
}

void delivery_log::refused(const settlement& end, const failure& why) {
  const bool is_new = is_first(
    id_text(end.id) + '\n'
    + (why.native().empty() ? why.message() : why.native()));
  const auto& of = of_->of();
  const bool moves = end.what == event::dead_letter;
  const auto target = of.dead_letter_table();
  tell_end(is_new ? log_level::error : log_level::debug,
           (moves && target ? "the dead-letter table " + target->qualified()
                                + " rejects the job"
                            : "the database rejects the job's outcome")
             + "; the job waits, with increasing delays"
             + (of.transactional ? "" : ", and its handler is not run again"),
           end, why);
}

void delivery_log::count(event what) {
  auto& c = *counters_;
  switch (what) {
    case event::ack: return c.add<&queue_snapshot::acked>();
    case event::retry:
    case event::retry_after: return c.add<&queue_snapshot::retried>();
    case event::snooze: return c.add<&queue_snapshot::snoozed>();
    case event::discard: return c.add<&queue_snapshot::dropped>();
    case event::dead_letter: return c.add<&queue_snapshot::dead_lettered>();
    case event::release: return c.add<&queue_snapshot::released>();
    default: return;
  }
}

bool delivery_log::is_first(std::string key) {
  constexpr std::size_t remembered = 10'000;
  const std::lock_guard lock{mutex_};
  if (logged_.size() == remembered)
    logged_.clear();
  return logged_.insert(std::move(key)).second;
}

void delivery_log::tell_row(std::string text, const delivery& d,
                            const std::optional<failure>& why,
                            log_level level) {
  tell(job_entry(level, std::move(text), d), why);
}

void delivery_log::tell_end(log_level level, std::string text,
                            const settlement& end,
                            const std::optional<failure>& why) {
  tell({level,
        std::move(text),
        {{"queue", of_->of().name},
         {"id", end.id.view().to_display()},
         {"event", std::string{to_string(end.what)}}}},
       why);
}

void delivery_log::tell(log_entry e, const std::optional<failure>& why) {
  if (why)
    e.fields.emplace_back("error", why->to_string());
  if (to_)
    to_(e);
}

} // namespace inbox::actors
