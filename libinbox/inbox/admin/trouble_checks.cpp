#include "inbox/admin/trouble_checks.hpp"

#include <algorithm>

#include "inbox/store/trouble_reports.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// "job 7" or "jobs 7, 9", with at most 20 ids.
std::string name_troubled(std::span<const store::troubled_job> jobs) {
  constexpr std::size_t most_named = 20;
  std::vector<std::string> ids;
  for (const auto& job : jobs)
    if (std::ranges::count(ids, job.id) == 0)
      ids.push_back(job.id);
  std::string text = ids.size() == 1 ? "job" : "jobs";
  for (std::size_t at = 0; at < std::min(ids.size(), most_named); ++at)
    text.append(at == 0 ? " " : ", ").append(to_printable(ids[at], 100));
  if (ids.size() > most_named)
    text += " and " + std::to_string(ids.size() - most_named) + " more";
  return text;
}

} // namespace

void check_troubled_jobs(const store::executor& queue, findings& into) {
  if (queue.exists("inbox_processes") != true)
    return;
  auto jobs = store::read_reports(queue).value_or(
    std::vector<store::troubled_job>{});
  const auto rejected = std::ranges::stable_partition(
    jobs, &store::troubled_job::is_locked);
  if (rejected.begin() != jobs.begin())
    into.push_back(
      {.check = "locked jobs",
       .how = finding::level::advice,
       .text = "another transaction holds a lock that delays "
               + name_troubled({jobs.begin(), rejected.begin()}),
       .fix = "end that transaction; the writes are then repeated"});
  if (!rejected.empty())
    into.push_back(
      {.check = "rejected jobs",
       .how = finding::level::advice,
       .text = "the database rejects writes to " + name_troubled(rejected)
               + " (" + to_printable(rejected.front().write, 20) + ": "
               + to_printable(rejected.front().error, 300) + ")",
       .fix = "correct the row, or the constraint or trigger; the writes are "
              "then repeated"});
}

} // namespace inbox
