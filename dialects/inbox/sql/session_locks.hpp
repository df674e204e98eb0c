#pragma once

#include <memory>
#include <string>

#include "inbox/statements/driver.hpp"

namespace inbox::sql {

/// How a server is asked for locks of a session.
struct lock_words {
  /// Answers with the number that it locked, or with nothing or NULL.
  std::string (*lock_one)(std::span<const std::int64_t> of);
  std::string (*unlock)(std::int64_t number);
  /// Runs once on the open connection, if it is set.
  expected<void> (*set_up)(connection& link) = nullptr;
};

/// Locks of a server's session, which has nothing else to do.
class session_locks : public number_locks {
public:
  /// @param on a session that is not open yet.
  session_locks(std::unique_ptr<connection> on, lock_words words)
    : on_{std::move(on)}, words_{words} {}

  expected<void> open() override;
  expected<std::optional<std::int64_t>>
  lock_one(std::span<const std::int64_t> of) override;
  expected<void> unlock(std::int64_t number) override;
  bool is_lost() const noexcept override { return on_->is_lost(); }
  void interrupt() noexcept override { on_->interrupt(); }

protected:
  std::unique_ptr<connection> on_;

private:
  lock_words words_;
};

} // namespace inbox::sql
