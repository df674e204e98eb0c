// Claims and fetches that the service writes itself.
#define CAF_SUITE conformance_custom_claims
#include <SQLiteCpp/SQLiteCpp.h>

#include "inbox/admin.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "recorded.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A stand whose messages lie in a table of their own.
struct letters : stand {
  explicit letters(cell where) : stand{where} {
    db().run("CREATE TABLE " + table() + " (job bigint, body " + types().octets
             + ")");
  }

  std::string table() const { return name("letters"); }

  /// A job and its letter.
  std::int64_t post(const std::string& body, job j = {}) {
    const auto id = add(j);
    db().run("INSERT INTO " + table() + " VALUES (" + std::to_string(id) + ", "
             + db().octets(body) + ")");
    return id;
  }

  /// Reads the message from the letters; the lease need not be given back.
  void fetch(const std::string& condition = "j.id = :id",
             const std::string& more = "") {
    custom.push_back({event::fetch,
                      {},
                      {"SELECT l.body AS payload, j.attempt, j.retry_after, "
                       "j.name, j.id FROM "
                       + name() + " AS j JOIN " + table()
                       + " AS l ON l.job = j.id WHERE " + condition + more}});
  }

  /// Takes the rows with the largest ids first.
  void claim() {
    const auto rows = "SELECT id FROM " + name()
                      + " WHERE name = :group AND (retry_after IS NULL OR "
                        "retry_after <= :now)";
    const std::string limit = " ORDER BY id DESC LIMIT :limit";
    const std::string lock = is_sqlite() ? "" : " FOR UPDATE SKIP LOCKED";
    if (!is_lease())
      return custom.push_back({event::claim, {}, {rows + limit + lock}});
    const auto take
      = "UPDATE " + name()
        + " SET attempt = attempt + 1, locked_until = :locked_until"
          " WHERE id IN ("
        + rows + " AND (locked_until IS NULL OR locked_until <= :now)" + limit
        + lock + ") RETURNING id, attempt";
    custom.push_back(
      {event::claim,
       {},
       {is_postgres()
          ? "WITH taken AS (" + take + ") SELECT * FROM taken ORDER BY id DESC"
          : take}});
  }
};

/// Whether neighbours stand in this order. Of two claims in flight, which a
/// lease on a server has, the later one's rows may arrive first, so that a few
/// need not.
bool is_in_order(const stand& of, const std::vector<std::int64_t>& ids,
                 bool rising) {
  int against = 0;
  for (std::size_t i = 1; i < ids.size(); ++i)
    against += (ids[i] > ids[i - 1]) != rising;
  return against <= (!of.is_sqlite() && of.is_lease() ? 4 : 0);
}

} // namespace

CONFORMANCE("C-241", "rows come in the order of a custom claim, fetched by the library") {
  letters s{where};
  s.claim();
  std::vector<std::int64_t> ids;
  for (int i = 0; i < 20; ++i)
    ids.push_back(s.add({.payload = "p" + std::to_string(i)}));
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 20u);
  CAF_CHECK_EQUAL(s.seen.of(ids[7]).at(0).payload, "p7");
  CAF_CHECK_EQUAL(s.seen.of(ids[7]).at(0).attempt, 1u);
  CAF_CHECK_EQUAL(s.figures(served).undecodable, 0u);
  if (!s.is_sqlite()) // whose RETURNING has no order
    CAF_CHECK(is_in_order(s, s.seen.ids(), false));
}

// MySQL has no statement that writes leases and returns their rows.
CONFORMANCE("C-241", "a custom claim of leases is refused on MySQL") {
  letters s{where};
  s.claim();
  const auto check = [&] {
    check_refused(s.refusal_of(s.queue()), errc::declaration,
                  {"leave the custom claim out"});
  };
  check();
  s.fetch();
  check();
}

CONFORMANCE("C-241", "a custom claim and a custom fetch go together") {
  letters s{where};
  s.claim();
  s.fetch();
  const auto first = s.post("one");
  const auto second = s.post("two");
  s.serve(
    s.queue({.workers = 2, .poll_interval = 50ms}),
    [](const call& c, context&) { return c.attempt < 3 ? retry() : ack(); });
  INBOX_UNTIL(s, s.count() == 0);
  for (const auto id : {first, second}) {
    const auto all = s.seen.of(id);
    CAF_REQUIRE(all.size() == 3u);
    for (std::size_t i = 0; i < all.size(); ++i)
      CAF_CHECK_EQUAL(all[i].attempt, i + 1);
    CAF_CHECK_EQUAL(all[0].payload, id == first ? "one" : "two");
  }
}

CONFORMANCE("C-143", "an id whose row the fetch does not find is dropped") {
  letters s{where};
  s.fetch();
  const auto kept = s.post("hello");
  const auto bare = s.add();
  const auto next = s.post("again");
  auto& served = s.serve(
    s.queue({.poll_interval = 50ms, .on_decode_failure = drop_it}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK_EQUAL(s.seen.of(kept).at(0).payload, "hello");
  CAF_CHECK_EQUAL(s.seen.of(next).at(0).payload, "again");
  CAF_CHECK_EQUAL(s.figures(served).undecodable, 1u);
  CAF_CHECK_EQUAL(s.settlements(bare), 1);
  CAF_CHECK(s.logged("returned no row for the id " + std::to_string(bare))
            >= 1);
}

CONFORMANCE("C-157", "a fetch reads the counted row and the delivery one less") {
  letters s{where};
  s.fetch();
  const auto id = s.post("hello");
  s.serve(
    s.queue({.poll_interval = 50ms, .max_attempts = 2, .dead_letter = "dead"}),
    retry());
  INBOX_UNTIL(s, s.find(id)->group == "dead");
  const auto all = s.seen.of(id);
  CAF_CHECK_EQUAL(all.size(), 2u);
  CAF_CHECK_EQUAL(all[0].attempt, 1u);
  CAF_CHECK_EQUAL(all[1].attempt, 2u);
}

CONFORMANCE("C-143", "a missing row is retried with its attempt counted") {
  letters s{where};
  s.fetch();
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms,
                   .max_attempts = 3,
                   .dead_letter = "dead",
                   .on_decode_failure = retry_it}),
          ack());
  INBOX_UNTIL(s, s.find(id)->group == "dead");
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  CAF_CHECK(!s.find(id)->locked_until);
}

CONFORMANCE("C-241", "a list is bound where the database can") {
  letters s{where};
  s.fetch("j.id = ANY(:ids)", " ORDER BY j.id DESC");
  if (!s.is_postgres())
    return check_refused(s.refusal_of(s.queue()), errc::declaration,
                         {"use :id"});
  std::vector<std::int64_t> ids;
  for (int i = 0; i < 10; ++i)
    ids.push_back(s.post("p" + std::to_string(i)));
  s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 10u);
  CAF_CHECK(is_in_order(s, s.seen.ids(), true));
  CAF_CHECK_EQUAL(s.seen.of(ids[3]).at(0).payload, "p3");
}

CONFORMANCE("C-143", "a fetch that fails leaves no row taken") {
  letters s{where};
  // The division is refused when the row is read, not when it is prepared.
  const char* const trouble
    = s.is_postgres()  ? " AND 1 / (j.attempt - j.attempt) = 1"
      : s.is_mariadb() ? " AND (SELECT 1 UNION SELECT j.id + 1) = 1"
                       : " AND abs(-9223372036854775807 - (j.id > 0)) = 1";
  s.fetch("j.id = :id", trouble);
  const auto id = s.post("hello");
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.figures(served).failed_claims >= 2);
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  CAF_CHECK(!s.find(id)->locked_until);
  CAF_CHECK_EQUAL(s.find(id)->attempt.value(), 1);
}

CONFORMANCE("C-103", "a fetch that lacks a column is refused at start") {
  letters s{where};
  s.custom.push_back(
    {event::fetch, {}, {"SELECT id FROM " + s.name() + " WHERE id = :id"}});
  check_refused(s.refusal_of(s.queue()), errc::schema,
                {"the custom fetch returns no column \"name\""});
}

// -- events as functions ------------------------------------------------------

namespace {

std::string number(const value& id) {
  return id.view().to_display();
}

std::string time_literal(cell where, time_point t) {
  return "'" + (is_postgres(where) ? to_rfc3339(t) : to_sql_text(t)) + "'";
}

/// Claims the newest job, and fails once after it has written the lease.
ids_query claim_newest(stand& s) {
  return [&s, calls = std::make_shared<std::atomic<int>>()](
           lent_client& by, const event_request& claim) {
    const auto id = run_lent(
      s.where(), by,
      "SELECT id FROM " + s.name() + " WHERE name = '"
        + std::string{claim.group} + "'"
        + (s.is_lease() ? " AND (locked_until IS NULL OR locked_until <= "
                            + time_literal(s.where(), claim.now) + ")"
                        : "")
        + " ORDER BY id DESC LIMIT 1"
        + (s.is_sqlite() ? "" : " FOR UPDATE SKIP LOCKED"));
    if (s.is_lease())
      run_lent(s.where(), by,
               "UPDATE " + s.name()
                 + " SET attempt = attempt + 1, locked_until = "
                 + time_literal(s.where(), claim.locked_until)
                 + " WHERE id = " + std::to_string(id));
    if ((*calls)++ == 0)
      throw std::runtime_error{"not yet"};
    return std::vector<value>(id == 0 ? 0 : 1, value{id});
  };
}

/// Makes up each job's payload, and fails the first time.
rows_query fetch_letters(stand& s) {
  return [&s, calls = std::make_shared<std::atomic<int>>()](
           lent_client& by,
           const event_request& fetch) -> expected<shared_rows> {
    if ((*calls)++ == 0)
      return refuse(errc::statement, "no letters yet");
    row_set::builder rows{{"payload", "attempt", "retry_after", "name", "id"}};
    for (const auto& id : fetch.ids) {
      rows.add(value_view::bytes("letter " + number(id)));
      rows.add(value_view::of(run_lent(
        s.where(), by,
        "SELECT attempt FROM " + s.name() + " WHERE id = " + number(id))));
      rows.add(value_view::of(fetch.now));
      rows.add(value_view::text(fetch.group));
      rows.add(id.view());
    }
    return std::move(rows).finish();
  };
}

struct called_job {
  std::int64_t id = 0;
  std::string body;
};

using sqlite_transaction = transaction<sqlite_db>;

expected<std::vector<value>> claim_one(const sqlite_transaction& in,
                                       const event_request& claim) {
  SQLite::Statement take{
    *in,
    "UPDATE jobs SET locked_until = ? WHERE locked_until IS NULL RETURNING id"};
  take.bind(1, to_sql_text(claim.locked_until));
  std::vector<value> ids;
  while (take.executeStep())
    ids.emplace_back(std::int64_t{take.getColumn(0).getInt64()});
  return ids;
}

expected<shared_rows> fetch_one(const sqlite_transaction&,
                                const event_request& fetch) {
  row_set::builder rows{{"id", "payload"}};
  rows.add(fetch.ids.front().view());
  rows.add(value_view::text("fetched"));
  return std::move(rows).finish();
}

expected<bool> never_extend(const sqlite_transaction&, const event_request&) {
  return false;
}

[[maybe_unused]] consteval auto inbox_table(std::type_identity<called_job>) {
  using namespace inbox::role;
  return describe<called_job, "jobs">(
    id<&called_job::id>(generated), payload<&called_job::body, "payload">(),
    locked_until<"locked_until">(generated),
    custom<event::insert, any_db,
           "INSERT INTO jobs (name, payload) VALUES ('typed', :payload)">(),
    custom<event::claim, sqlite_db, claim_one>(),
    custom<event::fetch, sqlite_db, fetch_one>(),
    custom<event::extend, sqlite_db, never_extend>());
}

} // namespace

CONFORMANCE("C-244", "a claim function chooses the rows") {
  for (const bool fetches : {false, true}) {
    stand s{where};
    s.custom = {{event::claim, {}, {}, {}, claim_newest(s)}};
    if (fetches)
      s.custom.push_back({event::fetch, {}, {}, {}, fetch_letters(s)});
    const std::vector ids{s.add(), s.add(), s.add()};
    auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
    INBOX_UNTIL(s, s.figures(served).acked == 3 && s.count() == 0);
    CAF_CHECK_EQUAL(s.seen.ids(),
                    (std::vector<std::int64_t>{ids.rbegin(), ids.rend()}));
    const auto first = s.seen.of(ids.back()).at(0);
    CAF_CHECK_EQUAL(first.attempt, 1u);
    CAF_CHECK_EQUAL(first.payload,
                    fetches ? "letter " + std::to_string(ids.back()) : "x");
    CAF_CHECK(s.logged("not yet") >= 1);
  }
}

CONFORMANCE("C-244", "a fetch function reads the rows of the library's claim") {
  stand s{where};
  s.custom = {{event::fetch, {}, {}, {}, fetch_letters(s)}};
  const std::vector ids{s.add(), s.add(), s.add()};
  s.serve(s.queue({.workers = 2, .poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  for (const auto id : ids) {
    CAF_REQUIRE_EQUAL(s.seen.of(id).size(), 1u);
    CAF_CHECK_EQUAL(s.seen.of(id)[0].payload, "letter " + std::to_string(id));
    CAF_CHECK_EQUAL(s.seen.of(id)[0].attempt, 1u);
  }
  CAF_CHECK(s.logged("no letters yet") >= 1);
}

CONFORMANCE("C-244", "an extend function says whether the lease goes on") {
  door gate;
  noted s{where};
  const bool_query extend = [&s](lent_client& by, const event_request& row) {
    const auto held = " WHERE id = " + number(row.ids.front())
                      + " AND attempt = "
                      + std::to_string(row.held_attempt.value())
                      + " AND locked_until = "
                      + time_literal(s.where(), row.held_until);
    if (run_lent(s.where(), by, "SELECT count(*) FROM " + s.name() + held) == 0)
      return false;
    run_lent(s.where(), by,
             "UPDATE " + s.name() + " SET locked_until = "
               + time_literal(s.where(), row.locked_until) + held);
    run_lent(s.where(), by, s.note("extended"));
    return true;
  };
  s.custom = {{event::extend, {}, {}, {}, extend}};
  const auto stolen = s.add();
  const auto kept = s.add();
  auto& served = s.serve(s.queue({.workers = 2, .lease = 3s}),
                         after(gate, ack()));
  INBOX_UNTIL(s, s.notes().size() >= 2);
  s.take_over(stolen);
  INBOX_UNTIL(s, s.figures(served).lost >= 1);
  gate.open();
  INBOX_UNTIL(s, !s.find(kept));
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK(s.find(stolen).has_value());
}

CONFORMANCE("C-243", "functions lock and unlock keys") {
  noted s{where};
  const auto has = [&s](lent_client& by, const std::string& key) {
    return run_lent(s.where(), by,
                    "SELECT count(*) FROM " + s.name("notes")
                      + " WHERE what = '" + key + "'")
           > 0;
  };
  const bool_query lock = [&s, has](lent_client& by,
                                    const event_request& request) {
    const std::string key{request.key};
    if (has(by, key))
      return false;
    run_lent(s.where(), by, s.note(key));
    return true;
  };
  const bool_query unlock = [&s](lent_client& by,
                                 const event_request& request) {
    run_lent(s.where(), by,
             "DELETE FROM " + s.name("notes") + " WHERE what = '"
               + std::string{request.key} + "'");
    return true;
  };
  s.custom = {{event::lock, {}, {}, {}, lock},
              {event::unlock, {}, {}, {}, unlock}};
  const auto taken = s.add();
  const auto free = s.add();
  s.db().run(s.note(s.key_of(std::to_string(taken))));
  s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, !s.find(free) && s.notes().size() == 1);
  CAF_CHECK(s.seen.of(taken).empty());
  s.db().run("DELETE FROM notes");
  INBOX_UNTIL(s, s.count() == 0 && s.notes().empty());
}

CONFORMANCE("C-307", "an outbox calls its functions") {
  recorded s{where};
  const auto note = [&s](std::string what) -> event_call {
    return [&s, what](lent_client& by, const settlement& record) {
      run_lent(s.where(), by, s.note(what + number(record.id)));
      return expected<void>{};
    };
  };
  const rows_query recover = [](lent_client&, const event_request&) {
    row_set::builder rows{{"id", "payload"}};
    std::int64_t id = 0;
    for (const auto* payload : {"processed", "ack", "drop", "retry"}) {
      rows.add(value_view::of(++id));
      rows.add(value_view::bytes(payload));
    }
    return std::move(rows).finish();
  };
  const rows_query fetch = [](lent_client&, const event_request& request) {
    row_set::builder rows{{"id"}};
    if (number(request.ids.front()) != "1")
      rows.add(request.ids.front().view());
    return std::move(rows).finish();
  };
  s.custom = {{event::recover, {}, {}, {}, recover},
              {event::fetch, {}, {}, {}, fetch},
              {event::ack, {}, {}, note("ack")},
              {event::discard, {}, {}, note("drop")},
              {event::retry, {}, {}, note("retry")}};
  payloads seen;
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox());
  shop.serve(
    "orders",
    [&seen](std::string_view order) {
      seen.add(order);
      return order == "retry"  ? retry_after(1h)
             : order == "drop" ? drop()
                               : ack();
    },
    hourly);
  unbox(shop.start());
  INBOX_UNTIL(s, s.notes() == (texts{"ack2", "drop3", "retry4"}));
  CAF_CHECK(seen.all() == (texts{"ack", "drop", "retry"}));
  const value dropped{s.leave("by an operator")};
  unbox(admin{s.make_pool()}.drop_records(s.queue({}, "orders", "outbox"),
                                          {dropped}));
  CAF_CHECK(std::ranges::count(s.notes(), "drop" + number(dropped)) == 1);
}

CONFORMANCE("C-244", "a described struct has typed functions and an insert") {
  payloads seen;
  stand s{where};
  auto& served = s.make_service();
  served.serve<called_job>("jobs", [&](const called_job& row) {
    seen.add(row.body + " "
             + s.client()->ask("SELECT name FROM jobs").at(0).at(0).value());
  });
  SQLite::Database file{s.file(), SQLite::OPEN_READWRITE, 30'000};
  unbox(sqlite::enqueue(file, called_job{0, "stored"}));
  unbox(served.start());
  INBOX_UNTIL(s, seen.size() == 1 && s.count() == 0);
  CAF_CHECK(seen.all() == texts{"fetched typed"});
}

CONFORMANCE("C-012", "a function of the wrong type is refused") {
  stand s{where};
  check_refused(refusal(s.queue().description.with_custom(
                  {{event::fetch, {}, {}, {}, claim_newest(s)}})),
                errc::invalid_description, {"custom fetch", "rows_query"});
}
