#include "inbox/durable/turn_write.hpp"

#include "inbox/commit/job_channel.hpp"
#include "inbox/commit/workflows/run_guards.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/turn_ends.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

bool stays_idle(const pending_write& job) {
  return is_snoozed(job) && job.end->delay == job.as<turn_write>().idle_delay;
}

/// Collects what the turns of one transaction write in shared statements.
class turn_writer {
public:
  turn_writer(write_batch& batch, store::run_counts counts)
    : batch_{batch}, tables_{batch.tables()}, counts_{std::move(counts)} {}

  expected<void> write(std::span<const pending_write> turns) && {
    for (const auto& job : turns)
      if (auto done = add(job, job.as<turn_write>()); !done)
        return done;
    wait_for_mail(batch_, waits_, std::move(counts_), records_);
    for (const auto& job : turns)
      if (auto done = add_job(job, job.as<turn_write>()); !done)
        return done;
    return store::set_column(tables_, column_role::payload, changed_, states_)
      .and_then([this] { return write_mail(batch_, mail_); })
      .and_then([this] { return store::overwrite_steps(tables_, records_); })
      .and_then([this] { return store::raise_priority(tables_, raised_); })
      .and_then([this] { return write_snoozed(); })
      .and_then([this] { return end_erased(); })
      .transform([&] { await_commit(turns); });
  }

private:
  expected<void> add(const pending_write& job, const turn_write& turn) {
    mail_.push_back(
      {.write = &turn.result.mail, .job_id = job.id, .run_id = turn.run_id});
    add_records(turn);
    if (job.end == nullptr)
      return convert_old_records(turn);
    if (is_snoozed(job) && turn.erasure) {
      job.end->what = event::ack;
      erased_.push_back(&job);
    }
    if (stays_idle(job))
      return {};
    if (is_snoozed(job) && job.end->delay == duration::zero())
      make_due_now(batch_, job); // which also wakes the claimer
    else if (is_snoozed(job) || job.end->what == event::retry_after)
      waits_.push_back(
        {.job = &job,
         .run_id = turn.run_id,
         .topic = is_snoozed(job) && turn.wakes_after ? store::actor_topic : "",
         .last_ordinal = turn.wakes_after.value_or(0)});
    return {};
  }

  /// A snooze shares one write with the state. The database may have rejected
  /// an error's characters.
  expected<void> add_job(const pending_write& job, const turn_write& turn) {
    auto done = turn.headers
                  ? store::set_headers(tables_, *job.id, *turn.headers)
                  : expected<void>{};
    if (is_snoozed(job)) {
      const auto& error = job.end->error;
      if (stays_idle(job))
        snoozed_.add_idle(*job.id, turn.result.state);
      else
        snoozed_.add(*job.id, turn.result.state,
                     after_delay(batch_.now, job.end->delay),
                     batch_.is_last_try ? to_ascii(error) : error);
      batch_.settled_jobs.push_back(job.end->delivery);
      return done;
    }
    if (turn.result.state) {
      changed_.push_back(*job.id);
      states_.emplace_back(*turn.result.state);
    }
    if (const value error{turn.last_error.value_or("")};
        done && turn.last_error)
      done = store::set_column(tables_, column_role::last_error, {job.id, 1},
                               {&error, 1});
    if (turn.raises_priority)
      raised_.push_back(*job.id);
    return done;
  }

  /// A claim may have passed over a job for which mail came during its turn.
  expected<void> write_snoozed() {
    const auto is_due = std::make_shared<bool>(false);
    batch_.on_end.emplace_back(
      [is_due, &queue = batch_.queue](const expected<void>& committed) {
        if (committed && *is_due && queue.channel)
          queue.channel->wake(
            {.to = queue.description.name(), .groups = {queue.group()}});
      });
    return snoozed_.write(tables_, batch_.now, [is_due] { *is_due = true; });
  }

  void await_commit(std::span<const pending_write> turns) {
    for (const auto& job : turns) {
      const auto& turn = job.as<turn_write>();
      if (!turn.direct && !turn.observer) // A rejection's note ends too early.
        continue;
      if (turn.direct)
        turn.direct->on_written();
      batch_.on_end.emplace_back([&turn](const expected<void>& committed) {
        if (committed && turn.observer)
          turn.observer->on_commit(turn.actor_key, turn.result.ended);
        if (turn.direct)
          turn.direct->on_committed(committed, turn.direct_replies);
      });
    }
  }

  /// These are the records of a workflow that waits in `receive` after a
  /// restart, which is how 0.3.0 reads an actor. It takes the agenda for a
  /// signal that has come early, and keeps it.
  void add_records(const turn_write& turn) {
    const auto append = [&](step_record record) {
      record.started_at = batch_.now;
      if (record.state != step_state::waiting)
        record.ended_at = batch_.now;
      store::append_step(turn.run_id, record, records_);
    };
    if (turn.counts_round)
      append({.name = "restart",
              .kind = step_kind::restart,
              .result = std::to_string(turn.stored_round + 1)});
    if (turn.progress)
      append({.name = "next",
              .kind = step_kind::message,
              .state = step_state::waiting,
              .result = turn.progress->save(),
              .position = 1});
    if (turn.result.agenda)
      append({.name = store::agenda_record,
              .kind = step_kind::signal,
              .result = turn.result.agenda});
  }

  /// A successor has the run, which the end of the old job must not delete.
  expected<void> end_erased() {
    std::vector<pending_write> ends;
    for (const auto* job : erased_) {
      const auto& turn = job->as<turn_write>();
      const auto has_successor = store::pass_on_unread_mail(
        tables_, *job->id, turn.run_id,
        turn.progress.value_or(turn.stored_progress).last, batch_.now);
      if (!has_successor)
        return std::unexpected(has_successor.error());
      if (*has_successor)
        make_due_now(batch_, *job);
      for (const auto& write : turn.erasure->all)
        if (!*has_successor || write->stage() != write_stage::clean_up)
          ends.push_back(
            {.write = write.get(), .id = job->id, .end = job->end});
    }
    return apply_writes(batch_, std::move(ends));
  }

  expected<void> convert_old_records(const turn_write& turn) const {
    if (!turn.deletes_old_records)
      return {};
    return store::delete_round(tables_, turn.run_id, {}).and_then([&] {
      return turn.put_back ? store::put_back_message(
               tables_, turn.run_id, store::actor_topic, *turn.put_back)
                           : expected<void>{};
    });
  }

  write_batch& batch_;
  store::executor tables_;
  store::run_counts counts_;
  store::turn_ends snoozed_;
  std::vector<value> changed_;
  std::vector<value> states_;
  std::vector<pending_mail> mail_;
  std::vector<mail_wait> waits_;
  std::vector<value> records_;
  std::vector<value> raised_;
  std::vector<const pending_write*> erased_;
};

/// Direct requests go to the mailbox, and meet the rejection there.
expected<void> store_rejection(write_batch& batch, pending_write job,
                               const store::run_counts& counts,
                               const failure& why) {
  const auto& turn = job.as<turn_write>();
  turn_write note;
  note.run_id = turn.run_id;
  note.stored_round = turn.stored_round;
  note.counts_round = turn.counts_round;
  if (turn.direct) {
    note.idle_delay = job.end->delay;
  } else {
    const auto pause = note.progress.emplace(turn.stored_progress)
                         .on_rejected(turn.result.handled, why);
    if (is_snoozed(job)) {
      job.end->delay = pause;
      job.end->error = error_text(why.message());
    }
  }
  job.write = &note;
  return turn_writer{batch, counts}.write({&job, 1});
}

} // namespace

/// A turn that leaves its actor idle reads nothing; see `is_guarded_by_token`.
expected<void> turn_write::apply(write_batch& batch,
                                 std::span<const pending_write> writes) const {
  std::vector<expected_round> rounds;
  for (const auto& job : writes)
    if (const auto& turn = job.as<turn_write>(); !stays_idle(job))
      rounds.push_back({.run_id = turn.run_id, .round = turn.stored_round});
  return check_rounds(batch.tables(), rounds)
    .and_then([&](store::run_counts counts) {
      return batch.rejection
               ? store_rejection(batch, writes.front(), counts,
                                 *batch.rejection)
               : turn_writer{batch, std::move(counts)}.write(writes);
    });
}

} // namespace inbox
