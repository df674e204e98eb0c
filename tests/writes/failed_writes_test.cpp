// Every write on the caller's connection, with and without a transaction, while
// each of its statements fails in turn.
#define CAF_SUITE failed_writes
#include "faulty_clients.hpp"
#include "writes.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

write_case rows_write(std::string name, const subscription& queue, int count) {
  const auto add = [queue, count](const writer& calls,
                                  const write_input& input) {
    // With unique keys, each row has the same statement.
    std::vector<new_row> rows;
    for (int row = 0; row < count; ++row)
      rows.push_back({.payload = input.text,
                      .unique_key = input.key + "/" + std::to_string(row)});
    return calls.add_rows(queue, rows);
  };
  return {.name = std::move(name), .write = add, .answer = "added"};
}

/// The table's rows, and the writes that only a caller's connection has.
std::vector<write_case> caller_writes(write_shop& shop) {
  auto custom = shop.queue;
  custom.description = unbox(custom.description.with_custom(
    {{.what = event::insert,
      .database = "",
      .texts = {"INSERT INTO inbox_jobs (queue, payload, unique_key) "
                "VALUES (:group, :payload, :unique_key)"}}}));
  const auto remember = [](const writer& calls, const write_input& input) {
    return calls.remember(input.text);
  };
  auto writes = all_writes();
  writes.push_back(rows_write("many", shop.queue, 3));
  writes.push_back(rows_write("custom insert", custom, 1));
  writes.push_back(rows_write("custom insert, many", custom, 3));
  writes.push_back({.name = "remember", .write = remember, .answer = "new"});
  return writes;
}

bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

/// One cell of the table: a write on a client, in a transaction or not.
struct attempt {
  write_shop& shop;
  faulty_client& client;
  const write_case& row;
  bool in_transaction;

  /// @returns whether the fault has happened.
  bool check(statement_fault fault, int passing) const {
    auto input = prepare(shop, row);
    input.text += " é"; // which makes a call change the encoding
    const auto calls = client.begin(in_transaction);
    const auto settings = client.settings();
    client.arm(fault, passing);
    const auto answer = row.write(calls, input);
    const bool has_failed = client.disarm();
    const auto place = row.name + ", statement " + std::to_string(passing)
                       + ": " + answer;
    if (!has_failed && (in_transaction || !needs_transaction()))
      require(answer == row.answer, "it fails without a fault", place);
    if (!has_failed || fault <= statement_fault::interruption)
      check_connection(answer, passing, settings, place);
    else if (in_transaction && answer != row.answer)
      client.commit(); // A careless caller must not store a part.
    else if (in_transaction && !client.commit())
      return true;
    check_rows(answer, input, place);
    return has_failed;
  }

private:
  static void require(bool holds, const char* problem,
                      const std::string& place) {
    if (!holds)
      CAF_MESSAGE(problem << ": " << place);
    CAF_CHECK(holds);
  }

  bool is_many() const {
    return has(row.name, "many") || row.debounces() || row.name == "remember";
  }

  /// Only SQLite runs several writes without one.
  bool needs_transaction() const {
    return !is_sqlite(shop.where)
           && (is_many() || (!row.is_enqueue() && row.answer != "recorded"));
  }

  /// Postgres fails a transaction with any statement outside a savepoint.
  bool may_end_transaction(const std::string& answer, int passing) const {
    if (is_postgres(shop.where))
      return answer != row.answer && (!is_many() || passing == 0);
    return has(answer, "has rolled back the transaction");
  }

  /// Only in a working transaction does a savepoint outlast its statement. The
  /// savepoint remains.
  bool has_transaction() const {
    if (!is_sqlite(shop.where))
      return client.ask("SAVEPOINT probe") && client.ask("ROLLBACK TO probe");
    if (!client.ask("BEGIN"))
      return client.ask("SAVEPOINT probe").has_value();
    return !client.ask("ROLLBACK");
  }

  /// Ends the caller's transaction, after a write of the caller's own.
  void check_connection(const std::string& answer, int passing,
                        const std::string& settings,
                        const std::string& place) const {
    const bool is_open = has_transaction();
    require(!is_open || in_transaction, "a transaction remains", place);
    require(is_open || !in_transaction || may_end_transaction(answer, passing),
            "the transaction has ended", place);
    if (is_open) {
      for (const std::string name : {"inbox_describe", "inbox_enqueue"}) {
        require(!client.ask("RELEASE SAVEPOINT " + name), "a savepoint remains",
                place);
        client.ask("ROLLBACK TO probe");
      }
    }
    const auto own = "own " + shop.next_key();
    client.ask("INSERT INTO seen_messages (message_id) VALUES ('" + own + "')");
    if (in_transaction)
      client.commit();
    if (is_open || !in_transaction)
      require(rows_with(shop, "seen_messages", "message_id", own) == 1,
              "the caller's own write is lost", place);
    require(client.settings() == settings, "the settings differ", place);
  }

  void check_rows(const std::string& answer, const write_input& input,
                  const std::string& place) const {
    const auto copies = stored_copies(shop, input.text)
                        + rows_with(shop, "seen_messages", "message_id",
                                    input.text);
    const int all = !row.is_stored() ? 0 : has(row.name, "many") ? 3 : 1;
    if (answer == row.answer)
      require(copies == all, "it is reported, but not stored", place);
    else if (has(answer, "outcome_unknown"))
      require(copies == all || copies == 0, "a part is stored", place);
    else
      require(copies == 0, "it is refused, but stored", place);
  }
};

/// Keeps the tables small, so that the checks stay fast.
void clear_tables(write_shop& shop) {
  for (const std::string table : {"inbox_jobs", "inbox_steps", "inbox_messages",
                                  "inbox_outbox", "seen_messages"})
    shop.db->run("DELETE FROM " + table);
  shop.keys = 9999;
}

void check_table(write_shop& shop, faulty_client& client, statement_fault fault,
                 bool in_transaction) {
  CAF_MESSAGE((in_transaction ? "in a transaction" : "without a transaction"));
  for (const auto& row : caller_writes(shop)) {
    const attempt cell{.shop = shop,
                       .client = client,
                       .row = row,
                       .in_transaction = in_transaction};
    int passing = 0;
    while (cell.check(fault, passing))
      ++passing;
    // Postgres refuses a signal without a transaction before any statement.
    CAF_CHECK(passing > 0 || (is_postgres(shop.where) && !in_transaction));
    clear_tables(shop);
  }
}

template <class Client>
void check_server(cell where) {
  if (!has_server(where))
    return;
  write_shop shop{where};
  Client client{shop};
  check_table(shop, client, statement_fault::refusal, true);
  check_table(shop, client, statement_fault::refusal, false);
  // Without a transaction, the statement that writes is also the commit.
  check_table(shop, client, statement_fault::lost_request, false);
  check_table(shop, client, statement_fault::lost_reply, false);
}

void check_sqlite(bool uses_c_api) {
  write_shop shop{cell::sqlite_lease};
  faulty_sqlite client{shop, uses_c_api};
  for (const auto fault :
       {statement_fault::refusal, statement_fault::interruption})
    for (const bool in_transaction : {true, false})
      check_table(shop, client, fault, in_transaction);
}

} // namespace

CAF_TEST(a failed write leaves a sqlite3 handle as it was) {
  check_sqlite(true);
}

CAF_TEST(a failed write leaves a SQLiteCpp database as it was) {
  check_sqlite(false);
}

CAF_TEST(a failed write leaves a PGconn as it was) {
  check_server<faulty_libpq>(cell::postgres_lease);
}

CAF_TEST(a failed write leaves a libpqxx connection as it was) {
  check_server<faulty_pqxx>(cell::postgres_lease);
}

CAF_TEST(a failed write leaves a MySQL connection as it was) {
  check_server<faulty_mysql>(cell::mariadb_lease);
}
