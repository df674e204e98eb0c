// Claims of the standard tables begin at marks. These tests put jobs behind
// them.
#define CAF_SUITE conformance_marks
#include "observed_database.hpp"
#include "ordered_stand.hpp"

#include "inbox/actors/queue/claim_surveyor.hpp"
#include "inbox/migrate.hpp"
#include "inbox/statements/claim_start.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/table/outbox_tables.hpp"

#include <format>

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::ordering;

namespace {

using part = claim_start::part;

/// Serves the queue "q" of a standard table, and keeps it busy while a test
/// waits, so that its marks stay in use.
class busy_queue {
public:
  busy_queue(stand& place, bool is_ordered, bool is_outbox = false)
    : place_{place},
      table_{is_outbox ? "inbox_outbox" : "inbox_jobs"},
      group_{is_outbox ? "name" : "queue"},
      queue_{create(place, is_ordered, is_outbox)} {}

  /// Its handler uses this object.
  ~busy_queue() { stop(); }
  busy_queue(const busy_queue&) = delete;
  busy_queue& operator=(const busy_queue&) = delete;

  void serve() {
    const handler note = [this](const delivery& job, context&) {
      const std::scoped_lock lock{mutex_};
      if (job.payload() == "filler")
        ++fillers_done_;
      else
        handled_ += job.payload();
      return ack();
    };
    server_ = &place_.make_service(
      observed(place_.make_pool(), [this](const claim_order& order) {
        const std::scoped_lock lock{mutex_};
        start_ = order.start;
      }));
    server_->serve(queue_, note);
    unbox(server_->start());
  }

  void stop() {
    if (auto* server = std::exchange(server_, nullptr))
      place_.stop(*server);
  }

  /// An INSERT of jobs whose values are expressions of `i`, from 1 to `count`.
  [[nodiscard]] std::string insert(int count, std::string_view columns,
                                   std::string_view values) const {
    return std::format(
      "INSERT INTO {} ({}, {}) WITH RECURSIVE n(j) AS (SELECT 0 UNION ALL "
      "SELECT j + 1 FROM n WHERE j < 149) SELECT 'q', {} FROM (SELECT a.j * 150"
      " + b.j + 1 AS i FROM n AS a, n AS b) AS n WHERE i <= {}",
      table_, group_, columns, values, count);
  }

  [[nodiscard]] std::string insert_one(char payload, std::string_view key,
                                       time_point due = host_now()) const {
    return insert(
      1, "payload, partition_key, run_at",
      std::format("'{}', {}, {}", payload, key, place_.db().instant(due)));
  }

  template <class Condition>
  void feed_until(Condition holds) {
    INBOX_UNTIL(place_, (feed(), holds()));
  }

  /// Returns once claims skip the jobs of priority 0 that are due by now.
  void pass_present() {
    feed_until([this, now = host_now()] {
      return start()->at(part::due_time).as_time() > now;
    });
  }

  void await(std::size_t jobs) {
    feed_until([&] { return handled().size() >= jobs; });
  }

  [[nodiscard]] std::shared_ptr<const claim_start> start() const {
    const std::scoped_lock lock{mutex_};
    return start_ ? start_ : std::make_shared<const claim_start>();
  }

  [[nodiscard]] std::int64_t floor() const {
    return start()->at(part::floor).as_integer().value_or(lowest_id);
  }

  /// The payloads of the jobs that have run, without the fillers.
  [[nodiscard]] std::string handled() const {
    const std::scoped_lock lock{mutex_};
    return handled_;
  }

  [[nodiscard]] const subscription& served() const { return queue_; }

  std::string filler_priority = "0";

private:
  static subscription create(stand& place, bool is_ordered, bool is_outbox) {
    const subscription_settings settings{
      .workers = 2, .poll_interval = 50ms, .ordered_by_key = is_ordered};
    if (!is_outbox) {
      unbox(admin{place.make_pool()}.migrate(place.name("inbox_jobs")));
      return unbox(standard_queue("q", settings, place.name("inbox_jobs")));
    }
    unbox(create_outbox(place.make_pool(), place.name("inbox_outbox")));
    return {.name = "q",
            .description = unbox(standard_outbox(place.name("inbox_outbox"))),
            .settings = settings};
  }

  void feed() {
    constexpr int batch = 100;
    if (const std::scoped_lock lock{mutex_}; fillers_done_ < fillers_)
      return;
    fillers_ += batch;
    const bool has_priority = queue_.description.has(column_role::priority);
    place_.db().run(insert(
      batch, has_priority ? "payload, priority" : "payload",
      has_priority ? "'filler', " + filler_priority : std::string{"'filler'"}));
  }

  stand& place_;
  std::string table_;
  std::string group_;
  subscription queue_;
  service* server_ = nullptr;
  int fillers_ = 0;
  mutable std::mutex mutex_;
  std::shared_ptr<const claim_start> start_;
  int fillers_done_ = 0;
  std::string handled_;
};

/// How far a counter of the connection grows by one claim.
std::int64_t cost_of_claim(stand& s, const subscription& queue,
                           std::shared_ptr<const claim_start> start,
                           std::string_view read_counter) {
  claimer_by_hand hand{s, queue};
  const auto database = unbox(s.make_pool().to);
  const store::executor tables{hand.link(), database->speaks(), queue};
  const auto read = [&] {
    if (s.is_postgres())
      unbox(tables.execute("SELECT pg_stat_force_next_flush()"));
    return unbox(tables.rows(read_counter))
      .at(0)
      .at(0)
      .as_integer()
      .value_or(0);
  };
  const auto before = read();
  hand.claim(std::move(start));
  return read() - before;
}

} // namespace

CONFORMANCE("H-1", "a job that commits late runs before its key's later jobs") {
  for (const bool is_outbox : {false, true}) {
    stand s{where};
    busy_queue queue{s, true, is_outbox};
    // MariaDB scans a small table to delete many rows, and so would wait.
    s.db().run(queue.insert(5000, "payload, run_at",
                            "'', " + s.db().instant(host_now() + 1h)));
    if (s.is_mariadb() && is_outbox)
      s.db().run("ANALYZE TABLE inbox_outbox");
    queue.serve();
    queue.pass_present();
    const auto late = s.client();
    late->run("BEGIN");
    late->run(queue.insert_one('a', "'key'"));
    late->run(queue.insert_one('b', "'key'"));
    queue.pass_present();
    late->run(queue.insert_one('c', "'key'")); // ahead of the mark
    late->run("COMMIT");
    queue.await(3);
    CAF_CHECK_EQUAL(queue.handled(), "abc");
  }
}

CONFORMANCE("H-1", "a key's floor waits for an open transaction") {
  stand s{where};
  busy_queue queue{s, true};
  queue.serve();
  queue.feed_until([&] { return queue.floor() > 0; });
  const auto late = s.client();
  late->run("BEGIN");
  const auto id = late->add(queue.insert_one('a', "'key'"));
  const auto later = host_now() + 1s;
  queue.feed_until(
    [&] { return queue.start()->at(part::due_time).as_time() > later; });
  CAF_CHECK_LESS_OR_EQUAL(queue.floor(), id);
  late->run("COMMIT");
  queue.feed_until([&] { return queue.floor() > id; });
  queue.await(1); // The floor may list the key as an exception, and pass it.
  CAF_CHECK_EQUAL(queue.handled(), "a");
}

CONFORMANCE("H-1", "an id ahead of the sequence hides no job") {
  stand s{where};
  busy_queue queue{s, true};
  queue.serve();
  s.db().run(queue.insert(1, "id, payload", "1000000000, 'a'"));
  queue.await(1);
  const auto later = host_now() + 1s;
  queue.feed_until(
    [&] { return queue.start()->at(part::due_time).as_time() > later; });
  CAF_CHECK_LESS_OR_EQUAL(
    queue.floor(),
    s.db().count("SELECT max(id) FROM inbox_jobs WHERE payload <> 'a'"));
}

CONFORMANCE("H-1", "a blocked key keeps its order while the marks pass it") {
  stand s{where};
  busy_queue queue{s, true};
  const auto first = s.db().add(
    queue.insert_one('a', R"('k,"{')", host_now() + 1h));
  s.db().run(queue.insert_one('b', R"('k,"{')"));
  queue.serve();
  queue.feed_until([&] {
    return s.is_postgres() ? queue.floor() > first + 1
                           : !queue.start()->at(part::due_time).is_null();
  });
  s.db().run(queue.insert_one('c', R"('k,"{')"));
  s.db().run(queue.insert_one('x', "'other'"));
  queue.await(1);
  s.db().run("UPDATE inbox_jobs SET run_at = created_at WHERE payload = 'a'");
  queue.await(4);
  CAF_CHECK_EQUAL(queue.handled(), "xabc");
}

CONFORMANCE("H-1", "a past due time, an expired lease or a new priority runs") {
  stand s{where};
  busy_queue queue{s, false};
  s.db().run(
    queue.insert(1, "payload, status, locked_until",
                 "'l', 'running', " + s.db().instant(host_now() + 1h)));
  queue.serve();
  queue.pass_present();
  s.db().run(queue.insert_one('d', "NULL", host_now() - 24h));
  queue.await(1);
  s.db().run("UPDATE inbox_jobs SET locked_until = created_at "
             "WHERE payload = 'l'");
  queue.await(2);
  // More priorities than there are marks, on both sides of the first one.
  s.db().run(queue.insert(30, "payload, priority", "'p', i - 15"));
  queue.await(32);
  CAF_CHECK_EQUAL(queue.handled(), "dl" + std::string(30, 'p'));
}

CONFORMANCE("H-1", "a queue with workers_by_key has no marks") {
  stand s{where};
  auto queue = unbox(standard_queue("q"));
  const auto database = unbox(s.make_pool().to);
  for (const bool by_key : {false, true}) {
    queue.settings.workers_by_key = by_key;
    const actors::claim_surveyor surveyor{
      database, unbox(database->speaks().build(queue)), host_now};
    CAF_CHECK_EQUAL(surveyor.policy().has_marks, !by_key);
  }
}

CONFORMANCE("H-2", "a claim under an old snapshot reads few index entries") {
  constexpr int finished = 20'000;
  for (const auto& [is_ordered, is_outbox] :
       {std::pair{false, false}, {true, false}, {true, true}}) {
    stand s{where};
    busy_queue queue{s, is_ordered, is_outbox};
    const auto report = s.client();
    report->run("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
    s.db().run(queue.insert(finished, "payload, partition_key", "'', i % 10"));
    s.db().run(is_outbox
                 ? "DELETE FROM inbox_outbox"
                 : "UPDATE inbox_jobs SET priority = id % 3; UPDATE "
                   "inbox_jobs SET status = 'done', finished_at = now()");
    queue.filler_priority = "i % 3";
    queue.serve();
    queue.pass_present();
    queue.feed_until([&] { return !is_ordered || queue.floor() > finished; });
    const auto marked = queue.start();
    queue.stop();
    const auto entries_read =
      [&](const std::shared_ptr<const claim_start>& start) {
        s.db().run(queue.insert(1, "payload, partition_key", "'', i"));
        return cost_of_claim(s, queue.served(), start,
                             "SELECT sum(idx_tup_read)::bigint FROM "
                             "pg_stat_user_indexes WHERE schemaname = '"
                               + s.schema() + "'");
      };
    // The service's connections report their counts when they close.
    INBOX_UNTIL(s, entries_read(marked) < finished / 5);
    INBOX_UNTIL(s, entries_read(nullptr) > finished);
  }
}

CONFORMANCE("H-2", "a poll reads no delayed job") {
  constexpr int delayed = 20'000;
  stand s{where};
  busy_queue queue{s, false};
  s.db().run(queue.insert(delayed, "payload, priority, run_at",
                          "'', i % 2, " + s.db().instant(host_now() + 1h)));
  s.db().run("ANALYZE TABLE inbox_jobs");
  queue.filler_priority = "i % 2";
  queue.serve();
  queue.pass_present();
  const auto marked = queue.start();
  queue.stop();
  const auto* entries_tried
    = "SELECT CAST(sum(variable_value) AS SIGNED) FROM information_schema."
      "session_status WHERE variable_name IN ('HANDLER_ICP_ATTEMPTS', "
      "'HANDLER_READ_NEXT')";
  CAF_CHECK_LESS(cost_of_claim(s, queue.served(), marked, entries_tried),
                 delayed / 20);
}

CONFORMANCE("H-2", "a due time with an offset is found among delayed jobs") {
  stand s{where};
  busy_queue queue{s, false};
  s.db().run(queue.insert(22'000, "payload, run_at",
                          "'late', " + s.db().instant(host_now() + 1h)));
  queue.serve();
  s.db().run(queue.insert_one('a', "NULL"));
  INBOX_UNTIL(s, queue.handled() == "a");
  s.db().run(queue.insert(
    1, "payload, run_at",
    "'b', strftime('%Y-%m-%d %H:%M:%S+09:00', 'now', '+9 hours')"));
  INBOX_UNTIL(s, queue.handled() == "ab");
}
