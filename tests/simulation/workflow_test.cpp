// INBOX_TEST_SEED runs one seed alone, INBOX_TEST_SEEDS sets how many run.

#define CAF_SUITE simulation_workflows
#include <cstdlib>

#include "inbox/sqlite/transaction.hpp"
#include "workflow_world.hpp"

using namespace inbox;
using namespace inbox::simulation;

namespace {

constexpr int parent_count = 4;
const job_queue<std::string> ledger{"ledger"};

/// What all attempts of one workflow have seen, and were sent.
struct history {
  int draws = 0;
  std::set<int> drawn;
  std::set<std::string> children_seen;
  std::set<bool> approvals_seen;
  std::optional<signal_result> approval;
};

using histories = std::map<std::int64_t, history>;

/// A draw yields a new number each time, so a replay that repeats one differs.
workflow<> order(histories& all, steps& s) {
  auto& seen = all[*s.job().id().as_integer()];
  const int drawn = co_await s.step("draw", [&] { return ++seen.draws; });
  seen.drawn.insert(drawn);
  co_await s.step("book", [&](transaction<sqlite_db>& lent) {
    unbox(ledger.enqueue(lent, id_text(s.job().id())));
  });
  const std::vector<std::string> parts{"a", "fails", "b"};
  const auto ended = co_await s.all<std::string>("parts", children, parts);
  std::string results;
  for (const auto& child : ended)
    results += child.value_or("-");
  seen.children_seen.insert(results);
  const bool is_approved = co_await s.signal("approved", 1min);
  seen.approvals_seen.insert(is_approved);
  co_await s.sleep("nap", 20s);
  co_await s.signal("closed");
}

std::int64_t count_jobs(workflow_world& world, const std::string& condition) {
  return world.file.count("SELECT count(*) FROM inbox_jobs WHERE " + condition);
}

/// Each signal is sent at one random turn. Nothing but a wake-up ends the waits
/// for children and for "closed", so a lost one leaves its job unfinished.
void play(workflow_world& world, histories& all) {
  constexpr std::uint32_t faulty_turns = 600;
  std::multimap<std::uint32_t, job_signal> signals;
  for (int id = 1; id <= parent_count; ++id)
    for (const auto* name : {"approved", "closed"})
      signals.emplace(world.dice.below(faulty_turns),
                      job_signal{.job = id, .name = name});
  for (std::uint32_t turn = 0; turn < faulty_turns; ++turn) {
    for (auto [at, end] = signals.equal_range(turn); at != end; ++at)
      if (const auto sent = world.send(at->second);
          at->second.name == "approved")
        all[*at->second.job.view().as_integer()].approval = sent;
    world.turn(true);
  }
  for (int turn = 0; turn < 5000; ++turn) {
    if (turn % 50 == 0
        && count_jobs(world, "queue = 'parents' AND status <> 'done'") == 0)
      return;
    world.turn(false);
  }
  CAF_FAIL("a workflow has not finished");
}

void check(workflow_world& world, const histories& all) {
  CAF_REQUIRE_EQUAL(count_jobs(world, "queue = 'children'"), 3 * parent_count);
  for (const auto& [id, seen] : all) {
    const bool is_in_time = seen.approval != signal_result::too_late;
    CAF_REQUIRE_EQUAL(seen.drawn.size(), 1U);
    CAF_REQUIRE(seen.children_seen == std::set<std::string>{"a-b"});
    CAF_REQUIRE(seen.approvals_seen == std::set<bool>{is_in_time});
    CAF_REQUIRE_EQUAL(count_jobs(world, "queue = 'ledger' AND payload = '"
                                          + std::to_string(id) + "'"),
                      1);
  }
}

std::uint64_t number_from(const char* variable, std::uint64_t otherwise) {
  const auto* given = std::getenv(variable);
  return given ? std::strtoull(given, nullptr, 10) : otherwise;
}

} // namespace

CAF_TEST(checkpoints and signals and children hold under crashes and stalls) {
  const auto only = number_from("INBOX_TEST_SEED", 0);
  const auto last = only ? only : number_from("INBOX_TEST_SEEDS", 60);
  std::set<signal_result> approvals;
  int refused_checkpoints = 0;
  for (auto seed = only ? only : 1; seed <= last; ++seed) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    histories all;
    workflow_world world{
      seed, [&all](std::string_view, steps& s) { return order(all, s); }};
    admin producer{world.file.pool()};
    unbox(parents.enqueue_many(producer,
                               std::vector<std::string>(parent_count, "x")));
    play(world, all);
    check(world, all);
    refused_checkpoints += world.refused_checkpoints;
    for (const auto& [id, seen] : all)
      approvals.insert(*seen.approval);
  }
  // Signals came early, in time and late, and checkpoints came late.
  CAF_CHECK(only || (approvals.size() == 3 && refused_checkpoints > 0));
}
