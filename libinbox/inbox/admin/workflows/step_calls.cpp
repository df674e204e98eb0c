// The calls of `admin` that list the steps of a workflow, and signal it.

#include <nlohmann/json.hpp>

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflows/ask_steps.hpp"
#include "inbox/admin/workflows/forgotten_steps.hpp"
#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/mail/signals.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox {

namespace {

/// A job that waits for children without being a workflow has no record.
step_summary& step_of_child(std::vector<step_summary>& all,
                            const child_status& child) {
  auto step = std::ranges::find_if(all, [&child](const step_summary& one) {
    return one.kind == step_kind::children && one.name == child.fan_out;
  });
  if (step == all.end()) {
    step = all.emplace(all.end());
    step->name = child.fan_out;
    step->kind = step_kind::children;
  }
  return *step;
}

/// Counts all children, and reads the results of those that are listed.
expected<void>
add_children_to_steps(const store::executor& tables,
                      std::vector<step_summary>& all,
                      std::span<const store::stored_child> children) {
  std::vector<store::stored_child> listed;
  for (const auto& child : children) {
    auto& step = step_of_child(all, child);
    if (++step.child_count <= step_summary::listed_children)
      listed.push_back(child);
    ++step.children_by_state[child.state];
    if (child.state != child_state::unfinished)
      continue;
    ++step.unfinished_children;
    if (step.state != step_state::timed_out)
      step.state = step_state::waiting;
  }
  return store::read_child_results(tables, listed)
    .transform([&all](auto whole) {
      for (auto& child : whole) {
        auto& step = step_of_child(all, child);
        step.children.push_back(std::move(child));
      }
    });
}

/// Children that an operator has to look at are listed first.
int listing_rank(const child_status& child) {
  switch (child.state) {
    case child_state::dead: return 0;
    case child_state::dropped: return 1;
    case child_state::unfinished: return 3;
    case child_state::done: return 4;
    default: return 2;
  }
}

/// Reading an early signal writes nothing, but it leaves a gap in the positions
/// of later records. So a waiting workflow has not read a signal if there is no
/// gap, or if the signal came after the wait began.
void mark_unread_signals(std::vector<step_summary>& all) {
  const step_summary* last = nullptr;
  std::int64_t reached = 0;
  for (const auto& step : all)
    if (step.position > 0) {
      last = &step;
      ++reached;
    }
  if (last == nullptr || last->state != step_state::waiting)
    return;
  const bool has_gap = last->position != reached;
  for (auto& step : all)
    step.is_unread = step.kind == step_kind::signal && step.position == 0
                     && step.state == step_state::done
                     && (!has_gap || step.started_at > last->started_at);
}

expected<void> count_mailbox(const detail::admin_call& call,
                             std::string_view run_id, step_record& mailbox) {
  return store::count_unread(call.tables(), run_id)
    .transform([&](const std::vector<row>& topics) {
      auto counts = nlohmann::json::object();
      for (const auto& topic : topics)
        counts[store::text_at(topic, 0)] = to_count(topic.at(1));
      mailbox.result = nlohmann::json{{"unread", counts}}.dump();
      mailbox.position = 0;
    });
}

/// Replaces the record of a typed actor's agenda with one for each entry.
void expand_agenda(std::vector<step_record>& records) {
  const auto stored = std::ranges::find_if(records, [](const auto& record) {
    return record.kind == step_kind::signal
           && record.name == store::agenda_record;
  });
  if (stored == records.end())
    return;
  auto entries = actor_agenda{{}, stored->result.value_or("")}.describe();
  for (auto& entry : entries)
    entry.started_at = stored->started_at;
  records.erase(stored);
  std::ranges::move(entries, std::back_inserter(records));
}

expected<std::vector<step_summary>>
summarize_run(const detail::admin_call& call, std::string_view run_id) {
  auto records = store::read_steps(call.tables(), run_id);
  if (!records)
    return std::unexpected(std::move(records).error());
  // The waiting signals of a race have the race's own record beside them.
  std::erase_if(*records, [](const step_record& record) {
    return is_companion(record)
           || (record.position == 0 && record.state == step_state::waiting);
  });
  for (auto& record : *records) {
    if (record.kind == step_kind::message
        && record.state == step_state::waiting)
      record.result.reset(); // its position in the mailbox
    if (record.kind == step_kind::mailbox)
      if (auto counted = count_mailbox(call, run_id, record); !counted)
        return std::unexpected(std::move(counted).error());
  }
  expand_agenda(*records);
  std::vector<step_summary> all(records->size());
  for (std::size_t at = 0; at < all.size(); ++at)
    static_cast<step_record&>(all[at]) = std::move((*records)[at]);
  mark_unread_signals(all);
  join_asks(all);
  return store::read_children(call.tables(), run_id)
    .and_then([&](std::vector<store::stored_child> children) {
      std::ranges::stable_sort(children, {}, listing_rank);
      return add_children_to_steps(call.tables(), all, children);
    })
    .transform([&all] { return std::move(all); });
}

} // namespace

expected<std::vector<step_summary>> admin::steps(const subscription& queue,
                                                 const value& id) {
  const auto* column = queue.description.find(column_role::run_id);
  if (!column)
    return std::vector<step_summary>{};
  const auto found = show(queue, id);
  if (!found)
    return std::unexpected(found.error());
  if (!*found)
    return refuse(errc::no_such_job,
                  "there is no job with the id " + id.view().to_display());
  const auto run_id = cell_named(**found, column->name).as_octets();
  if (!run_id)
    return std::vector<step_summary>{};
  return run(queue, [&run_id](const detail::admin_call& call) {
    return summarize_run(call, *run_id);
  });
}

expected<signal_result> admin::signal(const subscription& queue,
                                      job_signal signal) {
  return run(queue, [&signal](const detail::admin_call& call) {
    return read_ids({&signal.job, signal.key ? 0U : 1U}, call.link, call.queue)
      .and_then([&](std::vector<value> ids) {
        if (!signal.key)
          signal.job = std::move(ids.front());
        return commit_signal(call.link, call.sql, call.queue, signal,
                             host_now(), [&call] { call.wake(call.queue); });
      });
  });
}

} // namespace inbox
