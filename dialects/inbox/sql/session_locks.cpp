#include "inbox/sql/session_locks.hpp"

namespace inbox::sql {

expected<void> session_locks::open() {
  return on_->open().and_then([this](const server_facts&) {
    return words_.set_up ? words_.set_up(*on_) : expected<void>{};
  });
}

expected<std::optional<std::int64_t>>
session_locks::lock_one(std::span<const std::int64_t> of) {
  return on_->execute(words_.lock_one(of), {})
    .map([](const execution& e) -> std::optional<std::int64_t> {
      if (e.rows->size() == 0)
        return std::nullopt;
      return e.rows->at(0, 0).as_integer();
    });
}

expected<void> session_locks::unlock(std::int64_t number) {
  return on_->execute(words_.unlock(number), {}).map([](const execution&) {});
}

} // namespace inbox::sql
