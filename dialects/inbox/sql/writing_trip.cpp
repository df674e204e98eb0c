#include "inbox/sql/writing_trip.hpp"
#include "inbox/sql/contended_jobs.hpp"
#include "inbox/store/lock_waits.hpp"

#include <algorithm>

#include "inbox/commit/job_channel.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"

namespace inbox::sql {

namespace {

/// How often a transaction runs that the database ends with a deadlock.
constexpr int max_write_attempts = 4;

/// A job whose writes are part of a transaction.
struct writing_job {
  const settlement* end;  ///< null for a checkpoint
  const checkpoint* step; ///< null for a settlement
  settled* answer;
};

/// The jobs that share a transaction.
struct writing_jobs {
  std::vector<writing_job> jobs{};
  bool is_last_try = false;
  std::optional<failure> rejection{}; ///< of that try
  int attempt = 1;
};

std::size_t parts_in(const writing_jobs& batch) {
  return batch.jobs.size();
}

bool is_done(const settled& answer) {
  return answer.went == settled::how::done;
}

bool has_follow_ups(const settlement& job) {
  return job.writes
         && std::ranges::any_of(job.writes->all, [](const auto& write) {
              return write->stage() == write_stage::follow_ups;
            });
}

bool can_store_rejection(const writing_job& job) {
  return job.end != nullptr && job.end->writes
         && std::ranges::any_of(job.end->writes->all,
                                &job_write::can_store_rejection);
}

/// Its public functions beside `run` are the port of `write_batch`.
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
    if (const auto& channel = set_.of().channel)
      for (const auto& rows : due_)
        channel->wake(rows);
    return result;
  }

  expected<void> commit(const writing_jobs& batch) {
    const auto woken = due_.size();
    const auto work = [&] { return write(batch); };
    // The last try, and a user's function, have to follow no unseen error.
    const bool calls_user = std::ranges::any_of(
      batch.jobs, [this](const auto& job) {
        return job.end && set_.call_of(job.end->what);
      });
    auto done = batch.is_last_try || calls_user
                  ? store::transact(database_, work)
                  : store::transact_pipelined(database_, work);
    if (!done)
      due_.resize(woken);
    if (done && !replies_.empty() && set_.of().channel)
      set_.of().channel->pass_replies(std::move(replies_));
    replies_.clear();
    for (const auto& report : std::exchange(on_end_, {}))
      report(done);
    return done;
  }

  bool may_retry(writing_jobs& batch, const failure& why) const {
    if (why.code() == errc::conflict && !database_.is_lost())
      return batch.attempt++ < max_write_attempts;
    if (batch.jobs.size() > 1 || !may_split(batch, why))
      return false;
    return !std::exchange(batch.is_last_try, true)
           || (can_store_rejection(batch.jobs.front())
               && !std::exchange(batch.rejection, why));
  }

  bool may_split(const writing_jobs&, const failure& why) const {
    return !database_.is_lost() && !why.is_retryable();
  }

  static std::vector<writing_jobs> split(const writing_jobs& batch) {
    std::vector<writing_jobs> parts;
    for (const auto& job : batch.jobs)
      parts.push_back({.jobs = {job}, .is_last_try = true});
    return parts;
  }

  void report(const writing_jobs& batch, settled::how went,
              const failure& why) const {
    for (const auto& job : batch.jobs) {
      job.answer->went = went;
      job.answer->why = of_event(why, set_,
                                 job.end ? job.end->what : event::extend);
    }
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
      return database_.execute(text, {}).transform([](const execution&) {});
    };
    if (!set_.of().transactional || what == event::ack)
      return apply(jobs, {}, {.is_last_try = true});
    // The usual trip undoes all that follows the handler's savepoint.
    return run_text(after_handler(what))
      .and_then([&] { return apply(jobs, {}, {.is_last_try = true}); })
      .and_then([&] { return run_text(before_handler); });
  }

  trip_result own_transaction() {
    if (set_.of().transactional && !request_.settlements.empty())
      database_.roll_back();
    auto rest = request_;
    rest.checkpoints.clear();
    std::erase_if(rest.settlements, [this](auto& job) { return is_mine(job); });
    rest.roll_back = rest.roll_back || kind_ == form::advisory;
    std::vector<settled> ends(request_.settlements.size());
    std::vector<settled> steps(request_.checkpoints.size());
    writing_jobs batch;
    for (std::size_t at = 0; at < ends.size(); ++at)
      if (const auto& job = request_.settlements[at]; is_mine(job))
        batch.jobs.push_back(
          {.end = &job,
           .step = nullptr,
           .answer = &(ends[at] = {.delivery = job.delivery})});
    for (std::size_t at = 0; at < steps.size(); ++at) {
      const auto& job = request_.checkpoints[at];
      batch.jobs.push_back(
        {.end = nullptr,
         .step = &job,
         .answer = &(steps[at] = {.delivery = job.delivery})});
    }
    write_batch(*this, batch);
    auto result = run_usual(rest);
    for (std::size_t at = 0, next = 0; at < ends.size(); ++at)
      if (!is_mine(request_.settlements[at]))
        ends[at] = result.settlements[next++];
    result.settlements = std::move(ends);
    result.checkpoints = std::move(steps);
    return result;
  }

  /// The advisory form gives all keys of a claim back together.
  bool is_mine(const settlement& job) const {
    return job.writes || kind_ == form::advisory || skips_locked(request_, job);
  }

  expected<void> write(const writing_jobs& batch) {
    const auto held = lock(batch.jobs);
    if (!held)
      return std::unexpected(held.error());
    std::vector<settlement> ends;
    std::vector<const checkpoint*> steps;
    for (std::size_t at = 0; at < batch.jobs.size(); ++at) {
      const auto& job = batch.jobs[at];
      job.answer->went = (*held)[at] ? settled::how::done : settled::how::lost;
      if ((*held)[at] && job.end)
        ends.push_back(*job.end);
      else if ((*held)[at])
        steps.push_back(job.step);
    }
    return apply(ends, steps, batch).and_then([&] {
      return settle(std::move(ends));
    });
  }

  expected<flags> lock(std::span<const writing_job> jobs) const {
    if (kind_ != form::lease)
      return flags(jobs.size(), true);
    const auto fence = set_.at(event::try_lock).empty() ? event::held
                                                        : event::try_lock;
    std::vector<settlement> checks;
    for (const auto& [end, step, answer] : jobs)
      checks.push_back(
        {.what = end && !skips_locked(request_, *end) ? event::held : fence,
         .id = end ? end->id : step->id,
         .held = end ? end->held : step->held});
    return write_all(checks).and_then([&](flags held) -> expected<flags> {
      std::vector<value> skipped;
      for (std::size_t at = 0; at < held.size(); ++at)
        if (!held[at] && checks[at].what == event::try_lock)
          skipped.push_back(checks[at].id);
      // A transaction that waits while it holds locks could deadlock.
      if (skipped.size() < checks.size()
          || !may_wait_for_lock(set_.of(), lock_waiter::write))
        return held;
      return store::lock_briefly({database_, sql_, set_.of()}, skipped)
        .and_then([&](bool) { return write_all(checks); });
    });
  }

  expected<void> apply(std::vector<settlement>& ends,
                       const std::vector<const checkpoint*>& steps,
                       const writing_jobs& tried) {
    std::vector<pending_write> pending;
    for (auto& end : ends)
      if (end.writes)
        for (const auto& write : end.writes->all)
          pending.push_back({.write = write.get(), .id = &end.id, .end = &end});
    for (const auto* step : steps)
      for (const auto& write : step->writes->all)
        pending.push_back({.write = write.get(), .id = &step->id});
    inbox::write_batch batch{.database = database_,
                             .sql = sql_,
                             .queue = set_.of(),
                             .now = steps_.now,
                             .is_last_try = tried.is_last_try,
                             .rejection = tried.rejection};
    const auto done = apply_writes(batch, std::move(pending));
    on_end_ = std::move(batch.on_end);
    return done.transform([&] {
      std::ranges::sort(batch.settled_jobs);
      std::erase_if(ends, [&batch](const settlement& end) {
        return std::ranges::binary_search(batch.settled_jobs, end.delivery);
      });
      due_.insert(due_.end(), batch.due.begin(), batch.due.end());
      replies_ = std::move(batch.replies);
    });
  }

  expected<void> settle(std::vector<settlement> jobs) const {
    std::vector<settlement> built_in;
    for (auto& job : jobs) {
      if (set_.call_of(job.what) || !set_.checks_hold(job.what)) {
        if (auto done = settle_custom(database_, set_, steps_, job); !done)
          return done;
      } else if (!set_.at(job.what).empty()) {
        built_in.push_back(std::move(job));
      }
    }
    // The advisory form locks no row, so only the settlement finds it gone.
    return write_all(built_in).and_then(
      [&](const flags& held) -> expected<void> {
        for (std::size_t at = 0; at < held.size(); ++at)
          if (!held[at] && kind_ == form::advisory
              && has_follow_ups(built_in[at]))
            return refuse(errc::interrupted,
                          "the job was deleted or finished while it ran, so "
                          "its follow-ups are not written");
        return {};
      });
  }

  expected<flags> write_all(std::span<const settlement> rows) const {
    if (write_rows_ && !rows.empty())
      return write_rows_(rows);
    return write_singly(rows, steps_.write);
  }

  connection& database_;
  const dialect& sql_;
  const trip& request_;
  const statement_set& set_;
  const lent_steps& steps_;
  const rows_writer& write_rows_;
  form kind_;
  std::vector<added_rows> due_; ///< woken once the trip has committed
  std::vector<store::stored_reply> replies_;
  decltype(inbox::write_batch::on_end) on_end_;
};

} // namespace

expected<std::vector<bool>>
write_singly(std::span<const settlement> rows,
             const std::function<expected<bool>(const settlement&)>& write) {
  std::vector<bool> held;
  for (const auto& row : rows) {
    const auto is_held = write(row);
    if (!is_held)
      return std::unexpected(is_held.error());
    held.push_back(*is_held);
  }
  return held;
}

bool has_writes(const trip& request) noexcept {
  const auto has_any = [&request](const auto& job) {
    return job.writes || skips_locked(request, job);
  };
  return !request.checkpoints.empty()
         || std::ranges::any_of(request.settlements, has_any);
}

trip_result run_writing(connection& database, const dialect& sql,
                        const trip& request, const lent_steps& steps,
                        const rows_writer& write_rows) {
  return writing_trip{database, sql, request, steps, write_rows}.run();
}

} // namespace inbox::sql
