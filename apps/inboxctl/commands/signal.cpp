#include <iostream>

#include <CLI/CLI.hpp>

#include "json_text.hpp"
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

inbox::expected<exit_code> run_signal(const signal_arguments& given,
                                      const surroundings& with) {
  const auto send = [&given](const workspace& work) {
    const auto& queue = work.queues.front().queue;
    return admin_of(work)
      .signal(queue, {.job = given.id, .name = given.name, .json = given.value})
      .map_error(explaining(queue));
  };
  return open_workspace(with, {given.queue})
    .and_then(send)
    .map([&with](inbox::signal_result result) {
      if (with.options.json)
        std::cout << document({{"result", to_string(result)}});
      else
        std::cout << signal_sentence(result) << '\n';
      return result == inbox::signal_result::too_late ? exit_code::failed
                                                      : exit_code::success;
    });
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
