#include "options.hpp"

#include <CLI/CLI.hpp>

namespace bench {

namespace {

void add_options(CLI::App& app, options& o) {
  app
    .add_option("--url", o.url, "Postgres, as postgres://...; left out without")
    ->envname("INBOX_BENCH_POSTGRES_URL");
  app
    .add_option("--mysql-url", o.mysql_url,
                "MariaDB, as mysql://...; left out without")
    ->envname("INBOX_BENCH_MYSQL_URL");
  app.add_option("--redis-url", o.redis_url,
                 "Redis for the relay, as redis://HOST:PORT; its stream "
                 "\"bench\" is emptied");
  app.add_option("--nats-url", o.nats_url,
                 "NATS for the relay; its stream \"bench\" must exist, and is "
                 "emptied");
  app.add_option("--rabbitmq-url", o.rabbitmq_url,
                 "RabbitMQ for the relay; its queue \"bench\" must exist, and "
                 "is emptied");
  app.add_option("--dir", o.dir, "folder for SQLite's file")
    ->capture_default_str()
    ->check(CLI::ExistingDirectory);
  app.add_option("--scenario", o.scenarios,
                 "only scenarios whose name begins so; may be repeated");
  app.add_option("--rows", o.rows, "rows to drain each time")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000'000));
  app.add_option("--rounds", o.rounds, "drains of each kind")
    ->capture_default_str()
    ->check(CLI::Range(1, 1000));
  app.add_flag("--quick", o.is_quick,
               "two rounds of 4000 rows, and a tenth of them where each has a "
               "commit");
  app.add_flag("--json", o.json, "one JSON object instead of a table");
  app.add_option("--json-to", o.json_to,
                 "a file for that object, beside what is printed");
  app.add_flag("--check-raw", o.check_raw,
               "compare the raw loops with one another, too, and end with 1 "
               "where one is slower than it should be");
  app
    .add_option("--long-run", o.long_run_seconds,
                "run a steady load on Postgres for so many seconds, instead "
                "of the scenarios, and print its course as CSV")
    ->needs("--url");
  app
    .add_option("--load", o.load,
                "of the long run. plain: 2,000 jobs a second, with an old "
                "snapshot in the middle third; mixed: also priorities, delays, "
                "retries, workflows and a relay to --redis-url; saturated: as "
                "many plain jobs as the queue takes, without a snapshot")
    ->capture_default_str()
    ->check(CLI::IsMember({"mixed", "plain", "saturated"}));
  app.add_flag("--list", o.list, "name the scenarios and end");
}

} // namespace

parsed parse(int argc, char** argv) {
  parsed p;
  p.given.dir = std::filesystem::temp_directory_path();
  CLI::App app{"Drains a table by the library and by raw loops on the "
               "database's C interface, in turn, and compares them."};
  add_options(app, p.given);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    p.exit = app.exit(e) == 0 ? 0 : 2;
  }
  if (p.given.is_quick && app.count("--rounds") == 0)
    p.given.rounds = 2;
  if (p.given.is_quick && app.count("--rows") == 0)
    p.given.rows = 4'000;
  return p;
}

} // namespace bench
