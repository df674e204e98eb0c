#include "inbox/admin/stuck_waits.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "inbox/table/standard_table.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/workflow/children.hpp"
#include "inbox/workflow/step_store.hpp"

namespace inbox {

namespace {

constexpr std::size_t max_reported_waits = 5;
constexpr duration long_signal_wait = std::chrono::hours{24 * 7};

/// Begins a query of unfinished jobs, up to its next condition.
detail::sql_text select_unfinished(const dialect& sql, const table& jobs,
                                   const std::string& second_column) {
  detail::sql_text query{sql};
  query.text("SELECT ").name(jobs.id().name).text(", ").name(second_column);
  query.text(" FROM ").name(jobs.name()).text(" WHERE ");
  if (const auto* finished = jobs.find(column_role::processed_at))
    query.name(finished->name).text(" IS NULL AND ");
  if (const auto* status = jobs.find(column_role::status)) {
    const auto& values = jobs.status_values();
    query.name(status->name).text(" IN (").bind(values.ready).text(", ");
    query.bind(values.running).text(") AND ");
  }
  return query;
}

/// A table without a description is read as a standard table. If it is none,
/// the queries fail.
expected<subscription> queue_in_table(const detail::admin_call& call,
                                      const std::string& name) {
  const auto has_table = [&name](const subscription& queue) {
    return queue.description.name().qualified() == name;
  };
  if (has_table(call.queue))
    return call.queue;
  const auto known = std::ranges::find_if(call.settings.queues, has_table);
  if (known != call.settings.queues.end())
    return *known;
  return standard_queue(call.queue.name, {}, name);
}

/// Those of the ids that name no unfinished job of the queue's table.
expected<std::set<std::string>> find_ended_ids(const detail::admin_call& call,
                                               const subscription& queue,
                                               std::span<const value> texts) {
  const auto& jobs = queue.description;
  const auto ids = read_ids(texts, call.link, queue);
  if (!ids)
    return tl::make_unexpected(ids.error());
  std::set<std::string> ended;
  for (const auto& id : *ids)
    ended.insert(id_text(id));
  for (std::span<const value> rest = *ids; !rest.empty();) {
    const auto some = rest.first(detail::chunk_size(rest));
    auto query = select_unfinished(call.sql, jobs, jobs.id().name);
    const auto found
      = query.name(jobs.id().name).text(" IN ").bind_list(some).run(call.link);
    if (!found)
      return tl::make_unexpected(found.error());
    for (std::size_t at = 0; at < found->rows->size(); ++at)
      ended.erase(id_text(found->rows->at(at, 0)));
    rest = rest.subspan(some.size());
  }
  return ended;
}

class wait_checker {
public:
  explicit wait_checker(const detail::admin_call& call)
    : call_(call), jobs_(call.queue.description) {}

  /// Ids and run ids of jobs that no timer will wake.
  expected<execution> parked(const value& only = {}) const {
    auto query = select_unfinished(call_.sql, jobs_,
                                   column(column_role::run_id));
    query.name(column(column_role::run_id)).text(" IS NOT NULL AND ");
    query.name(column(column_role::retry_after)).text(" > ");
    query.bind(host_now() + max_delay / 2);
    of_queue(query);
    if (!only.is_null())
      query.text(" AND ").name(jobs_.id().name).text(" = ").bind(only);
    return query.text(" ORDER BY 1 LIMIT 200").run(call_.link);
  }

  std::optional<finding> check(const value& id, std::string_view run_id) const {
    const auto steps = step_store{call_.link, call_.sql, jobs_}.read(run_id);
    const auto children = unfinished_children(run_id);
    if (!steps || !children)
      return std::nullopt;
    // Children and later waits go first: a wait that was removed from the
    // workflow's code keeps its record.
    if (!children->empty())
      return check_children(id, run_id, *children);
    const auto wait = std::find_if(
      steps->rbegin(), steps->rend(), [](const step_record& step) {
        return step.kind != step_kind::children
               && step.state == step_state::waiting;
      });
    if (wait != steps->rend())
      return check_signal_wait(id, *wait);
    return endless(id, "although it has no open wait and no unfinished child");
  }

private:
  expected<std::vector<child_status>>
  unfinished_children(std::string_view run_id) const {
    auto children = read_children(call_.link, call_.sql, jobs_.name(), run_id,
                                  std::nullopt);
    if (children)
      std::erase_if(*children, [](const child_status& child) {
        return child.state != child_state::unfinished;
      });
    return children;
  }

  /// Reads the records again if a child is missing, because it may have ended
  /// regularly meanwhile.
  std::optional<finding>
  check_children(const value& id, std::string_view run_id,
                 std::span<const child_status> children) const {
    if (const auto child = find_held_back(id, children))
      return endless(id, "for job " + *child
                           + ", which has the same key in a queue that is "
                             "ordered by key");
    auto ended = ended_by_table(children);
    if (ended.empty())
      return std::nullopt;
    for (const auto& child :
         unfinished_children(run_id).value_or(std::vector<child_status>{}))
      if (ended[child.table].contains(child.id))
        return endless(
          id, "for job " + child.id + " of " + escape_controls(child.queue)
                + ", which another program has deleted or finished");
    return std::nullopt;
  }

  /// A producer that does not know of `ordered_by_key` can add such a child.
  std::optional<std::string>
  find_held_back(const value& id,
                 std::span<const child_status> children) const {
    const auto key = held_back_key(call_.link, call_.sql, call_.queue, id)
                       .value_or(std::nullopt);
    if (!key)
      return std::nullopt;
    auto query = select_unfinished(call_.sql, jobs_, jobs_.id().name);
    query.name(column(column_role::partition_key)).text(" = ").bind(*key);
    const auto found
      = of_queue(query).text(" ORDER BY 1 LIMIT 1000").run(call_.link);
    std::set<std::string> same_key;
    for (std::size_t at = 0; found && at < found->rows->size(); ++at)
      same_key.insert(id_text(found->rows->at(at, 0)));
    for (const auto& child : children)
      if (child.table == jobs_.name().qualified()
          && same_key.contains(child.id))
        return child.id;
    return std::nullopt;
  }

  detail::sql_text& of_queue(detail::sql_text& query) const {
    if (const auto* group = jobs_.find(column_role::group))
      query.text(" AND ")
        .name(group->name)
        .text(" = ")
        .bind(call_.queue.group());
    return query;
  }

  /// The ids of the children whose rows are finished or deleted.
  std::map<std::string, std::set<std::string>>
  ended_by_table(std::span<const child_status> children) const {
    std::map<std::string, std::vector<value>> ids;
    for (const auto& child : children)
      ids[child.table].emplace_back(child.id);
    std::map<std::string, std::set<std::string>> ended;
    for (const auto& [name, texts] : ids)
      if (const auto queue = queue_in_table(call_, name))
        if (auto found = find_ended_ids(call_, *queue, texts);
            found && !found->empty())
          ended.emplace(name, std::move(*found));
    return ended;
  }

  std::optional<finding> check_signal_wait(const value& id,
                                           const step_record& step) const {
    const auto waited = host_now() - step.started_at;
    if (step.due_at || waited < long_signal_wait)
      return std::nullopt;
    return finding{
      .check = "waits",
      .how = finding::level::advice,
      .text = "job " + id.view().to_display() + " has waited "
              + in_words(waited) + " for the signal \"" + step.name
              + "\", without a time-out",
      .fix = command("signal", id) + " " + detail::shell_word(step.name)};
  }

  /// Checks again, since the job may have been woken meanwhile.
  std::optional<finding> endless(const value& id,
                                 const std::string& why) const {
    if (const auto again = parked(id); !again || again->rows->size() == 0)
      return std::nullopt;
    return finding{
      .check = "waits",
      .how = finding::level::fault,
      .text = "job " + id.view().to_display() + " waits forever " + why,
      .fix = command("cancel", id)};
  }

  std::string command(const std::string& verb, const value& id) const {
    return "inboxctl " + verb + " -- " + detail::shell_word(call_.queue.name)
           + " " + detail::shell_word(id_text(id));
  }

  const std::string& column(column_role role) const {
    return jobs_.find(role)->name;
  }

  const detail::admin_call& call_;
  const table& jobs_;
};

} // namespace

void find_stuck_waits(const detail::admin_call& call, findings& into) {
  const auto& jobs = call.queue.description;
  if (!jobs.has(column_role::run_id) || !jobs.has(column_role::retry_after))
    return;
  const wait_checker checker{call};
  const auto parked = checker.parked();
  const auto enough = into.size() + max_reported_waits;
  for (std::size_t at = 0;
       parked && at < parked->rows->size() && into.size() < enough; ++at)
    if (auto found = checker.check(
          value::copy_of(parked->rows->at(at, 0)),
          parked->rows->at(at, 1).as_octets().value_or("")))
      into.push_back(std::move(*found));
}

} // namespace inbox
