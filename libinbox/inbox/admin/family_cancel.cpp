#include "inbox/admin/family_cancel.hpp"

#include <algorithm>

#include "inbox/admin/ids.hpp"
#include "inbox/admin/waiting_children.hpp"
#include "inbox/statements/batch_sql.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/workflow/children.hpp"
#include "inbox/workflow/job_end.hpp"

namespace inbox {

namespace {

expected<std::vector<child_status>>
unfinished_children(const family_cancel::context& shared,
                    const subscription& queue, const std::string& run_id) {
  auto children = read_children(shared.database, shared.sql,
                                queue.description.name(), run_id, std::nullopt);
  if (children)
    std::erase_if(*children, [](const child_status& child) {
      return child.state != child_state::unfinished;
    });
  return children;
}

/// @returns the children that have to be cancelled one by one.
expected<std::vector<child_status>>
cancel_in_bulk(const family_cancel::context& shared, const subscription& queue,
               const std::string& run_id, std::vector<child_status> children) {
  if (children.empty() || !is_standard_table(queue.description))
    return children;
  write_batch batch{.database = shared.database,
                    .sql = shared.sql,
                    .queue = queue,
                    .now = host_now()};
  cancel_waiting_children(batch, children, shared.options.stop);
  return unfinished_children(shared, queue, run_id);
}

} // namespace

family_cancel::family_cancel(const context& shared, const subscription& queue,
                             value id)
  : context_{shared}, queue_{queue}, id_{std::move(id)} {
  parent_.emplace(shared.database, shared.sql, queue_, id_, shared.options.by);
}

expected<row_cancel::state> family_cancel::look() {
  auto done = parent_ ? cancel_parent() : expected<void>{};
  return done.and_then([this] { return cancel_children(); }).map([this] {
    return untried_.empty() && running_.empty() ? state_
                                                : row_cancel::state::in_work;
  });
}

/// The run id is read before the job ends, which may delete its row, and after,
/// because a running job may just have added children.
expected<void> family_cancel::cancel_parent() {
  const auto state = read_run_id().and_then(
    [this](bool) { return parent_->look(); });
  if (!state || *state == row_cancel::state::in_work)
    return state.map([](auto) {});
  state_ = *state;
  parent_.reset();
  const auto was_cancelled = read_run_id();
  if (!was_cancelled || run_id_.empty()
      || (state_ != row_cancel::state::ended && !*was_cancelled))
    return was_cancelled.map([](bool) {});
  return unfinished_children(context_, queue_, run_id_)
    .and_then([this](std::vector<child_status> children) {
      if (!children.empty())
        state_ = row_cancel::state::ended;
      return cancel_in_bulk(context_, queue_, run_id_, std::move(children));
    })
    .map([this](const std::vector<child_status>& left) {
      untried_.assign(left.begin(), left.end());
    });
}

expected<bool> family_cancel::read_run_id() {
  const auto& jobs = queue_.description;
  const auto* run_id = jobs.find(column_role::run_id);
  if (!run_id)
    return false;
  const auto* error = jobs.find(column_role::last_error);
  detail::sql_text find{context_.sql};
  find.text("SELECT ").name(run_id->name).text(", ");
  find.name((error ? error : run_id)->name).text(" FROM ").name(jobs.name());
  find.text(" WHERE ").name(jobs.id().name).text(" = ").bind(id_);
  if (const auto* group = jobs.find(column_role::group))
    find.text(" AND ").name(group->name).text(" = ").bind(queue_.group());
  return find.run(context_.database).map([this](const execution& found) {
    if (found.rows->size() == 0)
      return false;
    run_id_ = found.rows->at(0, 0).as_octets().value_or("");
    return found.rows->at(0, 1).as_octets() == cancelled_reason;
  });
}

expected<void> family_cancel::cancel_children() {
  for (auto child = running_.begin(); child != running_.end();) {
    const auto state = child->look();
    if (!state)
      return tl::make_unexpected(state.error());
    child = *state == row_cancel::state::in_work ? std::next(child)
                                                 : running_.erase(child);
  }
  for (; !untried_.empty() && !context_.options.stop.stop_requested();
       untried_.pop_front())
    if (auto started = start(untried_.front()); !started)
      return started;
  return {};
}

expected<void> family_cancel::start(const child_status& child) {
  const value text{child.id};
  return queue_of(child).and_then([&](const subscription& queue) {
    return read_ids({&text, 1}, context_.database, queue)
      .and_then([&](const std::vector<value>& ids) {
        return running_.emplace_back(context_, queue, ids.front()).look();
      })
      .map([this](row_cancel::state state) {
        if (state != row_cancel::state::in_work)
          running_.pop_back();
      });
  });
}

/// A table that nobody has described can only be a standard table.
expected<subscription>
family_cancel::queue_of(const child_status& child) const {
  const auto has_table = [&child](const subscription& queue) {
    return queue.description.name().qualified() == child.table;
  };
  const auto known = std::ranges::find_if(context_.queues, has_table);
  if (known == context_.queues.end() && !has_table(queue_))
    return standard_queue(child.queue, {}, child.table);
  auto queue = known != context_.queues.end() ? *known : queue_;
  queue.name = child.queue;
  queue.settings.group.reset();
  return queue;
}

} // namespace inbox
