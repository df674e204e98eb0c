#include "commands/waiting_enqueue.hpp"

#include <algorithm>
#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_guard.hpp"
#include "commands/new_row.hpp"
#include "json_text.hpp"
#include "octets.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

/// Children are held in memory until they are added.
constexpr std::uint64_t max_children_bytes = std::uint64_t{1} << 30;

expected<inbox::subscription> typed_queue(inbox::admin& admin,
                                          const workspace& work,
                                          const std::string& name) {
  const auto& found = *std::ranges::find_if(
    work.queues, [&name](const auto& one) { return one.queue.name == name; });
  return with_payload_type(admin, found)
    .transform_error(explaining(found.queue));
}

expected<void> check_waiting(const waiting_options& options,
                             const inbox::subscription& awaited,
                             std::uint64_t count) {
  if (!options.then_queue && count != 1)
    return inbox::refuse(inbox::errc::invalid_setting,
                         std::format("--wait takes one job, and the input has "
                                     "{}; use --then to wait for many",
                                     count));
  if (count > inbox::max_children)
    return inbox::refuse(inbox::errc::invalid_setting,
                         std::format("--then takes up to {} jobs, and the "
                                     "input has {}; no job was enqueued",
                                     inbox::max_children, count));
  if (options.result.waits
      && !awaited.description.has(inbox::column_role::result))
    return inbox::refuse(inbox::errc::missing_role,
                         "--wait needs a result column, and queue "
                           + awaited.name + " has none; no job was enqueued");
  if (options.result.waits && awaited.settings.delete_when_done)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "--wait needs the finished job, and queue "
                           + awaited.name
                           + " has delete_when_done; no job was enqueued");
  return {};
}

expected<std::vector<inbox::new_row>> read_given_jobs(const given_jobs& jobs) {
  std::vector<inbox::new_row> rows(jobs.count, jobs.row);
  std::uint64_t bytes = 0;
  for (auto& row : rows) {
    if (const auto read = jobs.payloads.read_next(row.payload); !read)
      return std::unexpected{read.error()};
    bytes += row.payload.size();
    if (bytes > max_children_bytes)
      return inbox::refuse(inbox::errc::invalid_setting,
                           "the payloads are larger than "
                             + size_text(max_children_bytes)
                             + " together; no job was enqueued");
  }
  return rows;
}

/// @returns the id of the job in `awaited`.
expected<inbox::row_id> add_given_jobs(inbox::admin& admin,
                                       const inbox::subscription& awaited,
                                       const inbox::child_jobs& jobs,
                                       const waiting_options& options) {
  if (options.then_queue)
    return admin.enqueue_after(awaited, {.payload = options.then_payload},
                               {&jobs, 1});
  return admin.enqueue(awaited, rows_of(awaited, jobs.jobs, inbox::host_now()))
    .transform(
      [](const std::vector<inbox::row_id>& ids) { return ids.front(); });
}

void print_then_job(const given_jobs& jobs, const std::string& then_queue,
                    const inbox::value& id, bool as_json) {
  if (as_json)
    std::cout << document(
      {{"queue", jobs.queue},
       {"count", jobs.count},
       {"then", {{"queue", then_queue}, {"id", id_json(id)}}}});
  else
    std::cout << std::format("enqueued {} {} in {}, followed by id {} in {}\n",
                             jobs.count, jobs.count == 1 ? "job" : "jobs",
                             printable(jobs.queue), printable(id_text(id)),
                             printable(then_queue));
}

} // namespace

void add_waiting_options(CLI::App& to, waiting_options& options) {
  add_wait_options(to, options.result);
  auto* then = to.add_option("--then", options.then_queue,
                             "Add a job to this queue that runs when all the "
                             "others have ended; --wait then waits for it")
                 ->type_name("QUEUE");
  to.add_option("--then-payload", options.then_payload, "That job's payload")
    ->type_name("TEXT")
    ->needs(then);
}

expected<exit_code> enqueue_waiting(const workspace& work,
                                    const waiting_options& options,
                                    const given_jobs& jobs,
                                    const surroundings& with) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  const auto queue = typed_queue(*admin, work, jobs.queue);
  auto awaited = queue && options.then_queue
                   ? typed_queue(*admin, work, *options.then_queue)
                   : queue;
  if (!awaited)
    return std::unexpected{awaited.error()};
  const auto id = check_waiting(options, *awaited, jobs.count)
                    .and_then([&] {
                      return check_job_is_read(*admin, *queue,
                                               jobs.row.unique_key);
                    })
                    .and_then([&] { return read_given_jobs(jobs); })
                    .and_then([&](std::vector<inbox::new_row> rows) {
                      return add_given_jobs(
                               *admin, *awaited,
                               {.queue = *queue, .jobs = std::move(rows)},
                               options)
                        .transform_error(explaining(*awaited));
                    });
  if (!id)
    return std::unexpected{id.error()};
  if (!options.result.waits) {
    print_then_job(jobs, awaited->name, *id, with.options.json);
    return exit_code::success;
  }
  if (!options.then_queue && jobs.row.group)
    awaited->settings.group = jobs.row.group;
  return print_result(work, *admin, *awaited, *id, options.result, with)
    .transform_error([&id](const inbox::failure& error) {
      return inbox::failure{error.code(), error.to_string()
                                            + ". The job was enqueued with id "
                                            + id_text(*id)};
    });
}

} // namespace inboxctl
