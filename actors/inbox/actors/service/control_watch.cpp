#include "inbox/actors/service/control_watch.hpp"

#include <utility>

#include "inbox/admin/cancel.hpp"
#include "inbox/admin/pause.hpp"

namespace inbox::actors {

control_watch::control_watch(shared_database of,
                             const std::vector<steered_queue>& queues,
                             log_sink log)
  : of_{std::move(of)}, log_{std::move(log)} {
  for (const auto& q : queues) {
    const auto& name = q.statements->description().name();
    const control_table beside{of_->speaks(), name};
    if (beside.is_possible())
      places_.try_emplace(name.schema(), of_->speaks(), name)
        .first->second.queues.push_back(q);
  }
}

void control_watch::look(connection& on) {
  for (const auto& tell : read(on))
    tell();
}

control_watch::news control_watch::read(connection& on) {
  news all;
  const std::lock_guard lock{mutex_};
  for (auto& [schema, p] : places_)
    read(p, on, all);
  return all;
}

void control_watch::read(place& from, connection& on, news& into) {
  const auto lines = from.table.read(on, std::chrono::steady_clock::now());
  from.probe = from.table.probe();
  if (!lines) {
    if (lines.error().code() == errc::statement
        && !std::exchange(from.is_refused, true))
      into.push_back([this, &from, why = lines.error()] {
        tell_refusal(from.queues.front(), why);
      });
    return;
  }
  for (const auto& q : from.queues) {
    const auto& queue = q.statements->of();
    const auto since = paused_since(*lines, queue);
    if (q.counters->is_paused() != since.has_value()) {
      q.counters->set<&queue_snapshot::paused>(since ? 1 : 0);
      into.push_back([this, &q, since] { tell_pause(q, since); });
    }
    for (auto& id : cancelled_rows(*lines, queue, on))
      into.push_back([this, &q, id = std::move(id)] { cancel(q, id); });
  }
}

void control_watch::tell_refusal(const steered_queue& queue,
                                 const failure& why) const {
  tell(log_level::warning,
       "the control table cannot be read, so that a pause of the queue is not "
       "seen; let the service's role SELECT from it",
       queue, "error", why.to_string());
}

void control_watch::tell_pause(const steered_queue& queue,
                               const std::optional<std::string>& since) const {
  if (since)
    return tell(log_level::warning,
                "the queue is paused: nobody claims its rows until it is "
                "resumed",
                queue, "since", *since);
  tell(log_level::info, "the queue is resumed", queue, {}, {});
  queue.wake();
}

void control_watch::cancel(const steered_queue& queue,
                           const std::string& id) const {
  const auto handlers = queue.handlers.lock();
  const auto call = handlers ? handlers->find(id) : 0;
  if (call == 0)
    return queue.end_waiting(id);
  if (!queue.cancelled->add(call))
    return;
  if (!handlers->runs(call)) // by now: nobody would ask for it any more
    return queue.cancelled->forget(call);
  tell(log_level::info, "the row is cancelled, and its handler told to end",
       queue, "id", id);
  handlers->stop(call, stop_reason::cancelled);
}

void control_watch::tell(log_level level, std::string text,
                         const steered_queue& of, std::string name,
                         std::string value) const {
  log_entry line{level, std::move(text), {{"queue", of.statements->of().name}}};
  if (!name.empty())
    line.fields.emplace_back(std::move(name), std::move(value));
  log_(line);
}

void control_watch::keep_looking(session_pool by, duration apart) {
  by_ = std::move(by);
  apart_ = apart;
  watch_->is_quiet = true; // it is never too busy for its turn
  look_after(apart_);
}

std::vector<post> control_watch::posts() {
  std::vector<post> all;
  if (!by_)
    return all;
  const auto self = shared_from_this();
  for (const auto& [schema, p] : places_)
    all.push_back(
      {apart_,
       [self, at = &p] {
         return probe_order{at->probe, &at->queues.front().statements->of()};
       },
       [self](duration) { self->look_after(duration::zero()); }, watch_, true});
  return all;
}

void control_watch::look_after(duration wait) {
  if (is_on_its_way_.exchange(true))
    return;
  if (wait > duration::zero())
    tell_anonymously_after(by_, wait, next_look(loan_purpose::spare));
  else
    tell_anonymously(by_, next_look(loan_purpose::spare));
}

do_job control_watch::next_look(loan_purpose purpose) {
  auto job = [self = shared_from_this()](connection* on, const failure* why) {
    if (on) {
      self->look(*on);
      self->is_on_its_way_ = false;
      if (!self->watch_->is_kept)
        self->look_after(self->apart_);
    } else if (why->code() != errc::closed) {
      // A busy pool may never have a session to spare, and a pause is urgent.
      tell_anonymously(self->by_, self->next_look(loan_purpose::settle));
    }
  };
  return {std::move(job), purpose};
}

} // namespace inbox::actors
