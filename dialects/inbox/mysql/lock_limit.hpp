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

  /// Notes a table whose primary key is its id column. Both names are quoted.
  void add_keyed_table(const std::string& table, const std::string& id) {
    id_lists_[table] = " WHERE " + id + " IN (";
  }

  /// What to send in place of a statement; nothing if it stays as it is.
  [[nodiscard]] std::optional<std::string>
  without_waiting(std::string_view text, const server& peer) const;

  /// How long a statement that failed in this way may be repeated.
  [[nodiscard]] duration patience(std::string_view text, const failure& why,
                                  const server& peer) const;

private:
  [[nodiscard]] bool is_short() const noexcept {
    return wanted_ && *wanted_ < std::chrono::seconds{1};
  }

  [[nodiscard]] std::size_t place_of_index_hint(std::string_view text) const;

  std::map<std::string, std::string> id_lists_; ///< conditions, by table
  std::optional<duration> wanted_;
  std::optional<std::int64_t> applied_seconds_;
};

} // namespace inbox::mysql
