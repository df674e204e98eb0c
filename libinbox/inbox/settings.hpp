#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/schedule/schedule.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/transport/ingest_settings.hpp"
#include "inbox/transport/relay_settings.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/outgoing.hpp"
#include "inbox/values/password.hpp"

namespace inbox {

/// The section [database] of a configuration file.
struct database_settings {
  /// Empty when the file names none. May hold a password: never print it.
  std::string url;
  /// Connections at most; 2 or more, so that one stays free for settling.
  std::uint32_t pool = 8;
  /// Postgres alone; whoever knows the URL refuses it elsewhere.
  std::optional<bool> listen_notify{};
  /// Postgres alone: false behind a pooler that lends the server's sessions by
  /// transaction.
  bool prepared_statements = true;
  /// SQLite: switch the file to WAL.
  bool wal = false;
  /// "inboxctl.toml:3", for messages about the URL.
  std::string where;
  /// Reads the key `password_file`, if it is set. A program may replace it.
  password_source password{};
};

/// The keys `url` and `secrets` of a queue whose jobs are posted over HTTP.
struct http_endpoint {
  std::string url{}; ///< empty if there is none; may hold a password
  std::vector<std::string> secrets{}; ///< sign the requests; never print them
};

/// One section [queue.NAME]: a checked subscription and what a program needs.
struct queue_settings {
  /// Checked, as far as that needs no database.
  subscription queue;
  /// The program and its arguments as written; empty when the file names none.
  std::vector<std::string> exec;
  /// True in row mode without `data`: the description lacks the columns beside
  /// the roles until `list_columns` adds them from the database.
  bool all_columns = false;
  /// What the description was made of.
  table_spec declared;
  /// "inboxctl.toml:12", for messages about the queue.
  std::string where;
  /// The program stays alive and exchanges JSON lines, instead of running once
  /// for each job.
  bool long_running = false;
  http_endpoint endpoint{}; ///< handles the jobs in place of a program
};

/// The keys of [outbox.NAME] that say where and how `inboxctl relay` sends.
struct relay_destination {
  /// The broker; empty if there is none. May hold a password: never print it.
  std::string url{};
  std::vector<std::string> secrets{}; ///< sign webhooks; never print them
  std::optional<duration> timeout{};  ///< for the broker's answers
  bool cloudevents = false;  ///< whether messages get CloudEvents headers
  relay_settings settings{}; ///< batches, order and topic
};

/// One section [outbox.NAME]: the records of the messages of that name.
struct record_settings {
  /// The records as a queue, from which they are sent. Its name is that of the
  /// messages, and `on_decode_failure` says what becomes of one that nobody
  /// will ever take; any other is sent again.
  queue_settings records;
  /// Whether a record is processed when a service has handled its message, and
  /// not already when it was sent.
  bool until_handled = false;
  /// How long a message may take until it is sent again.
  duration resend_after = 30s;
  /// How long processed records are kept; for ever unless set.
  std::optional<duration> keep{};
  relay_destination relay{}; ///< where and how the records are sent
};

/// One line of [routes]: where messages lead.
struct route_settings {
  std::string name;  ///< "orders", or "mails.*" for all that begin so
  std::string queue; ///< a configured one, whose table takes them
};

/// One section [schedule.NAME]: rows that a queue gets at set times.
struct scheduled_rows {
  std::string at;        ///< a cron expression, which reads
  outgoing message;      ///< its name is that of a configured queue
  schedule_settings how; ///< its name is the section's
};

/// One section [ingest.NAME]: messages that are copied from a broker.
struct configured_ingest {
  std::string from;         ///< the broker's URL; may hold a password
  source_settings source;   ///< what to read there
  std::string queue;        ///< a configured one, which gets the messages
  ingest_settings settings; ///< its name is the section's
  std::string where;        ///< "inboxctl.toml:12", for messages about the URL
};

/// A configuration file, read and checked as far as that needs no database.
struct configuration {
  /// As it was given, for messages.
  std::string file;
  database_settings database;              ///< how the database is reached
  std::vector<queue_settings> queues;      ///< in the file's order
  std::vector<record_settings> outboxes{}; ///< in the file's order
  std::vector<route_settings> routes{};    ///< in the file's order
  std::vector<scheduled_rows> schedules{}; ///< in the file's order
  /// The section [standard_table]: what a queue without a table of its own
  /// starts from.
  std::optional<queue_settings> standard{};
  std::vector<configured_ingest> ingests{}; ///< in the file's order

  /// Adds a queue of the standard table to `queues`, unless one has that name.
  /// Invalidates what `find` has returned.
  /// @returns `errc::unknown_queue` if there is no standard table, and
  ///          `errc::invalid_setting` for an invalid name.
  expected<void> declare(const std::string& queue);

  /// The folder relative programs start from.
  std::filesystem::path folder() const;

  /// Null when no queue has that name.
  const queue_settings* find(std::string_view queue) const noexcept;

  /// The queue whose table takes messages of that name: by an exact name before
  /// a beginning, and of these by the longest. Null when they lead nowhere.
  const queue_settings* find_route(std::string_view message) const;
};

/// Looks up an environment variable; nothing when it is not set.
using environment_lookup
  = std::function<std::optional<std::string>(const std::string& name)>;

/// The environment of this process.
std::optional<std::string> process_environment(const std::string& name);

/// Reads a TOML configuration file.
/// @returns the first refusal, its message led by file and line:
///          `errc::invalid_config` for a file that cannot be read, broken TOML,
///          an unknown key (with the legal ones) and an unset ${NAME}; else the
///          code of the rule that is broken, as `table::make` and `check` say.
expected<configuration>
read_configuration(const std::filesystem::path& file,
                   const environment_lookup& variables = process_environment);

/// The same from text; `file` is what messages call it.
expected<configuration>
parse_configuration(std::string_view text, std::string file,
                    const environment_lookup& variables = process_environment);

/// The queue's subscription with each of `found` that plays no role as a data
/// column, in their order. For a queue with `all_columns`.
/// @param found the table's columns as the database has them.
expected<subscription> list_columns(const queue_settings& queue,
                                    std::span<const table_column> found);

} // namespace inbox
