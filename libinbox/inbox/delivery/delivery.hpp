#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "inbox/statements/trip.hpp"
#include "inbox/table/table.hpp"
#include "inbox/values/headers.hpp"

namespace inbox {

class direct_turn;

/// A claimed row on its way through a handler.
///
/// Copyable, because messages copy; copies share one immutable row buffer.
/// The database decides who holds the row: settling with a token that is no
/// longer in the row changes nothing.
class delivery {
public:
  /// Reads the columns that play a role. A column that does not read
  /// leaves a delivery with a `fault()`; it can still be settled, and still
  /// reports its attempt where that column reads (C-141).
  /// @param of the statements the claim ran; kept, since it owns the
  /// table.
  /// @param rows what the claim returned, columns as in the description.
  /// @returns `errc::null_in_role` or `errc::wrong_type` when the id itself
  ///          does not read, so that nothing can be settled.
  static expected<delivery> from_row(shared_statements of,
                                     const claimed_rows& rows,
                                     std::size_t index, delivery_number number);

  /// Its number within this process.
  delivery_number number() const noexcept { return number_; }

  /// Valid while any copy of this delivery lives, as all views are.
  value_view id() const noexcept { return at(column_role::id); }

  /// The id as a value of its own, which keeps the row's octets.
  value shared_id() const { return value::kept(id(), row_.set()); }

  /// Lets another service recognise a repeated call. It is the same in every
  /// attempt. A job that gets this id after a restore has another key, because
  /// the key contains the creation time, or without that column a hash of the
  /// payload. It consists of ASCII letters, digits, `-` and `_`.
  [[nodiscard]] std::string idempotency_key() const;

  /// The number of this attempt: 1 for a fresh row, also where the column
  /// counts from 0. Nothing when the table counts none or the column does not
  /// read.
  std::optional<std::uint64_t> attempt() const noexcept { return attempt_; }

  /// How old the row was when it was claimed; nothing where it does not say.
  std::optional<duration> age() const noexcept;
  /// When it was claimed.
  time_point claimed_at() const noexcept { return claimed_at_; }

  /// Whether the job has expired since its claim. An asynchronous handler that
  /// lets jobs wait returns `errc::not_started` for it, which discards it.
  bool has_expired(time_point now) const;

  /// NULL where the table has no such column.
  value_view group() const noexcept { return at(column_role::group); }
  /// NULL where the table has no such column.
  value_view partition_key() const noexcept {
    return at(column_role::partition_key);
  }

  /// The rendered lock key, which no other delivery in work has; nothing
  /// outside the advisory form.
  const std::optional<std::string>& lock_key() const noexcept {
    return lock_key_;
  }

  /// The object in the headers column, and the columns that are headers
  /// themselves. Parsed when asked for.
  expected<header_map> headers() const;

  /// A copy whose headers column continues another span. It is unchanged if the
  /// table has no such column, or if that does not decode.
  delivery with_trace(const header_map& trace) const;

  /// A copy with another payload. @pre the table has a payload column.
  delivery with_payload(std::string_view payload) const;

  /// The payload's octets; empty for NULL and in row mode.
  std::string_view payload() const noexcept;

  /// What the row must still hold for a settlement to be ours.
  const std::optional<token>& held() const noexcept { return held_; }

  /// Why the row cannot go to a handler, if it cannot.
  const std::optional<failure>& fault() const noexcept { return fault_; }

  /// Every column that the claim read.
  const row& columns() const noexcept { return row_; }
  /// The queue it was claimed for.
  const subscription& of() const noexcept { return of_->of(); }

  /// @cond
  /// The requests for which an idle actor was leased; null for any other claim.
  const std::shared_ptr<direct_turn>& direct() const noexcept {
    return direct_;
  }
  void set_direct(std::shared_ptr<direct_turn> turn) noexcept {
    direct_ = std::move(turn);
  }
  /// @endcond

private:
  delivery() = default;
  value_view at(column_role role) const noexcept {
    const auto position = of_->description().position(role);
    return position && *position < row_.size() ? row_.at(*position)
                                               : value_view{};
  }
  expected<header_map> stored_headers() const;
  delivery with_cell(std::size_t column, const value_view& changed) const;

  row row_;
  shared_statements of_;
  delivery_number number_ = 0;
  time_point claimed_at_;
  std::optional<std::uint64_t> attempt_;
  std::optional<token> held_;
  std::optional<std::string> lock_key_;
  std::optional<failure> fault_;
  std::shared_ptr<direct_turn> direct_;
};

/// Whether a value of that kind, which is not NULL, reads as its column's role
/// and declared type (C-147).
bool fits(const table_column& c, value_kind kind) noexcept;

/// A delivery among those of its claim, which live as long as one of them is
/// used.
using shared_delivery = std::shared_ptr<const delivery>;

/// Shares the deliveries of one claim at the price of a single allocation.
std::vector<shared_delivery> share(std::vector<delivery> all);

} // namespace inbox
