#pragma once

#include "inbox/admin/detail/search_guards.hpp"

#include "workspace.hpp"

namespace inboxctl {

inline constexpr inbox::detail::period_names period_flags{.from = "--since",
                                                          .until = "--until"};

/// The jobs that --state, --error, --key, --unique, --since and --until select.
struct job_filter {
  std::string state{}; ///< Any name of a state; empty for all states.
  inbox::search_options search{};
  bool is_unique_key = false; ///< Otherwise `search.key` is a partition key.

  /// Whether an error, a key or a time is given.
  bool has_conditions() const;
  /// The state that includes `state`: a cancelled job is processed.
  std::optional<inbox::job_state> stored_state() const;
  /// False if `stored_state` alone selects the same jobs.
  bool needs_search() const;
};

/// Declares --error, --key, --unique, --since and --until. They exclude the ids
/// and the repairs of workflows that the command has declared before.
void add_conditions(CLI::App& command, job_filter& filter);

/// Declares --state, without the finished states if `filter` leaves those out.
CLI::Option* add_state(CLI::App& command, job_filter& filter);
/// Declares --state with these names, and their other spellings.
CLI::Option* add_state(CLI::App& command, job_filter& filter,
                       std::vector<std::string> names);

/// Searches a queue, and shows the progress of a long search.
struct job_finder {
  const workspace& work;
  const inbox::subscription& queue;
  const reporter& output;

  /// The first matches, in the order of `admin::search`.
  inbox::expected<std::vector<inbox::job_summary>>
  first(const job_filter& filter, std::size_t limit) const;

  /// The ids of all matches, ascending, so that the jobs of an ordered key
  /// change in order. A command collects them before it changes any, because a
  /// redriven job may die and match again.
  inbox::expected<std::vector<inbox::value>>
  ids(const job_filter& filter) const;
};

} // namespace inboxctl
