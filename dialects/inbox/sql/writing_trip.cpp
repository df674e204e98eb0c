#include "inbox/sql/writing_trip.hpp"

#include <algorithm>

#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"
#include "inbox/workflow/job_channel.hpp"

namespace inbox::sql {

namespace {

/// How often a transaction runs that the database ends with a deadlock.
constexpr int max_write_attempts = 4;

void add_pending(settlement& job, std::vector<pending_write>& pending) {
  if (job.writes)
    for (const auto& write : job.writes->all)
      pending.push_back({.write = write.get(),
                         .id = &job.id,
                         .end = job.what == event::extend ? nullptr : &job});
}

bool is_done(const settled& answer) {
  return answer.went == settled::how::done;
}

/// A fenced write is treated as a settlement of `event::extend` that is not
/// written.
class writing_trip {
public:
  writing_trip(connection& database, const dialect& sql, const trip& request,
               const lent_steps& steps, const rows_writer& write_rows)
    : database_{database},
      sql_{sql},
      request_{request},
      set_{*request.statements},
      steps_{steps},
      write_rows_{write_rows},
      kind_{set_.description().kind()} {}

  trip_result run() {
    const bool is_open = kind_ == form::row_lock
                         || (set_.of().transactional
                             && !request_.settlements.empty()
                             && request_.settlements[0].what == event::ack);
    auto result = is_open ? join_transaction() : own_transaction();
    if (database_.is_lost() && !result.session_lost)
      result.session_lost = failure{errc::connection_lost,
                                    "the connection ended"};
    if (const auto channel = due_.empty() ? nullptr
                                          : job_channel::of(set_.of()))
      for (const auto& rows : due_)
        channel->wake(rows);
    return result;
  }

private:
  using flags = std::vector<bool>;

  trip_result run_usual(const trip& rest) const {
    if (rest.empty())
      return {};
    return lends(set_) ? run_lending(database_, rest, steps_)
                       : steps_.by_form(rest);
  }

  /// The claim's or the handler's transaction is open, and the usual trip
  /// settles the jobs and commits it.
  trip_result join_transaction() {
    auto rest = request_;
    const auto written = write_in_open_transaction(rest.settlements);
    if (written) {
      auto result = run_usual(rest);
      if (!std::ranges::any_of(result.settlements, is_done))
        due_.clear();
      return result;
    }
    database_.roll_back();
    due_.clear();
    rest.settlements.clear();
    // Outside the row lock form the job is still held, and is settled anew.
    const bool is_held = kind_ != form::row_lock && !database_.is_lost();
    auto result = is_held ? trip_result{} : run_usual(rest);
    result.settlements = all_ended(
      request_, is_held ? settled::how::held : settled::how::failed,
      of_event(written.error(), set_, request_.settlements.front().what));
    return result;
  }

  expected<void> write_in_open_transaction(std::vector<settlement>& jobs) {
    const auto what = jobs.front().what;
    const auto run_text = [this](std::string_view text) {
      return database_.execute(text, {}).map([](const execution&) {});
    };
    if (!set_.of().transactional || what == event::ack)
      return apply(jobs, true);
    // The usual trip undoes all that follows the handler's savepoint.
    return run_text(after_handler(what))
      .and_then([&] { return apply(jobs, true); })
      .and_then([&] { return run_text(before_handler); });
  }

  trip_result own_transaction() {
    if (set_.of().transactional && !request_.settlements.empty())
      database_.roll_back();
    auto rest = request_;
    const auto jobs = take_jobs(rest);
    std::vector<settled> answers;
    write(jobs, answers, false);
    auto result = run_usual(rest);
    std::span<const settled> next = answers;
    for (std::size_t at = 0; at < request_.settlements.size(); ++at)
      if (is_mine(request_.settlements[at]))
        insert_answer(result.settlements, at, next);
    for (std::size_t at = 0; at < request_.extensions.size(); ++at)
      if (request_.extensions[at].writes)
        insert_answer(result.extensions, at, next);
    return result;
  }

  static void insert_answer(std::vector<settled>& all, std::size_t at,
                            std::span<const settled>& next) {
    all.insert(all.begin() + static_cast<std::ptrdiff_t>(at), next.front());
    next = next.subspan(1);
  }

  /// The advisory form gives all keys of a claim back together.
  bool is_mine(const settlement& job) const {
    return job.writes || kind_ == form::advisory;
  }

  std::vector<settlement> take_jobs(trip& rest) const {
    std::vector<settlement> jobs;
    for (const auto& job : rest.settlements)
      if (is_mine(job))
        jobs.push_back(job);
    for (const auto& job : rest.extensions)
      if (job.writes)
        jobs.push_back({.what = event::extend,
                        .delivery = job.delivery,
                        .id = job.id,
                        .held = job.held,
                        .writes = job.writes});
    std::erase_if(rest.settlements, [this](auto& job) { return is_mine(job); });
    std::erase_if(rest.extensions, [](auto& job) { return !!job.writes; });
    rest.roll_back = rest.roll_back || kind_ == form::advisory;
    return jobs;
  }

  /// After a definite error each job is tried alone, so that none fails
  /// another.
  void write(std::span<const settlement> jobs, std::vector<settled>& answers,
             bool is_last_try) {
    const auto held = commit(jobs, is_last_try);
    if (!held && !is_last_try && !database_.is_lost()
        && !held.error().is_retryable() && !held.error().is_outcome_unknown()) {
      for (const auto& job : jobs)
        write({&job, 1}, answers, true);
      return;
    }
    for (std::size_t at = 0; at < jobs.size(); ++at) {
      auto& answer = answers.emplace_back();
      answer.delivery = jobs[at].delivery;
      if (!held) {
        answer.went = ended_by(held.error());
        answer.why = of_event(held.error(), set_, jobs[at].what);
      } else if (!(*held)[at]) {
        answer.went = settled::how::lost;
      }
    }
  }

  expected<flags> commit(std::span<const settlement> jobs, bool is_last_try) {
    const auto woken = due_.size();
    for (int attempt = 1;; ++attempt) {
      auto held = commit_once(jobs, is_last_try);
      if (held)
        return held;
      database_.roll_back();
      due_.resize(woken);
      if (held.error().code() != errc::conflict || database_.is_lost()
          || attempt == max_write_attempts)
        return held;
    }
  }

  expected<flags> commit_once(std::span<const settlement> jobs,
                              bool is_last_try) {
    auto held = database_.begin().and_then([&] { return lock(jobs); });
    if (!held)
      return held;
    std::vector<settlement> ends;
    for (std::size_t at = 0; at < jobs.size(); ++at)
      if ((*held)[at])
        ends.push_back(jobs[at]);
    return apply(ends, is_last_try)
      .and_then([&] { return settle(std::move(ends)); })
      .and_then([&] { return database_.commit(); })
      .and_then([&] { return held; });
  }

  expected<flags> lock(std::span<const settlement> jobs) const {
    if (kind_ != form::lease)
      return flags(jobs.size(), true);
    // A locked row must not delay the checkpoints of other jobs.
    const auto fence = set_.at(event::try_lock).empty() ? event::held
                                                        : event::try_lock;
    std::vector<settlement> checks;
    checks.reserve(jobs.size());
    for (const auto& job : jobs)
      checks.push_back({.what = job.what == event::extend ? fence : event::held,
                        .id = job.id,
                        .held = job.held});
    return write_all(checks);
  }

  expected<void> apply(std::vector<settlement>& jobs, bool is_last_try) {
    std::vector<pending_write> pending;
    for (auto& job : jobs)
      add_pending(job, pending);
    inbox::write_batch batch{.database = database_,
                             .sql = sql_,
                             .queue = set_.of(),
                             .now = steps_.now,
                             .is_last_try = is_last_try};
    return apply_writes(batch, std::move(pending)).map([&] {
      due_.insert(due_.end(), batch.due.begin(), batch.due.end());
    });
  }

  expected<void> settle(std::vector<settlement> jobs) const {
    std::vector<settlement> built_in;
    for (auto& job : jobs) {
      if (job.what == event::extend)
        continue;
      if (set_.call_of(job.what) || !set_.checks_hold(job.what)) {
        if (auto done = settle_custom(job); !done)
          return done;
      } else if (!set_.at(job.what).empty()) {
        built_in.push_back(std::move(job));
      }
    }
    return write_all(built_in).map([](const flags&) {});
  }

  /// A custom statement or function leaves the lease in the row.
  expected<void> settle_custom(settlement job) const {
    const auto* call = set_.call_of(job.what);
    auto done = call ? inbox::detail::call_event(database_.lend(), *call, job)
                     : steps_.write(job).map([](bool) {});
    if (!done || kind_ != form::lease)
      return done;
    job.what = event::clear_lease;
    return steps_.write(job).map([](bool) {});
  }

  expected<flags> write_all(std::span<const settlement> rows) const {
    if (write_rows_ && !rows.empty())
      return write_rows_(rows);
    flags held;
    for (const auto& row : rows) {
      const auto is_held = steps_.write(row);
      if (!is_held)
        return tl::make_unexpected(is_held.error());
      held.push_back(*is_held);
    }
    return held;
  }

  connection& database_;
  const dialect& sql_;
  const trip& request_;
  const statement_set& set_;
  const lent_steps& steps_;
  const rows_writer& write_rows_;
  form kind_;
  std::vector<added_rows> due_; ///< woken once the trip has committed
};

} // namespace

bool has_writes(const trip& request) noexcept {
  const auto has_any = [](const auto& job) { return job.writes != nullptr; };
  return std::ranges::any_of(request.settlements, has_any)
         || std::ranges::any_of(request.extensions, has_any);
}

trip_result with_skipped_rows(
  const trip& request, trip_result result,
  const std::function<expected<bool>(const settlement&)>& read) {
  for (std::size_t at = 0; at < result.extensions.size(); ++at) {
    const auto& job = request.extensions[at];
    auto& answer = result.extensions[at];
    const bool may_skip = job.writes
                          || !request.statements->description().has_custom(
                            event::extend);
    if (answer.went == settled::how::lost && may_skip
        && read({.what = event::peek, .id = job.id, .held = job.held})
             .value_or(true))
      answer.went = settled::how::held;
  }
  return result;
}

trip_result run_writing(connection& database, const dialect& sql,
                        const trip& request, const lent_steps& steps,
                        const rows_writer& write_rows) {
  return writing_trip{database, sql, request, steps, write_rows}.run();
}

} // namespace inbox::sql
