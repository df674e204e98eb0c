#pragma once

#include <map>
#include <optional>
#include <string>

#include "inbox/mysql/server.hpp"

namespace inbox::mysql {

/// How a connection keeps to `connection::limit_lock_waits`. No I/O.
///
/// The servers wait for whole seconds. For a shorter limit, statements do not
/// wait at all, and are repeated until the limit has passed. They then cannot
/// be part of a deadlock. MySQL offers that only for locking reads.
class lock_limit {
public:
  void set(std::optional<duration> limit) noexcept { wanted_ = limit; }

  /// The statement that has to run before the next one; empty if there is none.
  /// The server keeps its setting while the limit is set again and again.
  std::string take_change(const server& peer);

  /// Whether writes wait longer than the limit, so that their rows have to be
  /// locked by a read first.
  [[nodiscard]] bool needs_locking_reads(const server& peer) const noexcept {
    return is_short() && peer.which == product::mysql;
  }

  /// Notes the index on a table's id, which is empty if there is none. All
  /// names are quoted.
  void set_id_index(const std::string& table, const std::string& id,
                    const std::string& index);

  /// Stops naming an index if the statement has failed because it is gone.
  /// @returns whether it did, so that the statement is worth sending again.
  bool forget_missing_index(std::string_view text, const failure& why);

  /// What to send in place of a statement; nothing if it stays as it is.
  [[nodiscard]] std::optional<std::string>
  without_waiting(std::string_view text, const server& peer) const;

  /// How long a statement that failed in this way may be repeated.
  [[nodiscard]] duration patience(std::string_view text, const failure& why,
                                  const server& peer) const;

private:
  struct id_lookup {
    std::string condition;
    std::string hint;
  };

  struct index_hint {
    std::string_view table{};
    std::size_t position = std::string_view::npos; ///< in the statement
    std::string_view text{};                       ///< empty for no hint
  };

  [[nodiscard]] bool is_short() const noexcept {
    return wanted_ && *wanted_ < std::chrono::seconds{1};
  }

  [[nodiscard]] index_hint hint_for(std::string_view text) const;

  std::map<std::string, id_lookup> id_lookups_; ///< by table
  std::optional<duration> wanted_;
  std::optional<std::int64_t> applied_seconds_;
};

} // namespace inbox::mysql
