#define CAF_SUITE simulation_outbox
#include "outbox_world.hpp"
#include "seeds.hpp"

#include <list>
#include <set>

#include "inbox/actors/outbox/resend_backlog.hpp"

using namespace inbox;
using namespace inbox::simulation;
using test::unbox;

namespace {

using state = outbox_world::state;
using texts = std::vector<std::string>;

const failure broker_away{errc::connection_lost, "the broker is away"};

texts payloads(const outbox_world& world) {
  texts all;
  for (const auto& message : world.received)
    all.push_back(message.payload);
  return all;
}

statement_fault fail_updates(errc code) {
  return [code](std::string_view text) {
    return text.starts_with("UPDATE") ? std::optional{code} : std::nullopt;
  };
}

/// A service that publishes and consumes through a durable broker, while the
/// broker, the database and the service itself fail at random.
class random_run {
public:
  explicit random_run(std::uint64_t seed) : world_{seed}, seed_{seed} {
    world_.refusal = [this](const outgoing&) -> std::optional<errc> {
      if (is_broker_away_)
        return errc::connect;
      return happens(10) ? std::optional{errc::handler_failed} : std::nullopt;
    };
    world_.database->fault =
      [this](std::string_view text) -> std::optional<errc> {
      if (!happens(10))
        return std::nullopt;
      return text.starts_with("UPDATE") && happens(50) ? errc::outcome_unknown
                                                       : errc::connection_lost;
    };
  }

  void go() {
    for (int step = 0; step < 60; ++step) {
      act();
      consume();
      world_.time.run_for(world_.random.within(100ms));
      check_marks();
    }
    is_calm_ = true;
    is_broker_away_ = false;
    for (int second = 0; second < 120 && world_.unprocessed() > 0; ++second) {
      consume();
      world_.time.run_for(1s);
    }
    check_marks();
    require(world_.unprocessed() == 0, "a record was never processed");
  }

private:
  struct job {
    std::uint64_t number = 0;
    value record;
    std::string payload;
    std::uint64_t ticket = 0;
    std::optional<outbox_world::record_check> check{};
    bool is_running = false;
  };

  bool happens(std::uint32_t percent) {
    return !is_calm_ && world_.random.comes(percent);
  }

  void require(bool holds, const char* otherwise) const {
    if (!holds)
      CAF_FAIL("INBOX_TEST_SEED=" << seed_ << ": " << otherwise);
  }

  void act() {
    if (happens(4))
      restart();
    else if (happens(10))
      is_broker_away_ = !is_broker_away_;
    else if (happens(40) && !jobs_.empty()) // the broker duplicates a message
      jobs_.push_back({.number = ++last_job_,
                       .record = jobs_.back().record,
                       .payload = jobs_.back().payload});
    else
      publish();
  }

  void publish() {
    const auto payload = "order " + std::to_string(++last_order_);
    const auto id = world_.record(payload);
    if (!id)
      return;
    const auto sent = world_.broker()(
      {.name = "orders",
       .payload = payload,
       .headers = {{"x-outbox-id", actors::records::write_id(*id)}}});
    if (!sent)
      world_.resend(*id, sent.error());
  }

  void restart() {
    world_.crash();
    for (auto& each : jobs_) {
      each.check.reset();
      each.is_running = false;
    }
    done_since_start_.clear();
    world_.start();
    world_.resend_all();
  }

  void consume() {
    for (const auto& message : std::exchange(world_.received, {}))
      jobs_.push_back(
        {.number = ++last_job_,
         .record = *world_.table->read_id(message.headers.at("x-outbox-id")),
         .payload = message.payload});
    jobs_.remove_if([this](job& each) { return !happens(50) && step(each); });
  }

  /// @returns whether the job is gone.
  bool step(job& each) {
    if (each.is_running)
      return settle(each);
    if (!each.check) {
      each.ticket = ++last_ticket_;
      each.check = world_.begin_check(each.record, each.payload, each.number,
                                      each.ticket);
    }
    const auto ended = world_.end_check(*each.check);
    if (!ended)
      return false;
    each.check.reset();
    const auto& found = *ended;
    if (found == state::waiting)
      run(each);
    return found == state::processed;
  }

  void run(job& started) {
    require(!done_since_start_.contains(started.payload),
            "a message ran again after it was acknowledged");
    for (const auto& other : jobs_)
      require(!other.is_running || other.payload != started.payload,
              "two copies of a message ran at once");
    started.is_running = true;
  }

  bool settle(job& ended) {
    ended.is_running = false;
    if (happens(25)) {
      world_.release(ended.record, ended.ticket);
      return false;
    }
    done_.insert(ended.payload);
    done_since_start_.insert(ended.payload);
    world_.mark(ended.record);
    return true;
  }

  void check_marks() {
    std::string handled = "''";
    for (const auto& payload : done_)
      handled += ", '" + payload + "'";
    require(world_.file.count("SELECT count(processed_at) FROM outbox WHERE "
                              "payload NOT IN ("
                              + handled + ")")
              == 0,
            "a record was marked although its message was not handled");
  }

  std::list<job> jobs_;
  std::set<std::string> done_;
  std::set<std::string> done_since_start_;
  std::uint64_t last_order_ = 0;
  std::uint64_t last_job_ = 0;
  std::uint64_t last_ticket_ = 0;
  bool is_broker_away_ = false;
  bool is_calm_ = false;
  outbox_world world_;
  std::uint64_t seed_;
};

} // namespace

CAF_TEST(whatever fails every record is handled and no copy runs beside it) {
  // A run writes to a real file, which takes ten times as long as a queue's.
  const auto seeds = seeds_to_run(100);
  for (const auto seed : seeds)
    random_run{seed}.go();
  CAF_CHECK(!seeds.empty());
}

CAF_TEST(an outage of an hour is logged once and keeps the order) {
  outbox_world world{1, {.when = processed::when_sent}};
  for (const auto* payload : {"a", "b", "c"})
    unbox(world.record(payload));
  world.refusal = [](const outgoing&) { return errc::connection_lost; };
  world.resend_all();
  world.time.run_for(1h);
  CAF_CHECK_LESS(world.attempts, std::size_t{(1h / 5s) + 10});
  world.refusal = nullptr;
  world.time.run_for(6s);
  CAF_CHECK(payloads(world) == (texts{"a", "b", "c"}));
  CAF_CHECK_EQUAL(world.unprocessed(), 0);
  CAF_CHECK_EQUAL(world.log.size(), 1u);
  CAF_CHECK(!world.stopped_by);
}

CAF_TEST(an error that may be about one message holds back no other) {
  outbox_world world{1, {.when = processed::when_sent, .unsent = unsent::skip}};
  for (const auto* payload : {"a", "odd", "c"})
    unbox(world.record(payload));
  world.refusal = [](const outgoing& message) {
    return message.payload == "odd" ? std::optional{errc::statement}
                                    : std::nullopt;
  };
  world.resend_all();
  world.time.run_for(1min);
  CAF_CHECK(payloads(world) == (texts{"a", "c"}));
  CAF_CHECK_EQUAL(world.unprocessed(), 1); // not skipped
  world.refusal = nullptr;
  world.time.run_for(6s);
  CAF_CHECK_EQUAL(world.unprocessed(), 0);
}

CAF_TEST(a record that is rejected or unreadable is not retried) {
  for (const auto policy : {unsent::fail, unsent::set_aside, unsent::skip}) {
    outbox_world world{1, {.unsent = policy}};
    world.refusal = [](const outgoing&) { return errc::too_large; };
    world.resend(unbox(world.record("huge")), broker_away);
    world.time.run_for(1min);
    CAF_CHECK_EQUAL(world.attempts, 1u);
    CAF_CHECK_EQUAL(world.stopped_by.has_value(), policy == unsent::fail);
    CAF_CHECK_EQUAL(world.unprocessed(), policy == unsent::skip ? 0 : 1);
  }
}

CAF_TEST(a backlog keeps few ids and finds the others by a scan) {
  const outbox_world world{1};
  const publisher nowhere{[](const outgoing&) { return expected<void>{}; }};
  actors::resend_backlog backlog{30s};
  const auto capacity = actors::resend_backlog::capacity;
  for (std::size_t id = 0; id < 2 * capacity; ++id)
    backlog.add(
      std::make_shared<actors::resend_task>(actors::resend_task::for_record(
        world.table, value{static_cast<std::int64_t>(id)}, nowhere)));
  const instant now{1h};
  std::size_t ran = 0;
  for (; backlog.start(now); ++ran)
    backlog.finish({.is_finished = true}, now);
  CAF_CHECK_EQUAL(ran, capacity);
  CAF_CHECK(backlog.next_due() == now + 30s);
}

CAF_TEST(a refused mark is retried and its record counts as processed) {
  outbox_world world{1};
  const auto id = unbox(world.record("a"));
  world.database->fault = fail_updates(errc::statement);
  world.mark(id);
  world.time.run_for(1min);
  CAF_CHECK_EQUAL(world.unprocessed(), 1);
  CAF_CHECK_EQUAL(world.log.size(), 1u);
  auto copy = world.begin_check(id, "a", 1, 1);
  CAF_CHECK(world.await(copy) == state::processed);
  world.database->fault = nullptr;
  world.time.run_for(6s);
  CAF_CHECK_EQUAL(world.unprocessed(), 0);
}

CAF_TEST(a message of another sender with the same id is no copy) {
  outbox_world world{1};
  const auto id = unbox(world.record("ours"));
  auto foreign = world.begin_check(id, "theirs", 1, 1);
  auto own = world.begin_check(id, "ours", 2, 2);
  auto second_foreign = world.begin_check(id, "theirs", 3, 3);
  CAF_CHECK(world.await(foreign) == state::unknown);
  CAF_CHECK(world.await(own) == state::waiting);
  CAF_CHECK(world.await(second_foreign) == state::unknown);
}

CAF_TEST(closing waits for pending marks) {
  outbox_world world{1};
  world.database->fault = fail_updates(errc::busy);
  world.mark(unbox(world.record("a")));
  actors::pending_reply<void> closed;
  world.send(actors::close_outbox{closed.make_reply()});
  world.time.run_for(1s);
  CAF_CHECK(!closed.is_ready());
  world.database->fault = nullptr;
  CAF_CHECK(world.await(closed).has_value());
  CAF_CHECK_EQUAL(world.unprocessed(), 0);
}

CAF_TEST(processed records are deleted once they are older than keep) {
  outbox_world world{1, {.keep = 10min}};
  world.mark(unbox(world.record("old")));
  unbox(world.record("unprocessed"));
  world.time.run_for(9min);
  CAF_CHECK_EQUAL(world.file.count("SELECT count(*) FROM outbox"), 2);
  world.time.run_for(3min);
  CAF_CHECK_EQUAL(world.file.count("SELECT count(*) FROM outbox"), 1);
}
