// At most so many rows of one key, over all processes.
#define CAF_SUITE conformance_limits
#include "inbox/test/conformance.hpp"

#include <future>

#include "inbox/actors/workers/permits.hpp"
#include "inbox/admin/admin.hpp"
#include "inbox/decisions/key_limit.hpp"
#include "inbox/memory/broker.hpp"
#include "inbox/test/proxy.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr shape keyed{.partition_key = true};

/// Rows in work by their keys, which are their payloads. Any thread.
class key_counts {
public:
  void add(const std::string& key, int change) {
    const std::lock_guard lock{mutex_};
    running_[key] += change;
    begun_[key] += std::max(change, 0);
    most_[key] = std::max(most_[key], running_[key]);
  }
  int begun(const std::string& key) const {
    const std::lock_guard lock{mutex_};
    return begun_.contains(key) ? begun_.at(key) : 0;
  }
  int most(const std::string& key) const {
    const std::lock_guard lock{mutex_};
    return most_.contains(key) ? most_.at(key) : 0;
  }

private:
  mutable std::mutex mutex_;
  std::map<std::string, int> running_;
  std::map<std::string, int> begun_;
  std::map<std::string, int> most_;
};

void add_rows_of(stand& s, const std::string& key, int count) {
  for (int i = 0; i < count; ++i)
    s.add({.payload = key, .partition_key = key});
}

std::unique_ptr<number_locks> locks_of(const stand& s) {
  auto locks = unbox(unbox(s.make_pool().to)->locks());
  unbox(locks->open());
  return locks;
}

std::optional<std::int64_t> take_permit(actors::permits& from,
                                        std::span<const std::int64_t> of) {
  const auto taken
    = std::make_shared<std::promise<std::optional<std::int64_t>>>();
  from.submit([=](const auto& take) { taken->set_value(take(of)); });
  return taken->get_future().get();
}

void free_permit(actors::permits& from, std::int64_t permit) {
  from.give_back(permit);
  take_permit(from, {});
}

constexpr std::int64_t one[] = {(std::int64_t{1} << 62) - 1};
constexpr std::int64_t both[] = {one[0], 2};

} // namespace

CONFORMANCE("L-1", "two services never run more rows of a key than its limit") {
  door gate;
  key_counts seen;
  stand s{where, keyed};
  add_rows_of(s, "slow", 8);
  add_rows_of(s, "fast", 8);
  const auto how = s.queue(
    {.workers = 4, .most_at_once = 2, .poll_interval = 10ms});
  const auto answer = [&](const call& c, context& about) {
    seen.add(c.payload, 1);
    if (c.payload == "slow")
      gate.wait(about);
    seen.add(c.payload, -1);
    return ack();
  };
  const service* both_services[] = {&s.serve(how, answer),
                                    &s.serve(how, answer)};
  // Without leases, the others of the slow key have been sent away.
  INBOX_UNTIL(s, seen.begun("fast") == 8 && seen.begun("slow") == 2
                   && (s.is_lease()
                       || stand::figures(*both_services[0]).snoozed
                              + stand::figures(*both_services[1]).snoozed
                            >= 6));
  CAF_CHECK_EQUAL(seen.most("slow"), 2);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(seen.most("slow"), 2);
  CAF_CHECK(seen.most("fast") <= 2);
  CAF_CHECK_EQUAL(s.settlements(), 16);
  // A row that was sent away has spent no attempt.
  for (const auto& c : s.seen.all())
    CAF_CHECK_EQUAL(c.attempt, 1u);
}

CONFORMANCE("L-1", "without keys a limit is the whole queue's") {
  door gate;
  stand s{where};
  for (int i = 0; i < 4; ++i)
    s.add();
  const auto& served = s.serve(
    s.queue({.workers = 4, .most_at_once = 1, .poll_interval = 10ms}),
    after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() > 0
                   && (s.is_lease() ? stand::figures(served).empty_claims
                                    : stand::figures(served).snoozed)
                        >= 3);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1u);
}

CONFORMANCE("L-2", "no more rows of a key begin within a minute than its limit") {
  stand s{where, keyed};
  add_rows_of(s, "a", 10);
  const auto how = s.queue(
    {.workers = 4, .most_a_minute = 4, .poll_interval = 50ms});
  unbox(admin{s.make_pool()}.create_tables(how));
  const auto begun = host_now();
  const std::array services{&s.serve(how, ack()), &s.serve(how, ack())};
  INBOX_UNTIL(s, s.seen.size() >= 4);
  // Each service finds no job that may start, twice more.
  for (const auto* served : services) {
    const auto before = stand::figures(*served).empty_claims;
    INBOX_UNTIL(s, stand::figures(*served).empty_claims >= before + 2);
  }
  CAF_CHECK_EQUAL(
    std::ranges::count_if(s.seen.all(),
                          [&](auto& job) { return job.at < begun + 1min; }),
    4);
}

CONFORMANCE("L-3", "who ends frees what he has of a limit") {
  stand s{where};
  auto first = locks_of(s);
  const auto second = locks_of(s);
  CAF_CHECK(unbox(first->lock_one(both)) == one[0]);
  CAF_CHECK(unbox(second->lock_one(one)) == std::nullopt);
  CAF_CHECK(unbox(second->lock_one(both)) == 2);
  first.reset();
  INBOX_UNTIL(s, unbox(second->lock_one(one)) == one[0]);
  unbox(second->unlock(one[0]));
  CAF_CHECK(unbox(locks_of(s)->lock_one(both)) == one[0]);
}

CONFORMANCE("L-4", "a session that ends takes no limit along") {
  stand s{where};
  actors::private_system system;
  actors::permits first{unbox(s.make_pool().to), s.log()};
  actors::permits second{unbox(s.make_pool().to), s.log()};
  unbox(first.open(system.get()));
  CAF_CHECK(take_permit(first, one) == one[0]);
  CAF_CHECK(take_permit(first, one) == std::nullopt);
  s.cut_sessions();
  INBOX_UNTIL(s, take_permit(first, both) == 2);
  CAF_CHECK_EQUAL(s.logged("limits", log_level::warning), 1u);
  unbox(second.open(system.get()));
  CAF_CHECK(take_permit(second, both) == std::nullopt);
  free_permit(first, one[0]);
  CAF_CHECK(take_permit(second, both) == one[0]);
}

CONFORMANCE("L-4", "a lost lock is taken again while its job runs") {
  stand s{where};
  actors::private_system system;
  actors::permits holder{unbox(s.make_pool().to), s.log()};
  unbox(holder.open(system.get()));
  CAF_CHECK(take_permit(holder, one) == one[0]);
  s.cut_sessions();
  INBOX_UNTIL(s, s.logged("are held again") == 1);
  CAF_CHECK_EQUAL(s.logged("lost the connection", log_level::warning), 1u);
  const auto rival = locks_of(s);
  CAF_CHECK(unbox(rival->lock_one(one)) == std::nullopt);
  free_permit(holder, one[0]);
  CAF_CHECK(unbox(rival->lock_one(one)) == one[0]);
}

CONFORMANCE("L-5", "a limit that cannot be kept is refused at start") {
  stand s{where, {.retry_after = false}};
  check_refused(s.refusal_of(s.queue({.most_at_once = 1})),
                errc::invalid_setting, {"most_at_once", "retry_after"});
  service over_memory{memory::broker{}, s.how_served};
  over_memory.serve("emails", [](std::string_view) {}, {.most_a_minute = 1});
  check_refused(refusal(over_memory.start()), errc::unsupported_form,
                {"most_a_minute", "emails"});
}

CAF_TEST(limits behind a pooler by transaction are refused) {
  stand s{cell::postgres_lease};
  s.prepared_statements = false;
  check_refused(s.refusal_of(s.queue({.most_at_once = 1})),
                errc::unsupported_form, {"most_at_once", "pooler"});
}

CAF_TEST(closing interrupts the check of a silent lock connection) {
  stand s{cell::postgres_lease};
  proxy network{s.server_port()};
  s.other_url = s.over_tcp(network.port());
  s.how_connected.statement_timeout = 2min; // longer than INBOX_UNTIL waits
  actors::private_system system;
  actors::permits holder{unbox(s.make_pool().to), s.log()};
  unbox(holder.open(system.get()));
  CAF_CHECK(take_permit(holder, one) == one[0]);
  network.arm(fault::stall);
  INBOX_UNTIL(s, network.holds_reply());
  const auto closed = std::async(std::launch::async, [&] { holder.close(); });
  INBOX_UNTIL(s, closed.wait_for(0s) == std::future_status::ready);
  CAF_CHECK_EQUAL(s.logged("lost the connection"), 0u);
}

CAF_TEST(a high limit reaches all of its locks and sends few while they are free) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    stand s{where};
    const auto rival = locks_of(s);
    std::atomic<std::size_t> sent{0};
    proxy network{s.server_port()};
    s.other_url = s.over_tcp(network.port());
    const auto locks = locks_of(s);
    network.filter([&sent](const std::string& request) {
      sent += request.size();
      return fault::none;
    });
    const auto all = permits_of(s.queue().description.name().qualified(),
                                s.queue(), at_once(1000), "key");
    CAF_CHECK(unbox(locks->lock_one(all)) == all.front());
    CAF_CHECK_LESS(sent.load(), 4000U);
    unbox(locks->unlock(all.front()));

    const auto some = std::span{all}.first(90);
    for (const auto number : some) {
      CAF_REQUIRE(unbox(locks->lock_one(some)) == number);
      unbox(locks->unlock(number));
      CAF_REQUIRE(unbox(rival->lock_one({&number, 1})) == number);
    }
    CAF_CHECK(unbox(locks->lock_one(some)) == std::nullopt);
  }
}
