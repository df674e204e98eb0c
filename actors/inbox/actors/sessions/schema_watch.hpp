#pragma once

#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "inbox/checks/examine.hpp"
#include "inbox/statements/online_changes.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Repeats the start-up checks of one queue when its tables change. All
/// connections of the queue share it. Thread-safe; no lock is held during I/O.
class schema_watch {
public:
  /// How often a queue that claims compares the version of its table.
  static constexpr duration interval = 2s;

  /// The tables whose versions a check compares. A claim does not depend on the
  /// dead-letter table, and so saves that query.
  enum class scope : std::uint8_t { queue_table, both_tables };

  /// How the queue is served on its tables as they were last seen.
  struct verdict {
    shared_statements statements;
    /// Why no job may be claimed. Running jobs may still be settled.
    std::optional<failure> refusal;
  };

  /// Records the versions of tables that have just passed the checks.
  /// `speaks` and `versions` outlive this.
  schema_watch(connection& database, shared_statements statements,
               const dialect& speaks, const online_changes& versions,
               log_sink log);

  shared_statements statements() const;

  /// Whether the next claim has to wait for `check`.
  bool is_due() const;

  /// Compares the versions. Returns false if `check` has more to do.
  bool is_unchanged(connection& database, scope tables);

  /// Examines the tables again if they have changed.
  /// @returns an error only if the connection was lost.
  expected<verdict> check(connection& database, scope tables);

  /// Makes the next check examine the tables, after a schema error.
  void distrust();

private:
  struct table_versions {
    std::string queue;
    std::string dead_letter;
    bool operator==(const table_versions&) const = default;
  };

  expected<table_versions> read_version(connection& database,
                                        scope tables) const;
  bool confirm(const table_versions& version, scope tables);
  expected<verdict> reexamine(connection& database,
                              const table_versions& version);
  expected<verdict> accept(const examination& seen,
                           const table_versions& version);
  expected<void> adopt_added_columns(const examination& seen,
                                     const table_versions& version);
  verdict distrust(std::optional<failure> refusal);
  void warn(const findings& found);

  const shared_statements original_;
  const dialect& dialect_;
  const online_changes& versions_;
  const log_sink log_;

  mutable std::mutex mutex_;
  verdict verdict_;
  table_versions version_; ///< that `verdict_.statements` were built for
  bool is_trusted_ = true;
  std::chrono::steady_clock::time_point next_check_;
  std::set<std::string> warnings_; ///< logged already
};

} // namespace inbox::actors
