#include "inbox/store/durable/idle_actors.hpp"

#include <map>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/claims/claimed_cells.hpp"
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mail_way.hpp"
#include "inbox/store/mail/queued_mail.hpp"

namespace inbox::store {

namespace {

/// The actor is idle, or in a direct turn. A job without an attempt has no
/// lease. No index serves this condition.
constexpr auto is_not_due
  = "COALESCE(queue, queue) = ? AND attempts = CASE WHEN status = 'pending' "
    "THEN 0 WHEN status = 'running' AND locked_until > ? THEN 1 END AND "
    "run_id IS NOT NULL AND (run_at > ?) IS TRUE AND finished_at IS NULL";

constexpr auto set_idle_lease
  = " SET status = 'running', attempts = 1, locked_until = ? WHERE ";

/// The fields of `actor_records`, from the records of one run.
constexpr auto actor_record_columns
  = "max(CASE WHEN kind = 'restart' THEN result END), "
    "max(CASE WHEN kind = 'message' AND name = 'next' AND state = 'waiting' "
    "THEN result END), "
    "max(CASE WHEN kind = 'signal' AND name = 'inbox.timers' THEN result END), "
    "max(CASE WHEN kind = 'mailbox' THEN position + COALESCE(due_at, 0) END), "
    "count(CASE WHEN kind IN ('step', 'message') THEN 1 END)";

class idle_lease {
public:
  idle_lease(const executor& tables, time_point now)
    : tables_(tables),
      jobs_(*tables.of.jobs),
      now_{now},
      token_{lease_end(now, *tables.of.queue)} {}

  expected<void> write(std::span<const value> keys) {
    for (const auto& key : keys)
      mail_.add(id_text(key));
    return mail_.begin(tables_, now_).and_then([&] {
      return tables_.traits().has_writable_ctes ? lease_in_one_statement(keys)
                                                : lease_in_steps(keys);
    });
  }

  leased_actors take() {
    leased_actors all;
    all.jobs.claimed_at = now_;
    all.jobs.locked_until = token_;
    auto rows = claimed_builder(jobs_);
    for (const auto& job : leased_) {
      add_claimed(rows, jobs_, job);
      auto& records = all.records.emplace_back(
        std::move(records_[role_at(job, column_role::run_id)]));
      const auto key = role_at(job, column_role::unique_key);
      records.has_queued_mail = must_queue(key);
      busy_keys_.erase(key);
    }
    std::erase_if(busy_keys_, [this](auto& key) { return must_queue(key); });
    all.busy_keys = std::move(busy_keys_);
    all.jobs.rows = std::move(rows).finish();
    return all;
  }

private:
  [[nodiscard]] bool must_queue(const std::string& key) const {
    return choose_way({.holds_receiver = true,
                       .has_earlier_mail = mail_.has_mail(key),
                       .sees_present = true})
           == mail_way::queue;
  }

  [[nodiscard]] std::string role_at(const row& job, column_role role) const {
    return text_at(job, jobs_.position(role).value_or(0));
  }

  void add_records(std::string run_id, const row& found, std::size_t first) {
    records_[std::move(run_id)] = {
      .round = text_at(found, first),
      .progress = text_at(found, first + 1),
      .agenda = text_at(found, first + 2),
      .last_ordinal = found.at(first + 3).as_integer().value_or(0),
      .has_old_records = found.at(first + 4).as_integer() != 1};
  }

  /// The update does not see a version that is newer than its snapshot, so the
  /// records belong to the row. If a crash of the server loses the lease, the
  /// turn cannot commit. So the lease need not be flushed.
  /// The row of a busy actor has only its key, in the place of the round.
  expected<void> lease_in_one_statement(std::span<const value> keys) {
    const auto width = jobs_.claimed().size();
    const auto on_job = [this, width](const row& job) {
      if (job.at(0).is_null()) {
        busy_keys_.insert(text_at(job, width));
        return;
      }
      add_records(role_at(job, column_role::run_id), job, width);
      leased_.push_back(job);
    };
    std::string no_job;
    for (std::size_t column = 0; column < width; ++column)
      no_job += "NULL, ";
    const auto& queue = tables_.of.queue->group();
    const auto wanted = column_arrays("t", keys);
    const auto has_key = sql::by_unique_key(jobs_, sql::literal("wanted"));
    return tables_
      .execute("SELECT set_config('synchronous_commit', ?, true)", {"off"})
      .and_then([&] {
        return tables_.read(
          std::string{"WITH leased AS (UPDATE {jobs}"} + set_idle_lease
            + "ctid = ANY (ARRAY(SELECT job.ctid FROM unnest(?) AS wanted, "
              "LATERAL (SELECT ctid FROM {jobs} WHERE attempts = 0 AND "
            + is_not_due
            + " AND ? LIMIT 1?) AS job)) RETURNING ?) SELECT * FROM leased, "
              "LATERAL (SELECT "
            + actor_record_columns
            + " FROM {inbox_steps} WHERE run_id = leased.run_id) AS records "
              "UNION ALL SELECT "
            + no_job
            + "wanted, NULL, NULL, NULL, NULL FROM unnest(?) AS wanted, "
              "LATERAL (SELECT FROM {jobs} WHERE "
            + is_not_due
            + " AND ? LIMIT 1) AS job WHERE wanted NOT IN (SELECT unique_key "
              "FROM leased)",
          {token_, wanted, queue, now_, now_, has_key,
           for_update(tables_.sql, true), claimed_columns(jobs_), wanted, queue,
           now_, now_, has_key},
          on_job);
      });
  }

  /// On MySQL, a locking search by key would also lock gaps.
  expected<void> lease_in_steps(std::span<const value> keys) {
    std::vector<value> free_keys;
    for (const auto& key : keys)
      if (!must_queue(id_text(key)))
        free_keys.push_back(key);
    if (free_keys.empty())
      return {};
    const auto* key = sql::active_key_column(tables_.sql);
    if (!tables_.traits().has_row_locks())
      return lock(key, free_keys);
    return find_idle(sql::literal("id"), key, free_keys, false)
      .and_then([this](const std::vector<row>& found) {
        const auto ids = column_of(found, 0);
        return ids.empty() ? expected<void>{} : lock("id", ids);
      });
  }

  expected<void> lock(const char* column, std::span<const value> wanted) {
    return find_idle(claimed_columns(jobs_), column, wanted, true)
      .and_then([this](std::vector<row> found) {
        leased_ = std::move(found);
        return leased_.empty() ? expected<void>{} : lease_locked();
      });
  }

  /// Each actor that is not due counts as busy, unless it is leased later.
  expected<std::vector<row>> find_idle(const sql::fragment& columns,
                                       const char* column,
                                       std::span<const value> wanted,
                                       bool locks) {
    const auto& sql = tables_.sql;
    const sql::fragment none;
    auto found = tables_.rows(
      std::string{"?SELECT ?, unique_key, status FROM {jobs}? WHERE ? IN (?) "
                  "AND "}
        + is_not_due + "?",
      {locks ? allow_skip_locked(sql) : none, columns,
       locks ? by_primary_key(sql) : none, sql::literal(column), wanted,
       tables_.of.queue->group(), now_, now_,
       locks ? for_update(sql, true) : none});
    if (!found)
      return found;
    for (const auto& job : *found)
      busy_keys_.insert(text_at(job, job.size() - 2));
    std::erase_if(*found, [](const row& job) {
      return text_at(job, job.size() - 1) != "pending";
    });
    return found;
  }

  expected<void> lease_locked() {
    const auto ids = column_of(leased_, 0);
    const auto runs = column_of(
      leased_, jobs_.position(column_role::run_id).value_or(0));
    return tables_
      .execute(
        std::string{"UPDATE {jobs}?"} + set_idle_lease + "id IN (?)",
        {by_primary_key(tables_.sql), token_, std::span<const value>{ids}})
      .and_then([&] {
        return tables_.read(
          std::string{"SELECT run_id, "} + actor_record_columns
            + " FROM {inbox_steps}? WHERE run_id IN (?) GROUP BY run_id",
          {by_primary_key(tables_.sql), std::span<const value>{runs}},
          [this](const row& found) {
            add_records(text_at(found, 0), found, 1);
          });
      });
  }

  static std::vector<value> column_of(std::span<const row> rows,
                                      std::size_t column) {
    std::vector<value> cells;
    for (const auto& found : rows)
      cells.push_back(value::copy_of(found.at(column)));
    return cells;
  }

  const executor& tables_;
  const table& jobs_;
  time_point now_;
  time_point token_;
  mail_check mail_;
  std::vector<row> leased_;
  std::set<std::string> busy_keys_;
  std::map<std::string, actor_records> records_; ///< by run id
};

} // namespace

expected<leased_actors>
lease_idle_actors(const executor& tables, std::span<const value> keys,
                  time_point now, const std::function<expected<void>()>& also) {
  idle_lease lease{tables, now};
  const auto write = [&] { return lease.write(keys).and_then(also); };
  return transact_without_waiting(tables.database, write, brief_lock_wait)
    .transform([&lease] { return lease.take(); });
}

} // namespace inbox::store
