#include "inbox/admin/doctor/trouble_checks.hpp"

#include <algorithm>
#include <map>

#include "inbox/store/control/trouble_reports.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// "job 7" or "jobs 7, 9", with at most 20 ids. An actor's key follows its id.
std::string name_troubled(const store::executor& queue,
                          std::span<const store::troubled_job> jobs) {
  constexpr std::size_t most_named = 20;
  std::vector<std::string> ids;
  std::vector<value> numbers;
  for (const auto& job : jobs)
    if (std::ranges::count(ids, job.id) == 0) {
      ids.push_back(job.id);
      numbers.emplace_back(
        std::int64_t{std::strtoll(job.id.c_str(), nullptr, 10)});
    }
  const auto actors
    = store::find_actors(queue, numbers).value_or(store::actor_keys{});
  std::string text = ids.size() == 1 ? "job" : "jobs";
  for (std::size_t at = 0; at < std::min(ids.size(), most_named); ++at) {
    text.append(at == 0 ? " " : ", ").append(to_printable(ids[at], 100));
    if (const auto actor = actors.find(ids[at]); actor != actors.end())
      text.append(" (the actor \"")
        .append(
          to_printable(store::bare_key(*queue.of.queue, actor->second), 255))
        .append("\")");
  }
  if (ids.size() > most_named)
    text += " and " + std::to_string(ids.size() - most_named) + " more";
  return text;
}

finding locked_jobs(const std::string& jobs) {
  return {.check = "locked jobs",
          .how = finding::level::advice,
          .text = "another transaction holds a lock that delays " + jobs,
          .fix = "end that transaction; the writes are then repeated"};
}

finding rejected_jobs(const std::string& jobs, const std::string& cause) {
  return {
    .check = "rejected jobs",
    .how = finding::level::advice,
    .text = "the database rejects writes to " + jobs + ": " + cause,
    .fix = "correct the row, or the constraint or trigger; the writes are "
           "then repeated. A restart before that may run the job again"};
}

expected<std::vector<store::troubled_job>>
read_troubled_jobs(const store::executor& queue) {
  const auto has_table = queue.exists("inbox_processes");
  if (!has_table)
    return std::unexpected(has_table.error());
  if (!*has_table)
    return {};
  return store::read_reports(queue);
}

finding unlisted_jobs(const failure& why) {
  return {.check = "troubled jobs",
          .how = finding::level::advice,
          .text = "locked and rejected jobs cannot be listed: "
                  + to_printable(why.message(), 300),
          .fix = why.is_refusal() ? "let this user read inbox_processes"
                                  : "check again"};
}

} // namespace

void check_troubled_jobs(const store::executor& queue, findings& into) {
  constexpr std::size_t most_causes = 20;
  auto jobs = read_troubled_jobs(queue);
  if (!jobs)
    return into.push_back(unlisted_jobs(jobs.error()));
  // Locked jobs share the empty cause. Shorter ids first sorts numbers too.
  std::map<std::string, std::vector<store::troubled_job>> by_cause;
  std::ranges::sort(*jobs, {}, [](const store::troubled_job& job) {
    return std::pair{job.id.size(), job.id};
  });
  for (auto& job : *jobs) {
    const auto cause = job.is_locked ? "" : to_printable(job.error, 300);
    if (by_cause.size() < most_causes || by_cause.contains(cause))
      by_cause[cause].push_back(std::move(job));
  }
  for (const auto& [cause, alike] : by_cause)
    into.push_back(alike.front().is_locked
                     ? locked_jobs(name_troubled(queue, alike))
                     : rejected_jobs(name_troubled(queue, alike), cause));
}

} // namespace inbox
