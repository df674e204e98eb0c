#include "inbox/replay/workflow_waits.hpp"

#include <algorithm>
#include <locale>
#include <sstream>

#include "inbox/steps/detail/operation.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

using wait_move = workflow_waits::move;

std::string json_text_of(const std::string& name) {
  return nlohmann::json(name).dump();
}

/// Children are inserted on another thread, which knows nothing of the trace.
void continue_trace(child_jobs& children) {
  const auto* trace = trace_scope::here();
  if (!trace || !children.queue.description.has(column_role::headers))
    return;
  for (auto& child : children.jobs)
    if (!has_traceparent(child.headers))
      child.headers.insert(trace->begin(), trace->end());
}

bool is_unfinished_child(const child_status& child) {
  return child.state == child_state::unfinished;
}

} // namespace

wait_move workflow_waits::reach(detail::operation& wait,
                                replay::decision next) {
  auto& [action, record] = next;
  is_new_ = action == replay::action::begin_wait;
  const bool is_due = action == replay::action::end_wait;
  if (is_new_)
    raise_priority();
  if (wait.kind == step_kind::children)
    return is_new_ ? start_children(wait, std::move(record))
                   : collect_children(wait, std::move(record), is_due);
  if (action == replay::action::use_record)
    return use(wait, std::move(record));
  switch (wait.kind) {
    case step_kind::sleep: return sleep(std::move(record), is_due);
    case step_kind::any: return race(wait, std::move(record), is_due);
    case step_kind::message: return receive(wait, std::move(record), is_due);
    default: return signal(wait, std::move(next));
  }
}

void workflow_waits::raise_priority() {
  if (environment_.raises_priority && !records_.has_resumed()
      && !std::exchange(is_raised_, true))
    journal_.pending().raises_priority = true;
}

/// A signal's record is added as the job parks, unless its sender was first.
wait_move workflow_waits::park(step_record record,
                               std::vector<std::string> names) {
  const auto due_at = record.due_at;
  auto& write = journal_.pending();
  if (std::exchange(is_new_, false) && record.kind != step_kind::signal)
    write.added.push_back(record);
  write.awaited = {.record = std::move(record), .names = std::move(names)};
  write.ends_at_cancel = records_.may_be_cancelled();
  return next_move{.what = next_move::kind::park, .due_at = due_at};
}

void workflow_waits::end(step_record& record, step_state state) {
  record.state = state;
  record.ended_at = environment_.clock();
  auto& write = journal_.pending();
  (std::exchange(is_new_, false) ? write.added : write.changed)
    .push_back(record);
}

wait_move workflow_waits::decide(detail::operation& wait, step_record record,
                                 step_state state) {
  end(record, state);
  return commit_and([this, &wait, record] { return use(wait, record); });
}

/// A sleep ends the same way in every attempt, so its end can be stored later.
wait_move workflow_waits::sleep(step_record record, bool is_due) {
  if (!is_due)
    return park(std::move(record));
  end(record, step_state::done);
  return next_move{};
}

/// A time-out races with the signal, and the database decides.
wait_move workflow_waits::signal(detail::operation& wait,
                                 replay::decision next) {
  auto& record = next.record;
  if (next.what == replay::action::end_wait && !wait.timeout)
    record.due_at.reset(); // the code has dropped its time-out
  if (next.what != replay::action::end_wait || !wait.timeout)
    return park(std::move(record));
  end(record, step_state::timed_out);
  return commit_and([this, &wait]() -> wait_move {
    fault_point("timed_out");
    auto stored = journal_.load();
    if (!stored)
      return std::unexpected(attempt_failure(stored.error(), wait.name));
    for (auto& one : *stored)
      if (one.kind == step_kind::signal && one.name == wait.name)
        return use(wait, std::move(one));
    return refuse(errc::interrupted, "the workflow's records were deleted");
  });
}

wait_move workflow_waits::race(detail::operation& wait, step_record record,
                               bool is_due) {
  std::vector<std::string> open;
  for (const auto& name : wait.signal_names) {
    if (auto valid = detail::check_step_name(name); !valid)
      return refuse(errc::handler_failed, valid.error().message());
    const auto* stored = records_.find_signal(name);
    if ((stored ? stored->state == step_state::waiting
                : !records_.has_reached(name) || name == wait.name)
        && std::ranges::count(open, name) == 0)
      open.push_back(name);
  }
  if (const auto* first = records_.first_signal_of(wait.signal_names)) {
    record.result = json_text_of(first->name);
    close_race(wait);
    return decide(wait, std::move(record), step_state::done);
  }
  if (is_due && wait.timeout) {
    close_race(wait);
    return decide(wait, std::move(record), step_state::timed_out);
  }
  if (open.empty() && !wait.timeout)
    return refuse(
      errc::handler_failed,
      "\"" + wait.name
        + "\" would wait forever, because each of its "
          "signals has been read; use messages for events that repeat");
  if (is_due)
    record.due_at.reset();
  return park(std::move(record), std::move(open));
}

/// Without their waiting records, the losers no longer wake the job, and a
/// later wait begins its own time-out.
void workflow_waits::close_race(const detail::operation& wait) {
  for (const auto& name : wait.signal_names)
    if (const auto* stored = records_.find_signal(name);
        stored && stored->state == step_state::waiting) {
      journal_.pending().closed.push_back(*stored);
      records_.take_signal(name, false);
    }
}

/// Every attempt would take the same message, so that can be stored later.
wait_move workflow_waits::receive(detail::operation& wait, step_record record,
                                  bool is_due) {
  if (auto valid = detail::check_step_name(wait.text); !valid)
    return refuse(errc::handler_failed, valid.error().message());
  if (auto allowed = runner_.may_begin(wait.name); !allowed)
    return std::unexpected(std::move(allowed).error());
  if (wait.takes_requests() && wait.name.size() > max_step_name_size - 4)
    return refuse(errc::handler_failed,
                  "the name of a wait for a request has more than 196 bytes");
  record.result.reset();
  auto message = journal_.take_message(wait.text, wait.takes_requests());
  if (!message)
    return std::unexpected(attempt_failure(message.error(), wait.name));
  if (*message) {
    record.result = std::move((*message)->json);
    wait.request_key = std::move((*message)->key);
    if (wait.takes_requests() && !wait.request_key.empty())
      journal_.pending().added.push_back(
        replay::request_marker(record, wait.request_key));
    const auto decoded = decode_record(wait, record);
    end(record, decoded ? step_state::done : step_state::rejected);
    return decoded.transform([] { return next_move{}; });
  }
  if (is_due && wait.timeout)
    return decide(wait, std::move(record), step_state::timed_out);
  if (is_due)
    record.due_at.reset();
  const auto& reader = journal_.reader(wait.text);
  record.result = reader.save();
  auto parked = park(std::move(record), {wait.text});
  journal_.pending().awaited->last_ordinal = reader.has_more ? -1 : reader.last;
  return parked;
}

wait_move workflow_waits::use(detail::operation& wait, step_record record) {
  if (record.state == step_state::timed_out) {
    if (wait.timeout)
      return next_move{};
    return refuse(errc::undecodable,
                  "the wait for " + std::string{to_string(record.kind)} + " \""
                    + record.name
                    + "\" has timed out, but the workflow now waits without a "
                      "time-out; restore the time-out, or use a new name");
  }
  if (record.kind == step_kind::any)
    return use_winner(wait, record);
  wait.request_key = records_.request_key(record.name);
  const auto decoded = decode_record(wait, record);
  const auto state = decoded ? step_state::done : step_state::rejected;
  if (decoded && record.kind == step_kind::signal && records_.may_be_cancelled()
      && !records_.has_passed_signal(record.name))
    journal_.pending().added.push_back(
      replay::signal_marker(record.name, environment_.clock()));
  if (record.state != state) {
    record.state = state;
    journal_.pending().changed.push_back(std::move(record));
  }
  return decoded.transform([] { return next_move{}; });
}

wait_move workflow_waits::use_winner(detail::operation& wait,
                                     const step_record& record) {
  const auto name
    = detail::parse_stored(record.result.value_or("")).get<std::string>();
  auto winner = records_.take_signal(name, true);
  if (!winner)
    return refuse(errc::undecodable,
                  "the signal that came first for \"" + record.name
                    + "\" is missing, or an earlier wait has read it");
  wait.accept(nlohmann::json::array(
    {name, detail::parse_stored(winner->result.value_or("null"))}));
  return next_move{};
}

/// The record's value is the number of children. With a time-out a colon
/// follows, and once that has passed, the ordinals of the children that were
/// late.
wait_move workflow_waits::start_children(detail::operation& wait,
                                         step_record record) {
  if (auto allowed = runner_.may_begin(record.name); !allowed)
    return std::unexpected(std::move(allowed).error());
  auto& children = *wait.children;
  if (!children)
    return refuse(errc::handler_failed,
                  "the children of \"" + record.name
                    + "\" cannot be added: " + children.error().message());
  continue_trace(*children);
  auto& write = journal_.pending();
  record.result = std::to_string(children->jobs.size())
                  + (wait.timeout ? ":" : "");
  write.added.push_back(record);
  is_new_ = false;
  write.ends_at_cancel = records_.may_be_cancelled();
  if (!children->jobs.empty())
    write.children.push_back(std::move(*children));
  return commit_and([this, record] {
    fault_point("children_added");
    return park(record);
  });
}

wait_move workflow_waits::collect_children(detail::operation& wait,
                                           step_record record, bool is_due) {
  auto children = journal_.load_children(record.name);
  if (!children)
    return std::unexpected(attempt_failure(children.error(), wait.name));
  std::istringstream stored{record.result.value_or("")};
  stored.imbue(std::locale::classic());
  if (std::size_t count = 0; !(stored >> count) || count != children->size())
    return refuse(errc::undecodable,
                  "records of the children of \"" + record.name
                    + "\" were deleted; enqueue the job again");
  auto open = std::ranges::count_if(*children, is_unfinished_child);
  if (open > 0 && is_due) {
    for (std::size_t at = 0; at < children->size(); ++at)
      if (is_unfinished_child((*children)[at]))
        record.result = record.result.value_or("") + " " + std::to_string(at);
    end(record, step_state::timed_out);
    return commit_and([this, &wait, record, ended = std::move(*children)] {
      return decode_children(journal_, wait, record, ended).transform([] {
        return next_move{};
      });
    });
  }
  stored.ignore();
  for (std::size_t late = 0; stored >> late && late < children->size();)
    if (std::exchange((*children)[late].state, child_state::unfinished)
        == child_state::unfinished)
      --open;
  if (open > 0) {
    if (record.state != step_state::waiting) // a repair has reopened them
      record.due_at.reset();
    return park(std::move(record));
  }
  return decode_children(journal_, wait, record, *children).transform([&] {
    if (record.state == step_state::waiting)
      end(record, step_state::done);
    return next_move{};
  });
}

} // namespace inbox
