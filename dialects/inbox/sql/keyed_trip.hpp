#pragma once

#include <span>

#include "inbox/statements/driver.hpp"
#include "inbox/statements/statement_set.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox::sql {

/// A row whose key a session has locked.
struct keyed_row {
  value id;
  std::string key;
};

/// A statement of the advisory form, and the row or the key that it is about.
struct keyed_call {
  event what;
  std::span<const statement> texts;
  const value* id = nullptr;
  std::string_view key{};
  const std::string* skipped = nullptr; ///< see `claim_order::skipped`
};

/// A session with a server that locks keys for it outside of transactions. Used
/// by one thread.
class key_holder {
public:
  virtual ~key_holder() = default;

  /// The select that finds candidates for a claim: their ids and their keys.
  virtual const sized_claim& claim(std::uint32_t wanted) const noexcept = 0;

  /// Runs the statements of an event in one transaction.
  /// @returns the rows of the last one.
  virtual expected<shared_rows> read(const keyed_call& call) = 0;

  /// Runs the statements of a settlement in one transaction.
  /// @returns whether the row was still there, or `errc::outcome_unknown`.
  virtual expected<bool> write(const settlement& s) = 0;

  /// Reads the rows whose ids a claim took (C-185).
  virtual expected<claimed_rows> fetch(claimed_rows taken) = 0;

  virtual void lose(const failure& why) = 0;
};

/// Runs a trip of the advisory form. It writes each settlement and then unlocks
/// its row's key. A claim selects candidates, and locks and takes them one
/// after the other (C-171).
/// @param database the holder's connection; lent to the table's functions.
/// @param keyed the rows whose keys that connection has locked.
trip_result run_keyed(key_holder& on, connection& database,
                      std::vector<keyed_row>& keyed, const trip& request,
                      time_point now);

} // namespace inbox::sql
