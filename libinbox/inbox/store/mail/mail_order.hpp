#pragma once

#include <optional>
#include <vector>

#include "inbox/values/time.hpp"

namespace inbox::store {

/// A job of `inbox.signals`, among the mail that waits for its receiver.
struct mail_place {
  std::int64_t id = 0;
  time_point time{};       ///< when it was sent, or else when it became due
  bool is_delayed = false; ///< It counts as sent when it became due.
  /// It cannot move now. Beside a place with the same id that can, this stands
  /// for what follows that one, and has not been read.
  bool is_blocked = false;
};

struct mail_order {
  std::vector<std::int64_t> ids{}; ///< that move now, in this order
  /// The time of the first mail that stays; nothing if none does.
  std::optional<time_point> held_since{};
};

/// Mail keeps the order of its ids, which no clock can change. A delayed
/// message goes before the first that was sent after its time. Nothing passes a
/// blocked place.
mail_order order_mail(std::vector<mail_place> places);

} // namespace inbox::store
