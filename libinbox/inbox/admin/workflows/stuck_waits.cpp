#include "inbox/admin/workflows/stuck_waits.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "inbox/admin/workflows/family_cancel.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox {

namespace {

constexpr std::size_t max_reported_waits = 5;
constexpr duration long_signal_wait = std::chrono::hours{24 * 7};

/// Those of the ids that name no unfinished job of the queue's table.
expected<std::set<std::string>> find_ended_ids(const detail::admin_call& call,
                                               const subscription& queue,
                                               std::span<const value> texts) {
  const auto ids = read_ids(texts, call.link, queue);
  if (!ids)
    return std::unexpected(ids.error());
  std::set<std::string> ended;
  for (const auto& id : *ids)
    ended.insert(id_text(id));
  const auto erase_unfinished = [&](std::span<const value> some, std::size_t) {
    return store::read_unfinished_ids({call.link, call.sql, queue}, some)
      .transform([&ended](const std::vector<row>& found) {
        for (const auto& job : found)
          ended.erase(id_text(job.at(0)));
      });
  };
  return store::in_chunks(*ids, erase_unfinished).transform([&ended] {
    return std::move(ended);
  });
}

class wait_checker {
public:
  explicit wait_checker(const detail::admin_call& call)
    : call_(call), tables_(call.tables()) {}

  std::optional<finding> check(const value& id, std::string_view run_id) const {
    const auto steps = store::read_steps(tables_, run_id);
    const auto children = store::read_unfinished_children(tables_, run_id);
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
    for (const auto& child : store::read_unfinished_children(tables_, run_id)
                               .value_or(std::vector<child_status>{}))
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
    const auto key
      = store::read_held_back_key(tables_, id).value_or(std::nullopt);
    if (!key)
      return std::nullopt;
    std::set<std::string> same_key;
    for (const auto& job :
         store::read_ids_of_key(tables_, *key).value_or(std::vector<row>{}))
      same_key.insert(id_text(job.at(0)));
    for (const auto& child : children)
      if (child.table == tables_.of.name->qualified()
          && same_key.contains(child.id))
        return child.id;
    return std::nullopt;
  }

  /// The ids of the children whose rows are finished or deleted. A table
  /// without a description is read as a standard table. If it is none, the
  /// queries fail.
  std::map<std::string, std::set<std::string>>
  ended_by_table(std::span<const child_status> children) const {
    std::map<std::string, std::vector<value>> ids;
    for (const auto& child : children)
      ids[child.table].emplace_back(child.id);
    std::map<std::string, std::set<std::string>> ended;
    for (const auto& [name, texts] : ids)
      if (const auto queue = queue_of_child(
            *std::ranges::find(children, name, &child_status::table),
            call_.queue, call_.settings.queues))
        if (auto found = find_ended_ids(call_, *queue, texts);
            found && !found->empty())
          ended.emplace(name, std::move(*found));
    return ended;
  }

  std::optional<finding> check_signal_wait(const value& id,
                                           const step_record& step) const {
    const auto waited = host_now() - step.started_at;
    if (step.due_at || step.kind != step_kind::signal
        || waited < long_signal_wait)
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
    if (const auto again = store::read_parked(tables_, id);
        !again || again->empty())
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

  const detail::admin_call& call_;
  store::executor tables_;
};

} // namespace

void find_stuck_waits(const detail::admin_call& call, findings& into) {
  const auto& jobs = call.queue.description;
  if (!jobs.has(column_role::run_id) || !jobs.has(column_role::retry_after))
    return;
  const wait_checker checker{call};
  const auto enough = into.size() + max_reported_waits;
  for (const auto& job :
       store::read_parked(call.tables()).value_or(std::vector<row>{})) {
    if (into.size() == enough)
      return;
    if (auto found = checker.check(value::copy_of(job.at(0)),
                                   store::text_at(job, 1)))
      into.push_back(std::move(*found));
  }
}

} // namespace inbox
