#pragma once

// Keeps commands that are made for jobs from removing typed actors by accident,
// and from storing what no actor reads.

#include "commands/job_filter.hpp"

namespace inboxctl {

/// What the command line says about actors.
struct actor_flags {
  bool with_actors = false;
  bool assumes_yes = false;
};

void add_with_actors(CLI::App& command, actor_flags& flags);
void add_yes(CLI::App& command, actor_flags& flags);

/// "1 durable actor".
std::string actors_text(std::uint64_t count);

/// `2 durable actors ("ada", "bob")`, with the keys of the first five.
std::string named_actors_text(inbox::admin& admin,
                              const inbox::subscription& queue,
                              std::span<const inbox::value> ids);

/// Says that a command has left so many actors alone, if any.
void report_kept_actors(std::uint64_t count, const reporter& output);

/// The matches of a filter. Actors are among them only if the flags or the
/// filter ask for them: by their key, or as waiting or unfinished. An idle
/// actor is never delayed.
inbox::expected<std::vector<inbox::value>>
find_removable(const job_finder& finder, const job_filter& filter,
               const actor_flags& flags);

/// Refuses a signal or message for a durable actor that no handler of it would
/// get, or that would start an actor which no program can address.
inbox::expected<void> check_mail_is_read(const workspace& work,
                                         inbox::admin& admin,
                                         const inbox::job_signal& mail);

/// Refuses a new job among durable actors, unless its key makes it one of them.
inbox::expected<void>
check_job_is_read(inbox::admin& admin, const inbox::subscription& queue,
                  const std::optional<std::string>& unique_key);

/// Warns of each id that is also the key of an actor with another id.
void warn_of_keys_as_ids(const workspace& work, inbox::admin& admin,
                         std::span<const inbox::value> ids);

/// Whether `confirm` asks.
bool would_ask(const actor_flags& flags);

/// Asks at a terminal; elsewhere the answer is yes.
/// @returns `errc::interrupted` if the user declines.
inbox::expected<void> confirm(const std::string& question,
                              const actor_flags& flags, const reporter& output);

} // namespace inboxctl
