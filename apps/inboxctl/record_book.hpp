#pragma once

#include <optional>
#include <string>
#include <vector>

#include "inbox/admin/record_counts.hpp"
#include "inbox/statements/driver.hpp"

namespace inboxctl {

/// One record; NULL where its table has no column.
struct record_summary {
  inbox::value id;
  inbox::value created_at;
  inbox::value processed_at;
  inbox::value attempt;
  inbox::value last_error;
  inbox::value headers;
  inbox::value payload; ///< as `headers`, only of one that is shown
};

/// What became of a record that was to change.
enum class record_change : std::uint8_t { done, did_not_wait, missing };

/// "2 records", "1 record".
std::string records_in_words(std::uint64_t count);

/// Looks at the records of one name, and ends or repeats them by hand. It works
/// through a connection that it is lent, in whatever transaction that has.
class record_book {
public:
  /// @param speaks and `of` outlive this.
  record_book(const inbox::dialect& speaks, const inbox::subscription& of)
    : speaks_{speaks}, of_{of} {}

  inbox::expected<inbox::record_counts> count(inbox::connection& on) const;

  /// How many wait that nobody took so far.
  /// @pre the table has a last_error column.
  inbox::expected<std::uint64_t> count_failed(inbox::connection& on) const;

  /// The names in the whole table under which records wait, and how many.
  using name_counts = std::vector<std::pair<std::string, std::uint64_t>>;
  inbox::expected<name_counts> count_names(inbox::connection& on) const;

  /// By their ids.
  /// @param all also those that were processed.
  inbox::expected<std::vector<record_summary>>
  list(inbox::connection& on, bool all, std::uint32_t limit) const;

  /// Nothing when there is no such record.
  inbox::expected<std::optional<record_summary>>
  show(inbox::connection& on, const inbox::value& id) const {
    return find(on, id, true);
  }

  /// Ends a record as if it had been processed.
  inbox::expected<record_change> drop(inbox::connection& on,
                                      const inbox::value& id) const;

  /// Lets a record wait again, due now and at its first attempt. Whoever holds
  /// it at the moment does so no more.
  inbox::expected<record_change> resend(inbox::connection& on,
                                        const inbox::value& id) const;

private:
  inbox::expected<inbox::shared_rows> run(inbox::connection& on,
                                          const inbox::statement& what,
                                          const inbox::value& id = {}) const;
  /// @param whole with its message, which may be very large.
  inbox::expected<std::optional<record_summary>>
  find(inbox::connection& on, const inbox::value& id, bool whole) const;
  inbox::expected<std::vector<inbox::statement>> ending() const;

  const inbox::dialect& speaks_;
  const inbox::subscription& of_;
};

} // namespace inboxctl
