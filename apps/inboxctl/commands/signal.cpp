#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/job_status.hpp"
#include "json_text.hpp"
#include "octets.hpp"
#include "workspace.hpp"

namespace inboxctl {

namespace {

constexpr auto signal_example
  = "A job takes one signal of each name, and keeps one that comes early.\n"
    "Exits with 1 if the wait has timed out or the job has finished.\n"
    "Example:\n"
    "  inboxctl signal orders 17 approved '{\"by\": \"ada\"}'";

struct signal_arguments {
  std::string queue;
  std::string id;
  std::string name;
  std::string value = "null";
};

std::string_view signal_sentence(inbox::signal_result result) {
  using enum inbox::signal_result;
  switch (result) {
    case delivered: return "delivered: the workflow continues";
    case stored: return "stored until the workflow asks for it";
    case duplicate: return "not stored: the job already has this signal";
    case too_late: break;
  }
  return "too late: the wait has timed out, or the job has finished";
}

void print_signal_result(inbox::signal_result result,
                         const std::optional<inbox::job_wait>& wait,
                         bool as_json) {
  json fields{{"result", to_string(result)}};
  std::string text{signal_sentence(result)};
  if (wait) {
    fields["waiting_for"] = to_string(*wait);
    text += "; the job is " + wait_text(*wait);
  }
  std::cout << (as_json ? document(fields) : printable(text) + '\n');
}

inbox::expected<exit_code> run_signal(const signal_arguments& given,
                                      const surroundings& with) {
  using enum inbox::signal_result;
  const auto work = open_workspace(with, {given.queue});
  if (!work)
    return tl::unexpected{work.error()};
  const auto& queue = work->queues.front().queue;
  auto admin = admin_of(*work);
  const auto result = admin.signal(
    queue, {.job = given.id, .name = given.name, .json = given.value});
  if (!result)
    return tl::unexpected{explain(result.error(), queue)};
  // Naming the open wait exposes a misspelled signal.
  const auto status = *result == stored || *result == duplicate
                        ? read_status(*work, admin, queue, given.id)
                        : inbox::workflow_status{};
  print_signal_result(*result, status.wait, with.options.json);
  return *result == too_late ? exit_code::failed : exit_code::success;
}

} // namespace

void add_signal(CLI::App& to, action& chosen) {
  auto given = std::make_shared<signal_arguments>();
  auto* command = to.add_subcommand("signal", "Send a signal to a workflow");
  command->add_option("QUEUE", given->queue, "The queue")->required();
  command->add_option("ID", given->id, "The job's id")->required();
  command->add_option("NAME", given->name, "The signal's name")->required();
  command->add_option("VALUE", given->value, "Its value as JSON (null)");
  command->footer(signal_example);
  command->callback([given, &chosen] {
    chosen = [given](const surroundings& with) {
      return run_signal(*given, with);
    };
  });
}

} // namespace inboxctl
