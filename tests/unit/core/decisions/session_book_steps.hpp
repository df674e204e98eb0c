#pragma once

// What the tests of `session_book` do over and over.

#include <vector>

#include "inbox/decisions/session_book.hpp"
#include "start_instant.hpp"

namespace inbox::test {

using std::chrono::steady_clock;

/// So many ask for a session.
inline std::vector<loan_number> ask(session_book& book, int times,
                                    loan_purpose p = loan_purpose::settle) {
  std::vector<loan_number> loans;
  for (int i = 0; i < times; ++i)
    loans.push_back(book.ask(p));
  return loans;
}

/// Takes steps until there are none; every opening succeeds.
inline std::vector<session_book::step>
serve(session_book& book, steady_clock::time_point now = start) {
  std::vector<session_book::step> lent;
  for (auto steps = book.next(now); !steps.empty(); steps = book.next(now))
    for (const auto& s : steps)
      if (s.what == session_book::step::kind::open)
        book.on_opened(s.slot);
      else
        lent.push_back(s);
  return lent;
}

} // namespace inbox::test
