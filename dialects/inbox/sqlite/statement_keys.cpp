#include "inbox/sqlite/statement_keys.hpp"

#include <algorithm>
#include <utility>

#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sqlite/errors.hpp"
#include "inbox/sqlite/handler_sessions.hpp"

namespace inbox::sqlite {

/// The end of the connection frees no key. One that could not be given back
/// would keep its rows from everybody, and so it is tried again.
void statement_keys::start(time_point now) {
  now_ = now;
  repay();
}

expected<bool> statement_keys::take(const value_view& id, std::string key) {
  // Thousands of rows may have the same key. It is asked for only once.
  if (is_taken(key) || refused_.contains(key))
    return false;
  auto got = ask(event::lock, key);
  if (!got)
    return got;
  if (*got)
    claimed_.push_back({value::copy_of(id), std::move(key)});
  else
    refused_.insert(std::move(key));
  return got;
}

/// Whether this session holds the key. The service's statement need not refuse
/// it then.
bool statement_keys::is_taken(const std::string& key) const {
  const auto is_it = [&key](const keyed_row& r) {
    return !r.is_ending && r.key == key;
  };
  return std::ranges::any_of(claimed_, is_it)
         || std::ranges::any_of(held_, is_it);
}

expected<void> statement_keys::drop_claim() {
  refused_.clear();
  return session_keys::drop_claim();
}

/// Unlocks the key in the transaction that settles the row. When the settlement
/// fails, the row returns as it was (C-173).
expected<void> statement_keys::end(const value_view& id) {
  for (auto& row : held_)
    if (!row.is_ending && row.id.view() == id) {
      row.is_ending = true;
      return unlock(row.key);
    }
  return {};
}

void statement_keys::written() {
  std::erase_if(held_, [](const keyed_row& r) { return r.is_ending; });
}

void statement_keys::undone(const failure& why) {
  if (why.is_outcome_unknown()) {
    // The keys may be free, and locked by others by now: they must not be
    // unlocked again.
    written();
    unconfirmed_ = why;
  }
  for (auto& row : held_)
    row.is_ending = false;
  claimed_.clear(); // the rollback unlocked them
}

void statement_keys::release() {
  for (auto& row : std::exchange(held_, {}))
    owed_.push_back(std::move(row.key));
  repay();
}

/// Unlocks the keys of ended rows, in a transaction of its own.
void statement_keys::repay() {
  if (owed_.empty())
    return;
  auto done = in_.begin();
  for (std::size_t at = 0; done && at < owed_.size(); ++at)
    done = unlock(owed_[at]);
  if (done)
    done = in_.commit();
  else
    in_.roll_back();
  if (done || done.error().is_outcome_unknown())
    owed_.clear();
  if (!done && done.error().is_outcome_unknown())
    unconfirmed_ = done.error();
}

std::optional<failure> statement_keys::unconfirmed() {
  return std::exchange(unconfirmed_, std::nullopt);
}

/// A key that is not confirmed to be unlocked ends the session (C-177), but not
/// the transaction.
expected<void> statement_keys::unlock(const std::string& key) {
  const auto given = ask(event::unlock, key);
  if (given && *given)
    return {};
  if (!given && (!in_.in_transaction() || !is_of_one_row(given.error())))
    return std::unexpected(given.error());
  const auto why = given ? std::string{"it returned false"}
                         : given.error().message();
  unconfirmed_ = sql::of_event(
    {errc::connection_lost,
     "the custom unlock did not confirm that a lock key was released, which "
     "may keep its jobs from being claimed: "
       + why},
    with_.set(), event::unlock);
  return {};
}

/// Whether a statement that locks or unlocks a key did so.
expected<bool> statement_keys::ask(event what, const std::string& key) {
  const auto& set = with_.set();
  if (const auto* query = set.query_of<bool_query>(what))
    return inbox::detail::call_event(
             std::make_unique<database_client>(in_), *query,
             event_request{.group = set.of().group(), .now = now_, .key = key})
      .transform_error(
        [&](const failure& why) { return sql::of_event(why, set, what); });
  auto& asked = with_.at(what).front();
  const auto got = asked
                     .bind({.of = with_.set().of(),
                            .now = now_,
                            .lease_end = now_,
                            .key = key})
                     .and_then([&] { return asked.text.step(); });
  const bool said = got && *got && sql::says_yes(asked.text.at(0));
  asked.text.reset();
  if (!got)
    return std::unexpected(sql::of_event(got.error(), with_.set(), what));
  return said;
}

} // namespace inbox::sqlite
