// Requests that skip the mailbox of an idle actor.
#define CAF_SUITE actor_direct
#include "inbox/test/script_fixture.hpp"

#include <future>
#include <thread>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/durable/request_offer.hpp"
#include "inbox/store/durable/idle_actors.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

/// Serves a script that a test passes for direct turns. A slow machine sends a
/// request to the mailbox, so the test is repeated with a new actor until its
/// request "x" has been direct.
class direct_stand {
public:
  direct_stand(workflow_shop& shop, script in_direct_turn,
               subscription_settings settings = quick_settings())
    : shop_{shop}, in_direct_turn_{std::move(in_direct_turn)} {
    const script run = [this](machine& self, const std::string& text,
                              effects& out) {
      if (text != "x")
        return;
      ++calls;
      if (out.job().job().direct())
        was_direct = true;
      if (was_direct)
        in_direct_turn_(self, text, out);
    };
    unbox(shop.server->serve(machines_of(shop), run, settings).start());
  }
  ~direct_stand() { shop_.restart(); }
  direct_stand(const direct_stand&) = delete;
  direct_stand& operator=(const direct_stand&) = delete;

  expected<std::string> ask(const std::string& text, duration timeout = 2min,
                            std::optional<std::string> request_key = {}) {
    return machines_of(shop_).ask(*shop_.server, key, poke{text}, timeout,
                                  std::move(request_key));
  }

  /// Starts an actor with the message "a", and calls `act`.
  template <class Act>
  auto until_direct(Act act) {
    for (int number = 0;; ++number) {
      CAF_REQUIRE_LESS(number, 50);
      key = "actor" + std::to_string(number);
      calls = 0;
      unbox(ask("a"));
      auto result = act();
      CAF_REQUIRE(
        eventually([&] { return was_direct || log_of(shop_, key) == "a;x;"; }));
      if (was_direct)
        return result;
    }
  }

  [[nodiscard]] std::int64_t count_replies() const {
    return shop_.db->count(
      "SELECT count(*) FROM inbox_replies WHERE actor_key = 'jobs/" + key
      + "'");
  }

  std::string key;
  std::atomic<int> calls{0};
  std::atomic<bool> was_direct{false};

private:
  workflow_shop& shop_;
  script in_direct_turn_;
};

void nothing(machine& /*self*/, const std::string& /*text*/, effects& /*out*/) {
}

/// Keeps a handler until the test opens it.
struct gate {
  std::promise<void> open;
  script wait = [opened = open.get_future().share()](auto&&...) {
    opened.wait_for(2min);
  };
};

subscription_settings without_polls() {
  return {.poll_interval = 1h, .on_failure = retry_by(fixed{.wait = 1ms})};
}

} // namespace

CAF_TEST(a request to an idle actor writes only its job) {
  on_each_database([](workflow_shop& shop) {
    direct_stand stand{shop, nothing};
    const auto others = [&] {
      return std::pair{
        shop.db->ask("SELECT kind, position, result FROM inbox_steps ORDER BY "
                     "run_id, kind"),
        shop.column(bank::id_of(shop, stand.key), "run_at")};
    };
    const bool is_unchanged = eventually([&] {
      stand.was_direct = false;
      stand.key += "+";
      unbox(stand.ask("a"));
      const auto before = others();
      CAF_REQUIRE_EQUAL(unbox(stand.ask("x")), "a;x;");
      return stand.was_direct && stand.count_replies() == 1
             && others() == before;
    });
    CAF_CHECK(is_unchanged);
    const auto id = bank::id_of(shop, stand.key);
    CAF_CHECK_EQUAL(shop.column(id, "status") + shop.column(id, "attempts"),
                    "pending0");
    CAF_CHECK_EQUAL(ask(shop, stand.key, "b"), "a;x;b;");
    CAF_CHECK_EQUAL(refusal(stand.ask("refuse")).code(), errc::constraint);
    CAF_CHECK(bank::set_aside(shop).empty());
  });
}

CAF_TEST(a setting sends every request through the mailbox) {
  workflow_shop shop{cell::sqlite_lease};
  auto settings = quick_settings();
  settings.direct_requests = false;
  direct_stand stand{shop, nothing, settings};
  stand.key = "ada";
  for (int request = 0; request < 20; ++request)
    unbox(stand.ask("x"));
  CAF_CHECK(!stand.was_direct);
  CAF_CHECK_EQUAL(stand.count_replies(), 20);
}

CAF_TEST(a request key gets the same reply by both entrances) {
  on_each_database([](workflow_shop& shop) {
    direct_stand stand{shop, nothing};
    CAF_CHECK_EQUAL(
      unbox(stand.until_direct([&] { return stand.ask("x", 2min, "once"); })),
      "a;x;");
    CAF_CHECK_EQUAL(unbox(stand.ask("b")), "a;x;b;");
    CAF_CHECK_EQUAL(unbox(stand.ask("x", 2min, "once")), "a;x;");
    const auto type = machines_of(shop);
    unbox(
      type.send(shop.operators, stand.key, poke{"x"}, {.request_key = "once"}));
    CAF_CHECK_EQUAL(
      refusal(type.ask(*shop.server, stand.key, defer{}, 2min, "once")).code(),
      errc::invalid_setting);
    CAF_CHECK_EQUAL(unbox(stand.ask("c")), "a;x;b;c;");
    CAF_CHECK_EQUAL(stand.calls.load(), 1);
  });
}

CAF_TEST(a request that times out in its handler is stored and runs once) {
  on_each_database([](workflow_shop& shop) {
    gate slow;
    direct_stand stand{shop, slow.wait};
    CAF_CHECK_EQUAL(
      refusal(stand.until_direct([&] { return stand.ask("x", 300ms); })).code(),
      errc::timed_out);
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_messages"), 1);
    slow.open.set_value();
    CAF_CHECK_EQUAL(unbox(stand.ask("b")), "a;x;b;");
    CAF_CHECK_EQUAL(stand.calls.load(), 1);
  });
}

CAF_TEST(a failed direct try counts and keeps its pause) {
  on_each_database([](workflow_shop& shop) {
    auto settings = quick_settings();
    settings.on_failure = retry_by(fixed{.wait = 1h});
    direct_stand stand{
      shop, [](auto&&...) { throw std::runtime_error{"no luck"}; }, settings};
    CAF_CHECK_EQUAL(
      refusal(stand.until_direct([&] { return stand.ask("x", 1s); })).code(),
      errc::timed_out);
    for (int tries = 1; tries < 3; ++tries) {
      bank::await_jobs(
        shop, 1, "status = 'pending' AND attempts = " + std::to_string(tries));
      CAF_CHECK_EQUAL(stand.calls.load(), tries);
      pass(shop, 61min);
    }
    CAF_CHECK_EQUAL(unbox(stand.ask("b")), "a;b;");
    CAF_CHECK_EQUAL(stand.calls.load(), 3);
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 1U);
  });
}

CAF_TEST(mail that comes during a direct turn is handled after it) {
  on_each_database([](workflow_shop& shop) {
    admin other{shop.make_pool()};
    direct_stand stand{
      shop,
      [&](machine&, const std::string&, effects& out) {
        unbox(machines_of(shop).send(other, out.key(), poke{"mail"}));
      },
      without_polls()};
    CAF_CHECK_EQUAL(unbox(stand.until_direct([&] { return stand.ask("x"); })),
                    "a;x;");
    await_log(shop, stand.key, "a;x;mail;");
  });
}

CAF_TEST(a direct turn that has lost its lease commits nothing) {
  on_each_database([](workflow_shop& shop) {
    admin other{shop.make_pool()};
    std::atomic<bool> has_lost{false};
    direct_stand stand{
      shop, [&](machine& self, const std::string&, effects& out) {
        if (has_lost.exchange(true))
          return;
        self.log += "stale;";
        unbox(other.release(shop.queue, {out.job().job().shared_id()}));
      }};
    CAF_CHECK_EQUAL(unbox(stand.until_direct([&] { return stand.ask("x"); })),
                    "a;x;");
    CAF_CHECK_EQUAL(log_of(shop, stand.key), "a;x;");
  });
}

CAF_TEST(an actor is idle again once the lease of a killed direct turn ends) {
  on_each_database([](workflow_shop& shop) {
    direct_stand stand{shop, nothing};
    stand.key = "ada";
    unbox(stand.ask("a"));
    shop.db->run("UPDATE inbox_jobs SET status = 'running', attempts = 1, "
                 "locked_until = "
                 + shop.db->instant(host_now() - 1min));
    const auto counts = unbox(admin{shop.make_pool()}.stats(shop.queue));
    CAF_CHECK_EQUAL(counts.idle_actors, 1U);
    CAF_CHECK_EQUAL(unbox(stand.ask("b")), "a;b;");
    CAF_CHECK_EQUAL(shop.db->count("SELECT max(attempts) FROM inbox_jobs"), 0);
  });
}

CAF_TEST(only an actor without mail or trouble counts as busy) {
  on_each_database([](workflow_shop& shop) {
    std::vector<value> keys{"jobs/missing"};
    {
      const running server{shop, nothing};
      for (const std::string key :
           {"idle", "leased", "mailed", "queued", "killed", "failing"}) {
        ask(shop, key, "a");
        keys.emplace_back("jobs/" + key);
      }
    }
    const auto source = shop.database();
    const auto link = source->connect();
    unbox(link->open());
    const auto lease = [&](std::span<const value> wanted) {
      return unbox(
        store::lease_idle_actors({*link, source->speaks(), shop.queue}, wanted,
                                 host_now(), [] { return expected<void>{}; }));
    };
    CAF_REQUIRE_EQUAL(lease(std::span{keys}.subspan(2, 4)).records.size(), 4U);
    send(shop, "mailed", "b");
    shop.db->run("INSERT INTO inbox_jobs (queue, partition_key) VALUES "
                 "('inbox.signals', 'jobs/queued')");
    shop.db->run("UPDATE inbox_jobs SET locked_until = "
                 + shop.db->instant(host_now() - 1min)
                 + " WHERE unique_key = 'jobs/killed'");
    shop.db->run(
      "UPDATE inbox_jobs SET attempts = 1 WHERE unique_key = 'jobs/failing'");
    const auto found = lease(keys);
    CAF_CHECK_EQUAL(found.records.size(), 1U);
    CAF_CHECK(found.busy_keys == std::set<std::string>{"jobs/leased"});
  });
}

CAF_TEST(a request waits for the direct turn of another process) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<bool> has_waited{false};
    service other{shop.make_pool(), {.log = [](const log_entry&) {}}};
    const script note = [&](machine&, const std::string& text, effects& out) {
      if (text == "y" && out.job().job().direct())
        has_waited = true;
    };
    unbox(other.serve(machines_of(shop), note, quick_settings()).start());
    std::future<expected<std::string>> second;
    direct_stand stand{shop, [&](machine&, const std::string&, effects& out) {
                         if (!out.job().job().direct())
                           return;
                         second = std::async(std::launch::async,
                                             [&, key = std::string{out.key()}] {
                                               return machines_of(shop).ask(
                                                 other, key, poke{"y"}, 2min);
                                             });
                         // Long enough for the other process to meet this
                         // lease.
                         second.wait_for(25ms);
                       }};
    // A slow machine sends either request to the mailbox.
    int tries = 0;
    const auto second_has_waited = [&] {
      stand.key = std::to_string(++tries);
      unbox(stand.ask("a"));
      CAF_REQUIRE_EQUAL(unbox(stand.ask("x")), "a;x;");
      if (second.valid())
        CAF_REQUIRE_EQUAL(unbox(second.get()), "a;x;y;");
      return has_waited.load();
    };
    CAF_CHECK(eventually(second_has_waited));
  });
}

CAF_TEST(a direct turn whose commit is rejected fails only its request) {
  on_each_database([](workflow_shop& shop) {
    direct_stand stand{shop, [](machine&, const std::string&, effects& out) {
                         out.execute("DELETE FROM no_such_table WHERE 1 = ?",
                                     {1});
                       }};
    CAF_CHECK_EQUAL(
      refusal(stand.until_direct([&] { return stand.ask("x"); })).code(),
      errc::handler_failed);
    CAF_CHECK_EQUAL(unbox(stand.ask("b")), "a;b;");
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 1U);
  });
}

CAF_TEST(a direct turn sets timers and keeps them and may erase its actor) {
  on_each_database([](workflow_shop& shop) {
    direct_stand stand{shop,
                       [](machine& self, const std::string&, effects& out) {
                         if (self.log == "a;x;")
                           out.set_timer("alarm", 1h, ring{{"ring"}});
                         else
                           out.erase();
                       }};
    unbox(stand.until_direct([&] { return stand.ask("x"); }));
    CAF_CHECK_EQUAL(unbox(stand.ask("b")), "a;x;b;");
    pass(shop, 61min);
    await_log(shop, stand.key, "a;x;b;ring;");
    CAF_CHECK_EQUAL(unbox(stand.ask("x")), "a;x;b;ring;x;");
    CAF_CHECK_EQUAL(unbox(stand.ask("c")), "c;");
  });
}

CAF_TEST(a paused queue stores its requests) {
  on_each_database([](workflow_shop& shop) {
    direct_stand stand{shop, nothing};
    unbox(stand.until_direct([&] { return stand.ask("x"); }));
    unbox(shop.operators.pause(shop.queue));
    CAF_REQUIRE(eventually(
      [&] { return shop.server->snapshot().queues.front().paused == 1; }));
    CAF_CHECK_EQUAL(refusal(stand.ask("b", 300ms)).code(), errc::timed_out);
    CAF_CHECK_EQUAL(log_of(shop, stand.key), "a;x;");
    unbox(shop.operators.resume(shop.queue));
    await_log(shop, stand.key, "a;x;b;");
  });
}

CAF_TEST(a layer that calls the handler twice commits one direct turn) {
  workflow_shop shop{cell::sqlite_lease};
  shop.server->layer(
    handler_layer{[](const delivery& job, context& about, const handler& next) {
      (void)next(job, about);
      return next(job, about);
    }});
  direct_stand stand{shop, nothing};
  CAF_CHECK_EQUAL(unbox(stand.until_direct([&] { return stand.ask("x"); })),
                  "a;x;");
  CAF_CHECK_EQUAL(stand.calls.load(), 2);
  CAF_CHECK_EQUAL(ask(shop, stand.key, "b"), "a;x;b;");
}

namespace {

/// Counts the orders that it has had in sequence. One in seven fails once, and
/// one in fifty takes longer than a caller waits for a direct turn.
struct sequence {
  using dependencies_type = std::shared_ptr<std::atomic<int>>; ///< direct calls

  std::int64_t last = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(sequence, last)

  receipt on(const order& next, effects& out, const dependencies_type& direct) {
    const bool is_direct = out.job().job().direct() != nullptr;
    *direct += is_direct ? 1 : 0;
    if (is_direct && next.number % 7 == 0)
      throw std::runtime_error{"no luck"};
    if (is_direct && next.number % 50 == 3)
      std::this_thread::sleep_for(direct_patience + 50ms);
    return {last = next.number == last + 1 ? next.number : -1};
  }
};

} // namespace

CAF_TEST(the requests of a handle keep their order between the entrances) {
  on_each_database([](workflow_shop& shop) {
    const auto direct = std::make_shared<std::atomic<int>>(0);
    const durable<sequence, order> sequences{"jobs", {.table = shop.table}};
    unbox(shop.server->serve(sequences, direct, quick_settings()).start());
    queue_host<> host;
    const auto handle = spawn_handle(host.system, *shop.server, sequences);
    std::array<std::int64_t, 3> sent{};
    for (std::size_t burst = 0; burst < 20; ++burst) {
      std::vector<std::pair<std::int64_t, std::function<expected<receipt>()>>>
        replies;
      for (std::size_t at = 0; at < 1 + (burst % 5 * 4); ++at) {
        const auto number = ++sent.at(at % sent.size());
        replies.emplace_back(
          number, host.send<receipt>(handle, std::to_string(at % sent.size()),
                                     order{.number = number}));
      }
      for (const auto& [number, reply] : replies)
        CAF_REQUIRE_EQUAL(unbox(reply()).number, number);
    }
    CAF_CHECK_GREATER(direct->load(), 0);
    CAF_CHECK(bank::set_aside(shop).empty());
  });
}

namespace {

/// Its direct turns wait for the test.
struct slow_sequence {
  using dependencies_type = std::function<void(const effects&)>;

  std::int64_t last = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(slow_sequence, last)

  receipt on(const order& next, effects& out, const dependencies_type& wait) {
    wait(out);
    return {last = next.number == last + 1 ? next.number : -1};
  }
};

} // namespace

CAF_TEST(a handle that ends stores the requests that it has accepted) {
  workflow_shop shop{cell::sqlite_lease};
  const durable<slow_sequence, order> sequences{"jobs", {.table = shop.table}};
  std::promise<void> open;
  const slow_sequence::dependencies_type wait =
    [opened = open.get_future().share()](const effects& out) {
      if (out.job().job().direct())
        opened.wait_for(2min);
    };
  unbox(shop.server->serve(sequences, wait, quick_settings()).start());
  unbox(sequences.ask(shop.operators, "ada", order{.number = 1}, 2min));
  queue_host<> host;
  const auto keeps_writer = spawn_handle(host.system, *shop.server, sequences);
  const auto handle = spawn_handle(host.system, *shop.server, sequences);
  std::vector<std::function<expected<receipt>()>> replies;
  for (std::int64_t number = 2; number <= 5; ++number)
    replies.emplace_back(
      host.send<receipt>(handle, std::string{"ada"}, order{.number = number}));
  host.self->send_exit(handle, caf::exit_reason::user_shutdown);
  for (const auto& reply : replies)
    if (const auto result = reply(); !result)
      CAF_CHECK_EQUAL(result.error().code(), errc::outcome_unknown);
  open.set_value();
  CAF_CHECK(eventually(
    [&] { return unbox(sequences.state(shop.operators, "ada")).last == 5; }));
}
