#include "commands/dead_letters.hpp"

#include <CLI/CLI.hpp>

#include "inbox/admin/dead_letters.hpp"

namespace inboxctl {

using inbox::subscription;

namespace {

std::vector<subscription> queues_of(const inbox::configuration& config) {
  std::vector<subscription> all;
  for (const auto& described : config.queues)
    all.push_back(described.queue);
  return all;
}

} // namespace

std::optional<std::string> others_among_dead(const inbox::configuration& config,
                                             const subscription& queue) {
  return inbox::others_among_dead(queue, queues_of(config));
}

inbox::expected<void> check_dead_are_own(const inbox::configuration& config,
                                         const subscription& queue) {
  return inbox::check_dead_are_own(queue, queues_of(config),
                                   "add --with-others");
}

void add_with_others(CLI::App& to, bool& with_others) {
  to.add_flag("--with-others", with_others,
              "Also rows of other queues that lie among the dead letters");
}

} // namespace inboxctl
