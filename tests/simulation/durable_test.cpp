#define CAF_SUITE simulation_durable
#include "inbox/durable.hpp"
#include "inbox/store/durable/request_status.hpp"
#include "seed_range.hpp"
#include "workflow_world.hpp"

using namespace inbox;
using namespace inbox::simulation;

namespace {

const job_queue<std::string> tickets{"tickets"};

struct draw_ticket {
  static constexpr std::string_view message_name = "draw";
  std::string request;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(draw_ticket, request)
};

/// What other threads do while a handler runs; may be empty.
std::function<void()> during_handler;

struct dispenser {
  int drawn = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(dispenser, drawn)

  int on(const draw_ticket& message, effects& out) {
    if (during_handler)
      during_handler();
    if (out.job().job().direct() && message.request.ends_with('7'))
      throw std::runtime_error{"planned"};
    out.enqueue(tickets, out.key() + ":" + message.request,
                {.priority = ++drawn});
    return drawn;
  }
};

const durable<dispenser, draw_ticket> dispensers{"parents"};
constexpr std::uint32_t requests_each = 25;

/// Request N of an actor has the key N. Earlier ones are repeated at random.
void play_requests(workflow_world& world) {
  std::array<std::uint32_t, 2> sent{};
  for (int turn = 0; turn < 30'000; ++turn) {
    const auto to = world.dice.below(2);
    auto& count = sent.at(to);
    if (count < requests_each && world.dice.comes(10)) {
      const auto key = std::to_string(count > 0 && world.dice.comes(40)
                                        ? 1 + world.dice.below(count)
                                        : ++count);
      auto request = unbox(
        dispensers.to_message(std::to_string(to), draw_ticket{key}));
      request.message_key = key;
      world.send(request);
    }
    world.turn(turn < 1000);
    if (turn % 50 == 0 && std::ranges::count(sent, requests_each) == 2
        && world.file.count("SELECT count(*) FROM inbox_messages") == 0)
      return;
  }
  CAF_FAIL("a request was not handled");
}

/// A caller that tries the direct entrance first, and may lose patience.
struct caller {
  job_signal request;
  shared_offer offer{};
  std::optional<request_offer::result> result{};
  std::optional<std::string> direct_reply{};
  bool is_unknown = false;
};

class callers {
public:
  explicit callers(workflow_world& world) : world_{world} {
    during_handler = [this] { go_on(30); };
  }
  ~callers() { during_handler = nullptr; }
  callers(const callers&) = delete;
  callers& operator=(const callers&) = delete;

  void begin() {
    const auto name = std::to_string(all.size());
    auto& next = all.emplace_back(
      caller{.request = unbox(dispensers.to_message(
               std::to_string(world_.dice.below(2)), draw_ticket{name}))});
    if (world_.dice.comes(30))
      next.request.message_key = name;
    const auto address = store::make_request(next.request);
    if (world_.dice.comes(15)) {
      world_.send(next.request);
      return;
    }
    next.offer = std::make_shared<request_offer>(
      address.actor_key,
      [&next](auto result) { next.result = std::move(result); });
    next.offer->add(next.request);
    world_.claim_directly({next.offer});
  }

  /// @param impatience the percentage of callers that give up waiting.
  /// @returns whether any offer is still open.
  bool go_on(std::uint32_t impatience = 2) {
    bool has_open = false;
    for (auto& next : all) {
      if (next.offer && next.result)
        finish(next, next.result->replies.front());
      else if (next.offer && world_.dice.comes(impatience))
        withdraw(next);
      has_open |= next.offer != nullptr;
    }
    return has_open;
  }

  std::deque<caller> all;

private:
  void finish(caller& next, const std::optional<expected<std::string>>& reply) {
    if (!reply)
      world_.send(next.request);
    else if (*reply)
      next.direct_reply = **reply;
    else
      next.is_unknown = true;
    next.offer = nullptr;
  }

  void withdraw(caller& next) {
    const auto result = next.offer->withdraw();
    if (result == request_offer::withdrawal::running)
      make_late(next.request);
    if (result != request_offer::withdrawal::too_late)
      finish(next, std::nullopt);
  }

  workflow_world& world_;
};

struct lap {
  static constexpr std::string_view message_name = "lap";
  int number = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(lap, number)
};
struct start_race : lap {
  static constexpr std::string_view message_name = "start";
};
struct lap_timer : lap {
  static constexpr std::string_view message_name = "timer";
};
struct lap_counted : lap {
  static constexpr std::string_view message_name = "counted";
  using result_type = int;
};

constexpr int laps_each = 8;

/// Each tick asks the judge, who erases itself after each request. A call may
/// time out, and has one answer either way.
struct runner {
  using internal_messages = message_list<lap_timer, lap_counted>;

  int ticks = 0;
  int answers = 0;
  reply_promise<int> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(runner, ticks, answers, caller)

  static void note(effects& out, const std::string& event, int number) {
    out.execute("INSERT INTO laps VALUES (?, ?, ?)",
                {out.key(), event, number});
  }

  reply_promise<int> on(const start_race& /*order*/, effects& out) {
    out.set_timer("laps", 0s, lap_timer{-1});
    out.repeat_timer("laps", 15s, lap_timer{});
    return caller = out.make_promise<int>(max_delay);
  }
  void on(const lap_timer& due, effects& out);
  static int on(const lap& request, effects& out) {
    note(out, "judged", request.number);
    out.erase();
    return request.number;
  }
  void on(const lap_counted& then, const expected<int>& result, effects& out) {
    note(out, "answered", result.value_or(then.number));
    if (++answers < laps_each)
      return;
    out.reply(caller, answers);
    out.erase();
  }
};

using runners = durable<runner, start_race, lap>;

void runner::on(const lap_timer& due, effects& out) {
  const int number = (100 * std::stoi(out.key())) + ++ticks;
  note(out, due.number == 0 ? "tick" : "replaced", number);
  out.ask(runners{"parents"}, "judge", lap{number}, 2min, lap_counted{number});
  if (ticks == laps_each)
    out.cancel_timer("laps");
}

} // namespace

CAF_TEST(ticks and calls and statements and erasures happen once) {
  const runners patient{"parents", {.max_attempts = 900}};
  for (const auto seed : seeds_to_run(10)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    workflow_world world{seed, patient.to_handler()};
    unbox(world.link->execute("CREATE TABLE laps (actor, event, number)", {}));
    for (const auto* key : {"1", "2"}) {
      auto request = unbox(patient.to_message(key, start_race{}));
      request.message_key = "race";
      world.send(request);
    }
    const auto count_open = [&world] {
      return world.file.count(
        "SELECT count(*) FROM inbox_jobs WHERE finished_at IS NULL");
    };
    for (int turn = 0; turn < 30'000 && (turn % 50 != 0 || count_open() > 0);
         ++turn) {
      world.turn(turn < 1000);
      if (world.dice.comes(10))
        world.route_one();
    }
    CAF_REQUIRE_EQUAL(count_open(), 0);
    for (const auto* query :
         {"SELECT count(*) FROM laps",
          "SELECT count(DISTINCT event || number) FROM laps"})
      CAF_REQUIRE_EQUAL(world.file.count(query), 2 * 3 * laps_each);
    CAF_REQUIRE_EQUAL(
      world.file.count("SELECT count(*) FROM laps WHERE event = 'replaced'"),
      0);
    CAF_REQUIRE_EQUAL(world.file.count("SELECT sum(reply) FROM inbox_replies"),
                      2 * laps_each);
  }
}

CAF_TEST(state and reply and effects commit together and once) {
  const durable<dispenser, draw_ticket> patient{"parents",
                                                {.max_attempts = 900}};
  for (const auto seed : seeds_to_run(15)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    workflow_world world{seed, patient.to_handler()};
    world.channel->on_replies([&](const auto& replies) {
      for (const auto& [to, json] : replies) // on another connection
        if (world.file.count(
              "SELECT count(*) FROM inbox_replies WHERE actor_key = '"
              + to.actor_key + "' AND reply = '" + to.request_key + "'")
              != 1
            || json != to.request_key)
          CAF_FAIL("a reply is wrong, or has left before its commit");
    });
    play_requests(world);
    for (const auto* query :
         {"SELECT count(*) FROM inbox_replies WHERE reply = request_key",
          "SELECT count(*) FROM inbox_jobs WHERE queue = 'tickets'",
          "SELECT count(DISTINCT payload) FROM inbox_jobs WHERE queue = "
          "'tickets'",
          "SELECT sum(json_extract(payload, '$.drawn')) FROM inbox_jobs WHERE "
          "queue = 'parents'"})
      CAF_REQUIRE_EQUAL(world.file.count(query),
                        std::int64_t{2} * requests_each);
  }
}

CAF_TEST(each request runs once whichever entrance it takes) {
  const durable<dispenser, draw_ticket> patient{"parents",
                                                {.max_attempts = 900}};
  std::ptrdiff_t direct_replies = 0;
  for (const auto seed : seeds_to_run(15)) {
    CAF_MESSAGE("INBOX_TEST_SEED=" << seed);
    workflow_world world{seed, patient.to_handler()};
    callers asking{world};
    const auto is_busy = [&world] {
      return world.file.count("SELECT count(*) FROM inbox_messages") > 0;
    };
    for (int turn = 0;
         asking.go_on() || turn < 2000 || turn % 50 != 0 || is_busy(); ++turn) {
      CAF_REQUIRE_LESS(turn, 30'000);
      if (turn < 2000 && world.dice.comes(3)) {
        asking.begin();
        if (world.dice.comes(40)) { // so that two turns of an actor overlap
          world.release_all();
          asking.begin();
        }
      }
      world.turn(turn < 1000);
    }
    world.crash_all();
    for (std::size_t at = 0; at < asking.all.size(); ++at) {
      const auto& next = asking.all[at];
      const auto own = " FROM inbox_jobs WHERE queue = 'tickets' AND payload "
                       "LIKE '%:"
                       + std::to_string(at) + "'";
      const auto runs = world.file.count("SELECT count(*)" + own);
      CAF_REQUIRE(runs == 1 || (runs == 0 && next.is_unknown));
      if (next.direct_reply)
        CAF_REQUIRE_EQUAL(
          std::to_string(world.file.count("SELECT priority" + own)),
          *next.direct_reply);
      direct_replies += next.direct_reply ? 1 : 0;
    }
    // No turn has begun with an outdated state.
    CAF_REQUIRE_EQUAL(
      world.file.count("SELECT sum(json_extract(payload, '$.drawn')) FROM "
                       "inbox_jobs WHERE queue = 'parents'"),
      world.file.count("SELECT count(*) FROM inbox_jobs WHERE queue = "
                       "'tickets'"));
  }
  CAF_CHECK_GREATER(direct_replies, 0);
}
