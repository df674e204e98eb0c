#include "inbox/decisions/low_water_mark.hpp"

#include <algorithm>
#include <utility>

namespace inbox {

namespace {

constexpr std::uint32_t most_marked = 63;
constexpr duration longest_marked = 250ms;

/// How many rows the mark stays behind. After full claims of as many it follows
/// at once, since each claim would pay for the dead entries in between.
constexpr std::uint32_t distance = 100;

} // namespace

std::optional<time_point> low_water_mark::begin(std::uint64_t claim,
                                                instant now,
                                                bool may_look) noexcept {
  begun_ = claim;
  if (!may_look) // then a late row would wait long below the mark
    backlog_ = 0;
  if (mark_ && !(may_look && is_doubtful(now))) {
    ++marked_;
    return mark_;
  }
  marked_ = 0;
  looked_ = now;
  is_dropped_ = false;
  return std::nullopt;
}

bool low_water_mark::is_doubtful(instant now) const noexcept {
  return is_dropped_ || marked_ >= most_marked
         || now - looked_ >= longest_marked;
}

void low_water_mark::on_claimed(const claim_order& order, bool is_full,
                                std::optional<time_point> first_due,
                                std::uint32_t rows) noexcept {
  backlog_ = is_full ? backlog_ + order.limit : 0;
  if (!is_full || !first_due)
    drop();
  if (!first_due || order.number <= stale_)
    return;
  if (is_full && !order.since) {
    // There are more rows from its first one on.
    mark_ = first_due;
    next_.reset();
    passed_ = 0;
    stale_ = begun_;
    return;
  }
  follow(*first_due, is_full ? order.limit : rows);
}

void low_water_mark::lower(std::optional<time_point> due) noexcept {
  mark_ = std::min(mark_, due);
  next_.reset();
  stale_ = begun_;
}

/// A row below the mark was late, and is taken: nothing is behind it.
void low_water_mark::follow(time_point due, std::uint32_t rows) noexcept {
  if (mark_ && due < *mark_)
    return;
  next_ = std::min(next_.value_or(due), due);
  passed_ += rows;
  if (mark_ && passed_ < distance && backlog_ < distance)
    return;
  mark_ = std::exchange(next_, std::nullopt);
  passed_ = 0;
}

namespace {

std::optional<time_point> due_of(const claimed_rows& rows, const table& of,
                                 std::size_t row) noexcept {
  const auto at = of.position(column_role::retry_after);
  if (!at || row >= rows.rows->size())
    return std::nullopt;
  // Rows without a due time come first.
  return rows.rows->at(row, *at).as_time();
}

} // namespace

std::optional<time_point> first_due(const claimed_rows& rows,
                                    const table& of) noexcept {
  return due_of(rows, of, 0);
}

std::optional<time_point> last_due(const claimed_rows& rows,
                                   const table& of) noexcept {
  return due_of(rows, of, rows.rows->size() - 1);
}

} // namespace inbox
