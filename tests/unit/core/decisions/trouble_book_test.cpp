#define CAF_SUITE trouble_book
#include "inbox/test/deliveries.hpp"

#include "inbox/decisions/settle.hpp"
#include "inbox/decisions/trouble_book.hpp"

using namespace inbox;
using role = column_role;

namespace {

const failure no_right{errc::statement, "permission denied for table dead"};

/// A row as a claim finds it.
struct found {
  int id = 1;
  int attempt = 1;
  time_point due{5s};
  std::string payload = "x";
};

struct fixture {
  delivery row(const found& r = {}) const {
    return has_due ? test::deliver(of, {r.id, r.due, r.attempt, r.payload})
                   : test::deliver(bare, {r.id, r.attempt, value{}, r.payload},
                                   time_point{30s});
  }

  /// The row's end is refused once more. @returns how long it waits here.
  duration refuse(event what = event::dead_letter, const found& r = {}) {
    const auto d = row(r);
    auto end = release(d);
    end.what = what;
    return refused(d, end);
  }
  duration refused(const delivery& d, const settlement& end) {
    return book.on_settled(d, end, {0, settled::how::failed, no_right, {}});
  }
  void written(const settlement& end) {
    (void)book.on_settled(row(), end, {0, settled::how::done, {}, {}});
  }

  shared_statements of = test::jobs({{role::id, column_type::integer},
                                     {role::retry_after, column_type::time},
                                     {role::attempt, column_type::integer},
                                     {role::payload, column_type::text}});
  shared_statements bare = test::jobs({{role::id, column_type::integer},
                                       {role::attempt, column_type::integer},
                                       {role::locked_until, column_type::time},
                                       {role::payload, column_type::text}});
  bool has_due = true;
  trouble_book book;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(trouble_book_tests, fixture)

CAF_TEST(a row in no trouble runs) {
  CAF_CHECK(!book.end_again(row()));
  refuse();
  CAF_CHECK(!book.end_again(row({.id = 2})));
}

CAF_TEST(a refused row is sent away and tried again and longer each time) {
  duration before{};
  found r;
  for (int round = 0; round < 5; ++round) {
    CAF_CHECK(refuse(event::dead_letter, r) == duration{1s});
    const auto away = book.end_again(row(r)).value();
    CAF_CHECK(away.what == event::retry_after);
    CAF_CHECK(away.delay > before);
    CAF_CHECK(away.error.find("permission denied") != std::string::npos);
    before = away.delay;
    written(away);
    ++r.attempt;
    r.due += away.delay;
    CAF_CHECK(book.end_again(row(r)).value().what == event::dead_letter);
  }
}

CAF_TEST(one that cannot be sent away waits longer in the process) {
  has_due = false;
  duration before{};
  for (int attempt = 1; attempt <= 5; ++attempt) {
    const auto wait = refuse(event::ack, {.attempt = attempt});
    CAF_CHECK(attempt == 1 || wait >= before);
    before = wait;
    CAF_CHECK(book.end_again(row({.attempt = attempt + 1})).value().what
              == event::ack);
  }
  CAF_CHECK(before > duration{5s});
}

CAF_TEST(another row of the same id runs) {
  const found others[] = {
    {.due = time_point{6s}}, // the first was deleted, this is new
    {.due = time_point{6s}, .payload = "y"},
    {.attempt = 4, .payload = "mended"},   // by hand
    {.attempt = 1, .due = time_point{9s}}, // redriven
  };
  for (const auto& other : others) {
    refuse(event::ack, {.attempt = other.attempt == 1 ? 1 : 3});
    CAF_CHECK(!book.end_again(row(other)));
  }
}

CAF_TEST(a row that nothing tells from another one runs later each time) {
  const auto plain = test::jobs({{role::id, column_type::integer}});
  const auto d = test::deliver(plain, {1});
  auto end = release(d);
  end.what = event::ack;
  for (const auto wait : {1s, 2s, 4s}) {
    CAF_CHECK(refused(d, end) == duration{wait});
    CAF_CHECK(!book.end_again(d));
  }
}

CAF_TEST(F03 a table that refuses every write keeps its rows waiting here) {
  refuse(event::ack);
  const auto away = book.end_again(row()).value();
  CAF_CHECK(away.what == event::retry_after);
  CAF_CHECK(refused(row(), away) > duration{1s});
  CAF_CHECK(book.end_again(row()).value().what == event::ack);
  CAF_CHECK(refuse(event::ack) > duration{3s});
}

CAF_TEST(an end that is written at last is forgotten) {
  refuse();
  written(book.end_again(row()).value());
  written(book.end_again(row({.attempt = 2})).value());
  CAF_CHECK(!book.end_again(row({.attempt = 3})));
}

CAF_TEST(an outcome that has become outdated is forgotten) {
  refuse();
  written(book.end_again(row()).value());
  const auto again = row({.attempt = 2});
  book.on_settled(
    again, book.end_again(again).value(),
    {.went = settled::how::failed, .why = failure{errc::interrupted, "stale"}});
  CAF_CHECK(!book.end_again(row({.attempt = 3})));
}

CAF_TEST(failures are counted until the row ends) {
  const value id{1};
  book.on_failed(id.view());
  book.on_failed(id.view());
  auto end = release(row());
  end.what = event::retry;
  written(end);
  CAF_CHECK_EQUAL(book.failures(id.view()), 2u);
  end.what = event::ack;
  written(end);
  CAF_CHECK_EQUAL(book.failures(id.view()), 0u);
}

CAF_TEST(B11 an end that others were preferred to is written without a run) {
  const failure conflict{errc::conflict, "could not serialize access"};
  auto end = release(row());
  end.what = event::ack;
  const settled undone{0, settled::how::failed, conflict, {}};
  CAF_CHECK(book.on_settled(row(), end, undone) < duration{100ms});
  CAF_CHECK(book.end_again(row()).value().what == event::ack);
  written(end);
  CAF_CHECK(!book.end_again(row({.attempt = 2})));
}

CAF_TEST(a release that fails is no end of the row) {
  for (const auto why : {errc::conflict, errc::constraint}) {
    book.on_settled(row(), release(row()),
                    {0, settled::how::failed, failure{why, "no"}, {}});
    CAF_CHECK(!book.end_again(row({.attempt = 2})));
  }
}

CAF_TEST(B11 a handler whose own writes were undone with it runs again) {
  auto writes = of->of();
  writes.transactional = true;
  of = std::make_shared<const statement_set>(writes);
  auto end = release(row());
  end.what = event::ack;
  book.on_settled(row(), end,
                  {0, settled::how::failed, failure{errc::conflict, "no"}, {}});
  CAF_CHECK(!book.end_again(row()));
}

CAF_TEST(rows refused together come apart) {
  refuse(event::ack, {.id = 1});
  refuse(event::ack, {.id = 2});
  CAF_CHECK(book.end_again(row({.id = 1})).value().delay
            != book.end_again(row({.id = 2})).value().delay);
}

CAF_TEST(of too many rows the oldest is forgotten) {
  book = trouble_book{2};
  for (int id = 1; id <= 3; ++id)
    refuse(event::ack, {.id = id});
  CAF_CHECK(!book.end_again(row({.id = 1})));
  CAF_CHECK(book.end_again(row({.id = 3})).has_value());
}

CAF_TEST_FIXTURE_SCOPE_END()
