#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/table/new_row.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::actors {

/// The rest of what is old waits for the next time, since others wait
/// meanwhile.
inline constexpr duration longest_pruning = 5s;

/// An unprocessed record.
struct stored_message {
  value id;
  expected<outgoing> message; ///< or why the record cannot be read
};

struct record_page {
  std::vector<stored_message> records;
  std::optional<value> last_id; ///< where the next page begins; none at the end
};

/// The records of one message's name, and what an outbox does with them. It
/// blocks; any thread.
class records {
public:
  /// What a delivery's record says.
  enum class state : std::uint8_t {
    waiting,
    processed, ///< its handler has run already
    unknown,   ///< there is no such record, or it is of another message
  };

  /// @param waits_for_handler records are processed `when_handled`.
  /// @returns what `dialect::records` refuses.
  static expected<records> make(subscription of, shared_database in,
                                duration resend_after, std::string source = {},
                                bool waits_for_handler = false);

  const subscription& of() const noexcept { return of_; }
  const std::string& name() const noexcept { return of_.name; }
  bool has_custom(event e) const { return of_.description.has_custom(e); }

  /// Adds `record_check_header` if the record waits for a handler.
  void add_check(outgoing& message) const;

  /// Writes a message's record, which nobody else sends for a while.
  expected<value> add(connection& on, const outgoing& message,
                      time_point now) const;
  /// The row that `add` inserts.
  new_row row_for(const outgoing& message, time_point now) const;
  /// The record's id, from what its insert returned.
  expected<value> id_from(std::vector<row_id> ids) const;
  /// @param payload the delivery's.
  expected<state> look(connection& on, const value& id,
                       std::string_view payload, time_point now) const;
  /// Ends records, or tells that they were asked for again.
  expected<void> mark(connection& on, std::span<const value> ids, event how,
                      time_point now) const;

  /// The page is empty once the record is processed.
  expected<record_page> read_one(connection& on, const value& id,
                                 time_point now) const;

  /// Unprocessed records behind that id: at most `limit`, and a few megabytes.
  /// A custom `recover` statement returns all of them, whatever is asked for.
  expected<record_page> read_page(connection& on,
                                  const std::optional<value>& after,
                                  time_point now, std::size_t limit) const;

  expected<std::uint64_t> prune(connection& on, time_point before) const;

  /// For a table that stores no message ids: whether the id of a new record's
  /// message can only be derived by reading the record. If not, `derive_id`
  /// returns it.
  bool id_needs_stored_record(const outgoing& message) const;
  std::string derive_id(const outgoing& message, const value& id) const;

  /// An id as its header has it, and back; nothing when it is none.
  static std::string write_id(const value_view& id);
  std::optional<value> read_id(std::string_view header) const;

private:
  records(subscription of, shared_database in, record_statements by,
          duration resend_after, std::string source)
    : of_{std::move(of)},
      in_{std::move(in)},
      by_{std::move(by)},
      resend_after_{resend_after},
      source_{std::move(source)} {}

  expected<execution> run(connection& on, const statement& s,
                          std::span<const value> ids, time_point now) const;
  expected<void> run_custom(connection& on, event how, const value& id,
                            time_point now) const;
  /// The custom event for this database; null for none.
  const custom_event* custom(event what) const;
  /// Runs a custom fetch or recover, as SQL or as a function.
  expected<shared_rows> read_custom(connection& on, event what,
                                    std::span<const value> ids,
                                    time_point now) const;
  expected<record_page> recover(connection& on, time_point now) const;
  expected<outgoing> message_in(const row& record, const value_view& id,
                                time_point now) const;

  subscription of_;
  shared_database in_;
  record_statements by_;
  duration resend_after_;
  std::string source_; ///< see `relay_settings::source`
  bool waits_for_handler_ = false;
};

using shared_records = std::shared_ptr<const records>;

/// Deletes the records of these names that were processed before that time, and
/// what `seen_before` remembers from before it. @returns how many rows.
expected<std::uint64_t> prune_outbox(connection& database, const dialect& sql,
                                     std::span<const shared_records> names,
                                     time_point before);

} // namespace inbox::actors
