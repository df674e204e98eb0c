// Drains a table by the library and by raw loops beside it, and compares.

#include <algorithm>
#include <fstream>
#include <iostream>

#include "check_raw.hpp"
#include "databases.hpp"
#include "report.hpp"

namespace {

using namespace bench;

using scenarios = inbox::expected<std::vector<scenario>>;

scenarios all_scenarios([[maybe_unused]] const options& given) {
  std::vector<scenario> all;
  [[maybe_unused]] const auto add = [&](scenarios more) {
    return std::move(more).transform([&](std::vector<scenario> found) {
      std::move(found.begin(), found.end(), std::back_inserter(all));
    });
  };
#ifdef BENCH_SQLITE
  if (auto added = add(sqlite_scenarios(given)); !added)
    return std::unexpected(added.error());
#endif
#ifdef BENCH_POSTGRES
  if (!given.url.empty())
    if (auto added = add(postgres_scenarios(given)); !added)
      return std::unexpected(added.error());
#endif
#ifdef BENCH_MYSQL
  if (!given.mysql_url.empty())
    if (auto added = add(mysql_scenarios(given)); !added)
      return std::unexpected(added.error());
#endif
  return all;
}

bool is_wanted(const scenario& s, const options& given) {
  return given.scenarios.empty()
         || std::any_of(
           given.scenarios.begin(), given.scenarios.end(),
           [&](const auto& begin) { return s.name.starts_with(begin); });
}

inbox::expected<void> note_database(report& into, const scenario& s) {
  const auto database = s.name.substr(0, s.name.find('.'));
  for (const auto& [name, about] : into.databases)
    if (name == database)
      return {};
  return s.on->about().transform([&](facts about) {
    into.databases.emplace_back(database, std::move(about));
  });
}

std::size_t rows_for(const scenario& s, const options& given) {
  const auto rows = std::min(given.rows * s.rows_factor, s.most_rows);
  const auto is_tenth = given.is_quick && s.is_row_by_row;
  return is_tenth ? std::max<std::size_t>(rows / 10, 1) : rows;
}

inbox::expected<void> add(report& to, const scenario& s) {
  return note_database(to, s)
    .and_then([&] {
      return measure(
        s, rows_for(s, to.given), to.given.rounds,
        [](const std::string& what) { std::cerr << what << '\n'; });
    })
    .transform([&](outcome came) { to.outcomes.push_back(std::move(came)); });
}

report run(const options& given, const std::vector<scenario>& all) {
  report done{given, {}, {}};
  for (const auto& s : all)
    if (auto added = add(done, s); !added) {
      done.ended_by = std::move(added.error());
      break;
    }
  return done;
}

bool write_json(const std::filesystem::path& file, const report& done) {
  std::ofstream to{file};
  print_json(to, done);
  return to.flush().good();
}

int fail(int code, const auto& why) {
  std::cerr << "bench: " << why << '\n';
  return code;
}

} // namespace

int main(int argc, char** argv) {
  const auto [given, exit] = parse(argc, argv);
  if (exit)
    return *exit;
#ifdef BENCH_POSTGRES
  if (given.long_run_seconds > 0) {
    const auto done = postgres_long_run(given);
    return done ? 0 : fail(1, done.error());
  }
#endif
  auto all = all_scenarios(given);
  if (!all)
    return fail(1, all.error());
  std::erase_if(*all, [&](const scenario& s) { return !is_wanted(s, given); });
  if (all->empty())
    return fail(2, "no scenario is left; --list names them, and those of "
                   "Postgres and MariaDB need --url and --mysql-url");
  if (given.list) {
    for (const auto& s : *all)
      std::cout << s.name << '\n';
    return 0;
  }
  const auto done = run(given, *all);
  given.json ? print_json(std::cout, done) : print_table(std::cout, done);
  if (!given.json_to.empty() && !write_json(given.json_to, done))
    return fail(1, "cannot write " + given.json_to.string());
  if (done.ended_by)
    return fail(1, *done.ended_by);
  if (!done.is_exact())
    return fail(1, "rows were lost or handled twice");
  if (given.check_raw && !check_raw(std::cerr, done))
    return fail(1, "a raw loop is slower than it should be, so that what is "
                   "compared with it looks better than it is");
  return 0;
}
