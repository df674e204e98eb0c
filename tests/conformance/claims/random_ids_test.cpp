// With `ordered_by_key`, `created_at` orders the jobs whose ids do not grow.
#define CAF_SUITE conformance_random_ids
#include "inbox/test/conformance.hpp"

#include "inbox/admin.hpp"
#include "ordered_stand.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::ordering;

namespace {

struct events_stand : stand {
  explicit events_stand(cell where)
    : stand{where, {.partition_key = true, .created_at = true}} {}

  [[nodiscard]] subscription events(column_type id_type,
                                    bool has_created_at = true) const {
    return redescribed(
      queue({.poll_interval = 1h, .ordered_by_key = true}),
      [&](table_spec& spec) {
        spec.name = "events";
        spec.columns.front() = {
          .name = "id", .role = column_role::id, .type = id_type};
        std::erase_if(spec.columns, [&](const table_column& column) {
          return !has_created_at && column.role == column_role::created_at;
        });
      });
  }

  /// The table that `ddl` prints, with a random default for the id.
  void create_with_random_ids() {
    auto ddl = unbox(
      unbox(make_pool().to)->speaks().ddl(events(column_type::text)));
    const std::string random = is_postgres()  ? "md5(random()::text)"
                               : is_mariadb() ? "md5(rand())"
                                              : "hex(randomblob(16))";
    db().run(ddl.insert(ddl.find(" PRIMARY KEY"), " DEFAULT (" + random + ")"));
  }

  /// Runs all jobs. A configuration file does not say which type the id has.
  std::string payloads_in_order() {
    serve(events(column_type::unknown), ack());
    INBOX_UNTIL(*this, count("events") == 0);
    std::string order;
    for (const auto& job : seen.all())
      order += job.payload;
    return order;
  }
};

const std::string letters = "abcdefghijklmnopqrstuvwxyz";

} // namespace

CONFORMANCE("K-5", "jobs with random ids run in the order of created_at") {
  events_stand s{where};
  s.create(s.events(column_type::text));
  auto created = host_now() - 1h;
  for (const std::string id : {"m", "z", "a"})
    s.db().run("INSERT INTO events (id, name, customer, created_at, payload) "
               "VALUES ('"
               + id + "', 'emails', 'k', " + s.db().instant(created += 1s)
               + ", " + s.db().octets(id) + ")");
  CAF_CHECK(missing_key_indexes(s, s.events(column_type::unknown)).empty());
  CAF_CHECK_EQUAL(s.payloads_in_order(), "mza");
  s.serve(s.events(column_type::unknown, false), ack());
  INBOX_UNTIL(s, s.logged("give it the role created_at") == 1);
}

CONFORMANCE("K-5", "jobs with random ids from one enqueue keep their order") {
  events_stand s{where};
  s.create_with_random_ids();
  std::vector<new_row> jobs;
  for (const char letter : letters)
    jobs.push_back({.payload = {letter}, .partition_key = "k"});
  const auto queue = s.events(column_type::unknown);
  unbox(admin{s.make_pool()}.enqueue(queue, rows_of(queue, jobs, host_now())));
  CAF_CHECK_EQUAL(s.payloads_in_order(), letters);
}

CONFORMANCE("K-5", "INSERTs with random ids in a transaction keep their order") {
  events_stand s{where};
  s.create_with_random_ids();
  s.db().run("BEGIN");
  for (const char letter : letters) {
    s.db().run("INSERT INTO events (name, customer, payload) VALUES "
               "('emails', 'k', "
               + s.db().octets({letter}) + ")");
    // The defaults of SQLite count milliseconds.
    for (const auto next = host_now() + 2ms; host_now() < next;)
      std::this_thread::yield();
  }
  s.db().run("COMMIT");
  CAF_CHECK_EQUAL(s.payloads_in_order(), letters);
}
