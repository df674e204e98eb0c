#include "inbox/admin/workflow_status.hpp"

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflows/ask_steps.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/parent_address.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox {

namespace {

/// A row of `store::read_states`.
struct stored_state {
  explicit stored_state(const row& job)
    : id{id_text(job.at(0))},
      run_id{store::text_at(job, 1)},
      due{to_time_value(job.at(2)).view().as_time()},
      is_child{!store::text_at(job, 3).empty()},
      status{job.at(4).to_display()},
      last_error{store::text_at(job, 5)},
      is_unfinished{job.at(6).as_integer() == 1},
      has_result{job.at(7).as_integer() == 1} {}

  bool is_cancelled(const table& jobs) const {
    return jobs.has(column_role::result) && !is_unfinished && !has_result
           && status != jobs.status_values().done.view().to_display()
           && last_error == cancelled_reason;
  }

  /// A wait sets the due time to its deadline. The record of a wait that is
  /// still open says nothing about a job that retries a failed replay.
  bool is_delayed_by(const job_wait& wait, time_point now) const {
    constexpr std::chrono::seconds tolerance{2};
    return is_unfinished && due && *due > now
           && after_delay(*due, tolerance)
                >= wait.until.value_or(now + (max_delay / 2));
  }

  std::string id;
  std::string run_id;
  std::optional<time_point> due;
  bool is_child;
  std::string status;
  std::string last_error;
  bool is_unfinished;
  bool has_result;
};

/// @param stored a row of `store::read_open_waits`.
job_wait wait_in_row(const row& stored) {
  job_wait wait{.name = store::text_at(stored, 2),
                .unfinished_children = to_count(stored.at(4))};
  for (const auto kind :
       {step_kind::step, step_kind::sleep, step_kind::children, step_kind::any,
        step_kind::message})
    if (stored.at(1).as_octets() == to_string(kind))
      wait.kind = kind;
  if (wait.kind == step_kind::message)
    wait.topic = store::text_at(stored, 5);
  if (const auto due = stored.at(3).as_integer())
    wait.until = time_point{duration{*due}};
  return wait;
}

/// Children and later waits take precedence, because a wait that was removed
/// from the workflow's code keeps its record.
expected<void> add_statuses(const store::executor& tables,
                            const std::vector<row>& rows,
                            workflow_statuses& into) {
  const std::vector<stored_state> jobs(rows.begin(), rows.end());
  std::vector<value> runs;
  for (const auto& job : jobs)
    if (!job.run_id.empty())
      runs.emplace_back(job.run_id);
  const auto open = runs.empty() ? std::vector<row>{}
                                 : store::read_open_waits(tables, runs);
  return open.transform([&, now = host_now()](const std::vector<row>& stored) {
    std::map<std::string, job_wait> waits;
    for (const auto& wait : stored)
      waits[store::text_at(wait, 0)] = wait_in_row(wait);
    for (const auto& job : jobs) {
      auto& status = into[job.id];
      status.is_cancelled = job.is_cancelled(*tables.of.jobs);
      status.is_child = job.is_child;
      if (const auto wait = waits.find(job.run_id);
          wait != waits.end() && job.is_delayed_by(wait->second, now))
        status.wait = wait->second;
    }
  });
}

expected<void> mark_actors(const store::executor& tables,
                           const std::vector<row>& jobs,
                           workflow_statuses& into) {
  std::vector<value> with_run;
  for (const auto& job : jobs)
    if (!job.at(1).is_null())
      with_run.push_back(value::copy_of(job.at(0)));
  return store::find_actors(tables, with_run)
    .transform([&into](const auto& actors) {
      for (const auto& [id, key] : actors)
        into[id].is_actor = true;
    });
}

} // namespace

std::string to_string(const job_wait& wait) {
  if (wait.kind == step_kind::children)
    return std::to_string(wait.unfinished_children)
           + (wait.unfinished_children == 1 ? " child" : " children");
  if (const auto actor = asked_actor(wait.name); !actor.empty())
    return "a reply from " + std::string{actor};
  const auto name = " \"" + wait.name + "\"";
  switch (wait.kind) {
    case step_kind::step: return "the next try of step" + name;
    case step_kind::sleep: return "the end of sleep" + name;
    case step_kind::any: return "the first signal of" + name;
    case step_kind::message:
      return "a message for" + name
             + (wait.topic.empty() ? "" : " (topic \"" + wait.topic + "\")");
    default: return "signal" + name;
  }
}

bool has_workflow_statuses(const table& jobs) noexcept {
  return uses_workflow_tables(jobs) || jobs.has(column_role::result);
}

expected<workflow_statuses> read_workflow_statuses(connection& database,
                                                   const dialect& sql,
                                                   const subscription& queue,
                                                   std::span<const value> ids) {
  workflow_statuses all;
  if (!has_workflow_statuses(queue.description))
    return all;
  const store::executor tables{database, sql, queue};
  const auto read = [&](std::span<const value> some, std::size_t) {
    return store::read_states(tables, some).and_then([&](const auto& rows) {
      return add_statuses(tables, rows, all).and_then([&] {
        return mark_actors(tables, rows, all);
      });
    });
  };
  return store::in_chunks(ids, read)
    .transform_error(naming(queue))
    .transform([&all] { return std::move(all); });
}

expected<std::optional<job_parent>> read_parent(connection& database,
                                                const dialect& sql,
                                                const table& jobs,
                                                const row& child) {
  const auto link = cell_of(child, jobs, column_role::parent).as_octets();
  return store::read_child_link({database, sql, jobs}, link.value_or(""))
    .transform([](const std::vector<row>& found) -> std::optional<job_parent> {
      if (found.empty())
        return std::nullopt;
      auto parent = store::read_parent_job(store::text_at(found.front(), 0));
      return job_parent{
        .queue = std::move(parent.queue),
        .id = std::move(parent.id),
        .seen_as = to_child_state(store::text_at(found.front(), 1))};
    });
}

} // namespace inbox
