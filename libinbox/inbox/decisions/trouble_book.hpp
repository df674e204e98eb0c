#pragma once

#include <deque>
#include <optional>
#include <unordered_map>

#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// What this process remembers of rows that came to no good end, by their ids.
/// Not thread-safe.
///
/// An end that the database refuses for good, as a dead-letter table that does
/// not take the row, must not run the handler again. So when such a row comes
/// back it is first sent away for a while, where the table has a due time, and
/// the next time its end is tried again; longer each time. An end that the
/// server gave up for the sake of others is written as soon as the row is back.
///
/// An id may come back with another row: one that was added anew, mended or
/// redriven. What is not surely the same row runs.
class trouble_book {
public:
  /// @param most rows remembered; then the oldest is forgotten, and may run
  ///        again.
  explicit trouble_book(std::size_t most = 10'000) : most_{most} {}

  /// How often the row has failed here since it last ended.
  std::uint32_t failures(const value_view& id) const;

  /// A policy settled the row's failure. For tables that do not count.
  void on_failed(const value_view& id);

  /// The database answered how a delivery ended.
  /// @returns how long the row must not start again in this process: after an
  ///          end that was not written, or one whose delay the table cannot
  ///          keep. Zero when it may at once.
  duration on_settled(const delivery& d, const settlement& end,
                      const settled& went);

  /// How a row ends unrun whose end was refused; nothing where it is to run.
  std::optional<settlement> end_again(const delivery& d);

  /// Whether the row's end was refused.
  bool is_refused(const delivery& d) const {
    const auto at = rows_.empty() ? rows_.end() : rows_.find(d.shared_id());
    return at != rows_.end() && at->second.refused;
  }

private:
  /// What tells a row from another one of its id.
  struct sighting {
    explicit sighting(const delivery& d);
    bool is_before(const sighting& later) const;

    std::optional<std::uint64_t> attempt;
    value due;
    std::size_t content; ///< a hash of what deliveries leave alone
  };

  struct entry {
    std::uint32_t failures = 0;
    std::optional<sighting> seen;      ///< with `refused`
    std::optional<settlement> refused; ///< what the handler's outcome came to
    std::string why;                   ///< it was refused
    bool is_away = false;              ///< sent away, or about to be
    bool stays = false;                ///< it waits in this process
  };

  entry& keep(const delivery& d, const settlement& end);
  /// The database refuses this end, and will until somebody mends the cause.
  duration on_refused(const delivery& d, const settlement& end,
                      const failure& why);
  /// The end is written, or the row is somebody else's.
  void on_written(const settlement& end);

  entry& at(const value_view& id);
  void forget(const value_view& id);

  std::size_t most_;
  std::unordered_map<value, entry, value_hash> rows_;
  std::deque<value> order_; ///< oldest first; some may be forgotten already
};

} // namespace inbox
