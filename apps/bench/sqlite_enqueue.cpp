#include <SQLiteCpp/SQLiteCpp.h>

#include "databases.hpp"
#include "enqueue.hpp"
#include "inbox/sqlite/enqueue.hpp"
#include "inbox/sqlite/pool.hpp"
#include "jobs.hpp"
#include "sqlite_file.hpp"

namespace bench {

namespace {

using new_row_span = std::span<const inbox::new_row>;

/// Some rows of one insert of bare sqlite3, again and again.
class row_loop {
public:
  row_loop(sqlite_file& on, std::size_t rows)
    : insert_{on.prepare(text(rows))}, rows_{rows} {}

  explicit operator bool() const { return bool{insert_}; }

  std::size_t rows() const { return rows_; }

  bool add(const std::string& due, new_row_span rows, ids& added) {
    for (int at = 0; const auto& row : rows) {
      insert_->bind(++at, group_name);
      insert_->bind(++at, due);
      insert_->bind(++at, row.payload);
    }
    auto code = insert_->step();
    for (; code == SQLITE_ROW; code = insert_->step())
      added.push_back(insert_->integer_at(0));
    insert_->reset();
    return code == SQLITE_DONE;
  }

private:
  static std::string text(std::size_t rows) {
    auto all = "INSERT INTO " + std::string{table_name}
               + " (name, retry_after, payload) VALUES ";
    for (std::size_t row = 0; row < rows; ++row)
      all += row == 0 ? "(?, ?, ?)" : ", (?, ?, ?)";
    return all + " RETURNING id";
  }

  inbox::expected<prepared_text> insert_;
  std::size_t rows_;
};

/// @param step rows of an insert; what is left of `at_once` goes one by one.
inbox::expected<void> add_by_loop(const std::string& file, std::size_t step,
                                  std::size_t at_once, stopwatch& watch,
                                  tally& rows) {
  auto on = sqlite_file::open(file);
  if (!on)
    return std::unexpected(on.error());
  row_loop many{*on, step};
  row_loop one{*on, 1};
  auto begin = on->prepare("BEGIN IMMEDIATE");
  auto commit = on->prepare("COMMIT");
  if (!many || !one || !begin || !commit)
    return on->failed();
  const auto all = new_rows(at_once);
  const auto add = [&](std::size_t count) -> inbox::expected<ids> {
    ids added;
    const auto due = inbox::to_sql_text(inbox::host_now());
    auto good = begin->step() == SQLITE_DONE;
    begin->reset();
    while (good && added.size() < count) {
      auto& by = count - added.size() < step ? one : many;
      good = by.add(due, {&all[added.size()], by.rows()}, added);
    }
    good = good && commit->step() == SQLITE_DONE;
    commit->reset();
    if (!good)
      return on->failed();
    return added;
  };
  return add_all(at_once, add, watch, rows);
}

/// In transactions of SQLiteCpp's, as a producer's own.
inbox::expected<void> add_by_caller(const std::string& file,
                                    std::size_t at_once, stopwatch& watch,
                                    tally& rows) {
  auto queue = jobs({});
  if (!queue)
    return std::unexpected(queue.error());
  SQLite::Database on{file, SQLite::OPEN_READWRITE};
  const auto all = new_rows(at_once);
  const auto add = [&](std::size_t count) {
    SQLite::Transaction tx{on};
    auto added = count == 1 ? inbox::sqlite::enqueue(on, *queue, all[0])
                                .transform([](const inbox::value& id) {
                                  return to_ids({id});
                                })
                            : inbox::sqlite::enqueue_many(
                                on, *queue, std::span{all}.first(count))
                                .transform(to_ids);
    tx.commit();
    return added;
  };
  return add_all(at_once, add, watch, rows);
}

/// `prepared` adds a row by each insert, `values` fifty.
std::vector<subject> raw_loops(const std::string& file, std::size_t at_once) {
  const auto loop = [&](std::string name, std::size_t step) {
    return subject{std::move(name), 1, [=](stopwatch& watch, tally& rows) {
                     return add_by_loop(file, step, at_once, watch, rows);
                   }};
  };
  std::vector<subject> all{loop("prepared", 1)};
  if (at_once > 1)
    all.push_back(loop("values", 50));
  return all;
}

std::vector<subject> with(subject first, std::vector<subject> others) {
  others.insert(others.begin(), std::move(first));
  return others;
}

} // namespace

std::vector<scenario> sqlite_enqueue_scenarios(std::shared_ptr<stage> on,
                                               const std::string& file) {
  std::vector<scenario> all;
  for (const std::size_t n : {1, 100, 10'000}) {
    const auto raw = raw_loops(file, n);
    const subject caller{"inbox", 1, [=](stopwatch& watch, tally& rows) {
                           return add_by_caller(file, n, watch, rows);
                         }};
    const auto over = inbox::sqlite::pool(file, {.size = 2, .wal = true});
    const auto ending = ".n" + std::to_string(n);
    all.push_back({"sqlite.enqueue.service" + ending, emptied(on),
                   with(by_service(over, n), raw), n == 1});
    all.push_back({"sqlite.enqueue.caller" + ending, emptied(on),
                   with(caller, raw), n == 1});
  }
  return all;
}

} // namespace bench
