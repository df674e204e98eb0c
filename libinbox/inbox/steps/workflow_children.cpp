// The waits for children.

#include <algorithm>
#include <sstream>

#include "inbox/steps/detail/operation.hpp"
#include "inbox/steps/workflow_waits.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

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

/// The record's value is the number of children. With a time-out a colon
/// follows, and once that has passed, the ordinals of the children that were
/// late.
expected<next_move> workflow_waits::start_children(detail::operation& wait,
                                                   step_record record) {
  if (auto allowed = runner_.may_begin(record.name); !allowed)
    return tl::make_unexpected(std::move(allowed).error());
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

expected<next_move> workflow_waits::collect_children(detail::operation& wait,
                                                     step_record record,
                                                     bool is_due) {
  auto children = journal_.load_children(record.name);
  if (!children)
    return tl::make_unexpected(attempt_failure(children.error(), wait.name));
  std::istringstream stored{record.result.value_or("")};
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
      return decode_children(wait, record, ended).map([] {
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
  return decode_children(wait, record, *children).map([&] {
    if (record.state == step_state::waiting)
      end(record, step_state::done);
    return next_move{};
  });
}

} // namespace inbox
