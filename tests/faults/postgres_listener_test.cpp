#define CAF_SUITE postgres_listener
#include "proxy_fixture.hpp"

#include "inbox/postgres/listener.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/store/claims/shared_probe.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

namespace {

struct listening : test::proxy_fixture {
  /// A table of that name; nothing creates it.
  inbox::table named(const std::string& name, const std::string& in = {}) {
    table_spec spec;
    spec.schema = in;
    spec.name = name;
    spec.columns = {{"id", column_role::id},
                    {"name", column_role::group},
                    {"payload", column_role::payload}};
    return unbox(inbox::table::make(std::move(spec)));
  }

  /// Listens on a table's channel, over the server's socket.
  std::unique_ptr<listener> hears(const inbox::table& of) {
    const std::string channels[] = {unbox(speaks.channel(of))};
    auto on = std::make_unique<postgres::listener>(where(), session_settings{});
    unbox(on->open(channels));
    return on;
  }

  /// Whether a probe finds something for a claim to take.
  bool probes(connection& on) {
    const store::shared_probe::question one[] = {{}};
    const store::shared_probe probe{speaks, {statements}};
    return !unbox(probe.run(on, one, now())).empty();
  }

  void tell(const inbox::table& of, const std::set<std::string>& groups) {
    unbox(announce(db(), speaks, of, groups));
  }

  postgres::dialect speaks;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(postgres_listener_tests, listening)

CAF_TEST(B39 every legal name is heard as it is written) {
  const std::string names[]{"Jobs",
                            "my-jobs",
                            "select",
                            "a\"b",
                            "gr\xc3\xb6\xc3\x9f"
                            "e",
                            std::string(63, 'x')};
  for (const auto& name : names) {
    CAF_MESSAGE(name);
    const auto of = named(name);
    const auto on = hears(of);
    tell(of, {"emails"});
    const auto come = unbox(on->wait(10s));
    CAF_REQUIRE_EQUAL(come.size(), 1u);
    CAF_CHECK_EQUAL(come[0].channel, name);
    CAF_CHECK_EQUAL(come[0].payload, "emails");
  }
  const auto of = named("Jobs", "app");
  const auto on = hears(of);
  tell(of, {""});
  const auto come = unbox(on->wait(10s));
  CAF_REQUIRE_EQUAL(come.size(), 1u);
  CAF_CHECK_EQUAL(come[0].channel, "app.Jobs");
  CAF_CHECK(come[0].payload.empty());
}

CAF_TEST(B39 a channel of more than 63 bytes is refused) {
  const auto why = refusal(speaks.channel(named(std::string(61, 'x'), "ab")));
  CAF_CHECK_EQUAL(why.code(), errc::identifier_too_long);
  CAF_CHECK_EQUAL(why.table(), "ab." + std::string(61, 'x'));
  CAF_CHECK(speaks.channel(named(std::string(60, 'x'), "ab")).has_value());
}

CAF_TEST(B41 a group too long to announce is announced as any) {
  const auto of = named("jobs");
  const auto on = hears(of);
  for (const std::size_t octets : {7999, 8000, 9000}) {
    tell(of, {std::string(octets, 'g')});
    const auto come = unbox(on->wait(10s));
    CAF_REQUIRE_EQUAL(come.size(), 1u);
    CAF_CHECK_EQUAL(come[0].payload.size(), octets == 7999 ? 7999u : 0u);
  }
}

/// A function of the search path's first schema hides the server's own, and
/// tells which transactions it was called in.
CAF_TEST(B42 several groups are announced in one commit) {
  run("CREATE TABLE told (id bigint, payload text)");
  run("CREATE FUNCTION pg_notify(text, text) RETURNS void LANGUAGE sql AS "
      "'INSERT INTO told VALUES (txid_current(), $2)'");
  run("SET search_path = " + schema() + ", pg_catalog");
  tell(named("jobs"), {"a", "b", "c"});
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM told"), 3);
  CAF_CHECK_EQUAL(count("SELECT count(DISTINCT id) FROM told"), 1);
  std::set<std::string> many;
  for (int i = 0; i < 1000; ++i)
    many.insert(std::to_string(i));
  tell(named("jobs"), many);
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM told WHERE payload = ''"), 1);
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM told"), 4);
}

CAF_TEST(B40 the trigger announces inserts of any kind - once a group) {
  const auto& of = statements->description();
  const auto on = hears(of);
  run(speaks.announcing_trigger(of));
  run("INSERT INTO jobs (name, payload) SELECT CASE n % 2 WHEN 0 THEN 'even' "
      "ELSE 'odd' END, '' FROM generate_series(1, 10000) AS n");
  std::vector<std::string> groups;
  while (groups.size() < 2)
    for (const auto& n : unbox(on->wait(10s)))
      groups.push_back(n.payload);
  std::ranges::sort(groups);
  CAF_CHECK_EQUAL(groups, (std::vector<std::string>{"even", "odd"}));
  CAF_CHECK(unbox(on->wait(100ms)).empty());
  run("INSERT INTO jobs (name, payload) VALUES (repeat('g', 9000), '')");
  CAF_CHECK(unbox(on->wait(10s)).at(0).payload.empty());
}

CAF_TEST(B43 a listener that waits is in no transaction) {
  const auto on = hears(named("jobs"));
  CAF_CHECK_EQUAL(one("SELECT DISTINCT state FROM pg_stat_activity WHERE query "
                      "= 'LISTEN \"jobs\";'"),
                  "idle");
}

CAF_TEST(C-230 a look finds what a claim takes and nothing else) {
  const auto session = connect();
  run("ALTER TABLE jobs ALTER retry_after DROP NOT NULL");
  const auto check = [&](const std::string& change, bool is_due) {
    CAF_MESSAGE(change);
    run("DELETE FROM jobs");
    enqueue(1);
    run("UPDATE jobs SET " + change);
    CAF_CHECK_EQUAL(probes(*session), is_due);
    CAF_CHECK_EQUAL(claim(*session).rows->size(), is_due ? 1u : 0u);
  };
  check("attempt = 1", true);
  check("retry_after = NULL", true);
  check("retry_after = now() + interval '1 hour'", false);
  check("name = 'letters'", false);
  check("locked_until = now() + interval '1 hour'", false);
  check("locked_until = now() - interval '1 hour'", true);
}

CAF_TEST(B37 a server that went silent is noticed) {
  const std::string channels[] = {"jobs"};
  postgres::listener on{proxied(), hasty};
  unbox(on.open(channels));
  CAF_CHECK(unbox(on.probe({}, {})).empty());
  between.arm(test::fault::stall);
  CAF_CHECK_EQUAL(refusal(on.probe({}, {})).code(), errc::timed_out);
}

CAF_TEST(an interrupt ends the wait) {
  const auto on = hears(named("jobs"));
  std::thread other{[&] { on->interrupt(); }};
  CAF_CHECK_EQUAL(refusal(on->wait(1h)).code(), errc::connection_lost);
  other.join();
}

CAF_TEST_FIXTURE_SCOPE_END()
