#include "inbox/sqlite/session_keys.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace inbox::sqlite {

session_keys::~session_keys() {
  if (book_)
    book_->unlock_all(this);
}

expected<bool> session_keys::take(const value_view& id, std::string key) {
  if (!book_->lock(this, key))
    return false;
  claimed_.push_back({.id = value::copy_of(id), .key = std::move(key)});
  return true;
}

expected<void> session_keys::pass_over(const value_view& id) {
  const auto row = std::ranges::find(
    claimed_, id, [](const keyed_row& r) { return r.id.view(); });
  if (row == claimed_.end())
    return {};
  const auto key = std::move(row->key);
  claimed_.erase(row);
  return unlock(key);
}

expected<void> session_keys::drop_claim() {
  for (const auto& row : std::exchange(claimed_, {}))
    if (auto done = unlock(row.key); !done)
      return done;
  return {};
}

void session_keys::undone(const failure&) {
  (void)drop_claim(); // Keys in memory are always released.
}

std::vector<std::string> session_keys::keep_claim() {
  std::vector<std::string> keys;
  for (const auto& row : claimed_)
    keys.push_back(row.key);
  std::ranges::move(std::exchange(claimed_, {}), std::back_inserter(held_));
  return keys;
}

/// This comes after the commit, since others could otherwise claim a row as it
/// was.
void session_keys::release() {
  for (const auto& row : std::exchange(held_, {}))
    book_->unlock(this, row.key);
}

expected<void> session_keys::unlock(const std::string& key) {
  book_->unlock(this, key);
  return {};
}

bool session_keys::holds(const value_view& id) const {
  return std::ranges::any_of(held_, [&id](const keyed_row& r) {
    return !r.is_ending && r.id.view() == id;
  });
}

} // namespace inbox::sqlite
