#include "inbox/actors/writer/shared_write.hpp"

#include <algorithm>

#include "inbox/statements/insertion.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/signals.hpp"

namespace inbox::actors {

namespace {

class shared_transaction {
public:
  shared_transaction(connection& database, const job_writer& jobs,
                     write_requests& requests)
    : database_(database), jobs_(jobs), requests_(requests) {}

  std::optional<write_failure> run() {
    for (auto& request : requests_)
      add(request);
    auto done = for_each_part(&shared_transaction::prepare).and_then([this] {
      suspect_all();
      return store::transact_without_waiting(database_, [this] {
        return for_each_part(&shared_transaction::write).transform([this] {
          suspect_all(); // of a failure at the commit
        });
      });
    });
    if (!done)
      return explain(std::move(done.error()));
    for (const auto& written : parts_)
      if (!written.prepared.groups.empty())
        jobs_.wake(database_, *written.first->queue, written.prepared.groups);
    return std::nullopt;
  }

private:
  /// Signals or rows of one table that can share statements.
  struct part {
    write_request* first = nullptr;
    std::vector<std::pair<write_request*, const new_row*>> rows{};
    prepared_rows prepared{};
    std::vector<write_request*> requests{};
    bool has_keys = false; ///< It has signals, or rows with unique keys.
  };

  /// Requests for different tables may overtake each other, and so may signals
  /// and rows without unique keys.
  part& part_for(write_request& request) {
    const auto& target = request.queue->description;
    const auto is_same_kind = [&request](const part& other) {
      return !other.first->signal == !request.signal;
    };
    const auto last = std::ranges::find_if(
      parts_.rbegin(), parts_.rend(), [&](const part& other) {
        return other.first->queue->description.name() == target.name()
               && (is_same_kind(other)
                   || (other.has_keys && locks_a_key(request)));
      });
    if (last != parts_.rend() && is_same_kind(*last)
        && (last->first->queue == request.queue
            || last->first->queue->description == target))
      return *last;
    return parts_.emplace_back(part{.first = &request});
  }

  void add(write_request& request) {
    request.ids.clear();
    request.is_skipped = false;
    auto& joined = part_for(request);
    joined.requests.push_back(&request);
    joined.has_keys |= locks_a_key(request);
    for (const auto& row : request.rows)
      joined.rows.emplace_back(&request, &row);
  }

  expected<void>
  for_each_part(expected<void> (shared_transaction::*step)(part&)) {
    for (auto& next : parts_) {
      suspect_ = next.first;
      suspects_ = 1;
      if (auto done = (this->*step)(next); !done)
        return done;
    }
    return {};
  }

  expected<void> prepare(part& next) {
    if (next.first->signal)
      return {};
    const auto put_row = [&](std::size_t at, row_values& values) {
      suspect_ = next.rows[at].first;
      return put_values(*suspect_->queue, *next.rows[at].second, now_, values);
    };
    const new_rows rows{.count = next.rows.size(), .at = put_row};
    return jobs_.prepare(next.first->queue->description, rows, now_)
      .transform(
        [&next](prepared_rows made) { next.prepared = std::move(made); });
  }

  expected<void> write(part& next) {
    // What may share a key with a skipped signal must not overtake it.
    skips_rest_ |= has_skipped_ && next.has_keys;
    if (skips_rest_) {
      for (auto* request : next.requests)
        request->is_skipped = true;
      next.prepared.groups.clear();
      return {};
    }
    if (next.first->signal)
      return store_signals(next);
    std::size_t at = 0;
    for (const auto& insert : next.prepared.inserts) {
      auto ids = inbox::run(database_, insert);
      if (!ids) {
        suspect_ = next.rows[at].first;
        for (auto row = at + 1; row < at + insert.rows; ++row)
          suspects_ += next.rows[row].first != next.rows[row - 1].first ? 1 : 0;
        return std::unexpected(std::move(ids.error()));
      }
      for (auto& id : *ids)
        next.rows[at++].first->ids.push_back(std::move(id));
    }
    return {};
  }

  expected<void> store_signals(part& next) {
    std::vector<store::batched_signal> signals;
    for (const auto* request : next.requests)
      signals.push_back({.queue = request->queue.get(),
                         .signal = &request->signal->signal,
                         .trace = request->signal->trace});
    suspects_ = signals.size();
    return store::send_signals(database_, jobs_.sql(), signals, now_)
      .transform([&] {
        for (std::size_t at = 0; at < signals.size(); ++at) {
          auto& request = *next.requests[at];
          request.is_skipped = signals[at].is_skipped();
          request.locks_met += request.is_skipped ? 1 : 0;
          has_skipped_ |= request.is_skipped;
          request.signal->result = std::move(signals[at].result);
          if (signals[at].wakes)
            next.prepared.groups.insert(request.queue->group());
        }
      });
  }

  void suspect_all() {
    suspect_ = &requests_.front();
    suspects_ = requests_.size();
  }

  write_failure explain(failure cause) const {
    if (cause.is_session_lost()) // which includes an unknown outcome
      return {.cause = std::move(cause)};
    const bool is_table_locked = cause.code() == errc::busy
                                 && store::is_table_locked(
                                   {database_, jobs_.sql(), *suspect_->queue});
    return {.cause = std::move(cause),
            .first_suspect = suspect_->number,
            .suspects = suspects_,
            .is_table_locked = is_table_locked};
  }

  connection& database_;
  const job_writer& jobs_;
  write_requests& requests_;
  time_point now_ = jobs_.now();
  std::vector<part> parts_;
  const write_request* suspect_ = nullptr; ///< the first of the current step
  std::size_t suspects_ = 0;
  bool has_skipped_ = false;
  bool skips_rest_ = false;
};

} // namespace

std::optional<write_failure> write_together(connection& database,
                                            const job_writer& jobs,
                                            write_requests& requests) {
  return shared_transaction{database, jobs, requests}.run();
}

std::optional<write_failure> write_alone(connection& database,
                                         const job_writer& jobs,
                                         write_request& request,
                                         duration lock_wait) {
  const auto& queue = *request.queue;
  request.is_skipped = false;
  const auto send = [&] {
    const trace_scope trace{[&request] { return request.signal->trace; }};
    const auto wake = [&] { jobs.wake(database, queue, {queue.group()}); };
    return commit_signal(database, jobs.sql(), queue, request.signal->signal,
                         jobs.now(), wake, lock_wait)
      .transform(
        [&](signal_result result) { request.signal->result = result; });
  };
  const auto insert = [&] {
    const store::lock_wait_limit limit{database, lock_wait};
    auto ids = request.prepared
                 ? jobs.insert(database, queue, *request.prepared)
                 : jobs.write_on(database, queue,
                                 rows_of(queue, request.rows, jobs.now()), {});
    return std::move(ids).transform(
      [&](std::vector<row_id> added) { request.ids = std::move(added); });
  };
  auto done = request.signal ? send() : insert();
  if (done)
    return std::nullopt;
  const bool is_locked = done.error().code() == errc::busy;
  return write_failure{.cause = std::move(done.error()),
                       .first_suspect = request.number,
                       .suspects = is_locked ? 1U : 0U};
}

} // namespace inbox::actors
