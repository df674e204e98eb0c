#include "commands/result.hpp"

#include <charconv>
#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_keys.hpp"
#include "commands/job_status.hpp"
#include "duration_option.hpp"
#include "json_text.hpp"
#include "octets.hpp"
#include "text_table.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto result_example
  = "Exits with 0 if the job is done, and with 1 if it has failed or has not\n"
    "ended yet.\n"
    "Example:\n"
    "  inboxctl result thumbnails 17 --wait --timeout 1m\n"
    "  inboxctl result books 18 --children --json";

struct result_options {
  std::string queue{};
  std::string id{};
  result_request request{};
};

json null_if_empty(const std::string& text) {
  return text.empty() ? json(nullptr) : json(text);
}

json progress_json(const std::optional<inbox::job_progress>& progress) {
  if (!progress)
    return nullptr;
  return {{"done", progress->done},
          {"total", progress->total},
          {"message", progress->message}};
}

json children_json(const std::vector<inbox::child_status>& children) {
  auto all = json::array();
  for (const auto& child : children)
    all.push_back({{"queue", child.queue},
                   {"id", child_id_json(child)},
                   {"state", to_string(child.state)},
                   {"result", null_if_empty(child.result.value_or(""))},
                   {"error", null_if_empty(child.error)}});
  return all;
}

void print_children(const std::vector<inbox::child_status>& children) {
  std::vector<std::vector<std::string>> lines{
    {"queue", "id", "state", "result or error"}};
  for (const auto& child : children)
    lines.push_back({printable(child.queue), printable(child.id),
                     std::string{to_string(child.state)},
                     printable(child.result.value_or(child.error))});
  std::cout << aligned(lines);
}

/// `escaped_output` protects a terminal. A pipe gets the result as it is
/// stored.
void print_result_text(const std::string& result) {
  std::cout << result;
  if (!result.ends_with('\n'))
    std::cout << '\n';
}

std::string describe_result(const inbox::job_result& job,
                            const inbox::value& id,
                            const std::optional<inbox::job_wait>& wait) {
  auto text = std::format("job {} is {}", id_text(id),
                          wait ? wait_text(*wait)
                               : std::string{to_string(job.state)});
  if (const auto& at = job.progress; at && !job.has_ended())
    text += std::format(" ({}{}{})", at->done,
                        at->total > 0 ? std::format(" of {}", at->total) : "",
                        at->message.empty() ? "" : ", " + at->message);
  if (!job.error.empty() && job.state != inbox::result_state::cancelled)
    text += (job.has_ended() ? ": " : "; its last error: ") + job.error;
  return printable(text);
}

/// After a time-out, reads what there is to say of the unfinished job.
expected<inbox::job_result> fetch_result(inbox::admin& admin,
                                         const inbox::subscription& queue,
                                         const inbox::value& id,
                                         const result_request& request) {
  if (request.waits) {
    auto ended = admin.wait_for_result(
      queue, id, request.timeout.value_or(inbox::max_delay));
    if (ended || ended.error().code() != inbox::errc::timed_out)
      return ended;
  }
  return admin.result(queue, id);
}

expected<exit_code> run_result(const result_options& options,
                               const surroundings& with) {
  const auto work = open_workspace(with, {options.queue});
  if (!work)
    return std::unexpected{work.error()};
  auto admin = admin_of(*work);
  if (const auto connected = admin.connect(); !connected)
    return std::unexpected{connected.error()};
  const auto& queue = work->queues.front().queue;
  return admin.parse_ids(queue, ids_given({options.id}))
    .transform_error(explaining(queue))
    .and_then([&](const std::vector<inbox::value>& ids) {
      return print_result(*work, admin, queue, ids.front(), options.request,
                          with);
    });
}

} // namespace

json child_id_json(const inbox::child_status& child) {
  std::int64_t number = 0;
  std::from_chars(child.id.data(), child.id.data() + child.id.size(), number);
  return std::to_string(number) == child.id ? json(number) : json(child.id);
}

void add_wait_options(CLI::App& to, result_request& request) {
  auto* wait = to.add_flag(
    "--wait", request.waits,
    "Wait until the job has ended, and print its result");
  add_duration(to, "--timeout", request.timeout,
               "How long to wait at most (default: no limit)")
    ->needs(wait);
}

expected<exit_code> print_result(const workspace& work, inbox::admin& admin,
                                 const inbox::subscription& queue,
                                 const inbox::value& id,
                                 const result_request& request,
                                 const surroundings& with) {
  const auto job = fetch_result(admin, queue, id, request);
  const auto children = job.and_then([&](const auto&) {
    return request.with_children ? admin.children(queue, id)
                                 : std::vector<inbox::child_status>{};
  });
  if (!children) {
    warn_of_unknown_queues(work, admin, children.error());
    return std::unexpected{explain(children.error(), queue)};
  }
  const auto wait = job->has_ended() ? std::nullopt
                                     : read_status(work, admin, queue, id).wait;
  if (with.options.json) {
    json fields{{"queue", queue.name},
                {"id", id_json(id)},
                {"state", to_string(job->state)},
                {"result", null_if_empty(job->result.value_or(""))},
                {"error", null_if_empty(job->error)},
                {"progress", progress_json(job->progress)}};
    if (wait)
      fields["waiting_for"] = to_string(*wait);
    if (request.with_children)
      fields["children"] = children_json(*children);
    std::cout << document(fields);
  } else if (request.with_children) {
    print_children(*children);
  } else if (const auto& result = job->result) {
    print_result_text(*result);
  }
  // A job's own handler asks for its children, and so the job has not ended.
  if ((request.with_children && !request.waits)
      || (job->state == inbox::result_state::done && job->error.empty()))
    return exit_code::success;
  const bool has_timed_out = request.waits && !job->has_ended();
  auto text = describe_result(*job, id, wait);
  if (!job->has_ended())
    for (const auto& [same, actor] : read_actors(admin, queue, {&id, 1}))
      text = printable(
        "the actor \"" + actor.key
        + "\" has no result; inboxctl actor show prints its state");
  with.tell.complain((has_timed_out ? "the wait timed out; " : "") + text);
  return exit_code::failed;
}

void add_result(CLI::App& to, action& chosen) {
  auto options = std::make_shared<result_options>();
  auto* command = to.add_subcommand(
    "result", "Print a job's result, or its error or progress");
  command->add_option("QUEUE", options->queue, "The queue")->required();
  command->add_option("ID", options->id, "The job's id")->required();
  add_wait_options(*command, options->request);
  command->add_flag("--children", options->request.with_children,
                    "Print the results of the job's children");
  command->footer(result_example);
  command->callback([options, &chosen] {
    chosen = [options](const surroundings& with) {
      return run_result(*options, with);
    };
  });
}

} // namespace inboxctl
