#pragma once

#include <optional>
#include <string>
#include <vector>

#include "inbox/sqlite/key_book.hpp"
#include "inbox/values/time.hpp"
#include "inbox/values/value.hpp"

namespace inbox::sqlite {

/// The keys that one connection holds for the rows of one queue. This process
/// keeps them in its book of the database file, unless `statement_keys` locks
/// them. Used by one thread.
///
/// A claim takes keys before it is known whether it will be committed. They are
/// kept once it is.
class session_keys {
public:
  /// @param book null for a queue whose claims take no keys.
  explicit session_keys(std::shared_ptr<key_book> book = nullptr)
    : book_{std::move(book)} {}
  session_keys(const session_keys&) = delete;
  session_keys& operator=(const session_keys&) = delete;
  virtual ~session_keys();

  /// A trip begins. No transaction is open.
  virtual void start(time_point /*now*/) {}

  // Within the transaction of a trip. A failure is a failure of that
  // transaction.

  /// Takes the key of a row for the claim. @returns false when somebody holds
  /// it.
  virtual expected<bool> take(const value_view& id, std::string key);
  /// Gives back the key of a row that the claim did not get.
  expected<void> pass_over(const value_view& id);
  /// Gives back every key that the claim took.
  virtual expected<void> drop_claim();
  /// This transaction settles the row.
  virtual expected<void> end(const value_view& /*id*/) { return {}; }

  /// The transaction is committed.
  virtual void written() {}
  /// Nothing of the transaction was written. Only with `errc::outcome_unknown`
  /// it may have been.
  virtual void undone(const failure& why);

  // After the transaction.

  /// The claim is committed. @returns its keys, in the order in which they were
  /// taken.
  std::vector<std::string> keep_claim();

  /// Gives back every key. The rows of a claim end together.
  virtual void release();

  /// Why the connection has to end: a key may still be locked. Each reason is
  /// told once.
  virtual std::optional<failure> unconfirmed() { return std::nullopt; }

  bool holds(const value_view& id) const;

protected:
  /// Gives a key back.
  virtual expected<void> unlock(const std::string& key);

  struct keyed_row {
    value id;
    std::string key;
    bool is_ending = false; ///< The open transaction settles the row.
  };

  std::vector<keyed_row> held_;
  std::vector<keyed_row> claimed_; ///< rows of a claim that is not committed

private:
  std::shared_ptr<key_book> book_;
};

} // namespace inbox::sqlite
