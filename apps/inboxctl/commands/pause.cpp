#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "json_text.hpp"
#include "who.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto pause_example
  = "No process claims jobs from a paused queue. Running jobs continue, and\n"
    "jobs can still be added.\n"
    "Workers must be able to read the table inbox_control to see a pause.\n"
    "Example:\n"
    "  inboxctl pause emails\n"
    "  inboxctl doctor emails            # shows since when, and by whom";

constexpr auto resume_example = "Example:\n"
                                "  inboxctl resume emails";

struct pause_options {
  std::vector<std::string> queues;
  bool pauses = true; ///< or resumes
  bool dry_run = false;
};

/// A queue, and whether it was otherwise before.
struct steered {
  std::string queue;
  bool changed = false;
};

expected<bool> steer(const pause_options& how, inbox::admin& admin,
                     const inbox::subscription& queue) {
  if (how.dry_run)
    return admin.paused_since(queue).transform(
      [&](const auto& since) { return since.has_value() != how.pauses; });
  return how.pauses ? admin.pause(queue, who_asks()) : admin.resume(queue);
}

expected<std::vector<steered>> steer_all(const pause_options& how,
                                         const workspace& work) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  std::vector<steered> all;
  for (const auto& q : work.queues) {
    const auto changed = steer(how, *admin, q.queue);
    if (!changed)
      return std::unexpected{explain(changed.error(), q.queue)};
    all.push_back({q.queue.name, *changed});
  }
  return all;
}

void print_json(const pause_options& how, const std::vector<steered>& all) {
  auto queues = json::array();
  for (const auto& s : all)
    queues.push_back({{"queue", s.queue}, {"changed", s.changed}});
  std::cout << document({{"paused", how.pauses},
                         {"dry_run", how.dry_run},
                         {"queues", std::move(queues)}});
}

void print_text(const pause_options& how, const std::vector<steered>& all) {
  const auto* done = how.pauses ? "paused" : "resumed";
  const auto* before = how.pauses ? "is already paused" : "is not paused";
  for (const auto& s : all)
    std::cout << (!s.changed    ? std::format("{} {}\n", s.queue, before)
                  : how.dry_run ? std::format("{} would be {}\n", s.queue, done)
                                : std::format("{} {}\n", done, s.queue));
}

expected<exit_code> run(const pause_options& how, const surroundings& with) {
  const auto all
    = open_workspace(with, how.queues).and_then([&](const workspace& work) {
        return steer_all(how, work);
      });
  if (!all)
    return std::unexpected{all.error()};
  with.options.json ? print_json(how, *all) : print_text(how, *all);
  return exit_code::success;
}

void add(CLI::App& to, action& chosen, bool pauses, const char* name,
         const char* about, const char* example) {
  auto how = std::make_shared<pause_options>();
  how->pauses = pauses;
  auto* command = to.add_subcommand(name, about);
  command->add_option("QUEUE", how->queues, "The queues")->required();
  command->add_flag("--dry-run", how->dry_run,
                    "Show what would change, and change nothing");
  command->footer(example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return run(*how, with); };
  });
}

} // namespace

void add_pause(CLI::App& to, action& chosen) {
  add(to, chosen, true, "pause",
      "Stop all processes from claiming jobs of these queues", pause_example);
}

void add_resume(CLI::App& to, action& chosen) {
  add(to, chosen, false, "resume", "Resume paused queues", resume_example);
}

} // namespace inboxctl
