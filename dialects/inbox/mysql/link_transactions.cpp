#include "inbox/mysql/link.hpp"
#include "inbox/sql/answers.hpp"

namespace inbox::mysql {

expected<void> link::begin(std::string_view level) {
  if (!level.empty())
    if (auto set = run("SET TRANSACTION ISOLATION LEVEL " + std::string{level});
        !set)
      return std::unexpected(set.error());
  auto begun = run("START TRANSACTION");
  if (!begun)
    return std::unexpected(begun.error());
  in_transaction_ = true;
  return {};
}

expected<void> link::end_transaction(std::string_view text) {
  auto done = run(text);
  if (done)
    return {};
  auto why = is_lost() ? sql::unknown_after(done.error()) : done.error();
  return std::unexpected(std::move(why).at("COMMIT"));
}

expected<void> link::commit() {
  auto done = end_transaction("COMMIT");
  if (done)
    in_transaction_ = false;
  return done;
}

expected<void> link::commit_and_begin() {
  return end_transaction("COMMIT AND CHAIN");
}

void link::roll_back() noexcept {
  if (!in_transaction_ || is_lost())
    return;
  // The next borrower would otherwise commit these writes.
  if (const auto ended = run("ROLLBACK"); !ended)
    lose(ended.error());
  in_transaction_ = false;
}

void link::lend() {
  if (commits_each_ && run("SET autocommit = 0"))
    commits_each_ = false;
}

} // namespace inbox::mysql
