// How idle queues find new jobs with default settings.
#define CAF_SUITE conformance_new_work
#include "inbox/test/conformance.hpp"

#include <format>
#include <future>

#include "inbox/admin/admin.hpp"
#include "inbox/statements/added_signal.hpp"
#include "inbox/store/claims/shared_probe.hpp"
#include "inbox/store/lock_waits.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using positions = std::vector<std::size_t>;

/// A probe of the queues "emails" and "letters", on a connection of its own.
class two_queues {
public:
  explicit two_queues(const stand& place)
    : source_{unbox(place.make_pool().to)}, link_{source_->connect()} {
    unbox(link_->open());
    std::vector<shared_statements> queues;
    for (const auto* name : {"emails", "letters"})
      queues.push_back(unbox(source_->speaks().build(place.queue({}, name))));
    probe_.emplace(source_->speaks(), std::move(queues));
  }

  [[nodiscard]] expected<positions> run(const positions& queues = {0, 1}) {
    std::vector<store::shared_probe::question> asked;
    for (const auto at : queues)
      asked.push_back({.queue = at});
    return probe_->run(*link_, asked, host_now());
  }

private:
  shared_database source_;
  std::unique_ptr<connection> link_;
  std::optional<store::shared_probe> probe_;
};

std::int64_t connections(stand& place, const std::string& condition = "true") {
  return place.db().count(
    "SELECT count(*) FROM pg_stat_activity WHERE application_name = '"
    + place.place_name() + "' AND " + condition);
}

expected<std::vector<row_id>> enqueue(const pool& source,
                                      const subscription& queue) {
  const std::array<new_row, 1> job{};
  return admin{source}.enqueue(queue, rows_of(queue, job, host_now()));
}

std::unique_ptr<listener> listen_to_jobs(const stand& place) {
  auto ear = unbox(place.make_pool().to)->listen();
  const std::array channels{place.place_name() + ".jobs"};
  unbox(ear->open(channels));
  return ear;
}

/// Makes the next services log in as a user whose connections are limited.
void limit_connections(stand& place, int limit) {
  const auto& user = place.place_name();
  if (!place.other_url) {
    place.db().run("DROP ROLE IF EXISTS " + user);
    place.db().run("CREATE ROLE " + user + " LOGIN PASSWORD 'limited'");
    for (const auto* what :
         {"SCHEMA", "ALL TABLES IN SCHEMA", "ALL SEQUENCES IN SCHEMA"})
      place.db().run(std::format("GRANT ALL ON {0} {1} TO {1}", what, user));
    place.other_url = place.over_tcp(0, user + ":limited");
  }
  place.db().run("ALTER ROLE " + user + " CONNECTION LIMIT "
                 + std::to_string(limit));
}

/// No statement can hold NOTIFY's lock, and all tests share it. A lock on the
/// table `turn` stands in for it.
void create_turn(stand& place) {
  place.session_options = {"search_path=" + place.place_name() + ",pg_catalog"};
  place.db().run("CREATE TABLE turn (n int)");
  place.db().run("CREATE FUNCTION take_turn() RETURNS void LANGUAGE plpgsql AS "
                 "$$ BEGIN LOCK TABLE turn IN SHARE MODE; END $$");
}

std::unique_ptr<raw_database> hold_turn(const stand& place) {
  auto holder = place.client();
  holder->run("BEGIN; LOCK TABLE turn");
  return holder;
}

/// Whether a statement has waited for longer than the short lock limits allow.
bool waits_its_turn(stand& place) {
  return connections(place, "wait_event_type = 'Lock' AND query_start < "
                            "clock_timestamp() - interval '200 ms'")
         > 0;
}

} // namespace

CONFORMANCE("W-1", "one probe tells which queues have a job to claim") {
  stand s{where};
  two_queues probe{s};
  CAF_CHECK(unbox(probe.run()).empty());
  s.add({.due_in = 1h});
  s.add({.group = "others"});
  if (s.is_lease())
    s.add({.leased_for = 1h});
  CAF_CHECK(unbox(probe.run()).empty());
  s.add({.group = "letters"});
  CAF_CHECK(unbox(probe.run()) == positions{1});
  s.add();
  CAF_CHECK(unbox(probe.run()) == (positions{0, 1}));
  CAF_CHECK(unbox(probe.run({0})) == positions{0});
}

CONFORMANCE("W-1", "a probe does not get the result of one for other queues") {
  stand s{where};
  two_queues probe{s};
  s.add({.group = "letters"});
  CAF_CHECK(unbox(probe.run({0})).empty());
  CAF_CHECK(unbox(probe.run({0, 1})) == positions{1});
}

CONFORMANCE("W-1", "a probe finds a job that becomes due without a write") {
  stand s{where};
  two_queues probe{s};
  s.add({.due_in = 300ms});
  INBOX_UNTIL(s, unbox(probe.run()) == positions{0});
}

CONFORMANCE("W-1", "plain inserts wait for no poll, and idle queues do not claim") {
  stand s{where};
  auto& served = s.make_service();
  for (const auto* name : {"letters", "emails"})
    served.serve(s.queue({}, name), s.seen.answering(ack()));
  unbox(served.start());
  // With a poll for each job, this would take twice the time that it may.
  int added = 0;
  const auto is_through = [&] {
    if (s.count() > 0)
      return false;
    s.add();
    return ++added > 60;
  };
  INBOX_UNTIL(s, is_through());
  CAF_CHECK_LESS(s.figures(served, 0).claims, 15U);
}

CONFORMANCE("W-1", "a job that this process writes is expected by its services") {
  stand s{where};
  std::vector<added_rows> heard;
  auto listening = expected_jobs().listen(
    [&](const added_rows& rows) { heard.push_back(rows); });
  const auto added = enqueue(s.make_pool(), s.queue());
  listening = nullptr;
  unbox(added);
  CAF_REQUIRE_EQUAL(heard.size(), 1U);
  CAF_CHECK(heard[0].to == s.queue().description.name());
  CAF_CHECK(heard[0].groups == std::set<std::string>{"emails"});
}

CONFORMANCE("W-2", "a probe does not wait for a locked table") {
  stand s{where};
  s.how_connected = waits_for_ever;
  two_queues probe{s};
  for (int round = 0; round < 2; ++round) { // unprepared, and prepared
    s.db().run("BEGIN; LOCK TABLE jobs");
    CAF_CHECK_EQUAL(refusal(probe.run()).code(), errc::busy);
    s.db().run("ROLLBACK");
    CAF_CHECK(unbox(probe.run()).empty());
  }
}

CONFORMANCE("W-2", "a service listens on a connection of its pool") {
  stand s{where};
  s.sessions = s.is_lease() ? 4 : 12;
  s.add_many(500);
  auto& served = s.serve(s.queue({.workers = 8}), ack());
  INBOX_UNTIL(s, served.snapshot().listener_connected);
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_LESS(served.snapshot().sessions_open, s.sessions);
  CAF_CHECK_EQUAL(s.logged("listening"), 0U);
}

CONFORMANCE("W-2", "nobody listens without a spare connection or with a poll that is set") {
  stand s{where};
  const auto check = [&](const subscription_settings& settings) {
    auto& served = s.serve(s.queue(settings), ack());
    s.trickle({});
    CAF_CHECK(!served.snapshot().listener_connected);
    CAF_CHECK_EQUAL(connections(s, "query LIKE 'LISTEN%'"), 0);
    s.stop(served);
  };
  check({.poll_interval = 50ms});
  check({.poll_interval = 1s});
  s.sessions = 3;
  check({});
}

CONFORMANCE("W-2", "the library notifies after its commits, except for its own queues") {
  stand s{where};
  const auto ear = listen_to_jobs(s);
  auto& served = s.serve(s.queue(), ack());
  unbox(served.enqueue("emails", new_row{}));
  unbox(served.enqueue("emails", new_row{.group = "letters"}));
  CAF_CHECK_EQUAL(unbox(ear->wait(10s)).at(0).payload, "letters");
  auto silent = s.make_pool();
  silent.listen_notify = false;
  unbox(enqueue(silent, s.queue({}, "silent")));
  unbox(enqueue(s.make_pool(), s.queue({}, "parcels")));
  CAF_CHECK_EQUAL(unbox(ear->wait(10s)).at(0).payload, "parcels");
}

CONFORMANCE("W-2", "a refused notification fails no enqueue, and is not repeated") {
  stand s{where};
  s.session_options = {"search_path=" + s.place_name() + ",pg_catalog"};
  s.db().run("CREATE SEQUENCE calls");
  s.db().run("CREATE FUNCTION pg_notify(text, text) RETURNS void LANGUAGE "
             "plpgsql AS $$ BEGIN PERFORM nextval('calls'); "
             "RAISE EXCEPTION 'not allowed'; END $$");
  for (int job = 0; job < 3; ++job)
    unbox(enqueue(s.make_pool(), s.queue()));
  CAF_CHECK_EQUAL(s.count(), 3);
  CAF_CHECK_EQUAL(s.db().count("SELECT nextval('calls')"), 2);
}

CONFORMANCE("W-2", "the listener gives up a connection that claims need") {
  stand s{where};
  limit_connections(s, 8);
  auto& served = s.serve(s.queue(), ack());
  INBOX_UNTIL(s, served.snapshot().listener_connected);
  limit_connections(s, 2);
  s.db().run("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity "
             "WHERE query NOT LIKE 'LISTEN%' AND usename = '"
             + s.place_name() + "'");
  s.add();
  INBOX_UNTIL(s, s.count() == 0 && !served.snapshot().listener_connected);
  limit_connections(s, 8);
  INBOX_UNTIL(s, served.snapshot().listener_connected);
}

CONFORMANCE("W-2", "an enqueue does not wait for the lock of its notification") {
  stand s{where};
  s.how_connected = waits_for_ever;
  create_turn(s);
  s.db().run("CREATE FUNCTION pg_notify(text, text) RETURNS void LANGUAGE sql "
             "AS 'SELECT take_turn(); SELECT pg_catalog.pg_notify($1, $2)'");
  const auto ear = listen_to_jobs(s);
  const auto by_default = s.make_pool();
  auto& served = s.listen();
  auto added = std::future<bool>{};
  const auto holder = hold_turn(s);
  added = std::async([&, queue = s.queue({}, "letters")] {
    return enqueue(by_default, queue) && served.enqueue("emails", new_row{});
  });
  CAF_CHECK(added.wait_for(10s) == std::future_status::ready);
  holder->run("ROLLBACK");
  CAF_CHECK(added.get());
  // With listen_notify, the notification is sent later.
  CAF_CHECK_EQUAL(unbox(ear->wait(10s)).at(0).payload, "emails");
}

CONFORMANCE("W-2", "a short lock limit does not starve a commit") {
  stand s{where};
  create_turn(s);
  // Like NOTIFY, such a cursor runs in the commit, after deferred triggers.
  s.db().run("CREATE FUNCTION at_commit(int) RETURNS void LANGUAGE plpgsql AS "
             "$$ BEGIN EXECUTE format('DECLARE c%s CURSOR WITH HOLD FOR SELECT "
             "take_turn()', txid_current()); END $$");
  s.db().run("CREATE TABLE parent (id int PRIMARY KEY); CREATE TABLE child (id "
             "int REFERENCES parent DEFERRABLE INITIALLY DEFERRED); "
             "INSERT INTO parent VALUES (1)");
  enum class way : std::uint8_t { alone, in_transaction, pipelined };
  for (const auto how : {way::alone, way::in_transaction, way::pipelined}) {
    const auto source = unbox(s.make_pool().to);
    const auto link = source->connect();
    unbox(link->open());
    const store::lock_wait_limit limit{*link, store::brief_lock_wait};
    const auto commit = [&](std::string_view text) -> expected<void> {
      const std::array one{value{std::int64_t{1}}};
      const auto write = [&] { return link->execute_pipelined(text, one); };
      if (how == way::alone)
        return write();
      return how == way::pipelined ? store::transact_pipelined(*link, write)
                                   : store::transact(*link, write);
    };
    const auto notify = [&] { return commit("SELECT at_commit($1)"); };
    unbox(notify());
    auto second = std::future<expected<void>>{};
    const auto holder = hold_turn(s);
    CAF_CHECK_EQUAL(refusal(notify()).code(), errc::busy);
    second = std::async(notify);
    INBOX_UNTIL(s, waits_its_turn(s)
                     || second.wait_for(0s) == std::future_status::ready);
    holder->run("ROLLBACK");
    CAF_CHECK(second.get().has_value());
    // A deferred constraint still gives up on a locked row.
    holder->run("BEGIN; SELECT 1 FROM parent FOR UPDATE");
    auto third = std::async(commit, "INSERT INTO child VALUES ($1)");
    CAF_CHECK(third.wait_for(10s) == std::future_status::ready);
    holder->run("ROLLBACK");
    CAF_CHECK_EQUAL(refusal(third.get()).code(), errc::busy);
    unbox(notify());
  }
}
