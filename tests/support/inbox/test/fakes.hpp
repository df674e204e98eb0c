#pragma once

// Stand-ins for the neighbours of an actor under test that say what the test
// tells them to. Included after a test has named its CAF_SUITE.

#include <utility>

#include "inbox/test/actors.hpp"
#include "inbox/test/recorders.hpp"

namespace inbox::test {

/// A pool that lends nothing until the test says so.
struct fake_pool : pool_log {
  explicit fake_pool(actor_fixture& with)
    : actor{with.keep(spawn_recorder(with.sys, *this))} {}

  /// Takes out the oldest request.
  actors::borrow take() {
    CAF_REQUIRE(!borrows.empty());
    auto b = borrows.front();
    borrows.erase(borrows.begin());
    return b;
  }

  actors::session_pool actor;
};

/// A session that runs its trips when the test says so.
struct fake_session : session_log {
  fake_session(actor_fixture& with, std::shared_ptr<scripted_table> in)
    : actor{with.keep(spawn_recorder(with.sys, *this))},
      with_{with},
      on_{in->database()->connect()} {}

  /// Lends itself in answer to a request.
  void lend(const actors::borrow& to, loan_number loan) {
    with_.send(to.asks, actors::lent{to.ticket, loan, actor});
  }

  /// Runs the oldest trip and tells its sender; a claim's rows come back.
  std::optional<claimed_rows> finish() {
    CAF_REQUIRE(!waiting.empty());
    auto r = waiting.front();
    waiting.erase(waiting.begin());
    actors::trip_done done;
    done.loan = r.loan;
    done.ends = r.request.settlements;
    done.read_back = r.request.read_backs;
    done.claim = r.request.claim;
    done.since = with_.steady();
    done.result = on_->run(r.request, with_.wall()());
    std::optional<claimed_rows> rows;
    if (auto& claim = done.result.claim; claim && *claim) {
      done.claim_asked = (*claim)->asked;
      done.claim_rows = static_cast<std::uint32_t>((*claim)->rows->size());
      rows = **claim;
      if (r.sink)
        claim.reset(); // its rows travel by themselves
    }
    if (rows && before_done)
      before_done(*rows);
    with_.send(r.asks, std::move(done));
    return rows;
  }

  /// For a worker that runs trips itself.
  [[nodiscard]] connection& database() const { return *on_; }

  actors::session actor;
  /// Called with a claim's rows before its sender hears of its end.
  std::function<void(const claimed_rows&)> before_done;

private:
  actor_fixture& with_;
  std::shared_ptr<connection> on_;
};

} // namespace inbox::test
