// Rows that come and go at the same rate for as long as one likes, 2,000 a
// second. Somebody keeps a snapshot during the middle third, and somebody else
// asks small questions of another table. Each minute is told of.
#include <algorithm>
#include <format>
#include <iostream>
#include <thread>
#include <utility>

#include "databases.hpp"
#include "enqueue.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "jobs.hpp"
#include "postgres_listen.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;
using std::chrono::steady_clock;
using milliseconds = std::chrono::duration<double, std::milli>;

constexpr serving steady_serving{.workers = 4, .prefetch = 100};
constexpr inbox::duration steady_patience = 30s;

// 2,000 rows a second.
constexpr std::size_t at_once = 4;
constexpr inbox::duration pace = 2ms;
constexpr std::size_t a_minute = 120'000;

/// Reads and writes single rows of a table of its own, a hundred a second.
class bystander {
public:
  static inbox::expected<std::unique_ptr<bystander>>
  start(const std::string& url) {
    auto on = pg_link::open(url);
    if (!on)
      return std::unexpected(on.error());
    return on
      ->run(
        "SET client_min_messages = warning; DROP TABLE IF EXISTS "
        "inbox_beside; CREATE TABLE inbox_beside (id "
        "int PRIMARY KEY, n int); INSERT INTO inbox_beside SELECT n, 0 FROM "
        "generate_series(0, 9999) AS n")
      .and_then([&](const pg_result&) {
        return on->prepare("ask", "UPDATE inbox_beside SET n = n + 1 WHERE "
                                  "id = $1::text::int RETURNING n");
      })
      .transform([&] {
        return std::unique_ptr<bystander>{new bystander{std::move(*on)}};
      });
  }

  ~bystander() {
    asks_.request_stop();
    asks_.join();
    (void)on_.run("DROP TABLE inbox_beside");
  }

  /// How long half of its questions took at most, and all but one of a hundred,
  /// since this was asked last.
  std::pair<milliseconds, milliseconds> take() {
    std::vector<milliseconds> seen;
    {
      const std::scoped_lock lock{mutex_};
      seen.swap(took_);
    }
    std::ranges::sort(seen);
    if (seen.empty())
      return {};
    return {seen[seen.size() / 2], seen[seen.size() * 99 / 100]};
  }

private:
  explicit bystander(pg_link on)
    : on_{std::move(on)}, asks_{[this](const std::stop_token& end) {
        ask(end);
      }} {}

  void ask(const std::stop_token& end) {
    for (int n = 0; !end.stop_requested(); n = (n + 7919) % 10'000) {
      std::this_thread::sleep_for(10ms);
      const auto begun = steady_clock::now();
      const auto id = std::to_string(n);
      const char* const texts[] = {id.c_str()};
      if (!on_.run_prepared("ask", texts))
        return;
      const std::scoped_lock lock{mutex_};
      took_.push_back(steady_clock::now() - begun);
    }
  }

  pg_link on_;
  std::mutex mutex_;
  std::vector<milliseconds> took_;
  std::jthread asks_; ///< the last member: it uses the others
};

/// Tells what has happened since it told last.
class minutes {
public:
  minutes(std::string who, const tally& rows)
    : who_{std::move(who)}, rows_{rows} {}

  inbox::expected<void> tell(pg_link& by, bystander& beside, std::size_t sent) {
    const auto size = by.run("SELECT pg_total_relation_size('"
                             + std::string{table_name} + "') / 1048576.0");
    if (!size)
      return std::unexpected(size.error());
    const auto now = steady_clock::now();
    const auto handled = rows_.handled();
    const std::chrono::duration<double> passed = now - since_;
    const auto [half, most] = beside.take();
    std::cerr << std::format(
      "  {}: {:.0f} rows/s, {} wait, table {:.1f} MB; beside it {:.2f} ms, "
      "p99 {:.2f} ms\n",
      who_, static_cast<double>(handled - before_) / passed.count(),
      sent - handled, std::stod(PQgetvalue(size->get(), 0, 0)), half.count(),
      most.count());
    since_ = now;
    before_ = handled;
    return {};
  }

private:
  std::string who_;
  const tally& rows_;
  steady_clock::time_point since_ = steady_clock::now();
  std::size_t before_ = 0;
};

/// Whoever has fallen behind has time for as long as rows are handled.
inbox::expected<void> wait_for_the_rest(tally& rows) {
  for (auto before = rows.handled(); !rows.wait_for_all(steady_patience);)
    if (std::exchange(before, rows.handled()) == rows.handled())
      return inbox::refuse(inbox::errc::timed_out, "a row was not handled");
  return {};
}

/// Adds the rows, in time, and waits until the last one is handled.
inbox::expected<void> feed(const std::string& url, const std::string& who,
                           arrivals& at, tally& rows) {
  auto adds = pg_link::open(url);
  auto holds = pg_link::open(url);
  auto beside = bystander::start(url);
  if (!adds || !holds || !beside)
    return std::unexpected(!adds    ? adds.error()
                           : !holds ? holds.error()
                                    : beside.error());
  // As `inboxctl ddl` prints it.
  auto done = adds
                ->run("ALTER TABLE " + std::string{table_name}
                      + " SET (autovacuum_enabled = on, "
                        "autovacuum_vacuum_scale_factor = 0.01)")
                .transform([](const pg_result&) {});
  const auto third = rows.rows() / 3;
  const auto minute = std::clamp<std::size_t>(third, 1, a_minute);
  minutes told{who, rows};
  auto due = steady_clock::now();
  for (std::size_t sent = 0; done && sent < rows.rows();) {
    std::this_thread::sleep_until(due += pace);
    // Rows do not wait for a slow disk: all that are due come together.
    const auto missed = (steady_clock::now() - due) / pace;
    due += missed * pace;
    const auto now = std::min(at_once * static_cast<std::size_t>(1 + missed),
                              rows.rows() - sent);
    for (std::size_t i = 0; i < now; ++i)
      at.send(sent + i + 1);
    done = adds->run(insert_and_announce(now)).transform([](const pg_result&) {
    });
    const auto passes = [&](std::size_t mark) {
      return sent < mark && sent + now >= mark;
    };
    if (done && passes(third))
      done = begin_snapshot(*holds);
    if (done && passes(2 * third))
      done = holds->run("ROLLBACK").transform([](const pg_result&) {});
    if (done && sent / minute != (sent + now) / minute)
      done = told.tell(*adds, **beside, sent + now);
    sent += now;
  }
  return done.and_then([&] { return wait_for_the_rest(rows); });
}

void note(const arrivals& at, tally& rows) {
  for (std::size_t id = 1; id <= rows.rows(); ++id)
    rows.note(at.took(id));
}

inbox::expected<void> by_library(const std::string& url, stopwatch& watch,
                                 tally& rows) {
  arrivals at{rows.rows()};
  inbox::service service{inbox::postgres::pool(url, {.listen_notify = true})};
  service.serve(
    jobs(steady_serving),
    inbox::adapt([&](std::span<const std::byte>, inbox::context& about) {
      at.begin(*about.id().as_integer());
      rows.mark(*about.id().as_integer());
    }));
  if (auto started = service.start(); !started)
    return started;
  watch.start();
  auto fed = feed(url, "inbox", at, rows);
  watch.stop();
  auto stopped = service.stop();
  if (fed && stopped)
    note(at, rows);
  return fed ? stopped : fed;
}

inbox::expected<void> by_loop(const pg_loop& loop, stopwatch& watch,
                              tally& rows) {
  arrivals at{rows.rows()};
  std::promise<void> ready;
  auto ended = std::async(std::launch::async, [&] {
    return run_workers(loop, watch, [&](pg_hand& hand) {
      // As the library's sessions do. A plan that is made while the table is
      // small would else read all of it for ever, and the loop fall behind.
      const auto tuned = hand.on.run(
        "SET enable_seqscan = off; SET enable_bitmapscan = off; SET jit = off");
      return tuned.and_then(
        [&](const pg_result&) { return listen(loop, hand, at, ready, rows); });
    });
  });
  if (ready.get_future().wait_for(steady_patience) != std::future_status::ready)
    return ended.get();
  auto fed = feed(loop.url, "listen", at, rows);
  auto listened = ended.get();
  if (fed && listened)
    note(at, rows);
  return fed ? listened : fed;
}

} // namespace

inbox::expected<scenario> postgres_steady_scenario(std::shared_ptr<stage> on,
                                                   const std::string& url) {
  auto set = statements(inbox::postgres::dialect{}, steady_serving);
  if (!set)
    return std::unexpected(set.error());
  const pg_loop loop{url, *set, 1, steady_serving.prefetch};
  return scenario{"postgres.steady",
                  fed(std::move(on)),
                  {{"inbox", 9,
                    [=](stopwatch& watch, tally& rows) {
                      return by_library(url, watch, rows);
                    }},
                   {"listen", 2, [=](stopwatch& watch, tally& rows) {
                      return by_loop(loop, watch, rows);
                    }}}};
}

} // namespace bench
