#include <algorithm>
#include <deque>

#include "inbox/postgres/guarded_settlements.hpp"
#include "inbox/postgres/shared_commit.hpp"
#include "inbox/sql/lists.hpp"

namespace inbox::postgres {

namespace {

/// Moves rows that were sent, and the server's reply, into a batch.
sent_batch pending(commit_unit& rows, segment& steps, segment_result& came) {
  return {{std::move(rows)}, std::move(steps), std::move(came), true};
}

class lease_trip {
public:
  lease_trip(session& on, const trip& request, time_point now)
    : on_{on},
      request_{request},
      set_{*request.statements},
      now_{now},
      fetches_{set_.claims_by(event::fetch)},
      answers_{set_, lease_end(now, set_.of())},
      retries_{on} {}

  trip_result run() {
    commit_unit parts[] = {settlements(), extensions(), read_backs()};
    prepare(parts);
    std::vector<segment> sent;
    std::vector<commit_unit*> sent_parts;
    for (auto& p : parts)
      if (!p.empty() && add_part(p, sent))
        sent_parts.push_back(&p);
    const bool claims = add_claim(sent);
    auto came = send(sent, claims && sent.size() == 2 && !fetches_);
    for (std::size_t i = 0; i < sent_parts.size(); ++i)
      sql::write_batch(*this, pending(*sent_parts[i], sent[i], came[i]));
    if (claims)
      claim(std::move(sent.back()), std::move(came.back()));
    return std::move(result_);
  }

  expected<trip_result> commit_and_claim() {
    std::vector<segment> sent(1);
    sent.front().push_back(on_.command("COMMIT"));
    if (!add_claim(sent))
      return on_.owner->commit().transform([&] { return std::move(result_); });
    auto came = run_after_commit(on_.on, sent, on_.until());
    return commit_result(came.front())
      .and_then([&] { return check_commit(came.front().results.back().get()); })
      .transform_error(
        [](failure why) { return failure{std::move(why).at("COMMIT")}; })
      .transform([&] {
        claim(std::move(sent.back()), std::move(came.back()));
        return std::move(result_);
      });
  }

  /// Adds its statements to a commit that it shares.
  /// @returns false when it cannot share one.
  bool join(std::vector<segment>& sent) {
    const bool is_ours = std::ranges::all_of(
      request_.settlements,
      [this](const settlement& s) { return set_.checks_hold(s.what); });
    if (fetches_ || !is_ours || !request_.extensions.empty()
        || !request_.read_backs.empty())
      return false;
    settles_ = settlements();
    prepare(std::span{&settles_, 1});
    first_ = sent.size();
    if (!settles_.empty() && !add_part(settles_, sent))
      return false;
    return !request_.claim || add_claim(sent);
  }

  /// Reads its answers from those of the commit.
  trip_result read(std::span<segment> sent, std::span<segment_result> came) {
    auto at = first_;
    if (!settles_.empty()) {
      sql::write_batch(*this, pending(settles_, sent[at], came[at]));
      ++at;
    }
    if (request_.claim)
      claim(std::move(sent[at]), std::move(came[at]));
    return std::move(result_);
  }

  // The port of `sql::write_batch`.

  expected<void> commit(sent_batch& batch) {
    const auto done = std::exchange(batch.is_pending, false)
                        ? commit_result(batch.came)
                        : batch.send(on_, steps_of(batch.rows));
    return done.transform([&] {
      answers_.read(batch.rows, batch.came, on_.lock_limit.empty() ? 0 : 1);
    });
  }

  bool may_retry(const sent_batch& batch, const failure&) {
    return retries_.allow(batch.steps, batch.came);
  }

  bool may_split(const sent_batch& batch, const failure& why) {
    return batch.came.is_answered && !on_.on.is_lost()
           && !sql::is_left_to_sender(request_, why);
  }

  /// Sends all parts ahead, in one round trip with a commit for each.
  std::vector<sent_batch> split(const sent_batch& batch) {
    std::vector<sent_batch> parts;
    std::vector<segment> sent;
    for (auto& part : sql::parts_of(batch))
      if (add_part(part.rows, sent))
        parts.push_back(std::move(part));
    auto came = run_segments(on_.on, sent, on_.until());
    for (std::size_t i = 0; i < parts.size(); ++i)
      parts[i] = pending(parts[i].rows, sent[i], came[i]);
    return parts;
  }

  void report(const sent_batch& batch, settled::how went, const failure& why) {
    answers_.put(batch.rows, went, why);
  }

private:
  /// Settlements of the service's own are done here, since they need a guard.
  /// The others are returned.
  commit_unit settlements() {
    auto rows = sql::writes_of(request_.settlements, result_.settlements);
    const auto others = std::ranges::stable_partition(
      rows, [this](const row_write& r) { return set_.checks_hold(r.what); });
    guarded_settlements{on_, set_, now_, answers_}.run(
      {others.begin(), others.end()});
    rows.erase(others.begin(), others.end());
    return gather(std::move(rows));
  }

  commit_unit extensions() {
    auto rows = sql::writes_of(request_.extensions, result_.extensions);
    return sql::takes_many(set_.at(event::extend))
             ? gather(std::move(rows))
             : each_alone(std::move(rows));
  }

  commit_unit read_backs() {
    return gather(sql::read_backs_of(request_.read_backs, result_.read_backs));
  }

  /// A part and the claim share one commit, so that the trip waits for the disk
  /// once. When the server refuses them, nothing was written. They run again
  /// then, each by itself, since only one may be at fault.
  segment_results send(const std::vector<segment>& sent, bool one_commit) {
    if (one_commit)
      if (auto came = run_as_one(on_.on, sent, on_.until());
          !came.front().is_answered || !came.front().why)
        return came;
    return run_segments(on_.on, sent, on_.until());
  }

  /// Prepares all statements of the trip in one round trip.
  void prepare(std::span<const commit_unit> parts) {
    std::vector<std::string_view> texts;
    for (const auto& p : parts)
      for (const auto& g : p)
        for (const auto& s : set_.at(g.lead().what))
          if (!std::ranges::count(texts, s.text))
            texts.push_back(s.text);
    if (request_.claim)
      texts.push_back(claim_text(on_, set_, *request_.claim).text);
    // A statement that is refused here reports it where it is used.
    on_.statements.prepare(texts, on_.until());
  }

  expected<segment> steps_of(const commit_unit& p) {
    for (const auto& g : p)
      if (set_.at(g.lead().what).empty())
        return refuse(errc::missing_role,
                      "the table has no column for this event");
    segment steps;
    on_.limit_lock_waits(steps);
    return add_writes(steps, on_, set_, p, now_).transform([&] {
      return std::move(steps);
    });
  }

  /// Rows whose statements cannot be prepared or bound fail here.
  bool add_part(const commit_unit& p, std::vector<segment>& sent) {
    auto steps = steps_of(p);
    if (steps)
      sent.push_back(std::move(*steps));
    else
      answers_.put(p, settled::how::failed, steps.error());
    return steps.has_value();
  }

  bool add_claim(std::vector<segment>& sent) {
    if (!request_.claim)
      return false;
    auto steps = opened_claim();
    if (!steps) {
      result_.claim = std::unexpected(
        sql::of_event(steps.error(), set_, event::claim));
      return false;
    }
    sent.push_back(std::move(*steps));
    return true;
  }

  /// A claim that is followed by a fetch has a transaction of its own.
  expected<segment> opened_claim() {
    return claim_steps(on_, request_, now_, fetches_ ? "BEGIN" : "");
  }

  void claim(segment steps, segment_result came) {
    // A claim of workflows may have waited for a lock; the next one skips it.
    int waits_left = set_.of().runs_workflows ? 2 : 0;
    while (!came.is_done()
           && ((came.why->code() == errc::busy && waits_left-- > 0)
               || on_.partitions.on_failure(set_, *came.why)
               || retries_.allow(steps, came))) {
      if (fetches_)
        on_.roll_back();
      auto again = opened_claim();
      if (!again)
        break;
      steps = std::move(*again);
      came = on_.run(steps);
    }
    auto rows = came.is_done()
                  ? read_claim(request_, now_, came.results.back().get())
                  : std::unexpected(*came.why);
    if (rows && fetches_)
      rows = fetched(std::move(*rows));
    if (!rows) {
      if (fetches_)
        on_.roll_back();
      rows = std::unexpected(sql::of_event(rows.error(), set_, event::claim));
    }
    result_.claim = std::move(rows);
  }

  /// Reads the claimed rows and commits the claim. Rows that cannot be read are
  /// not claimed.
  expected<claimed_rows> fetched(claimed_rows taken) {
    auto rows = fetch_rows(on_, set_, now_, std::move(taken));
    if (!rows)
      return rows;
    return on_.owner->commit().and_then([&] { return std::move(rows); });
  }

  session& on_;
  const trip& request_;
  const statement_set& set_;
  time_point now_;
  bool fetches_; ///< A fetch follows the claim, in the same transaction.
  settled_answers answers_;
  conflict_retries retries_;
  trip_result result_;

  // In a shared commit.
  commit_unit settles_;
  std::size_t first_ = 0; ///< of its segments
};

} // namespace

trip_result run_lease(session& on, const trip& request, time_point now) {
  return lease_trip{on, request, now}.run();
}

expected<trip_result> commit_and_claim(session& on, const trip& request,
                                       time_point now) {
  auto result = lease_trip{on, request, now}.commit_and_claim();
  if (result && on.on.is_lost())
    result->session_lost = on.on.lost();
  return result;
}

std::optional<std::vector<trip_result>>
run_leases_as_one(session& on, std::span<const trip* const> requests,
                  time_point now) {
  auto begins = begin_shared_commit(on, requests);
  if (!begins)
    return std::nullopt;
  std::vector<segment> sent{std::move(*begins)};
  std::deque<lease_trip> trips;
  for (const auto* r : requests)
    if (!trips.emplace_back(on, *r, now).join(sent))
      return std::nullopt;
  auto came = run_as_one(on.on, sent, on.until());
  if (came.front().is_answered && came.front().why) {
    if (std::ranges::any_of(came, &segment_result::is_stale))
      on.statements.forget_outdated();
    return std::nullopt;
  }
  std::vector<trip_result> results;
  for (auto& t : trips)
    results.push_back(t.read(sent, came));
  return results;
}

} // namespace inbox::postgres
