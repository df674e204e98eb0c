#include "inbox/sql/keyed_trip.hpp"

#include <algorithm>

#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/sql/answers.hpp"

namespace inbox::sql {

namespace {

/// A claim looks again when others held every key that it saw free: they may
/// have locked it for a moment only, or have taken one row of many.
constexpr int most_looks = 3;

/// Keys stay locked while no transaction is open, and each write is committed
/// by itself (C-174).
class keyed_trip {
public:
  keyed_trip(key_holder& on, connection& database,
             std::vector<keyed_row>& keyed, const trip& request, time_point now)
    : on_{on},
      database_{database},
      keyed_{keyed},
      request_{request},
      set_{*request.statements},
      now_{now} {}

  trip_result run() {
    refuse_leases(request_, result_);
    for (const auto& s : request_.settlements)
      settle(s);
    // The rows of a claim end together. A row that could not be read is never
    // settled, and its key is given back here.
    if (request_.roll_back || !request_.settlements.empty())
      release(std::exchange(keyed_, {}));
    if (request_.claim)
      result_.claim = claim();
    return std::move(result_);
  }

private:
  void settle(const settlement& s) {
    const auto held = std::ranges::find(keyed_, s.id, &keyed_row::id);
    if (held == keyed_.end())
      return end(s, refuse(errc::connection_lost,
                           "the connection does not hold the job's lock key; "
                           "the job is back in the queue"));
    const auto row = std::move(*held);
    keyed_.erase(held);
    // Some events write nothing: unlocking the key returns the row (C-077).
    end(s, set_.at(s.what).empty() ? true : on_.write(s));
    release({row}); // also after a failure, which leaves the row as it was
  }

  void end(const settlement& s, const expected<bool>& is_hit) {
    result_.settlements.push_back(result_of(s.delivery, is_hit, set_, s.what));
  }

  /// Unlocks keys. One that the server does not confirm may still be locked,
  /// and only the end of the session is sure to free it (C-177).
  void release(const std::vector<keyed_row>& rows) {
    for (const auto& r : rows) {
      if (database_.is_lost())
        return;
      const auto given = ask(event::unlock, r.key);
      if (!given || !*given)
        on_.lose({errc::connection_lost,
                  "the server did not confirm that a lock key was released"});
    }
  }

  expected<claimed_rows> claim() {
    if (!keyed_.empty())
      return refused({errc::statement, "the connection still holds claimed "
                                       "jobs; settle or release them first"});
    bool is_contended = true;
    expected<claimed_rows> rows;
    for (int looks = 0; looks < most_looks && is_contended; ++looks) {
      rows = look(is_contended);
      if (!rows || rows->rows->size() > 0)
        break;
    }
    if (rows && set_.claims_by(event::fetch) && rows->rows->size() > 0)
      rows = fetch(std::move(*rows));
    if (!rows)
      undo_claim();
    return rows ? std::move(rows) : refused(rows.error());
  }

  /// A function is always lent a transaction.
  expected<claimed_rows> fetch(claimed_rows taken) {
    if (!set_.query_of<rows_query>(event::fetch))
      return on_.fetch(std::move(taken));
    return store::transact(database_,
                           [&] { return on_.fetch(std::move(taken)); });
  }

  /// Nobody will settle rows that could not be read: they go back uncounted.
  /// If that fails too, they pay an attempt, as for a crash.
  void undo_claim() {
    const auto rows = std::exchange(keyed_, {});
    for (const auto& r : rows)
      if (!set_.at(event::release).empty() && !database_.is_lost())
        (void)on_.read({event::release, set_.at(event::release), &r.id});
    release(rows);
  }

  /// Selects candidates, and locks and takes them one after the other.
  /// @param is_contended receives whether others held the key of a row.
  expected<claimed_rows> look(bool& is_contended) {
    is_contended = false;
    const auto& [limit, text, marked] = on_.claim(request_.claim->limit);
    auto found = on_.read({.what = event::claim,
                           .texts = {&text, 1},
                           .skipped = request_.claim->skipped.get()});
    if (!found)
      return std::unexpected(found.error());
    auto all = claim_result(set_, *request_.claim, limit, {}, now_);
    std::optional<row_set::builder> taken;
    for (std::size_t at = 0; at < (*found)->size() && keyed_.size() < limit;
         ++at) {
      keyed_row row{value::copy_of((*found)->at(at, 0)),
                    std::string{(*found)->at(at, 1).as_octets().value_or("")}};
      auto got = lock(row);
      if (!got)
        return std::unexpected(got.error());
      is_contended = is_contended || *got == locked::by_others;
      if (*got != locked::now)
        continue;
      if (auto done = take(std::move(row), taken); !done)
        return std::unexpected(done.error());
    }
    for (const auto& row : keyed_)
      all.keys.push_back(row.key);
    all.rows = taken ? std::move(*taken).finish()
                     : row_set::builder{{}}.finish();
    return all;
  }

  enum class locked : std::uint8_t { now, before, by_others };

  /// Locks a row's key, unless another row of this claim has locked it.
  expected<locked> lock(const keyed_row& row) {
    if (std::ranges::count(keyed_, row.key, &keyed_row::key))
      return locked::before;
    return ask(event::lock, row.key).transform([](bool got) {
      return got ? locked::now : locked::by_others;
    });
  }

  /// Takes a row whose key is locked by now. Somebody may have settled it
  /// before that; such a row is passed over (C-171).
  expected<void> take(keyed_row row, std::optional<row_set::builder>& to) {
    auto found = on_.read({event::acquire, set_.at(event::acquire), &row.id});
    if (!found || (*found)->size() == 0) {
      release({row});
      return found ? expected<void>{} : std::unexpected(found.error());
    }
    if (!to)
      to.emplace((*found)->columns());
    for (std::size_t c = 0; c < (*found)->columns().size(); ++c)
      to->add((*found)->at(0, c));
    keyed_.push_back(std::move(row));
    return {};
  }

  /// Whether a statement that locks or unlocks a key did so.
  expected<bool> ask(event what, std::string_view key) {
    if (const auto* query = set_.query_of<bool_query>(what))
      return call(what, *query, key);
    auto rows = on_.read({what, set_.at(what), nullptr, key});
    if (!rows)
      return std::unexpected(of_event(rows.error(), set_, what));
    if ((*rows)->size() == 0)
      return false;
    return says_yes((*rows)->at(0, 0));
  }

  /// A rollback does not free a session's lock, so a function that fails may
  /// leave its key locked. Only the end of the session is sure to free it.
  expected<bool> call(event what, const bool_query& query,
                      std::string_view key) {
    auto answer = inbox::detail::call_in_transaction(
      database_, query,
      event_request{.group = set_.of().group(), .now = now_, .key = key});
    if (answer)
      return answer;
    const auto why = of_event(answer.error(), set_, what);
    on_.lose(
      {errc::connection_lost,
       "the custom " + std::string{to_string(what)}
         + " failed and may have left its key locked: " + why.message()});
    return std::unexpected(why);
  }

  std::unexpected<failure> refused(const failure& why) const {
    return std::unexpected(of_event(why, set_, event::claim));
  }

  key_holder& on_;
  connection& database_;
  std::vector<keyed_row>& keyed_;
  const trip& request_;
  const statement_set& set_;
  time_point now_;
  trip_result result_;
};

} // namespace

trip_result run_keyed(key_holder& on, connection& database,
                      std::vector<keyed_row>& keyed, const trip& request,
                      time_point now) {
  return keyed_trip{on, database, keyed, request, now}.run();
}

} // namespace inbox::sql
