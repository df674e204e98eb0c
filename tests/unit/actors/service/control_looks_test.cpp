// When a service looks at its control table, under virtual time.
#define CAF_SUITE control_looks
#include "inbox/test/actors.hpp"
#include "inbox/test/control_lines.hpp"
#include "inbox/test/samples.hpp"

#include "inbox/actors/service/control_watch.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// A pool of one session, and a queue that is steered through it.
struct one_session : test::actor_fixture {
  one_session() {
    session_pool_settings s;
    s.database = where;
    s.book = {.size = 1};
    s.make_session = [this](session_place at, std::shared_ptr<connection> on) {
      return spawn_cooperative_session(sys, std::move(at), std::move(on),
                                       wall());
    };
    pool = keep(spawn_session_pool(sys, std::move(s)));
    asks = keep(sys.spawn(
      [](borrower::pointer, std::vector<lent>* to) -> borrower::behavior_type {
        return {[to](const lent& l) { to->push_back(l); },
                [](const not_lent&) {}, [](const trip_done&) {}};
      },
      &loans));
    queue.statements = std::make_shared<const statement_set>(
      test::jobs({column_role::id}));
    queue.counters = std::make_shared<queue_counters>();
    watch = std::make_shared<control_watch>(where, std::vector{queue},
                                            log.sink());
    watch->keep_looking(pool, 500ms);
  }

  ~one_session() override { send(pool, close_pool{}); }

  test::control_lines there;
  shared_database where = std::make_shared<test::lines_database>(there);
  steered_queue queue;
  std::shared_ptr<control_watch> watch;
  session_pool pool;
  borrower asks;
  std::vector<lent> loans;
};

} // namespace

CAF_TEST(a pause is seen although somebody always waits for the session) {
  for (const auto purpose : {loan_purpose::quick_claim, loan_purpose::settle}) {
    one_session f;
    f.there.lines = {{"pause", "jobs", "now by ada"}};
    f.send(f.pool, borrow{1, purpose, f.asks});
    f.advance(500ms);
    f.send(f.pool, borrow{2, purpose, f.asks});
    CAF_CHECK(!f.queue.counters->is_paused());
    f.send(f.pool, end_loan{f.loans.at(0).loan, true});
    CAF_CHECK(f.queue.counters->is_paused());
    CAF_CHECK_EQUAL(f.loans.size(), 2u);
  }
}

CAF_TEST(a lookout takes the looks over and gives them back) {
  one_session f;
  lookout out{f.watch->posts(), [&f] { return f.steady(); }, f.wall()};
  out.keep();
  f.advance(1min);
  CAF_CHECK_EQUAL(f.there.reads, 1); // which was on its way
  out.leave();
  out.leave();
  f.advance(1s);
  CAF_CHECK_EQUAL(f.there.reads, 1 + 3);
}

CAF_TEST(a lookout on a busy pool leaves no pause unseen) {
  one_session f;
  look_out_by(f.pool, f.watch->posts(), f.wall());
  f.advance(1200ms);
  f.there.lines = {{"pause", "jobs", "now by ada"}};
  f.send(f.pool, borrow{1, loan_purpose::settle, f.asks});
  f.advance(1min);
  const auto reads = f.there.reads;
  f.send(f.pool, end_loan{f.loans.at(0).loan, true});
  CAF_CHECK(f.queue.counters->is_paused());
  CAF_CHECK_EQUAL(f.there.reads, reads + 1); // they did not pile up
}
