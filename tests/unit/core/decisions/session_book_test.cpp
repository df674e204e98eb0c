#define CAF_SUITE session_book
#include "inbox/test/unit.hpp"

#include <set>

#include "session_book_steps.hpp"

using namespace inbox;
using namespace inbox::test;
using kind = session_book::step::kind;
using purpose = loan_purpose;

CAF_TEST(a session is opened when it is needed and lent) {
  session_book book{{.size = 4}};
  CAF_CHECK(book.next(start).empty());
  const auto loan = book.ask(purpose::settle);
  const auto opens = book.next(start);
  CAF_REQUIRE_EQUAL(opens.size(), 1u);
  CAF_CHECK(opens[0].what == kind::open);
  CAF_CHECK(book.next(start).empty());
  CAF_CHECK_EQUAL(book.busy(), 1u);
  book.on_opened(opens[0].slot);
  const auto lent = book.next(start);
  CAF_REQUIRE_EQUAL(lent.size(), 1u);
  CAF_CHECK_EQUAL(lent[0].loan, loan);
  book.end_loan(loan, true, start, 0);
  CAF_CHECK_EQUAL(book.busy(), 0u);
}

CAF_TEST(B65 sessions that ended while they were free are not lent) {
  session_book book{{.size = 3}};
  ask(book, 3);
  for (const auto& s : serve(book))
    book.end_loan(s.loan, true, start, 0);
  std::set<std::uint32_t> dropped;
  book.ask(purpose::settle);
  const auto loan = book.ask(purpose::settle);
  for (const auto& s :
       book.next(start, [](std::uint32_t slot) { return slot != 1; })) {
    CAF_CHECK(s.what != kind::lend || s.slot == 1);
    if (s.what == kind::drop)
      dropped.insert(s.slot);
    if (s.what == kind::open) { // at once: nobody failed
      CAF_CHECK_EQUAL(dropped.count(s.slot), 1u);
      book.on_opened(s.slot);
    }
  }
  CAF_CHECK_EQUAL(dropped.size(), 2u);
  const auto lent = book.next(start, [](std::uint32_t) { return false; });
  CAF_REQUIRE_EQUAL(lent.size(), 1u);
  CAF_CHECK_EQUAL(lent[0].loan, loan);
}

CAF_TEST(repeated writes share one connection and come after extensions) {
  session_book book{{.size = 3}};
  const auto retries = ask(book, 5, purpose::retry);
  CAF_CHECK_EQUAL(serve(book).size(), 1u);
  CAF_CHECK_EQUAL(book.busy(), 1u);
  CAF_MESSAGE("however long they have waited");
  for (int round = 0; round < 10; ++round) {
    const auto loan = book.ask(purpose::settle);
    const auto lent = serve(book);
    CAF_REQUIRE_EQUAL(lent.size(), 1u);
    CAF_CHECK_EQUAL(lent[0].loan, loan);
    book.end_loan(loan, true, start, 0);
  }
  book.end_loan(retries[0], true, start, 0);
  const auto extension = book.ask(purpose::extend);
  const auto lent = serve(book);
  CAF_REQUIRE_EQUAL(lent.size(), 2u);
  CAF_CHECK_EQUAL(lent[0].loan, extension);
  CAF_CHECK_EQUAL(lent[1].loan, retries[1]);
}

CAF_TEST(a spare session is one that is free or none) {
  session_book book{{.size = 2}};
  const auto none = book.ask(purpose::spare);
  CAF_CHECK(book.next(start).empty()); // nothing is opened for it
  CAF_CHECK(book.take_refused() == std::vector{none});
  const auto loan = book.ask(purpose::settle);
  CAF_REQUIRE_EQUAL(serve(book).size(), 1u);
  book.end_loan(loan, true, start, 0);
  const auto some = book.ask(purpose::spare);
  const auto lent = book.next(start);
  CAF_REQUIRE_EQUAL(lent.size(), 1u);
  CAF_CHECK_EQUAL(lent[0].loan, some);
  CAF_CHECK(book.take_refused().empty());
}

CAF_TEST(loans go out by purpose and then by age) {
  session_book book{{.size = 3}};
  auto lent = ask(book, 3, purpose::extend);
  const auto end_loans = [&] {
    for (const auto loan : lent)
      book.end_loan(loan, true, start, 0);
    lent.clear();
    for (const auto& s : serve(book))
      lent.push_back(s.loan);
  };
  CAF_REQUIRE_EQUAL(serve(book).size(), 3u);
  const auto extend = book.ask(purpose::extend);
  const auto settle_1 = book.ask(purpose::settle);
  const auto settle_2 = book.ask(purpose::settle);
  end_loans();
  CAF_CHECK(lent == (std::vector{settle_1, settle_2, extend}));
  const auto other = book.ask(purpose::other);
  const auto claim = book.ask(purpose::claim);
  const auto last_extend = book.ask(purpose::extend);
  end_loans();
  CAF_CHECK(lent == (std::vector{last_extend, claim, other}));
}

CAF_TEST(no request waits for ever in a busy pool) {
  for (const bool one_writer : {false, true})
    for (const auto busy :
         {purpose::settle, purpose::quick_claim, purpose::other})
      for (const auto late : {purpose::claim, purpose::hold, purpose::other}) {
        session_book book{{.size = 3, .one_writer = one_writer}};
        ask(book, 6, busy);
        auto lent = serve(book);
        const auto waiting = book.ask(late);
        for (int round = 0; round < 10; ++round) {
          book.end_loan(lent.front().loan, true, start, 0);
          lent.erase(lent.begin());
          book.ask(busy);
          std::ranges::copy(serve(book), std::back_inserter(lent));
        }
        CAF_CHECK(!book.withdraw(waiting));
      }
}

CAF_TEST(the only writer serves all writes of held jobs in their order) {
  for (const auto late : {purpose::extend, purpose::retry}) {
    session_book book{{.size = 3, .one_writer = true}};
    book.ask(purpose::settle);
    const auto first = serve(book).at(0).loan;
    const auto waiting = book.ask(late);
    book.ask(purpose::settle);
    book.end_loan(first, true, start, 0);
    CAF_CHECK_EQUAL(serve(book).at(0).loan, waiting);
  }
}

CAF_TEST(the last connection stays free beside a blocked settlement) {
  session_book book{{.size = 2}};
  book.ask(purpose::settle);
  serve(book);
  const auto step = book.ask(purpose::hold);
  for (int round = 0; round < 10; ++round) {
    const auto extension = book.ask(purpose::extend);
    CAF_REQUIRE_EQUAL(serve(book).at(0).loan, extension);
    book.end_loan(extension, true, start, 0);
    CAF_REQUIRE(serve(book).empty());
  }
  CAF_CHECK(book.withdraw(step));
}

CAF_TEST(a backlog of other work takes one loan in four from extensions) {
  session_book book{{.size = 1}};
  const auto last_other = ask(book, 100, purpose::other).back();
  ask(book, 100, purpose::extend);
  std::string order;
  for (int round = 0; round < 8; ++round) {
    const auto loan = serve(book).at(0).loan;
    order += loan <= last_other ? 'o' : 'e';
    book.end_loan(loan, true, start, 0);
  }
  CAF_CHECK_EQUAL(order, "eeeoeeeo");
}

CAF_TEST(B69 the last free session is never lent for a claim) {
  session_book book{{.size = 3}};
  ask(book, 3, purpose::claim);
  CAF_CHECK_EQUAL(serve(book).size(), 2u);
  book.ask(purpose::settle);
  CAF_CHECK_EQUAL(serve(book).size(), 1u);
}

CAF_TEST(claims use the only connection while the server refuses a second) {
  session_book book{{.size = 8}};
  const auto claim = book.ask(purpose::claim);
  const auto opens = book.next(start);
  CAF_REQUIRE_EQUAL(opens.size(), 2U);
  book.on_opened(opens[0].slot);
  CAF_CHECK(book.next(start).empty());
  book.on_lost(opens[1].slot, start, 0);
  const auto lent = book.next(start);
  CAF_REQUIRE_EQUAL(lent.size(), 1U);
  CAF_CHECK_EQUAL(lent[0].loan, claim);
  book.end_loan(claim, true, start, 0);
  // After the backoff, the pool tries for a second connection again.
  book.ask(purpose::claim);
  const auto later = book.next(start + 1min);
  CAF_REQUIRE_EQUAL(later.size(), 1U);
  CAF_CHECK(later[0].what == kind::open);
}

CAF_TEST(one writer takes everything but other work) {
  session_book book{{.size = 3, .one_writer = true}};
  const auto claim = book.ask(purpose::claim);
  book.ask(purpose::settle);
  book.ask(purpose::other);
  const auto lent = serve(book);
  CAF_REQUIRE_EQUAL(lent.size(), 2u);
  CAF_CHECK_EQUAL(lent[0].slot + lent[1].slot, 1u);
  CAF_CHECK(book.take_refused().empty());
  CAF_CHECK(serve(book).empty());
  CAF_CHECK(book.withdraw(claim));
}

CAF_TEST(a request can be withdrawn until it is lent) {
  session_book book{{.size = 2}};
  const auto gone = book.ask(purpose::settle);
  CAF_CHECK(book.withdraw(gone));
  CAF_CHECK(book.next(start).empty());
  const auto lent = book.ask(purpose::settle);
  serve(book);
  CAF_CHECK(!book.withdraw(lent));
}

CAF_TEST(a single session does everything even where one writes) {
  for (const auto size : {0u, 1u}) {
    session_book book{{.size = size, .one_writer = true}};
    for (const auto p : {purpose::other, purpose::settle}) {
      const auto loan = book.ask(p);
      CAF_REQUIRE_EQUAL(serve(book).size(), 1u);
      book.end_loan(loan, true, start, 0.5);
    }
  }
}

CAF_TEST(where one session writes the others hold rows and one stays free) {
  session_book book{{.size = 4, .one_writer = true}};
  ask(book, 3, purpose::hold);
  const auto held = serve(book);
  CAF_CHECK_EQUAL(held.size(), 2u);
  for (const auto& s : held)
    CAF_CHECK(s.slot != 0);
  book.ask(purpose::other); // a handler's own query finds the last one
  CAF_CHECK_EQUAL(serve(book).size(), 1u);
  book.ask(purpose::settle);
  const auto writes = serve(book);
  CAF_REQUIRE_EQUAL(writes.size(), 1u);
  CAF_CHECK_EQUAL(writes[0].slot, 0u);
}
