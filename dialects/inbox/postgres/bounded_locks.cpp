#include "inbox/postgres/bounded_locks.hpp"

#include <algorithm>

namespace inbox::postgres {

namespace {

/// The high half of a reservation's number, above the 62 bits of permits.
/// Processes share the bound only while this and the sizes stay the same.
constexpr std::int64_t reservation_class = 0x696e'6278;
constexpr std::int64_t first_reservation = reservation_class << 32;

constexpr std::int64_t most_kept_blocks = 16;

} // namespace

/// The lock table has at least `max_locks_per_transaction` entries for each
/// connection. Allowances add up to a sixteenth, and blocks to three more.
expected<void> bounded_locks::open() {
  if (auto opened = session_locks::open(); !opened)
    return opened;
  const auto found = on_->execute(
    "SELECT current_setting('max_locks_per_transaction')::bigint, "
    "current_setting('max_connections')::bigint, "
    "(has_table_privilege('pg_locks', 'SELECT') AND "
    "has_function_privilege('pg_lock_status()', 'EXECUTE'))::integer",
    {});
  if (!found)
    return std::unexpected(found.error());
  const auto setting = [&found](std::size_t column) {
    return found->rows->at(0, column).as_integer().value_or(0);
  };
  allowance_ = setting(0) / 16;
  block_size_ = setting(0) / 4;
  server_blocks_ = setting(1) * 3 / 4;
  can_read_locks_ = setting(2) == 1;
  return {};
}

expected<std::optional<std::int64_t>>
bounded_locks::lock_one(std::span<const std::int64_t> numbers) {
  auto taken = make_room().and_then(
    [&] { return session_locks::lock_one(numbers); });
  if (taken && *taken)
    ++held_;
  return taken;
}

expected<void> bounded_locks::unlock(std::int64_t number) {
  if (auto unlocked = session_locks::unlock(number); !unlocked)
    return unlocked;
  --held_;
  const auto blocks = std::ssize(blocks_);
  if (blocks <= kept_blocks_ || held_ > room_in(blocks - 1))
    return {};
  return session_locks::unlock(blocks_.back()).transform([this] {
    blocks_.pop_back();
    next_reservation_ = {};
  });
}

std::int64_t bounded_locks::room_in(std::int64_t blocks) const noexcept {
  return blocks * (block_size_ - 1);
}

expected<void> bounded_locks::make_room() {
  if (held_ < allowance_ + room_in(std::ssize(blocks_)))
    return {};
  if (instant::clock::now() >= next_reservation_) {
    const auto is_reserved = reserve_block();
    if (!is_reserved)
      return std::unexpected(is_reserved.error());
    if (*is_reserved)
      return {};
    next_reservation_ = instant::clock::now() + 1s;
  }
  return refuse(errc::full,
                "limits have used up their quarter of the server's lock table; "
                "lower most_at_once, or "
                "raise max_locks_per_transaction");
}

/// Locks first and counts then, so that two connections cannot both get the
/// last block.
expected<bool> bounded_locks::reserve_block() {
  std::vector<std::int64_t> others;
  for (std::int64_t block = 0; block < server_blocks_; ++block)
    if (std::ranges::count(blocks_, first_reservation + block) == 0)
      others.push_back(first_reservation + block);
  const auto block = session_locks::lock_one(others);
  if (!block)
    return std::unexpected(block.error());
  if (!*block)
    return false;
  const auto reserved = count_reserved(**block);
  if (!reserved || *reserved > server_blocks_) {
    (void)session_locks::unlock(**block); // A lost connection holds no lock.
    return reserved.transform([](std::int64_t) { return false; });
  }
  blocks_.push_back(**block);
  // Steady traffic then reserves nothing, and idle connections leave half.
  if (*reserved <= server_blocks_ / 2)
    kept_blocks_ = std::min<std::int64_t>(std::ssize(blocks_),
                                          most_kept_blocks);
  return true;
}

/// Advisory locks exclude each other only within one database. Without
/// `pg_locks`, the bound therefore holds for each database alone.
expected<std::int64_t> bounded_locks::count_reserved(std::int64_t newest) {
  if (!can_read_locks_)
    return newest - first_reservation + 1;
  return on_
    ->execute("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND "
              "objsubid = 1 AND classid = "
                + std::to_string(reservation_class),
              {})
    .transform([](const execution& found) {
      return found.rows->at(0, 0).as_integer().value_or(0);
    });
}

} // namespace inbox::postgres
