// The calls of `admin` that read a job's result.

#include <array>

#include <nlohmann/json.hpp>

#include "inbox/admin/call.hpp"
#include "inbox/admin/jobs/result_lookup.hpp"
#include "inbox/admin/jobs/result_polls.hpp"
#include "inbox/commit/job_end.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox {

namespace {

/// Nothing for a value that libinbox did not write.
std::optional<job_progress> parse_progress(const value_view& cell) {
  constexpr std::size_t longest_report = 4096;
  const auto text = cell.as_octets().value_or("");
  if (text.empty() || text.size() > longest_report)
    return std::nullopt;
  try {
    const auto fields = nlohmann::json::parse(text);
    return job_progress{.done = fields.at("done").get<std::uint64_t>(),
                        .total = fields.at("total").get<std::uint64_t>(),
                        .message = fields.at("message").get<std::string>()};
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

result_state state_by_status(const value_view& status, const table& jobs) {
  const auto is = [text = status.to_display()](const value& stored) {
    return !stored.is_null() && stored.view().to_display() == text;
  };
  const auto& statuses = jobs.status_values();
  if (is(statuses.done))
    return result_state::done;
  if (is(statuses.dead))
    return result_state::dead;
  return is(statuses.discarded) ? result_state::dropped
                                : result_state::unfinished;
}

/// Without a status, a job that is done has a result or no error.
result_state state_of_row(const row& job, const table& jobs) {
  const auto cell = [&](column_role role) { return cell_of(job, jobs, role); };
  if (jobs.has(column_role::status))
    return state_by_status(cell(column_role::status), jobs);
  if (cell(column_role::processed_at).is_null())
    return result_state::unfinished;
  const auto error = cell(column_role::last_error).as_octets().value_or("");
  return !cell(column_role::result).is_null() || error.empty()
             || error.starts_with(result_not_stored)
           ? result_state::done
           : result_state::dropped;
}

} // namespace

job_result detail::result_in_row(const row& job, const table& jobs,
                                 bool is_dead) {
  const auto text = [&](column_role role) {
    return std::string{cell_of(job, jobs, role).as_octets().value_or("")};
  };
  job_result found{
    .state = is_dead ? result_state::dead : state_of_row(job, jobs),
    .error = text(column_role::last_error),
    .progress = parse_progress(cell_of(job, jobs, column_role::progress))};
  if (found.state == result_state::done) {
    if (auto result = text(column_role::result); !result.empty())
      found.result = std::move(result);
    if (!found.error.starts_with(result_not_stored))
      found.error.clear();
  } else if (found.has_ended() && found.error == cancelled_reason) {
    found.state = result_state::cancelled;
  }
  return found;
}

std::unexpected<failure> detail::missing_job(const subscription& queue,
                                             const value& id) {
  return std::unexpected(naming(queue)(
    {errc::no_such_job,
     "there is no job with the id " + to_printable(id_text(id), 100)
       + "; it may have been moved, or pruned after it finished"
       + (queue.settings.delete_when_done
            ? ", and delete_when_done keeps no results"
            : "")}));
}

std::string_view to_string(result_state state) noexcept {
  constexpr std::array<std::string_view, 5> names{
    "unfinished", "done", "dropped", "dead", "cancelled"};
  return names[static_cast<std::size_t>(state)];
}

expected<job_result> admin::result(const subscription& queue, const value& id) {
  if (!queue.description.has(column_role::result))
    return std::unexpected(naming(queue)(
      {errc::missing_role, "the table stores no results; describe a column "
                           "with the role result"}));
  // The queue again, for a job that is redriven between the first two reads.
  for (const auto where :
       {job_location::queue, job_location::dead_letters, job_location::queue}) {
    const auto found = show(queue, id, where);
    if (!found)
      return std::unexpected(found.error());
    if (*found)
      return detail::result_in_row(**found, queue.description,
                                   where == job_location::dead_letters);
  }
  return detail::missing_job(queue, id);
}

expected<job_result> admin::wait_for_result(const subscription& queue,
                                            const value& id, duration timeout,
                                            const std::stop_token& stop) {
  using clock = std::chrono::steady_clock;
  const detail::result_polls polls{clock::now(), timeout};
  while (true) {
    auto found = result(queue, id);
    if (polls.is_final(found, clock::now()))
      return polls.answer(std::move(found), id);
    if (!pass_time(polls.pause(clock::now()), stop))
      return refuse(errc::interrupted, "the wait for the result was stopped");
  }
}

} // namespace inbox
