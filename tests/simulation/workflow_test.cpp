#define CAF_SUITE simulation_workflows
#include <array>

#include "inbox/sqlite/transaction.hpp"
#include "seed_range.hpp"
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

constexpr int mailbox_count = 2;
constexpr int messages_each = 30;

/// What all attempts of the sagas have seen, by the name of a decision.
using decisions = std::map<std::string, std::set<std::string>>;

/// Books each message, restarts after most, and ends after every seventh.
workflow<> durable_actor(int& outside, decisions& seen, std::string state,
                         steps& s) {
  const auto text = co_await s.receive<std::string>("next", "events", 30s);
  if (!text)
    co_await s.restart(state);
  const auto message = text.value_or("");
  const step_policy policy{.max_attempts = 2};
  const auto charged = co_await s.attempt("charge", policy, [&] {
    if (++outside % 3 != 0)
      throw std::runtime_error{std::to_string(outside)};
    return std::to_string(outside);
  });
  seen[message].insert(charged ? *charged : charged.error().message());
  co_await s.step("book", [&](transaction<sqlite_db>& lent) {
    unbox(ledger.enqueue(lent, message));
  });
  if (state.size() < 7)
    co_await s.restart(state + "x");
}

workflow<> racer(decisions& seen, steps& s) {
  const auto name = "race " + id_text(s.job().id());
  const auto first = co_await s.any("first", 1min, "yes", "no");
  seen[name].insert(first ? first->name : "neither");
  if (!first || first->name == "yes")
    co_await s.signal("no");
  if (!first || first->name == "no")
    co_await s.signal("yes");
}

job_signal numbered_message(int mailbox, int number) {
  const auto key = std::to_string(mailbox);
  return {.job = {},
          .name = "events",
          .json = '"' + key + ":" + std::to_string(100 + number) + '"',
          .key = key,
          .is_message = true,
          .start = "x"};
}

void play_messages(workflow_world& world) {
  std::array<int, mailbox_count> sent{};
  std::vector<job_signal> signals{{.job = 1, .name = "yes"},
                                  {.job = 1, .name = "no"},
                                  {.job = 2, .name = "no"},
                                  {.job = 2, .name = "yes"}};
  for (int turn = 0; turn < 30'000; ++turn) {
    const auto to = world.dice.below(mailbox_count);
    if (sent.at(to) < messages_each && world.dice.comes(6))
      world.send(numbered_message(static_cast<int>(to), sent.at(to)++));
    if (!signals.empty() && world.dice.comes(1)) {
      world.send(signals.back());
      signals.pop_back();
    }
    world.turn(turn < 1500);
    if (turn > 1500 && turn % 50 == 0
        && count_jobs(world,
                      "queue = 'ledger' OR (id <= 2 AND status = 'done')")
             >= mailbox_count * messages_each + 2)
      return;
  }
  CAF_FAIL("a message or a signal is lost");
}

/// What all attempts of one saga have done.
struct saga_history {
  bool has_charged = false;
  std::set<int> cancelled_after; ///< so many parts of the saga
  std::set<std::size_t> booked;
};

/// Waits forever unless it is cancelled.
workflow<> cancelled_saga(saga_history& seen, cancel_at points, steps& s) {
  const std::vector<std::string> parts{"a", "b"};
  co_await s.handle_cancel(points);
  int passed = 0;
  try {
    co_await s.signal("paid");
    ++passed;
    co_await s.step("charge", [&] { seen.has_charged = true; });
    ++passed;
    (void)co_await s.all("parts", children, parts);
    ++passed;
    const bool stops = co_await s.is_cancelled("check");
    if (!stops) {
      ++passed;
      co_await s.signal("never");
    }
  } catch (const workflow_cancelled&) { // NOLINT(bugprone-empty-catch)
    // The clean-up follows, since a catch block cannot co_await.
  }
  seen.cancelled_after.insert(passed);
  const auto booked = co_await s.outcomes("parts");
  seen.booked.insert(booked.size());
  co_await s.step("undo", [&](transaction<sqlite_db>& lent) {
    unbox(ledger.enqueue(lent, "undone"));
  });
  co_await s.sleep("rest", 10s);
}

/// The new code asks twice, and has a further step.
workflow<> changing_flow(bool is_new_code, std::set<bool>& answers, steps& s) {
  co_await s.step("first", [] {});
  for (int asked = 0; is_new_code && asked < 2; ++asked) {
    const bool is_changed = co_await s.changed("audit");
    if (is_changed && asked == 0)
      co_await s.step("audit", [] {});
    answers.insert(is_changed);
  }
  co_await s.sleep("rest", 1min);
  co_await s.signal("early");
}

void run_to_end(workflow_world& world) {
  for (int turn = 0; count_jobs(world, "id = 1 AND finished_at IS NULL") > 0;
       ++turn) {
    if (turn == 5000)
      CAF_FAIL("the workflow has not finished");
    world.turn(turn < 200);
  }
}

} // namespace

CAF_TEST(checkpoints and signals and children hold under crashes and stalls) {
  const auto only = number_from("INBOX_TEST_SEED", 0);
  std::set<signal_result> approvals;
  int refused_checkpoints = 0;
  for (const auto seed : seeds_to_run(60)) {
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

CAF_TEST(messages are read once and in order through restarts and ends) {
  for (const auto seed : seeds_to_run(15)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    int outside = 0;
    decisions seen;
    workflow_world world{seed, [&](std::string state, steps& s) {
                           return state == "race"
                                    ? racer(seen, s)
                                    : durable_actor(outside, seen,
                                                    std::move(state), s);
                         }};
    admin producer{world.file.pool()};
    unbox(parents.enqueue_many(producer, std::vector<std::string>(2, "race")));
    play_messages(world);
    CAF_REQUIRE_EQUAL(
      world.file.count("SELECT count(DISTINCT payload) FROM inbox_jobs "
                       "WHERE queue = 'ledger'"),
      mailbox_count * messages_each);
    CAF_REQUIRE_EQUAL(
      world.file.count(
        "SELECT count(*) FROM inbox_jobs a JOIN inbox_jobs b ON a.id < b.id "
        "AND a.queue = 'ledger' AND b.queue = 'ledger' AND a.payload >= "
        "b.payload "
        "AND substr(a.payload, 1, 1) = substr(b.payload, 1, 1)"),
      0);
    for (const auto& [name, outcomes] : seen)
      CAF_REQUIRE_EQUAL(outcomes.size(), 1U);
  }
}

CAF_TEST(every attempt receives a cancel at the same place and cleans up once) {
  for (const auto seed : seeds_to_run(60)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    saga_history seen;
    const auto points = seed % 2 == 0 ? cancel_at::waits
                                      : cancel_at::waits_and_steps;
    workflow_world world{seed, [&](std::string_view, steps& s) {
                           return cancelled_saga(seen, points, s);
                         }};
    admin producer{world.file.pool()};
    unbox(parents.enqueue(producer, "x"));
    const auto paid_at = world.dice.below(30);
    const auto cancelled_at = world.dice.below(100);
    std::uint32_t turn = 0;
    for (; turn < cancelled_at || !world.cancel(1); ++turn) {
      if (turn == paid_at)
        world.send({.job = 1, .name = "paid"});
      world.turn(true);
    }
    world.send({.job = 1, .name = "paid"});
    run_to_end(world);
    CAF_REQUIRE_EQUAL(count_jobs(world, "last_error = 'cancelled'"), 1);
    CAF_REQUIRE_EQUAL(count_jobs(world, "queue = 'ledger'"), 1);
    CAF_REQUIRE_EQUAL(seen.cancelled_after.size(), 1U);
    CAF_REQUIRE(!seen.has_charged
                || (paid_at < turn && !seen.cancelled_after.contains(0)));
    CAF_REQUIRE(seen.booked
                == std::set{static_cast<std::size_t>(
                  count_jobs(world, "queue = 'children'"))});
  }
}

CAF_TEST(a change applies only to workflows that have not passed it) {
  for (const auto seed : seeds_to_run(30)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    bool is_new_code = false;
    std::set<bool> answers;
    workflow_world world{seed, [&](std::string_view, steps& s) {
                           return changing_flow(is_new_code, answers, s);
                         }};
    admin producer{world.file.pool()};
    unbox(parents.enqueue(producer, "x"));
    world.send({.job = 1, .name = "early"});
    const bool has_passed = seed % 2 == 0;
    const std::string last = has_passed ? "'rest'" : "'first'";
    while (
      world.file.count("SELECT count(*) FROM inbox_steps WHERE name = " + last)
      == 0)
      world.turn(true);
    world.crash_all();
    is_new_code = true;
    run_to_end(world);
    CAF_REQUIRE(answers == std::set{!has_passed});
  }
}
