#pragma once

#include <span>
#include <vector>

#include "inbox/delivery/transaction.hpp"
#include "inbox/json.hpp"
#include "inbox/migrate.hpp"
#include "inbox/statements/sql_statement.hpp"
#include "inbox/values/detail/temporary_handle.hpp"
#include "inbox/values/or_exit.hpp"

namespace inbox {

/// How a job is enqueued. By default it is due now.
struct job_options {
  duration delay{};          ///< Until the job is due.
  std::int64_t priority = 0; ///< Smaller values run first.
  /// While a job with this key is unfinished, in any queue of the table, no
  /// second one is added: `row_id::is_new` returns false. See `on_duplicate`.
  std::optional<std::string> unique_key{};
  /// The key for order, fair turns and limits.
  std::optional<std::string> partition_key{};
  header_map headers{}; ///< Passed to the handler.
  /// In the caller's transaction on Postgres: wakes the services that use
  /// `listen_notify` at the commit. Ignored elsewhere.
  bool notify = false;
  /// What becomes of the job that has the unique key.
  duplicate on_duplicate = duplicate::keep;
  /// Replacing does not delay a job for longer than this after it was added.
  std::optional<duration> longest_wait{};
  /// The job is discarded unless it starts within this time from now.
  std::optional<duration> expires{};
  /// When the job is due, instead of a `delay`. A time in the past means now.
  std::optional<time_point> run_at{};
  /// A repeat with this key in this queue adds nothing for 24 hours, and gets
  /// the first job's id, also if that job has finished. Up to 190 bytes.
  std::optional<std::string> request_key{};
};

/// The job is done, and this is its result, which is stored as JSON.
template <class Result>
outcome ack_with_json(const Result& result) {
  return ack_with(nlohmann::json(result).dump(
    -1, ' ', false, nlohmann::json::error_handler_t::replace));
}

namespace detail {

// The parts of `job_queue` that do not depend on the job's type. They are not
// inline, so that programs compile faster. Each passes on the errors it is
// given.
expected<subscription> with_settings(const expected<subscription>& queue,
                                     subscription_settings&& settings);
expected<new_row> to_job_row(const expected<subscription>& queue,
                             expected<std::string>&& payload,
                             const job_options& options);
/// Derives a request key for each row of one call from the key that all have.
void number_request_keys(std::span<new_row> rows);
expected<row_id> only_id(expected<std::vector<row_id>>&& ids);
void add_follow_up(outcome& answer, const expected<subscription>& queue,
                   expected<new_row>&& job);

/// Gives the typed handles access to a queue's encoding of jobs and results.
struct queue_access;

} // namespace detail

/// Writes jobs through a `Target`, such as a client library's transaction.
/// "inbox/postgres/jobs.hpp" and its siblings define it for each database.
template <class Target>
struct job_target;

/// A queue in the standard table whose jobs are of type `Job`. Producers and
/// workers share one definition:
///
///   inline const inbox::job_queue<mail> mails{"mails"};
///
/// A job is stored as JSON by nlohmann_json; a `std::string` is stored as it
/// is. The object is immutable and holds no connection.
template <class Job>
class job_queue {
public:
  /// An invalid name is reported by `enqueue` and by `service::start`.
  explicit job_queue(std::string name,
                     std::string_view table = standard_table_name)
    : queue_{standard_queue(std::move(name), {}, table)} {}

  /// The queue as `admin` takes it, with the standard table's defaults for what
  /// `settings` leaves unset.
  expected<subscription>
  to_subscription(subscription_settings settings = {}) const {
    return detail::with_settings(queue_, std::move(settings));
  }

  /// Adds a job.
  /// @param target a `pqxx::work`, `SQLite::Database`, `sql::Connection`,
  ///        `PGconn*`, `sqlite3*` or a handler's `inbox::transaction`: the job
  ///        commits with that transaction. Or an `admin`, or a `service` that
  ///        serves this queue: the job commits at once.
  /// @returns the job's id, or that of the job that has its unique key;
  ///          `errc::wrong_type` if the job cannot be written as JSON.
  template <class Target>
  expected<row_id> enqueue(Target& target, const Job& job,
                           const job_options& options = {}) const {
    return to_row(job, options).and_then([&](const new_row& row) {
      if constexpr (requires { &writer<Target>::add_one; })
        return writer<Target>::add_one(target, *queue_, row, options);
      else
        return detail::only_id(
          writer<Target>::add(target, *queue_, {&row, 1}, options));
    });
  }

  /// Adds all jobs or none, each with the same options.
  /// @returns their ids, in order.
  template <class Target>
  expected<std::vector<row_id>>
  enqueue_many(Target& target, const std::vector<Job>& jobs,
               const job_options& options = {}) const {
    std::vector<new_row> rows;
    rows.reserve(jobs.size());
    for (const auto& job : jobs) {
      auto row = to_row(job, options);
      if (!row)
        return std::unexpected(std::move(row).error());
      rows.push_back(std::move(*row));
    }
    detail::number_request_keys(rows);
    return queue_.and_then([&](const subscription& queue) {
      return writer<Target>::add(target, queue, rows, options);
    });
  }

  /// Adds a job through a temporary `PGconn*` or `sqlite3*`.
  template <detail::temporary_handle Handle>
  expected<row_id> enqueue(Handle&& handle, const Job& job,
                           const job_options& options = {}) const {
    return enqueue(handle, job, options);
  }

  /// Adds all jobs or none through a temporary `PGconn*` or `sqlite3*`.
  template <detail::temporary_handle Handle>
  expected<std::vector<row_id>>
  enqueue_many(Handle&& handle, const std::vector<Job>& jobs,
               const job_options& options = {}) const {
    return enqueue_many(handle, jobs, options);
  }

  /// The INSERT that adds a job, for the transaction of any database client.
  /// See `inbox::insert_statement` for unique keys, delays and errors.
  expected<sql_statement>
  insert_statement(const sql_format& format, const Job& job,
                   const job_options& options = {}) const {
    return to_row(job, options).and_then([&](const new_row& row) {
      return inbox::insert_statement(format, *queue_, row,
                                     {.notify = options.notify});
    });
  }

  /// Jobs of this queue as children, for `enqueue_after`. Adds nothing yet.
  expected<child_jobs> as_children(const std::vector<Job>& jobs,
                                   const job_options& options = {}) const {
    auto children = queue_.transform(
      [](const subscription& queue) { return child_jobs{.queue = queue}; });
    for (auto job = jobs.begin(); children && job != jobs.end(); ++job) {
      auto row = to_row(*job, options);
      if (!row)
        return std::unexpected(std::move(row).error());
      children->jobs.push_back(std::move(*row));
    }
    return children;
  }

  /// Adds the children, and a job that runs when all of them have ended, in one
  /// transaction. Its handler reads their outcomes with `admin::children`.
  expected<row_id> enqueue_after(admin& producer, const Job& job,
                                 std::vector<expected<child_jobs>> children,
                                 const job_options& options = {}) const {
    std::vector<child_jobs> all;
    for (auto& some : children) {
      if (!some)
        return std::unexpected(std::move(some).error());
      all.push_back(std::move(*some));
    }
    return to_row(job, options).and_then([&](new_row row) {
      return producer.enqueue_after(*queue_, std::move(row), all);
    });
  }

  /// Waits for a job to end, and reads its result as JSON; a `std::string` is
  /// returned as it is stored.
  /// @returns `errc::job_failed` with the job's final error,
  ///          `errc::undecodable`, and the errors of `admin::wait_for_result`.
  template <class Result = std::string>
  expected<Result> wait(admin& reader, const value& id,
                        duration timeout) const {
    return queue_
      .and_then([&](const subscription& queue) {
        return reader.wait_for_result(queue, id, timeout);
      })
      .and_then(&job_queue::from_result<Result>);
  }

private:
  friend class outcome;
  friend struct detail::queue_access;

  void add_follow_up(outcome& answer, const Job& job,
                     const job_options& options) const {
    detail::add_follow_up(answer, queue_, to_row(job, options));
  }

  template <class Result>
  static expected<Result> from_result(const job_result& job) {
    if (job.state != result_state::done || !job.error.empty())
      return refuse(errc::job_failed,
                    "the job is " + std::string{to_string(job.state)}
                      + (job.error.empty() ? "" : ": " + job.error));
    try {
      if constexpr (std::is_same_v<Result, std::string>)
        return job.result.value_or("");
      else
        return nlohmann::json::parse(job.result.value_or("null"))
          .template get<Result>();
    } catch (...) {
      return std::unexpected(detail::exception_failure(
        errc::undecodable, "the job's result cannot be read: "));
    }
  }

  template <class Target>
  using writer = job_target<std::remove_const_t<Target>>;

  static expected<std::string> to_payload(const Job& job) {
    static_assert(std::is_constructible_v<nlohmann::json, const Job&>,
                  "inbox: a job's type needs to_json and from_json functions, "
                  "as NLOHMANN_DEFINE_TYPE_INTRUSIVE defines them");
    try {
      if constexpr (std::is_same_v<Job, std::string>)
        return job;
      else
        return nlohmann::json(job).dump();
    } catch (...) {
      return std::unexpected(detail::exception_failure(
        errc::wrong_type, "the job cannot be written as JSON: "));
    }
  }

  expected<new_row> to_row(const Job& job, const job_options& options) const {
    return detail::to_job_row(queue_, to_payload(job), options);
  }

  expected<subscription> queue_;
};

/// Jobs commit at once, on the connection of the `admin`.
template <>
struct job_target<admin> {
  /// Adds all rows or none.
  static expected<std::vector<row_id>> add(admin& producer,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           const job_options&) {
    return producer.enqueue(queue, rows_of(queue, rows, host_now()));
  }
};

/// Jobs commit with the outcome of the handler's own job.
template <class Db>
struct job_target<transaction<Db>> {
  /// Adds all rows or none.
  static expected<std::vector<row_id>> add(const transaction<Db>& lent,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           const job_options&) {
    return inbox::enqueue_many(lent, queue, rows);
  }
};

} // namespace inbox
