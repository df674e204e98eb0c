// A workflow that waits for an approval, and a test that needs no waiting.
#include <iostream>
#include <stdexcept>

#include "inbox/sqlite/jobs.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/testing/test_service.hpp"
#include "inbox/workflow.hpp"

using namespace std::chrono_literals;

namespace {

void check(bool holds) {
  if (!holds)
    throw std::runtime_error{"the test has failed"};
}

std::string pay_out(int cents, const std::string& key) {
  std::clog << "paid " << cents << " cents with the key " << key << '\n';
  return "transfer-1";
}

// [workflow]
struct expense { int cents = 0; NLOHMANN_DEFINE_TYPE_INTRUSIVE(expense, cents) };
const inbox::job_queue<expense> expenses{"expenses"};

inbox::workflow<std::string> reimburse(expense claim, inbox::steps& s) {
  const auto approver = co_await s.signal<std::string>("approved", 72h);
  if (!approver)
    co_return "expired";
  co_await s.sleep("objection period", 24h);
  const auto transfer = co_await s.step("pay", [&] {
    return pay_out(claim.cents, s.idempotency_key());
  });
  co_return transfer + ", approved by " + *approver;
}
// [workflow]

// [test of a workflow]
void an_approved_expense_is_paid_a_day_later() {
  inbox::testing::temporary_sqlite database;
  inbox::or_exit(inbox::migrate(database.pool()));
  inbox::testing::test_service service{database.pool()};
  service->serve(expenses, reimburse);
  service.start();
  const auto id = inbox::or_exit(expenses.enqueue(*service, {.cents = 1200}));
  service.run_until_idle();
  service.signal("expenses", id, "approved", R"("ada")");
  check(service.calls("expenses").back().answer->result().empty());
  service.advance(24h);
  check(service.calls("expenses").back().answer->result()
        == "transfer-1, approved by ada");
}
// [test of a workflow]

void an_expense_expires_without_a_committed_approval() {
  inbox::testing::temporary_sqlite database;
  inbox::or_exit(inbox::migrate(database.pool()));
  inbox::testing::test_service service{database.pool()};
  service->serve(expenses, reimburse);
  service.start();
  const auto id = inbox::or_exit(expenses.enqueue(*service, {.cents = 1200}));
  service.run_until_idle();
  SQLite::Database db{database.path(), SQLite::OPEN_READWRITE, 5000};
  {
    // [signal]
    SQLite::Transaction transaction{db}; // the signal commits with it, or not
    const auto sent = inbox::send_signal(db, expenses, id, "approved", "ada");
    // [signal]
    check(sent == inbox::signal_result::delivered);
  }
  service.advance(72h);
  check(service.calls("expenses").back().answer->result() == "expired");
}

} // namespace

int main() {
  an_approved_expense_is_paid_a_day_later();
  an_expense_expires_without_a_committed_approval();
}
