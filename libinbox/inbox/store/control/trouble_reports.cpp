#include "inbox/store/control/trouble_reports.hpp"

#include <nlohmann/json.hpp>

#include "inbox/store/control/processes.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/detail/json_depth.hpp"

namespace inbox::store {

namespace {

/// Nothing for another queue, and for a row that this version cannot read.
std::vector<troubled_job> parse_report(const std::string& text,
                                       const served_queue& queue) {
  if (detail::is_json_too_deep(text))
    return {};
  try {
    const auto report = nlohmann::json::parse(text);
    if (report.at("table") != queue.table || report.at("group") != queue.group)
      return {};
    const time_point until{
      duration{report.at("skips_until").get<std::int64_t>()}};
    const bool skips = host_now() < until;
    if (until < host_now() - 5s) // Its process has stopped, or has moved on.
      return {};
    std::vector<troubled_job> jobs;
    for (const auto& job : report.at("jobs"))
      jobs.push_back(
        {.id = job.at("id"),
         .write = job.at("write"),
         .is_locked = job.at("locked"),
         .error = job.at("error"),
         .skip_key = skips ? job.at("skip").get<std::string>() : ""});
    return jobs;
  } catch (const nlohmann::json::exception&) {
    return {};
  }
}

} // namespace

std::string skip_key(const value& id) {
  return (id.view().kind() == value_kind::bytes ? "x" : "") + id_text(id);
}

std::string skip_list(std::span<const std::string> keys) {
  std::string list = "|~|";
  for (const auto& key : keys)
    list.append(key).append("|~|");
  return list;
}

std::string new_report_id() {
  return "jobs-" + new_run_id();
}

expected<void> write_report(const executor& queue, const std::string& report_id,
                            std::span<const troubled_job> jobs,
                            time_point skips_until) {
  if (jobs.empty())
    return delete_heartbeat(queue, report_id);
  auto listed = nlohmann::json::array();
  for (const auto& job : jobs)
    listed.push_back({{"id", job.id},
                      {"write", job.write},
                      {"locked", job.is_locked},
                      {"error", job.error},
                      {"skip", job.skip_key}});
  const auto served = as_served(*queue.of.queue);
  const nlohmann::json report{
    {"table", served.table},
    {"group", served.group},
    {"skips_until", skips_until.time_since_epoch().count()},
    {"jobs", std::move(listed)}};
  return write_process_row(
    queue, report_id,
    report.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace));
}

expected<std::vector<troubled_job>> read_reports(const executor& queue,
                                                 const std::string& except_id) {
  const std::int64_t oldest
    = (host_now() - heartbeat_lifetime).time_since_epoch().count();
  return queue
    .rows("SELECT status FROM {inbox_processes} WHERE id LIKE 'jobs-%' AND "
          "id <> ? AND seen_at >= ?",
          {except_id, oldest})
    .transform([&queue](const std::vector<row>& reports) {
      std::vector<troubled_job> all;
      for (const auto& report : reports)
        std::ranges::move(
          parse_report(text_at(report, 0), as_served(*queue.of.queue)),
          std::back_inserter(all));
      return all;
    });
}

} // namespace inbox::store
