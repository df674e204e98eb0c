#pragma once

#include "inbox/sql/session_locks.hpp"

namespace inbox::postgres {

/// Advisory locks that, over all processes and databases, take at most a
/// quarter of the server's lock table. A full table fails the statements of
/// every client.
///
/// Each connection may hold a few locks without asking. For more, it reserves
/// blocks, of which the server has a fixed number. A reservation is itself an
/// advisory lock, so it ends with its connection.
class bounded_locks final : public sql::session_locks {
public:
  using session_locks::session_locks;

  expected<void> open() override;
  /// @returns `errc::full` if the share is used up.
  expected<std::optional<std::int64_t>>
  lock_one(std::span<const std::int64_t> numbers) override;
  expected<void> unlock(std::int64_t number) override;

private:
  [[nodiscard]] std::int64_t room_in(std::int64_t blocks) const noexcept;
  expected<void> make_room();
  expected<bool> reserve_block();
  expected<std::int64_t> count_reserved(std::int64_t newest);

  std::int64_t allowance_ = 0;  ///< locks that need no block
  std::int64_t block_size_ = 0; ///< in locks, with the reservation
  std::int64_t server_blocks_ = 0;
  bool can_read_locks_ = false;
  std::int64_t held_ = 0;
  std::vector<std::int64_t> blocks_; ///< the locks that reserve them
  std::int64_t kept_blocks_ = 0;     ///< stay reserved while they are unused
  instant next_reservation_{};
};

} // namespace inbox::postgres
