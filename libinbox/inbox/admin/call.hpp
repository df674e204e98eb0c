#pragma once

#include <set>

#include "inbox/admin/admin.hpp"
#include "inbox/admin/ids.hpp"
#include "inbox/statements/admin_query.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/executor.hpp"

namespace inbox {

/// What one call of `admin` works with.
struct detail::admin_call {
  connection& link;
  const dialect& sql;
  const subscription& queue;
  const pool& database;
  const admin_settings& settings;

  /// Runs a statement. @param id is bound where the statement takes an id.
  expected<shared_rows> read(const statement& what, const value& id = {}) const;
  expected<shared_rows> read(const admin_query& what,
                             const value& id = {}) const;
  /// Runs a list query from the start, or from the id `after`.
  expected<shared_rows> read_page(admin_query what,
                                  const std::optional<value>& after) const;
  store::executor tables() const { return {link, sql, queue}; }
  /// For the writes of one transaction on the queue's jobs.
  write_batch batch(time_point now = host_now()) const {
    return {.database = link, .sql = sql, .queue = queue, .now = now};
  }
  /// Wakes services for the due jobs of `target`'s own group, or of
  /// `groups`. A failure is only logged: polling finds the jobs.
  void wake(const subscription& target,
            std::set<std::string> groups = {}) const;
};

/// Reads a count; 0 if the value is not an integer.
inline std::uint64_t to_count(const value_view& cell) {
  return static_cast<std::uint64_t>(cell.as_integer().value_or(0));
}

/// Copies a time column. SQLite stores times as text, which is parsed here.
inline value to_time_value(const value_view& cell) {
  const auto time = parse_time(cell.as_text().value_or(""));
  return time ? value{*time} : value::copy_of(cell);
}

/// Sums rows of state, attempt, count and greatest age, by their states.
queue_stats sum_job_counts(const row_set& rows);

/// The error for the exception that is being handled.
failure callback_failure();

/// Validates the queue, connects, and names the queue in errors of `work`.
template <class Work>
std::invoke_result_t<Work, const detail::admin_call&>
admin::run(const subscription& queue, Work work) {
  using result = std::invoke_result_t<Work, const detail::admin_call&>;
  // A description of one row lacks columns that the settings refer to.
  const auto valid = queue.description.only_row() ? expected<void>{}
                                                  : check(queue);
  return valid.and_then([this] { return connect(); }).and_then([&]() -> result {
    const detail::admin_call call{.link = borrowed_ ? *borrowed_ : *owned_,
                                  .sql = (*pool_.to)->speaks(),
                                  .queue = queue,
                                  .database = pool_,
                                  .settings = settings_};
    // Calls within `work` borrow the connection, so that none replaces it.
    auto owned = std::move(owned_);
    auto* const borrowed = std::exchange(borrowed_, &call.link);
    std::optional<result> done;
    try {
      done.emplace(work(call));
    } catch (...) { // from a callback of the user
      call.link.roll_back();
      done.emplace(std::unexpect, callback_failure());
    }
    owned_ = std::move(owned);
    borrowed_ = borrowed;
    return std::move(*done).transform_error(naming(queue));
  });
}

} // namespace inbox
