#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "inbox/table/policy.hpp"
#include "inbox/table/table.hpp"
#include "inbox/values/progress.hpp"

namespace inbox {

class job_channel;
class delivery; // "inbox/delivery/delivery.hpp"

/// How one queue is served. Plain data; `check` holds the rules.
struct subscription_settings {
  /// Deliveries in work at once.
  std::uint32_t workers = 1;
  /// Rows one handler call takes.
  std::uint32_t batch = 1;
  /// Rows with the same partition key run one after another, in claim order,
  /// each once the one before it is settled; other rows run beside them. So it
  /// is within one process, and a row that comes back runs after those that
  /// were claimed meanwhile. A long run of one key keeps the others out: in the
  /// lease form when ten times `prefetch` of its rows wait, in the other forms
  /// when every worker has one.
  bool workers_by_key = false;
  /// So many rows with the same partition key run at once, in all processes
  /// together; or of the whole queue, where the table has no such column. Rows
  /// without a key do not count. A row that finds no place waits, and spends no
  /// attempt.
  std::optional<std::uint32_t> most_at_once = {};
  /// The same of rows that begin within a minute, whichever it is. They are
  /// spread over it: no more than ten begin together.
  std::optional<std::uint32_t> most_a_minute = {};
  /// Row lock form: so many rows may share one commit, though their handler
  /// takes one at a time. They wait for it 10 ms at most. After a crash all of
  /// them run again.
  std::uint32_t commit_every = 1;
  /// Lease form: ceiling of rows claimed ahead, the workers' own included.
  std::uint32_t prefetch = 100;
  /// Claims skip the index entries that finished jobs leave behind, and a sweep
  /// finds the jobs that appear among them. This applies to the standard
  /// tables, and to tables that are claimed by due time alone.
  bool low_water_mark = true;
  /// Fixes the time between two polls of an idle queue. If it is not set, the
  /// queue polls much sooner while jobs are likely, and otherwise each second;
  /// typed actors each 100 ms.
  std::optional<duration> poll_interval = {};
  /// How long a crashed process' row stays out of the queue; whole seconds,
  /// rounded up. Extended each half lease while the handler runs. The default
  /// is 30 seconds, and 5 for typed actors.
  std::optional<duration> lease = {};
  /// Bound on one handler call; zero means none.
  duration timeout = 1h;
  /// How long a stopping service waits for its handlers.
  duration drain_timeout = 30s;
  /// The delivery at which a failing row becomes a dead letter. It needs
  /// `dead_letter`, a status column or a custom dead_letter event.
  std::optional<std::uint32_t> max_attempts = {};
  /// A failing row that was older than this when it was claimed is moved, too,
  /// whatever its attempts; with `dead_letter` and a column created_at.
  std::optional<duration> max_age = {};
  /// A group where the table has a group column, a table where it has none.
  /// Not with a status column, where dead letters stay in place.
  std::optional<std::string> dead_letter = {};
  /// For a row whose columns, headers or payload do not read.
  failure_policy on_decode_failure = keep_row;
  /// For a call that throws, or whose time-out has passed.
  failure_policy on_failure = retry_by(backoff{});
  /// For some of these calls in place of `on_failure`; the first that fits:
  /// `{on<bad_address>(drop_it), on<timeout>(retry_by(fixed{1min}))}`.
  std::vector<error_policy> on_error = {};
  /// Connections for the queries of its handlers, where they take an
  /// `inbox::client`: opened when first needed, and kept. As many as there are
  /// workers by default; a handler waits while all of them are lent.
  std::optional<std::uint32_t> handler_pool = {};
  /// The group to read, where it is not the subscription's name.
  std::optional<std::string> group = {};
  /// The service deletes jobs that finished longer ago than this. Dead letters
  /// stay. The table needs a processed_at column.
  std::optional<duration> keep_finished = {};
  /// Jobs with the same partition key run one at a time and oldest first, in
  /// all processes together. A job that waits for a retry holds back the later
  /// jobs of its key, and no others.
  bool ordered_by_key = false;
  /// A job that succeeds is deleted by its settlement, with its result and its
  /// steps. Dead letters and dropped jobs stay.
  bool delete_when_done = false;
  /// Lease form: while there is a backlog, the partition keys take turns, so
  /// that no key waits for the backlog of another. Jobs without a key count as
  /// one key. Priority orders the jobs within a key.
  bool fair_by_key = false;
  /// A job that has been due for longer than this is discarded instead of
  /// started. A workflow that has begun goes on.
  std::optional<duration> expires_after = {};
  /// Typed actors: a request from this process to an idle actor skips the
  /// mailbox. It is stored only if it has no reply after a moment, and until
  /// then ends with the process.
  bool direct_requests = true;
};

/// What a row takes along to the dead-letter table. `examine` finds it before a
/// service starts; until then it is the described columns.
struct moved_row {
  std::vector<std::string> columns{}; ///< that both tables have
  /// An id that a dead letter has already becomes the next free number.
  bool next_free_id = false;
};

/// One queue: a name, a table and how to serve it.
struct subscription {
  /// What it is called, and the group it reads unless told otherwise.
  std::string name;
  table description;              ///< where its rows are
  subscription_settings settings; ///< how it is served
  moved_row moved{};              ///< what a dead letter takes along
  /// The handlers write in the transaction that ends their row. Set by whoever
  /// serves the queue, since the handler says so.
  bool transactional = false;
  /// Somebody else may end a row that is in work, which is nothing to tell.
  bool ended_by_others = false;
  /// Takes what handlers report, on any thread, and does not block. Set by
  /// whoever serves the queue; may be empty.
  std::function<void(const delivery&, job_progress)> on_progress{};
  /// Takes the checkpoints of running jobs. Set by whoever serves the queue.
  std::shared_ptr<job_channel> channel{};
  /// Its handler is a workflow. Set by whoever serves the queue.
  bool runs_workflows = false;
  /// Callers wait for its jobs, so it polls sooner for a while after it found
  /// one, and its default lease and poll interval are shorter.
  bool has_waiting_callers = false;
  /// The smallest step of time that the lease column keeps. `examine` finds it.
  duration lease_step = std::chrono::seconds{1};
  /// Its jobs are typed actors, which only a cancel ends. Set by whoever serves
  /// the queue.
  bool holds_actors = false;
  /// The SQL type of a partition key whose text no index can hold, such as an
  /// enum on Postgres; otherwise empty. `examine` finds it.
  std::string native_key_type{};

  /// The lease that is set, or else the default.
  [[nodiscard]] duration lease() const noexcept {
    return settings.lease.value_or(has_waiting_callers ? 5s : 30s);
  }

  /// The longest time between two polls: the one that is set, or the default.
  [[nodiscard]] duration poll_interval() const noexcept {
    return settings.poll_interval.value_or(has_waiting_callers ? 100ms
                                                               : 1000ms);
  }

  /// Whether the queue polls sooner while jobs are likely.
  [[nodiscard]] bool polls_adaptively() const noexcept {
    return !settings.poll_interval;
  }

  /// Whether a row keeps its session from the claim to the commit.
  bool keeps_session() const noexcept {
    return transactional || inbox::keeps_session(description.kind());
  }

  /// Rows that a session keeps at once: those of one call, or of one commit.
  std::uint32_t rows_a_session() const noexcept {
    return std::max(settings.batch, settings.commit_every);
  }
  /// Whether one commit may end many rows that their session keeps.
  bool shares_commits() const noexcept {
    return description.kind() == form::row_lock && rows_a_session() > 1;
  }

  /// The group its claims name; the name unless a group is set.
  const std::string& group() const noexcept {
    return settings.group ? *settings.group : name;
  }

  /// Whether the library knows where the queue's dead letters are: in the place
  /// that `dead_letter` names, or in the queue's table with the dead status.
  bool has_dead_letters() const noexcept {
    return settings.dead_letter || description.has(column_role::status);
  }

  /// The dead letter's table, in a table without a group column.
  /// @pre `check` accepted this subscription.
  std::optional<table_name> dead_letter_table() const;

  /// The dead letter's group, in a table with a group column.
  std::optional<std::string> dead_letter_group() const;
};

/// The end of a lease that begins now, which is also its token. It is the next
/// whole second, plus a fraction that differs between claims if the column
/// keeps fractions.
time_point lease_end(time_point now, const subscription& queue) noexcept;

/// Checks C-105, C-017 and the settings' ranges.
/// @returns `errc::declaration` for half a retry declaration, a cap without an
///          attempt column or an unreadable dead-letter table, and
///          `errc::invalid_setting` otherwise; the subscription is named.
expected<void> check(const subscription& s);

} // namespace inbox
