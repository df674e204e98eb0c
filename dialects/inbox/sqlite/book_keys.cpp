#include "inbox/sqlite/book_keys.hpp"

namespace inbox::sqlite {

expected<std::unique_ptr<session_keys>> book_keys::open(const char* path,
                                                        key_book::sharing how) {
  return key_book::of(path, how).map([](std::shared_ptr<key_book> book) {
    return std::unique_ptr<session_keys>{
      std::make_unique<book_keys>(std::move(book))};
  });
}

book_keys::~book_keys() {
  book_->unlock_all(this);
}

expected<bool> book_keys::take(const value_view& id, std::string key) {
  if (!book_->lock(this, key))
    return false;
  claimed_.push_back({value::copy_of(id), std::move(key)});
  return true;
}

void book_keys::undone(const failure&) {
  (void)drop_claim(); // Keys in memory are always released.
}

/// This comes after the commit, since others could otherwise claim a row as it
/// was.
void book_keys::release() {
  for (const auto& row : std::exchange(held_, {}))
    book_->unlock(this, row.key);
}

expected<void> book_keys::unlock(const std::string& key) {
  book_->unlock(this, key);
  return {};
}

} // namespace inbox::sqlite
