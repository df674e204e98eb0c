#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/admin.hpp"
#include "inbox/settings.hpp"

#include "command.hpp"

namespace inboxctl {

/// The sections that a command's names may be of.
enum class sections : std::uint8_t { queues, outboxes, both };

/// Which queues of the standard table a command gets when it is given no name,
/// besides those that the configuration declares.
enum class unnamed_queues : std::uint8_t {
  none,              ///< Only "default", and only if nothing is declared.
  stored,            ///< Those that have jobs. Connects to the database.
  stored_or_default, ///< As `stored`, or "default" if that gives none.
};

/// What most commands start from: the configuration, the queues and outboxes
/// that were asked for, and their database, which nobody has talked to yet.
struct workspace {
  inbox::configuration config;
  std::vector<inbox::queue_settings> queues;
  std::vector<inbox::record_settings> outboxes;
  std::vector<inbox::scheduled_rows> schedules; ///< of these queues
  inbox::pool pool;
  inbox::log_sink log{};
  /// True if there was no queue, so that "default" stands for the table.
  bool has_only_placeholder = false;
  /// Names without a section, if the command expects queues that exist.
  std::vector<std::string> undeclared_names{};

  const inbox::database& database() const { return **pool.to; }
};

/// Reads the configuration file. If it is missing, the error points to `init`.
inbox::expected<inbox::configuration> read_config(const surroundings& with);

/// Reads the configuration and picks the queues and outboxes. With a standard
/// table, a name that has no section is a queue of that table.
/// @param names none means every one of these sections. A queue and an outbox
///        may share a name, which then means both.
/// @returns the first refusal: `errc::invalid_config`, `errc::unknown_queue`,
///          `errc::unknown_database` and whatever a description may break.
inbox::expected<workspace>
open_workspace(const surroundings& with, const std::vector<std::string>& names,
               sections of = sections::queues,
               unnamed_queues unnamed = unnamed_queues::none);

/// Adds the queues that have jobs in the standard table, if there is one.
inbox::expected<void> add_stored_queues(workspace& work);

/// The database that the line or the configuration names.
inbox::expected<inbox::pool> find_database(const inbox::configuration& config,
                                           const surroundings& with,
                                           inbox::session_settings bounds = {});

/// The admin API over the workspace's database; it has not connected yet.
inbox::admin admin_of(const workspace& work);

/// The same, connected. Calls `warn_of_unknown_queues`.
inbox::expected<inbox::admin> open_admin(const workspace& work);

/// The same failure as one readable line: without a statement's whole text,
/// and with what to do where the table is not as it is described.
/// @param section what describes it: "queue" or "outbox".
inbox::failure explain(const inbox::failure& why,
                       const inbox::subscription& queue,
                       std::string_view section = "queue");

/// `explain` for `map_error`.
inline auto explaining(const inbox::subscription& queue,
                       std::string_view section = "queue") {
  return [&queue, section](const inbox::failure& why) {
    return explain(why, queue, section);
  };
}

/// Warns if no queue of the configuration reads that group, as after a typo.
void warn_of_stranger(const workspace& work, const inbox::table& in,
                      const std::string& group);

/// Warns of each of the `undeclared_names` that has no job and no service. It
/// is no error: a queue may be paused before its first job.
void warn_of_unknown_queues(const workspace& work, inbox::admin& admin);

/// Warns only if `error` is `no_such_job`, so that a successful call runs no
/// extra query.
void warn_of_unknown_queues(const workspace& work, inbox::admin& admin,
                            const inbox::failure& error);

/// Warns if a unique key is the empty string, as from an unset variable.
void warn_of_empty_key(const workspace& work,
                       const std::optional<std::string>& key);

/// Ids from the command line, as the admin API takes them.
inline std::vector<inbox::value>
ids_given(const std::vector<std::string>& ids) {
  return {ids.begin(), ids.end()};
}

/// "2 records", "1 record".
std::string records_in_words(std::uint64_t count);

} // namespace inboxctl
