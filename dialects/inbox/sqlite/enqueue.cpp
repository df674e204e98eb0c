#include "inbox/sqlite/enqueue.hpp"

#include <algorithm>
#include <memory>

#include <SQLiteCpp/Database.h>

#include "inbox/sqlite/c_api.hpp"
#include "inbox/sqlite/caller_transaction.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/prepared.hpp"
#include "inbox/sqlite/signal.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/mail/signals.hpp"

namespace inbox::sqlite {

namespace {

/// Runs statements one after the other. One that comes again is prepared only
/// once.
class row_writer {
public:
  explicit row_writer(sqlite3* db) : db_{db} {}

  expected<std::vector<value>> run(const std::shared_ptr<const statement>& what,
                                   std::span<const value> values) {
    // A unique job is tried again after an error, and would commit on its own.
    if (commits_each(db_))
      return refuse(errc::conflict, "an error has ended the transaction");
    if (what != prepared_) {
      auto made = prepared::make(db_, what->text);
      if (!made)
        return std::unexpected(std::move(made.error()));
      statement_ = std::move(*made);
      prepared_ = what;
    }
    std::vector<value> answer;
    const auto copy_row = [&] {
      for (int at = 0; at < statement_->column_count(); ++at)
        answer.push_back(value::copy_of(statement_->at(at)));
    };
    return statement_->bind(values)
      .and_then([&] { return statement_->each_row(copy_row); })
      .transform([&] { return std::move(answer); });
  }

private:
  sqlite3* db_;
  std::optional<prepared> statement_;
  std::shared_ptr<const statement> prepared_;
};

expected<std::vector<row_id>> write(sqlite3* db, const table& to,
                                    const new_rows& rows) {
  row_writer writes{db};
  return insert_all(dialect{}, to, rows,
                    [&writes](const auto& what, std::span<const value> values) {
                      return writes.run(what, values);
                    });
}

/// Keeps the writes of `work` only if it succeeds.
template <class Work>
auto write_atomically(sqlite3* handle, const table& target, Work work)
  -> decltype(work()) {
  if (handle == nullptr)
    return refuse(errc::invalid_setting,
                  "the sqlite3 handle is null; open the database first");
  caller_transaction transaction{handle};
  auto done = transaction.begin(target).and_then(work);
  if (!done)
    return std::unexpected(transaction.roll_back(done.error()));
  if (const auto committed = transaction.commit(); !committed)
    return std::unexpected(transaction.roll_back(committed.error()));
  return done;
}

} // namespace

namespace detail {

expected<row_id> enqueue(SQLite::Database& in, const table& to,
                         const new_rows& row) {
  return enqueue_many(in, to, row).transform([](std::vector<row_id> ids) {
    return std::move(ids.front());
  });
}

expected<std::vector<row_id>>
enqueue_many(SQLite::Database& in, const table& to, const new_rows& rows) {
  return enqueue_many(in.getHandle(), to, rows);
}

expected<std::vector<row_id>> enqueue_many(sqlite3* handle, const table& target,
                                           const new_rows& rows) {
  if (rows.count == 0)
    return std::vector<row_id>{};
  return write_atomically(handle, target,
                          [&] { return write(handle, target, rows); })
    .transform_error(
      [&target](failure why) { return of_insert(std::move(why), target); });
}

} // namespace detail

expected<row_id> enqueue(SQLite::Database& in, const subscription& queue,
                         const new_row& row, time_point now) {
  return detail::enqueue(in, queue.description, rows_of(queue, {&row, 1}, now))
    .transform_error(naming(queue));
}

expected<std::vector<row_id>> enqueue_many(SQLite::Database& in,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           time_point now) {
  return enqueue_many(in.getHandle(), queue, rows, now);
}

expected<std::vector<row_id>> enqueue_many(sqlite3* handle,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           time_point now) {
  return detail::enqueue_many(handle, queue.description,
                              rows_of(queue, rows, now))
    .transform_error(naming(queue));
}

expected<signal_result> send_signal(SQLite::Database& transaction,
                                    const subscription& queue,
                                    const job_signal& signal, time_point now) {
  return detail::send_signal(transaction.getHandle(), queue, signal, now);
}

expected<signal_result> detail::send_signal(sqlite3* handle,
                                            const subscription& queue,
                                            const job_signal& signal,
                                            time_point now) {
  return write_atomically(handle, queue.description, [&] {
    row_writer writes{handle};
    const auto run_one = [&](const std::string& text,
                             std::span<const value> values) {
      return writes.run(std::make_shared<statement>(statement{text, {}}),
                        values);
    };
    const dialect speaks;
    return write_signal({.sql = speaks, .run = run_one}, queue, signal, now);
  });
}

} // namespace inbox::sqlite
