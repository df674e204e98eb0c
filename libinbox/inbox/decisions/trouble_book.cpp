#include "inbox/decisions/trouble_book.hpp"

#include <algorithm>
#include <utility>

#include "inbox/decisions/settle.hpp"
#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// How long a row is sent away whose end was refused so many times. Rows that
/// are settled together are refused together, and so must come back apart.
duration away_after(std::uint32_t failures, const value_view& id) {
  constexpr backoff waits{1s, 2.0, 10min, 0.3};
  // The ids of neighbours hash to neighbours; this spreads them.
  constexpr std::uint64_t golden = 0x9E3779B97F4A7C15;
  const auto place = (std::uint64_t{value_hash{}(id)} * golden) >> 54;
  return waits.delay(failures, static_cast<double>(place) / 1024);
}

/// How long a row waits whose settlement failed for a passing reason.
constexpr duration wait_after_failure = 1s;

/// How long one waits whose settlement the server gave up for the sake of
/// others.
constexpr duration wait_after_conflict = 10ms;

/// How long one waits in this process.
duration wait_after(std::uint32_t failures) {
  constexpr backoff waits{1s, 2.0, 10min, 0};
  return waits.delay(failures, 0);
}

/// What a claim or a settlement writes.
bool is_ours(column_role role) noexcept {
  switch (role) {
    case column_role::retry_after:
    case column_role::attempt:
    case column_role::locked_until:
    case column_role::status:
    case column_role::processed_at:
    case column_role::last_error:
    case column_role::result:
    case column_role::progress:
    case column_role::run_id:
    case column_role::history: return true;
    default: return false;
  }
}

std::size_t content_of(const delivery& d) {
  const auto columns = d.of().description.columns();
  const auto& row = d.columns();
  std::size_t hash = 0;
  for (std::size_t i = 0; i < std::min(columns.size(), row.size()); ++i)
    if (!is_ours(columns[i].role))
      hash = hash * 31 + value_hash{}(row.at(i));
  return hash;
}

} // namespace

trouble_book::sighting::sighting(const delivery& d)
  : attempt{d.attempt()},
    due{value::copy_of(role_cell(d, column_role::retry_after))},
    content{content_of(d)} {}

/// A delivery counts, unless its transaction was undone with all that it wrote.
bool trouble_book::sighting::is_before(const sighting& later) const {
  if (!attempt || !later.attempt || content != later.content)
    return false;
  return *later.attempt > *attempt
         || (later.attempt == attempt && later.due == due
             && !due.view().is_null());
}

std::uint32_t trouble_book::failures(const value_view& id) const {
  if (rows_.empty())
    return 0;
  const auto at = rows_.find(value::copy_of(id));
  return at == rows_.end() ? 0 : at->second.failures;
}

void trouble_book::on_failed(const value_view& id) {
  ++at(id).failures;
}

duration trouble_book::on_settled(const delivery& d, const settlement& end,
                                  const settled& went) {
  if (went.went == settled::how::done || went.went == settled::how::lost) {
    on_written(end);
    return is_delayed(end.what) ? duration::zero() : end.delay;
  }
  const bool conflicts = went.why && went.why->code() == errc::conflict;
  const auto wait = conflicts ? wait_after_conflict : wait_after_failure;
  // A row that goes back unrun has no end yet that could be tried again.
  if (end.what == event::release)
    return wait;
  // The outcome is outdated, and could never be written.
  if (went.why && went.why->code() == errc::interrupted)
    forget(end.id.view());
  if (went.why && went.why->is_refusal())
    return on_refused(d, end, *went.why);
  // The handler need not run again, unless it wrote in what was undone.
  if (conflicts && !d.of().transactional)
    keep(d, end).is_away = true;
  return wait;
}

/// The row ends so when it comes back.
trouble_book::entry& trouble_book::keep(const delivery& d,
                                        const settlement& end) {
  auto& e = at(end.id.view());
  if (!e.refused) {
    e.refused = end;
    e.seen.emplace(d);
  }
  return e;
}

duration trouble_book::on_refused(const delivery& d, const settlement& end,
                                  const failure& why) {
  const bool is_known = is_refused(d);
  auto& e = keep(d, end);
  ++e.failures;
  e.why = to_ascii(why.message());
  // It may be the reason that the column does not take: one of a table whose
  // letters are those of a few languages.
  if (why.code() != errc::schema)
    e.refused->error = to_ascii(e.refused->error);
  if (is_known && std::exchange(e.is_away, false))
    e.stays = true;
  // One that can be sent away comes back for that soon.
  return e.stays ? wait_after(e.failures) : wait_after(1);
}

void trouble_book::on_written(const settlement& end) {
  if (rows_.empty())
    return;
  const auto at = rows_.find(end.id);
  if (at == rows_.end())
    return;
  const auto& e = at->second;
  // Sent away, or failed and counted here alone.
  if (comes_back(end.what)
      && (e.is_away || !e.refused || end.what == event::release))
    return;
  forget(end.id.view());
}

std::optional<settlement> trouble_book::end_again(const delivery& d) {
  if (rows_.empty())
    return std::nullopt;
  const auto at = rows_.find(d.shared_id());
  if (at == rows_.end() || !at->second.refused)
    return std::nullopt;
  auto& e = at->second;
  const sighting now{d};
  // A workflow that goes on decides again, because its writes may be outdated.
  // A state that is always refused thus uses up its attempts.
  const bool replays = d.of().runs_workflows && comes_back(e.refused->what)
                       && (e.is_away || e.stays);
  if (replays || !e.seen->is_before(now)) {
    e.refused.reset();
    e.is_away = false;
    e.stays = e.stays || !replays;
    return std::nullopt;
  }
  e.seen = now;
  auto end = release(d);
  e.stays = e.stays || !d.of().description.has(column_role::retry_after);
  e.is_away = !e.is_away && !e.stays;
  end.what = e.is_away ? event::retry_after : e.refused->what;
  end.delay = e.is_away ? away_after(e.failures, d.id()) : e.refused->delay;
  end.error = e.is_away ? error_text("the job's outcome was rejected: " + e.why)
                        : e.refused->error;
  end.writes = e.is_away ? nullptr : e.refused->writes;
  return end;
}

trouble_book::entry& trouble_book::at(const value_view& id) {
  const auto [at, fresh] = rows_.try_emplace(value::copy_of(id));
  auto& e = at->second; // stays where it is while others go
  if (fresh)
    order_.push_back(at->first);
  if (rows_.size() > most_)
    forget(value{order_.front()}.view());
  return e;
}

void trouble_book::forget(const value_view& id) {
  const auto at = rows_.find(value::copy_of(id));
  if (at == rows_.end())
    return;
  std::erase(order_, at->first);
  rows_.erase(at);
}

} // namespace inbox
