#define CAF_SUITE pipelined
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/test/workflow_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A connection that has prepared its INSERT, and so can defer it.
struct note_writer {
  explicit note_writer(workflow_shop& shop)
    : database{shop.database()}, tables{*link, database->speaks(), shop.queue} {
    unbox(link->open());
    shop.db->run("CREATE TABLE inbox_notes (n integer PRIMARY KEY, note text)");
    unbox(add({0}));
  }

  [[nodiscard]] expected<void> add(const std::vector<int>& numbers) const {
    for (const int n : numbers)
      if (auto done = tables.execute("INSERT INTO {inbox_notes} (n) VALUES (?)",
                                     {n});
          !done)
        return done;
    return {};
  }

  [[nodiscard]] std::size_t count() const {
    return unbox(tables.rows("SELECT n FROM {inbox_notes} WHERE n > ?", {0}))
      .size();
  }

  expected<void> transact(const std::function<expected<void>()>& work) const {
    return store::transact_pipelined(*link, work);
  }

  shared_database database;
  std::unique_ptr<connection> link = database->connect();
  store::executor tables;
};

} // namespace

CAF_TEST(a pipelined transaction reads its writes and commits all or none) {
  on_each_database([](workflow_shop& shop) {
    const note_writer notes{shop};
    const auto refused = notes.transact([&] { return notes.add({1, 0, 2}); });
    CAF_CHECK(refusal(refused).code() == errc::constraint);
    CAF_CHECK(!notes.transact([&]() -> expected<void> {
      unbox(notes.add({3}));
      return refuse(errc::interrupted, "before anything was sent");
    }));
    CAF_CHECK_EQUAL(notes.count(), 0U);
    unbox(notes.transact([&] {
      unbox(notes.add({1, 2, 3, 4, 5, 6, 7, 8, 9, 10}));
      CAF_CHECK_EQUAL(notes.count(), 10U);
      return notes.add({11});
    }));
    unbox(notes.add({12}));
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_notes"), 13);
  });
}

CAF_TEST(a savepoint in a pipelined transaction undoes only its own statements) {
  on_each_database([](workflow_shop& shop) {
    const note_writer notes{shop};
    unbox(notes.transact([&] {
      unbox(notes.add({1}));
      CAF_CHECK(unbox(store::in_savepoint(*notes.link, [&] {
        return notes.add({2, 0});
      })));
      return notes.add({3});
    }));
    CAF_CHECK_EQUAL(shop.db->count("SELECT sum(n) FROM inbox_notes"), 4);
  });
}

CAF_TEST(Postgres sends deferred writes with the next query) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    const note_writer notes{shop};
    const auto writers = [&shop] {
      return shop.db->count(
        "SELECT count(*) FROM pg_locks WHERE relation = "
        "'inbox_notes'::regclass AND mode = 'RowExclusiveLock'");
    };
    unbox(notes.transact([&] {
      unbox(notes.add({1}));
      CAF_CHECK_EQUAL(writers(), 0);
      CAF_CHECK_EQUAL(notes.count(), 1U);
      CAF_CHECK_EQUAL(writers(), 1);
      return expected<void>{};
    }));
    // A statement that the server has lost is prepared again.
    unbox(notes.link->execute("DEALLOCATE ALL", {}));
    const auto add_next = [&] { return notes.add({2}); };
    CAF_CHECK(refusal(notes.transact(add_next)).is_retryable());
    CAF_CHECK(notes.transact(add_next));
  });
}

CAF_TEST(rows that are inserted together keep their text) {
  on_each_database([](workflow_shop& shop) {
    const note_writer notes{shop};
    const std::vector<value> texts{value{}, "NULL", "", R"( {"a\\", 'b'},)"};
    std::vector<value> rows;
    for (std::size_t n = 0; n < 300; ++n)
      rows.insert(rows.end(),
                  {-1 - static_cast<std::int64_t>(n), texts[n % 4]});
    unbox(store::insert_rows(
      notes.tables, "INSERT INTO {inbox_notes} (n, note)", "it", rows));
    const auto found = unbox(notes.tables.rows(
      "SELECT note FROM {inbox_notes} WHERE n < ? ORDER BY n DESC", {0}));
    CAF_REQUIRE_EQUAL(found.size(), 300U);
    for (std::size_t n = 0; n < found.size(); ++n)
      CAF_REQUIRE(found[n].at(0).as_octets()
                  == texts[n % 4].view().as_octets());
  });
}
