#include "inbox/store/workflows/cancel_record.hpp"

#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox::store {

expected<cancel_stage> read_cancel_stage(const executor& tables,
                                         std::string_view run_id) {
  if (run_id.empty())
    return cancel_stage::unhandled;
  return tables
    .rows("SELECT state, result FROM {inbox_steps} "
          "WHERE run_id = ? AND kind = 'cancel' AND name = 'cancel'",
          {run_id})
    .transform([](const std::vector<row>& found) {
      if (found.empty())
        return cancel_stage::unhandled;
      if (text_at(found.front(), 0) != to_string(step_state::cancelled))
        return cancel_stage::handled;
      return found.front().at(1).is_null() ? cancel_stage::requested
                                           : cancel_stage::delivered;
    });
}

expected<void> set_cancel_forced(const executor& tables,
                                 std::string_view run_id, bool is_forced,
                                 time_point now) {
  return tables.execute(
    "UPDATE {inbox_steps} SET due_at = ? "
    "WHERE run_id = ? AND kind = 'cancel' AND name = 'cancel'",
    {is_forced ? step_time(now) : value{}, run_id});
}

expected<bool> request_cleanup(const executor& tables, const value& id,
                               std::string_view run_id, time_point now) {
  auto cleans_up = tables.any(
    "UPDATE {inbox_steps} SET state = 'cancelled', "
    "ended_at = COALESCE(ended_at, ?) WHERE run_id = ? AND kind = 'cancel' "
    "AND name = 'cancel' AND due_at IS NULL",
    {step_time(now), run_id});
  if (cleans_up != true)
    return cleans_up;
  return set_due_time(tables, id, now).transform([] { return true; });
}

expected<bool> is_parked(const executor& tables, const value& id,
                         std::string_view run_id, time_point now) {
  return tables.any(
    "SELECT 1 FROM {jobs} WHERE {id} = ? "
    "AND ({locked_until} IS NULL OR {locked_until} <= ?) "
    "AND EXISTS (SELECT 1 FROM {inbox_steps} AS s WHERE s.run_id = ? "
    "AND s.state IN ('waiting', 'retrying') AND s.position > 0)",
    {id, now, run_id});
}

expected<std::optional<std::string>>
find_open_fan_out(const executor& tables, std::string_view run_id) {
  return tables
    .rows(
      "SELECT name FROM {inbox_fan_outs} WHERE run_id = ? AND remaining > 0",
      {run_id})
    .transform([](const std::vector<row>& found) {
      return found.empty() ? std::nullopt
                           : std::optional{text_at(found.front(), 0)};
    });
}

} // namespace inbox::store
