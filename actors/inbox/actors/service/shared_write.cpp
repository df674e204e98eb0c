#include "inbox/actors/service/shared_write.hpp"

#include <algorithm>

#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/signals.hpp"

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
      return store::transact_without_waiting(database_, jobs_.sql(), [this] {
        return for_each_part(&shared_transaction::write).map([this] {
          suspect_all(); // of a failure at the commit
        });
      });
    });
    if (!done)
      return explain(std::move(done.error()));
    for (const auto& written : parts_)
      if (!written.groups.empty())
        jobs_.wake(database_, *written.first->queue, written.groups);
    return std::nullopt;
  }

private:
  /// One signal, or rows of one table that can share statements.
  struct part {
    write_request* first = nullptr;
    std::vector<std::pair<write_request*, const new_row*>> rows{};
    std::vector<insertion> inserts{};
    announcer::groups groups{}; ///< those with new work
  };

  /// Requests for different tables may overtake each other.
  part& part_for(write_request& request) {
    const auto& target = request.queue->description;
    const auto last = std::ranges::find_if(
      parts_.rbegin(), parts_.rend(), [&](const part& other) {
        return other.first->queue->description.name() == target.name();
      });
    if (last != parts_.rend() && !request.signal && !last->first->signal
        && (last->first->queue == request.queue
            || last->first->queue->description == target))
      return *last;
    return parts_.emplace_back(part{.first = &request});
  }

  void add(write_request& request) {
    request.ids.clear();
    auto& rows = part_for(request).rows;
    for (const auto& row : request.rows)
      rows.emplace_back(&request, &row);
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
    const auto& target = next.first->queue->description;
    written_groups groups{target};
    const new_rows rows{.count = next.rows.size(), .at = put_row, .now = now_};
    return insertions_of(jobs_.sql(), target, groups.noting(rows))
      .map([&](std::vector<insertion> inserts) {
        next.inserts = std::move(inserts);
        next.groups = groups.all();
      });
  }

  expected<void> write(part& next) {
    if (next.first->signal)
      return store_signal(next);
    std::size_t at = 0;
    for (const auto& insert : next.inserts) {
      auto ids = inbox::run(database_, insert);
      if (!ids) {
        suspect_ = next.rows[at].first;
        for (auto row = at + 1; row < at + insert.rows; ++row)
          suspects_ += next.rows[row].first != next.rows[row - 1].first ? 1 : 0;
        return tl::make_unexpected(std::move(ids.error()));
      }
      for (auto& id : *ids)
        next.rows[at++].first->ids.push_back(std::move(id));
    }
    return {};
  }

  expected<void> store_signal(part& next) {
    const auto& request = *next.first;
    return write_signal(signals_on(database_, jobs_.sql()), *request.queue,
                        request.signal->signal, now_)
      .map([&](signal_result result) {
        request.signal->result = result;
        if (result == signal_result::delivered)
          next.groups = {request.queue->group()};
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
};

} // namespace

std::optional<write_failure> write_together(connection& database,
                                            const job_writer& jobs,
                                            write_requests& requests) {
  return shared_transaction{database, jobs, requests}.run();
}

std::optional<write_failure> write_alone(connection& database,
                                         const job_writer& jobs,
                                         write_request& request) {
  const auto& queue = *request.queue;
  auto done = request.signal
                ? jobs.signal_on(database, queue, request.signal->signal)
                    .map([&](signal_result result) {
                      request.signal->result = result;
                    })
                : jobs
                    .write_on(database, queue,
                              rows_of(queue, request.rows, jobs.now()), {})
                    .map([&](std::vector<row_id> ids) {
                      request.ids = std::move(ids);
                    });
  if (done)
    return std::nullopt;
  return write_failure{.cause = std::move(done.error())};
}

} // namespace inbox::actors
