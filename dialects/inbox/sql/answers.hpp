#pragma once

#include "inbox/sql/row_writes.hpp"
#include "inbox/statements/statement_set.hpp"

namespace inbox::sql {

/// The failure, with the queue, the table and the event that it concerns.
failure of_event(failure why, const statement_set& set, event what);

/// Why a session did not open. The message begins with the server's name.
/// @param server as `database::description` gives it, without a credential.
failure not_opened(const failure& why, std::string_view server);

/// Whether a text only reads. Nobody then has to ask what became of it when the
/// session is lost.
bool only_reads(std::string_view text);

/// Whether a statement that locks or unlocks a key answered that it did so.
/// Databases answer with a truth value or with a number.
bool says_yes(const value_view& answer);

/// The outcome is unknown when a session ends between a commit and the server's
/// answer to it.
/// @param loss how the session ended.
failure unknown_after(const failure& loss);

/// For an error that came after the database may have stored the write.
[[nodiscard]] failure maybe_stored(const failure& cause);

/// For an error with which the database has ended the caller's transaction.
[[nodiscard]] failure ended_transaction(errc code, const failure& cause);

/// The answers to all settlements of a trip. They share a transaction, so that
/// a failure of it concerns each of them.
std::vector<settled> all_ended(const trip& request, settled::how went,
                               const failure& why);

/// The result of writing one event of a job.
/// @param is_held whether the job was still held, or the write's error.
settled result_of(delivery_number delivery, const expected<bool>& is_held,
                  const statement_set& set, event what);

/// The result of a claim that has taken these rows.
/// @param limit of the statement that ran; 0 if it binds the order's limit.
claimed_rows claim_result(const statement_set& set, const claim_order& order,
                          std::uint32_t limit, shared_rows rows,
                          time_point now);

/// Refuses extensions and read-backs, which only the lease form has: a lock
/// ends with the session that holds it.
void refuse_leases(const trip& request, trip_result& result);

/// Runs a trip on a session with a server. Each database has a function for
/// each form, which is found by the session's type.
template <class Session>
trip_result run_by_form(Session& session, const trip& request, time_point now) {
  auto& link = session.on;
  if (auto ready = link.usable(); !ready) {
    auto result = all_failed(request, ready.error());
    result.session_lost = link.lost().value_or(ready.error());
    return result;
  }
  const auto kind = request.statements->description().kind();
  auto result = kind == form::lease      ? run_lease(session, request, now)
                : kind == form::row_lock ? run_row_lock(session, request, now)
                                         : run_advisory(session, request, now);
  if (link.is_lost())
    result.session_lost = link.lost().value_or(
      failure{errc::connection_lost, "the connection was interrupted"});
  return result;
}

/// What a part of a trip writes into its rows.
/// @param to receives the part's answers. It is made as long as the part, and
///        each row knows its own place in it.
std::vector<row_write> writes_of(std::span<const settlement> rows,
                                 std::vector<settled>& to);
std::vector<row_write> writes_of(const std::vector<extension>& rows,
                                 std::vector<settled>& to);
/// The same for settlements whose outcome is unknown. They write nothing: they
/// ask whether their rows are still held.
std::vector<row_write> read_backs_of(const std::vector<settlement>& rows,
                                     std::vector<settled>& to);

/// Writes the answers of a lease trip's rows. Made for one trip, and used by
/// one thread.
class answers {
public:
  /// @param lease_end the lease end that the trip's extensions write.
  answers(const statement_set& set, time_point lease_end)
    : set_{set}, lease_end_{lease_end} {}

  /// Answers a row whose statement has run.
  /// @param is_hit whether the row still held its lease.
  void end(const row_write& r, bool is_hit) const;
  /// Answers the rows of a statement that gave back the ids of those it met.
  /// @param hit these ids, which are sorted here.
  void end(const statement_batch& g, std::vector<value_view>& hit) const;

  /// Gives every row the same answer.
  void put(const statement_batch& g, settled::how went,
           const failure& why) const;
  void put(const commit_unit& p, settled::how went, const failure& why) const;

protected:
  const statement_set& set_;
  time_point lease_end_;
};

} // namespace inbox::sql
