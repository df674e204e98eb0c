// Control rows and locks belong to the table that a name resolves to.
#define CAF_SUITE conformance_scopes
#include "tenants.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Claims on a connection of its own, and keeps what it gets.
class claimant {
public:
  claimant(tenant& place, const subscription& queue)
    : session_{place}, statements_{unbox(session_.speaks().build(queue))} {}

  std::size_t claim() const {
    trip request;
    request.statements = statements_;
    request.claim = claim_order{.number = 1, .limit = 1};
    return unbox(*session_.on().run(request, host_now()).claim).rows->size();
  }

private:
  operator_beside session_;
  shared_statements statements_;
};

/// A job was postponed or passed over, or else it has run.
bool has_met_limit(const queue_snapshot& queue) {
  return queue.snoozed + queue.acked + queue.empty_claims > 0;
}

} // namespace

CONFORMANCE("O-4", "a pause holds under every spelling of the table") {
  tenant s{where};
  const operator_beside ada{s};
  auto& served = s.serve(s.bare(), ack());
  CAF_CHECK(ada.pause(s.qualified()));
  CAF_CHECK(!ada.pause(s.bare()));
  INBOX_UNTIL(s, s.figures(served).paused == 1);
  CAF_CHECK_EQUAL(s.stored_pauses(), 1);
  CAF_CHECK(ada.resume(s.bare()));
  CAF_CHECK(!ada.resume(s.qualified()));
  INBOX_UNTIL(s, s.figures(served).paused == 0);
  s.db().run(old_pause);
  CAF_CHECK(unbox(paused_since(ada.on(), ada.speaks(), s.qualified()))
            == "then by bob");
}

CAF_TEST(a pause that is stored under another spelling holds until a resume) {
  tenant s{cell::sqlite_lease};
  s.create_control_table();
  s.db().run(
    "INSERT INTO inbox_control VALUES ('pause', 'JOBS emails', 'then')");
  s.migrate();
  auto& served = s.serve(s.bare(), ack());
  CAF_CHECK_EQUAL(s.figures(served).paused, 1U);
  CAF_CHECK(operator_beside{s}.resume(s.bare()));
  CAF_CHECK_EQUAL(s.count("inbox_control"), 0);
}

CONFORMANCE("O-4", "a pause holds one tenant of a shared search path") {
  tenant shared{where};
  tenant a{where};
  tenant b{where};
  for (auto* each : {&a, &b})
    each->search(each->schema() + "," + shared.schema());
  CAF_CHECK(operator_beside{shared}.pause(shared.bare()));
  auto& of_a = a.serve(a.bare(), ack());
  CAF_CHECK_EQUAL(a.figures(of_a).paused, 0U);
  CAF_CHECK(operator_beside{a}.pause(a.bare()));
  INBOX_UNTIL(a, a.figures(of_a).paused == 1);
  CAF_CHECK_EQUAL(b.figures(b.serve(b.bare(), ack())).paused, 0U);
  CAF_CHECK(!operator_beside{b}.resume(b.bare()));
  CAF_CHECK_EQUAL(shared.stored_pauses(), 1);
  CAF_CHECK(operator_beside{shared}.resume(a.qualified()));
  INBOX_UNTIL(a, a.figures(of_a).paused == 0);
}

CONFORMANCE("O-4", "tenants of a shared search path each get their scheduled jobs") {
  tenant shared{where};
  tenant a{where};
  tenant b{where};
  shared.create_control_table();
  shared.db().run(old_schedule);
  for (auto* each : {&a, &b}) {
    each->search(each->schema() + "," + shared.schema());
    each->migrate();
  }
  for (const auto* time : {"07:10", "07:20", "08:10"})
    for (auto* each : {&a, &b, &shared})
      each->run_schedule(time);
  CAF_CHECK_EQUAL(a.count(), 2);
  CAF_CHECK_EQUAL(b.count(), 2);
  CAF_CHECK_EQUAL(shared.count(), 2);
}

CONFORMANCE("O-4", "a limit counts the jobs of every spelling and of no other tenant") {
  door gate;
  tenant s{where};
  tenant other{where};
  const subscription_settings one{.most_at_once = 1, .prefetch = 1};
  s.add();
  s.serve(s.bare(one), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.add();
  if (s.is_mariadb())
    s.other_url = other.address(); // another default database
  auto& second = s.serve(s.qualified(one), ack());
  INBOX_UNTIL(s, has_met_limit(s.figures(second)));
  CAF_CHECK_EQUAL(s.seen.size(), 1U);
  other.add();
  other.serve(other.bare(one), ack());
  INBOX_UNTIL(other, other.count() == 0);
  gate.open();
}

CONFORMANCE("O-4", "a FIFO group has one turn under every spelling") {
  tenant s{where};
  s.add({.id = 2});
  const claimant first{s, s.bare({}, true)};
  CAF_CHECK_EQUAL(first.claim(), 1U);
  s.add({.id = 1, .due_in = -1h}); // late, and before the running job
  CAF_CHECK_EQUAL((claimant{s, s.qualified({}, true)}.claim()), 0U);
}

CONFORMANCE("O-4", "tenants do not wait for each other's FIFO turn") {
  tenant a{where};
  tenant b{where};
  a.add();
  b.add();
  const claimant first{a, a.bare({}, true)};
  CAF_CHECK_EQUAL(first.claim(), 1U);
  CAF_CHECK_EQUAL((claimant{b, b.bare({}, true)}.claim()), 1U);
}

CONFORMANCE("O-6", "a worker that cannot read a pause says so in the log and the doctor") {
  tenant s{where};
  const operator_beside ada{s};
  const worker_login worker{s};
  ada.pause(s.queue());
  worker.log_in();
  const auto complaints = [&s] {
    const auto all = unbox(admin{s.make_pool()}.doctor(s.queue()));
    return std::ranges::count(all, "control", &finding::check);
  };
  auto& served = s.serve(s.queue(), ack());
  CAF_CHECK_EQUAL(s.logged("pause and cancel", log_level::warning), 1U);
  CAF_CHECK_EQUAL(complaints(), 1);
  s.stop(served);
  worker.grant("SELECT", s.name("inbox_control"));
  CAF_CHECK_EQUAL(complaints(), 0);
}

CAF_TEST(a rate limit does not start without its grant) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    tenant s{where};
    s.migrate();
    const worker_login worker{s};
    worker.log_in();
    const auto queue = s.queue({.most_a_minute = 60});
    check_refused(s.refusal_of(queue), errc::schema, {"GRANT", "inbox_rates"});
    worker.grant("SELECT, INSERT, UPDATE, DELETE", s.name("inbox_rates"));
    s.add();
    worker.grant("INSERT", s.name("settlements"));
    auto& served = s.serve(queue, ack());
    INBOX_UNTIL(s, s.seen.size() == 1);
    CAF_CHECK_EQUAL(s.count("inbox_rates"), 1);
    s.stop(served);
  }
}
