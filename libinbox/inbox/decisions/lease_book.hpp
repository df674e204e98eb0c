#pragma once

#include <memory_resource>
#include <optional>
#include <unordered_map>
#include <vector>

#include "inbox/statements/trip.hpp"

namespace inbox {

/// Owns the token of each delivery in work and decides whom to extend when.
/// Not thread-safe; kept by the leaseholder alone.
///
/// A delivery is held, extending, or gone. While its extension is under way
/// its settlement waits, so that the two never overlap; it comes out of
/// `on_extended` with the token the row then holds.
class lease_book {
public:
  explicit lease_book(duration lease) noexcept : lease_{lease} {}

  /// A delivery starts to be held.
  /// @param since when its claim read the clock, at the latest.
  void hold(delivery_number d, value id, token held, instant since);

  /// Holds a delivery whose settlement could not be written. How long its lease
  /// has left is not known, so it is extended soon. No handler has to be
  /// stopped, so it is lost only when another claim has taken it.
  void hold_again(delivery_number d, value id, token held, instant now);

  /// No lease that is still held counts as lost before then.
  void keep_until(instant until) noexcept;

  /// Removes a delivery whose settlement has been written or given up.
  void forget(delivery_number d) { held_.erase(d); }

  /// The deliveries to extend now, at most `most`; each is extending after.
  /// Each is due half a lease after its token was written, and a tenth of the
  /// lease after an extension that failed, or sooner if that has met a
  /// lock; when one is due, those due within the next twentieth of the
  /// lease come along, so that one trip serves them.
  std::vector<extension> take_due(instant now, std::size_t most);

  /// The value of `trip::expects_failure` for those. Jobs that have been
  /// blocked beyond their stored lease are extended apart from the others.
  [[nodiscard]] bool expects_failure() const noexcept {
    return expects_failure_;
  }

  /// Whether the delivery is in the book, with or without its lease.
  bool contains(delivery_number d) const { return held_.contains(d); }

  /// Whether `hold` has yet to be called for the delivery. Deliveries are held
  /// in the order of their numbers.
  bool is_ahead(delivery_number d) const noexcept { return d > newest_; }

  /// Whether the delivery is in the book and its lease has not ended.
  bool is_held(delivery_number d, instant now) const;

  /// The token for a write that leaves the lease as it is. The delivery is
  /// extending after; nothing if it is so already. @pre it is in the book.
  std::optional<checkpoint> take_fence(delivery_number d);

  /// When `take_due` or `take_lost` will have something; nothing when empty.
  std::optional<instant> next_due() const noexcept;

  /// Takes the results of an extension.
  /// @param since when the extension read the clock, at the latest.
  /// @returns the settlements that waited for it, tokens filled in.
  std::vector<settlement> on_extended(const std::vector<settled>& results,
                                      instant since, instant now);

  /// Ends a delivery.
  /// @returns the settlement with its token filled in, or nothing while an
  ///          extension is under way. A delivery not in the book passes as is.
  std::optional<settlement> finish(settlement&& end);

  /// Deliveries whose lease ended, or was found taken over, since the last
  /// call; each is named once and stays in the book until it finishes.
  std::vector<delivery_number> take_lost(instant now);

  std::size_t size() const noexcept { return held_.size(); }

private:
  struct entry {
    bool is_ended(instant now) const noexcept {
      return taken_over || now >= expires;
    }

    value id;
    token held;
    instant due;     ///< of the next extension
    instant expires; ///< of the lease, never later than in the database
    std::optional<instant> blocked_since{}; ///< while extensions fail
    bool extending = false;
    bool is_fence = false; ///< what is under way does not extend the lease
    bool lost = false;     ///< and said so
    bool taken_over = false;
    std::optional<settlement> waiting;
  };

  using held_rows = std::pmr::unordered_map<delivery_number, entry>;

  [[nodiscard]] bool has_lapsed(const entry& e, instant now) const;
  duration pause_while_blocked(entry& e, instant since, instant now) const;
  void note(entry& e, const settled& result, instant since, instant now);

  duration lease_;
  delivery_number newest_ = 0;
  std::uint32_t lapsed_rounds_ = 0;
  bool took_lapsed_ = false; ///< They take turns with the other jobs.
  bool expects_failure_ = false;
  std::pmr::unsynchronized_pool_resource nodes_; ///< a node a row, reused
  held_rows held_{&nodes_};
};

} // namespace inbox
