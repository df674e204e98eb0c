#pragma once

#include <map>
#include <span>
#include <unordered_map>

#include "inbox/claims/steps.hpp"

namespace inbox::claims {

/// The keys of a queue that are known to have due jobs, in the order of their
/// next turns. A key at its limit is out of that order until it has room.
///
/// Fair keys go round. Otherwise the ring merges the keys' jobs into claim
/// order, for which it needs a preview of each key's next jobs.
class key_ring {
public:
  /// Beside those that wait for room.
  static constexpr std::size_t most_keys = 20'000;

  key_ring(bool is_fair, bool is_ordered) noexcept
    : is_fair_{is_fair}, is_ordered_{is_ordered} {}

  [[nodiscard]] std::size_t size() const noexcept { return keys_.size(); }
  [[nodiscard]] bool is_full() const noexcept {
    return order_.size() >= most_keys;
  }
  /// Keys that have met their limit, and have had jobs ever since.
  [[nodiscard]] std::size_t limited_keys() const noexcept { return limited_; }
  /// Those of them that have no room now.
  [[nodiscard]] std::size_t waiting_keys() const noexcept {
    return std::min(limited_, keys_.size() - order_.size());
  }
  [[nodiscard]] bool is_limited(const value& key) const;
  /// Whether a key may have a turn now.
  [[nodiscard]] bool has_turns() const noexcept;
  /// Whether the next jobs belong to keys for which the ring had no space.
  [[nodiscard]] bool needs_dropped_keys() const noexcept {
    return first_dropped_ && !has_turns();
  }
  void clear() noexcept;

  /// A scan begins, and will find the dropped keys again.
  void on_round() noexcept { first_dropped_.reset(); }
  /// The key's first due job is at `first`. @returns whether the key is new.
  bool on_found(const value& key, turn_position first);
  void on_refused(const refused_job& job);
  void on_room(const key_room& room);

  /// Empty if no key may have a turn, or if a preview is needed.
  std::vector<key_turn> next_turns(std::uint32_t jobs);
  /// A key that has run out of jobs leaves the ring.
  /// @returns the keys that have used up their room.
  std::vector<std::string> on_claimed(std::span<const key_turn> turns,
                                      std::span<const key_jobs> taken);

  /// What to preview for a claim of so many jobs.
  std::vector<key_turn> next_preview(std::uint32_t jobs);
  void on_preview(std::span<const key_turn> turns,
                  std::span<const key_jobs> found);
  void forget_previews() noexcept { ++preview_; }

private:
  struct entry;
  using turn_order = std::multimap<turn_position, entry*>;

  struct entry {
    value key;
    turn_position from{};               ///< no known job lies before it
    std::vector<turn_position> ahead{}; ///< previewed jobs, the next one last
    bool has_more = true;               ///< behind `ahead`
    std::uint64_t preview = 0;
    std::uint32_t depth = 4;             ///< of its next preview
    std::optional<std::uint32_t> room{}; ///< of a limited key
    bool awaits_room = false;
    std::optional<turn_order::iterator> place{};
  };

  entry* find(const value& key);
  [[nodiscard]] bool is_previewed(const entry& key) const noexcept {
    return key.preview == preview_ && !key.ahead.empty();
  }
  [[nodiscard]] bool is_serial(const entry& key) const noexcept {
    return is_ordered_ && !key.key.is_null();
  }
  /// @returns how many of the wanted jobs the key may have.
  std::uint32_t take_room(entry& key, std::uint32_t wanted) const;
  std::vector<key_turn> share_evenly(std::uint32_t jobs);
  std::vector<key_turn> merge(std::uint32_t jobs);
  void move_to(entry& key, turn_position from);
  void enter(entry& key);
  void leave(entry& key);
  void remove(entry& key);

  bool is_fair_;
  bool is_ordered_;
  std::unordered_map<std::optional<std::string>, entry> keys_;
  turn_order order_;
  std::size_t limited_ = 0;
  std::uint64_t preview_ = 1; ///< previews with another number are too old
  std::optional<turn_position> first_dropped_;
};

} // namespace inbox::claims
