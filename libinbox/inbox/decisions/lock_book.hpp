#pragma once

#include <functional>
#include <map>
#include <memory_resource>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// Which rows are in work in this process, by the keys that only one delivery
/// may have at a time: its id (C-133), its lock key and, where the table keeps
/// an order, its group. Whoever has claimed rows asks before a handler runs.
/// Not thread-safe.
///
/// Where rows of one partition key run one after another, each of them stands
/// in a line from its claim to its end, and the first may run (C-235). A row
/// that is claimed while its id is in work takes its place when that is over:
/// it comes back, and what came before it must not keep its key.
class lock_book {
public:
  /// @param by_partition rows of one partition key run one after another.
  explicit lock_book(bool by_partition = false) noexcept
    : by_partition_{by_partition} {}

  bool by_partition() const noexcept { return by_partition_; }

  /// A row was claimed, after all those that were told of before.
  /// @returns false when it has to wait for others of its partition key.
  bool join(const shared_delivery& d);

  /// The first delivery in the line of its partition key; zero: there is none.
  delivery_number first_in_line(const delivery& d) const;

  /// All deliveries in that line; valid until the next change.
  std::span<const delivery_number> line_of(const delivery& d) const;

  /// Whether no other delivery has one of this one's keys.
  bool is_free(const delivery& d) const { return is_free(d, d.number()); }

  /// The same for a row that runs with others of its claim, in claim order.
  /// @param first the first delivery of that claim.
  bool is_free(const delivery& d, delivery_number first) const;

  /// The delivery that has the id of this one; zero if none has.
  delivery_number holder_of(const delivery& d) const;

  /// @pre its keys are free.
  void lock(shared_delivery d);

  /// It does not run after all, and keeps its place in the line.
  void put_back(const delivery& d);

  /// The delivery is over. One that has no keys here is ignored.
  void unlock(const delivery& d);

  /// The same, and the row must not start again here before `until`, although
  /// its table gives it out.
  void unlock_at(const delivery& d, instant until);

  /// Frees what has waited long enough. @returns true when there was any.
  bool on_time(instant now);

  /// When `on_time` will free something.
  std::optional<instant> next_due() const noexcept;

  /// When `on_time` last freed something.
  instant last_freed() const noexcept { return last_freed_; }

  /// Rows that wait for their time.
  std::size_t waiting() const noexcept { return waits_.size(); }

private:
  struct key {
    enum class kind : std::uint8_t { id, lock, group };
    kind what;
    value_view name;
    friend bool operator==(const key&, const key&) = default;
  };
  /// Not noexcept: libstdc++ then keeps the hashes instead of reckoning those
  /// of a key's neighbours anew in each search.
  struct key_hash {
    std::size_t operator()(const key& k) const {
      return value_hash{}(k.name) * 4 + static_cast<std::size_t>(k.what);
    }
  };

  /// Deliveries of one partition key.
  using line = std::vector<delivery_number>;

  template <class F>
  void each_key(const delivery& d, F f) const;
  bool has_line(const delivery& d) const noexcept {
    return by_partition_ && !d.partition_key().is_null();
  }
  void leave_line(const delivery& d);

  bool by_partition_;
  std::pmr::unsynchronized_pool_resource nodes_; ///< a node a row, reused
  /// Who has a key; the names are views into these deliveries.
  std::pmr::unordered_map<key, shared_delivery, key_hash> held_{&nodes_};
  std::multimap<instant, shared_delivery> waits_;
  instant last_freed_{};
  std::unordered_map<value, line, value_hash, std::equal_to<>> lines_;
  std::vector<shared_delivery> aside_; ///< claimed while their id was in work
};

} // namespace inbox
