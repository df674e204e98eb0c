#include "inbox/admin/stuck_waits.hpp"

#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/workflow/children.hpp"
#include "inbox/workflow/step_store.hpp"

namespace inbox {

namespace {

constexpr std::size_t max_reported_waits = 5;
constexpr duration long_signal_wait = std::chrono::hours{24 * 7};

class wait_checker {
public:
  explicit wait_checker(const detail::admin_call& call)
    : call_(call), jobs_(call.queue.description) {}

  /// Ids and run ids of jobs that no timer will wake.
  expected<execution> parked(const value& only = {}) const {
    auto query = select(column(column_role::run_id));
    query.name(column(column_role::run_id)).text(" IS NOT NULL AND ");
    query.name(column(column_role::retry_after)).text(" > ");
    query.bind(host_now() + max_delay / 2);
    if (const auto* group = jobs_.find(column_role::group))
      query.text(" AND ")
        .name(group->name)
        .text(" = ")
        .bind(call_.queue.group());
    if (!only.is_null())
      query.text(" AND ").name(jobs_.id().name).text(" = ").bind(only);
    return query.text(" ORDER BY 1 LIMIT 200").run(call_.link);
  }

  std::optional<finding> check(const value& id, std::string_view run_id) const {
    const auto steps = step_store{call_.link, call_.sql, jobs_}.read(run_id);
    const auto children = read_children(call_.link, call_.sql, jobs_.name(),
                                        run_id, std::nullopt);
    if (!steps || !children)
      return std::nullopt;
    for (const auto& step : *steps)
      if (step.kind != step_kind::children && step.state == step_state::waiting)
        return check_signal_wait(id, step);
    for (const auto& child : *children)
      if (child.state == child_state::unfinished)
        return is_gone(child) && is_still_unfinished(run_id, child)
                 ? endless(id, "for job " + child.id + " of "
                                 + escape_controls(child.queue)
                                 + ", which another program has "
                                   "deleted or finished")
                 : std::nullopt;
    return endless(id, "although it has no open wait and no unfinished child");
  }

private:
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

  /// The columns of another table are not known here.
  bool is_gone(const child_status& child) const {
    if (child.table != jobs_.name().qualified())
      return false;
    const value text{child.id};
    const auto id = read_ids({&text, 1}, call_.link, call_.queue);
    if (!id)
      return false;
    auto query = select(jobs_.id().name);
    const auto found = query.name(jobs_.id().name)
                         .text(" = ")
                         .bind(id->front())
                         .run(call_.link);
    return found && found->rows->size() == 0;
  }

  /// A child that has just ended is gone, too, but its end is recorded.
  bool is_still_unfinished(std::string_view run_id,
                           const child_status& child) const {
    const auto now = read_children(call_.link, call_.sql, jobs_.name(), run_id,
                                   child.fan_out);
    return now && std::ranges::any_of(*now, [&child](const child_status& one) {
             return one.id == child.id && one.state == child_state::unfinished;
           });
  }

  /// Begins a query of unfinished jobs, up to its next condition.
  detail::sql_text select(const std::string& second_column) const {
    detail::sql_text query{call_.sql};
    query.text("SELECT ").name(jobs_.id().name).text(", ").name(second_column);
    query.text(" FROM ").name(jobs_.name()).text(" WHERE ");
    if (const auto* finished = jobs_.find(column_role::processed_at))
      query.name(finished->name).text(" IS NULL AND ");
    if (const auto* status = jobs_.find(column_role::status)) {
      const auto& values = jobs_.status_values();
      query.name(status->name).text(" IN (").bind(values.ready).text(", ");
      query.bind(values.running).text(") AND ");
    }
    return query;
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
