#include "inbox/mysql/cluster.hpp"

#include "inbox/workflow/job_signal.hpp"

namespace inbox::mysql {

namespace {

/// A feature that needs locks, and how to do without it.
struct lock_use {
  std::string feature;
  std::string alternative;
};

std::optional<lock_use> find_lock_use(const subscription& queue) {
  const auto& jobs = queue.description;
  if (jobs.kind() != form::lease)
    return lock_use{
      .feature = jobs.kind() == form::advisory ? "the advisory form"
                                               : "the row lock form",
      .alternative = "use the lease form (a locked_until column)"};
  if (jobs.is_fifo())
    return lock_use{.feature = "a FIFO group", .alternative = "turn fifo off"};
  if (queue.group() == signals_queue)
    return lock_use{.feature = "the mail of durable actors and workflows",
                    .alternative = "turn routes_signals off"};
  if (queue.settings.ordered_by_key)
    return lock_use{.feature = "ordered_by_key",
                    .alternative = "turn ordered_by_key off"};
  if (queue.settings.most_at_once)
    return lock_use{.feature = "most_at_once",
                    .alternative = "remove that limit"};
  return std::nullopt;
}

} // namespace

std::optional<finding> check_cluster(const server& node,
                                     const subscription& queue) {
  const auto use = node.cluster.empty() ? std::nullopt : find_lock_use(queue);
  if (!use)
    return std::nullopt;
  return finding{
    .check = "cluster",
    .how = finding::level::fault,
    .text = "the server is a node of a " + std::string{node.cluster} + ", and "
            + use->feature
            + " needs locks that other nodes do not see, so jobs could run "
              "twice or at the same time",
    .fix = use->alternative
           + ", or connect every process to the same node and put "
             "single_writer=true in the URL"};
}

} // namespace inbox::mysql
