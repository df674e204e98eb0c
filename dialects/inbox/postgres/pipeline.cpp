#include "inbox/postgres/pipeline.hpp"

#include <algorithm>
#include <forward_list>

#include "inbox/postgres/citus_transactions.hpp"
#include "inbox/postgres/errors.hpp"

namespace inbox::postgres {

namespace {

/// Lets a commit wait for a lock for most of the time that is left. Deferred
/// constraints run first, so that their waits for rows stay short.
std::string lift_lock_limit(deadline until) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(
    std::clamp<deadline::duration>(until - within({}), 4ms, 1h));
  return "DO $$ BEGIN SET CONSTRAINTS ALL IMMEDIATE; SET LOCAL lock_timeout = "
         + std::to_string(left.count() * 3 / 4) + "; END $$";
}

/// One round trip: what is sent, and what comes back.
class pipeline {
public:
  enum class commits : bool { each, once };

  pipeline(link& on, std::span<const segment> segments, deadline until,
           commits how, std::pmr::memory_resource* room)
    : link_{on}, segments_{segments}, until_{until}, how_{how}, results_{room} {
    results_.reserve(segments.size());
    for (const auto& s : segments) {
      results_.emplace_back(room).results.reserve(s.size());
    }
  }

  segment_results run() {
    if (auto ok = exchange(); !ok)
      for (auto& r : results_)
        if (!r.is_answered)
          r.why = ok.error();
    return std::move(results_);
  }

private:
  expected<void> exchange() {
    if (link_.is_lost())
      return std::unexpected(
        link_.lose({errc::connection_lost, "the connection was interrupted"}));
    status_ = PQtransactionStatus(link_.raw());
    if (PQenterPipelineMode(link_.raw()) == 0)
      return link_.broken();
    // A pooler that lends sessions by transaction loses what follows a Sync.
    const bool waits = how_ == commits::each && has_unnamed();
    for (std::size_t i = 0; i < segments_.size(); ++i) {
      auto ok = send(i);
      if (ok && waits)
        ok = receive(i);
      if (!ok)
        return ok;
    }
    for (std::size_t i = 0; i < segments_.size() && !waits; ++i)
      if (auto ok = receive(i); !ok)
        return ok;
    if (PQexitPipelineMode(link_.raw()) == 0)
      return link_.broken();
    return {};
  }

  bool has_unnamed() const {
    return std::ranges::any_of(segments_, [](const segment& of) {
      return std::ranges::any_of(
        of, [](const step& s) { return s.how && s.how->name.empty(); });
    });
  }

  /// The segments that end with the Sync behind segment `i`.
  std::span<segment_result> ended_by(std::size_t i) {
    if (how_ == commits::each)
      return std::span{results_}.subspan(i, 1);
    return i + 1 == results_.size() ? std::span{results_}
                                    : std::span<segment_result>{};
  }

  expected<void> send(std::size_t i) {
    const auto& steps = segments_[i];
    for (const auto& s : steps) {
      if ((s.text == "COMMIT" && !send_lift(&s)) || !send(s))
        return link_.broken();
      if (s.text == "COMMIT" || s.text == "ROLLBACK")
        status_ = PQTRANS_IDLE;
      else if (s.text.starts_with("BEGIN"))
        status_ = PQTRANS_INTRANS;
      else if (status_ == PQTRANS_IDLE)
        status_ = PQTRANS_ACTIVE;
    }
    const auto ended = ended_by(i);
    if (!ended.empty() && status_ == PQTRANS_ACTIVE) {
      if (!send_lift(nullptr)) // The Sync commits; `await_sync` reads this.
        return link_.broken();
      status_ = PQTRANS_IDLE;
    }
    for (auto& r : ended)
      r.is_sent = true; // from here on the server may have seen it
    if (!ended.empty() && PQpipelineSync(link_.raw()) == 0)
      return link_.broken();
    return {};
  }

  /// A transaction that has failed would refuse the statement, and stay open.
  bool send_lift(const step* commit) {
    if (!link_.commits_wait || status_ == PQTRANS_INERROR)
      return true;
    lifted_.push_back(commit);
    return send({.text = lift_lock_limit(until_)});
  }

  bool send(const step& s) {
    if (!s.how)
      return PQsendQueryParams(link_.raw(), std::string{s.text}.c_str(), 0,
                               nullptr, nullptr, nullptr, nullptr, 1)
             == 1;
    return send_known(link_.raw(), s.text, *s.how, s.with,
                      results_.get_allocator().resource());
  }

  expected<void> receive(std::size_t i) {
    auto& result = results_[i];
    for (const auto& s : segments_[i]) {
      if (std::ranges::count(lifted_, &s) > 0)
        if (auto lifted = receive(nullptr, result); !lifted)
          return lifted;
      if (auto came = receive(&s, result); !came)
        return came;
    }
    if (ended_by(i).empty())
      return {};
    return await_sync(i).transform([&] { end(ended_by(i)); });
  }

  /// @param sent null for a lift of the lock limit.
  expected<void> receive(const step* sent, segment_result& result) {
    for (;;) {
      auto one = link_.next(until_);
      if (!one || !*one)
        return one.transform([](const result_ptr&) {});
      if (sent != nullptr && sent->how != nullptr)
        compare_result_types(*sent->how, one->get());
      keep(std::move(*one), sent, result);
    }
  }

  /// Reads up to the Sync. A deferred constraint is refused by the commit,
  /// after the answers of all steps.
  expected<void> await_sync(std::size_t i) {
    for (int ends = 0; ends < 4;) {
      auto one = link_.next(until_);
      if (!one)
        return std::unexpected(one.error());
      if (*one && PQresultStatus(one->get()) == PGRES_PIPELINE_SYNC)
        return {};
      if (*one)
        keep(std::move(*one), nullptr, results_[i]);
      else
        ++ends;
    }
    return std::unexpected(link_.lose(
      {errc::connection_lost, "the server's responses are out of sequence"}));
  }

  static void end(std::span<segment_result> together) {
    const auto refused = std::ranges::find_if(
      together, [](const auto& r) { return r.why.has_value(); });
    for (auto& r : together) {
      r.is_answered = true;
      if (refused != together.end())
        r.why = refused->why;
    }
  }

  /// @param sent null for what belongs to the commit; only its error is kept.
  void keep(result_ptr one, const step* sent, segment_result& result) {
    const auto status = PQresultStatus(one.get());
    if (status == PGRES_FATAL_ERROR) {
      if (result.why)
        return;
      result.why = link_.refused(one.get());
      link_.commits_wait |= result.why->code() == errc::busy
                            && (sent == nullptr || sent->text == "COMMIT");
      result.is_stale = is_stale(one.get());
      if (result.is_stale)
        result.why = as_retryable(*result.why);
    } else if (sent != nullptr && status != PGRES_PIPELINE_ABORTED) {
      result.results.push_back(std::move(one));
    }
  }

  link& link_;
  std::span<const segment> segments_;
  deadline until_;
  commits how_;
  segment_results results_;
  /// After the steps sent so far; active in a transaction without BEGIN.
  PGTransactionStatusType status_ = PQTRANS_IDLE;
  std::vector<const step*> lifted_; ///< the commits that follow a lift
};

bool controls_transaction(const segment& steps) {
  return std::ranges::any_of(steps, [](const step& s) {
    return s.text.starts_with("BEGIN") || s.text == "COMMIT"
           || s.text == "ROLLBACK";
  });
}

/// A segment with the statements that Citus needs between its own.
class citus_segment {
public:
  void add(const step& next, bool is_wanted) {
    add_extra(hold_shard_before(next.text));
    steps.push_back(next);
    is_wanted_.push_back(is_wanted);
    add_extra(share_settings_after(next.text));
  }

  void drop_extra_results(std::pmr::vector<result_ptr>& results) const {
    for (std::size_t at = 0; at < results.size(); ++at)
      if (!is_wanted_[at])
        results[at].reset();
    std::erase(results, nullptr);
  }

  segment steps;

private:
  void add_extra(std::string text) {
    if (text.empty())
      return;
    steps.push_back({.text = texts_.emplace_front(std::move(text))});
    is_wanted_.push_back(false);
  }

  std::vector<bool> is_wanted_; ///< by step
  std::forward_list<std::string> texts_;
};

/// Without BEGIN, Citus commits each statement by itself, even before a Sync.
segment_results run_on_citus(link& on, std::span<const segment> segments,
                             deadline until, std::pmr::memory_resource* room) {
  const bool begins = PQtransactionStatus(on.raw()) == PQTRANS_IDLE
                      && std::ranges::none_of(segments, controls_transaction);
  std::vector<citus_segment> extended(segments.size());
  std::vector<segment> sent;
  for (std::size_t i = 0; i < segments.size(); ++i) {
    if (begins && i == 0)
      extended[i].add({.text = "BEGIN"}, false);
    for (const auto& next : segments[i])
      extended[i].add(next, true);
    if (begins && i + 1 == segments.size())
      extended[i].add({.text = "COMMIT"}, false);
    sent.push_back(std::move(extended[i].steps));
  }
  auto results = pipeline{on, sent, until, pipeline::commits::once, room}.run();
  for (std::size_t i = 0; i < segments.size(); ++i)
    extended[i].drop_extra_results(results[i].results);
  if (begins)
    on.roll_back(until);
  return results;
}

} // namespace

segment_results run_segments(link& on, std::span<const segment> segments,
                             deadline until, std::pmr::memory_resource* room) {
  if (!on.is_citus())
    return pipeline{on, segments, until, pipeline::commits::each, room}.run();
  segment_results results{room};
  for (const auto& one : segments)
    results.push_back(
      std::move(run_on_citus(on, {&one, 1}, until, room).front()));
  return results;
}

segment_results run_as_one(link& on, std::span<const segment> segments,
                           deadline until, std::pmr::memory_resource* room) {
  if (on.is_citus())
    return run_on_citus(on, segments, until, room);
  return pipeline{on, segments, until, pipeline::commits::once, room}.run();
}

segment_results run_after_commit(link& on, std::span<const segment> both,
                                 deadline until,
                                 std::pmr::memory_resource* room) {
  auto came = run_as_one(on, both, until, room);
  auto& end = came.front();
  end.is_sent = true; // libpq may have sent the COMMIT before the Sync
  if (end.results.size() == both.front().size()) {
    end.is_answered = true;
    end.why.reset();
  } else if (end.is_answered) {
    came.back().why = failure{errc::statement,
                              "the previous settlement was rejected"}
                        .with_native(not_run);
  }
  return came;
}

expected<void> check_commit(PGresult* answer) {
  if (std::string_view{PQcmdStatus(answer)} == "COMMIT")
    return {};
  return refuse(errc::statement, "the transaction had failed before its "
                                 "commit and was rolled back");
}

} // namespace inbox::postgres
