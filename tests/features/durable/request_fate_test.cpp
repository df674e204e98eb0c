#define CAF_SUITE request_fate
#include "ending_fixture.hpp"

#include <fstream>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/store/durable/request_status.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

std::string meaning_of(const failure& why) {
  return std::string{to_string(why.code())}
    .append(" ")
    .append(why.refusal_code())
    .append(" ")
    .append(to_string(why.fate()));
}

template <class T>
std::string meaning_of(const expected<T>& reply) {
  return reply ? "a value" : meaning_of(reply.error());
}

/// Refuses each order in the way that its item names.
struct box_office {
  int sold = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(box_office, sold)

  static expected<receipt> on(const order& wanted) {
    if (wanted.item == "busy" || wanted.item == "timed_out")
      return refuse(wanted.item == "busy" ? errc::busy : errc::timed_out, "no");
    return refuse(wanted.item, "no (really)");
  }
};

using box_offices = durable<box_office, order>;

struct order_result {
  static constexpr std::string_view message_name = "order_result";
  using result_type = receipt;
};

/// Passes an order on twice, and keeps what it learns.
struct agency {
  using internal_messages = message_list<order_result>;
  using dependencies_type = box_offices;

  std::vector<std::string> learned;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(agency, learned)

  static void on(const order& wanted, effects& out,
                 const box_offices& offices) {
    out.ask(offices, "hall", wanted, 1h, order_result{});
    out.send(offices, "hall", wanted);
  }
  void on(order_result /*then*/, const expected<receipt>& result) {
    learned.push_back(meaning_of(result));
  }
  void on_failed(const failed_message& failed, effects& /*out*/) {
    learned.push_back(failed.refusal_code);
  }
};

workflow<std::string> order_in_workflow(box_offices offices, std::string item,
                                        steps& s) {
  const order wanted{.item = item};
  const auto reply = co_await s.ask("order", offices, "hall", wanted, 1h);
  co_return meaning_of(reply);
}

} // namespace

CAF_TEST(a refusal means the same to every kind of sender) {
  on_each_database([](workflow_shop& shop) {
    const box_offices offices{"offices", {.table = shop.table}};
    const durable<agency, order> agencies{"agencies", {.table = shop.table}};
    shop.server->serve(offices).serve(agencies, offices);
    shop.start([&offices](const std::string& item, steps& s) {
      return order_in_workflow(offices, item, s);
    });
    queue_host<> host;
    const auto handle = spawn_handle(host.system, *shop.server, offices);
    for (const auto& [item, meaning] : std::map<std::string, std::string>{
           {"sold_out", "refused sold_out ended"},
           {"busy", "busy  ended"},
           {"timed_out", "gave_up  ended"},
           {"no such code", "invalid_setting  ended"}}) {
      const order wanted{.item = item};
      for (const auto& key : {std::optional<std::string>{}, {item}, {item}}) {
        CAF_CHECK_EQUAL(
          meaning_of(offices.ask(shop.operators, "hall", wanted, 1min, key)),
          meaning);
        CAF_CHECK_EQUAL(
          meaning_of(offices.ask(*shop.server, "hall", wanted, 1min, key)),
          meaning);
      }
      CAF_CHECK_EQUAL(
        meaning_of(host.send<receipt>(handle, std::string{"hall"}, wanted)()),
        meaning);
      CAF_CHECK_EQUAL(shop.await_end(shop.add(item)), meaning);
      unbox(agencies.ask(shop.operators, item, wanted, 1min));
      const std::vector<std::string> both{meaning,
                                          item == "sold_out" ? item : ""};
      const auto& key = item;
      CAF_CHECK(eventually([&] {
        return unbox(agencies.state(shop.operators, key)).learned == both;
      }));
    }
  });
}

CAF_TEST(an expired promise is final and only the flag resends a told message) {
  on_each_database([](workflow_shop& shop) {
    endings::branch bank{shop};
    bank.has_outage = true;
    bank.serve();
    unbox(bank.front.send(shop.operators, "ada", scripted::defer{{"1"}},
                          {.request_key = "key"}));
    scripted::await_log(shop, "ada", "1;");
    scripted::pass(shop, 2h);
    CAF_CHECK_EQUAL(
      meaning_of(bank.ask<scripted::defer>(bank.front, "ada", "1", "key")),
      "gave_up  ended");
    CAF_CHECK_EQUAL(meaning_of(bank.ask(bank.front, "bob", "flaky")),
                    "handler_failed  ended");
    bank.has_outage = false;
    for (const bool with_told : {false, true})
      CAF_CHECK_EQUAL(unbox(shop.operators.resend_messages(
                              shop.queue, "outage", {.with_told = with_told}))
                        .rows,
                      with_told ? 1U : 0U);
    scripted::await_log(shop, "bob", "flaky;");
  });
}

CAF_TEST(a failed delivery is no answer once the request is on its way again) {
  on_each_database([](workflow_shop& shop) {
    const box_offices offices{"offices", {.table = shop.table}};
    const auto holder = unbox(shop.helpers.enqueue(
      shop.operators, "x", {.unique_key = "offices/hall"}));
    unbox(shop.server->serve(offices).start());
    for (const std::string key : {"repeated", "redriven"})
      shop.db->run(
        "INSERT INTO inbox_jobs (queue, payload) VALUES ('inbox.signals', "
        R"('{"queue": "offices", "key": "offices/hall", "topic": "call", "start": {}, )"
        R"("value": {"order": [0, ""]}, "message_key": ")"
        + key + "\"}')");
    bank::await_jobs(shop, 2, "status = 'failed'");
    shop.restart();
    unbox(
      shop.operators.cancel(unbox(shop.helpers.to_subscription()), {holder}));
    queue_host<> host;
    const auto handle = spawn_handle(host.system, shop.make_pool(), offices,
                                     {.timeout = 300ms});
    const auto repeat = host.send<receipt>(handle, std::string{"hall"}, order{},
                                           std::string{"repeated"})();
    CAF_CHECK(!repeat && repeat.error().fate() == request_fate::may_have_run);
    unbox(shop.operators.redrive(
      unbox(standard_queue("inbox.signals", {}, shop.table))));
    CAF_CHECK_EQUAL(
      meaning_of(offices.ask(shop.operators, "hall", order{}, 1ms, "redriven")),
      "timed_out  may_have_run");
  });
}

CAF_TEST(a reply that may have been pruned proves nothing) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    const auto poll = [&shop](const std::string& key) {
      const store::request_address request{.actor_key = "jobs/gone",
                                           .request_key = key};
      expected<store::request_status> status;
      unbox(ask_target<admin>::read(
        shop.operators, shop.queue, [&](const auto& tables) {
          return store::read_statuses(tables, {&request, 1})
            .transform([&](const auto& found) { status = found.at(request); });
        }));
      return meaning_of(store::final_reply(status, request, 1s));
    };
    CAF_CHECK_EQUAL(poll(store::new_request_key()), "job_failed  ended");
    CAF_CHECK_EQUAL(poll("inbox-once-1700000000000000abc"),
                    "outcome_unknown  may_have_run");
  });
}

CAF_TEST(each code keeps its fate in a record and between nodes) {
  for (int number = 0; number <= static_cast<int>(errc::gave_up); ++number) {
    const failure plain{static_cast<errc>(number), "text [ended]"};
    CAF_CHECK(store::as_unsent(plain).code() != errc::timed_out);
    CAF_CHECK(store::as_unsent(plain).fate() != request_fate::ended);
    CAF_CHECK(store::as_answer(plain).fate() == request_fate::ended);
    for (const auto& why :
         {plain, store::as_unsent(plain), store::as_answer(plain)}) {
      CAF_CHECK(to_failure(to_error(why)).fate() == why.fate());
      CAF_CHECK(detail::read_failure(detail::write_failure(why)) == why);
    }
  }
}

CAF_TEST(the manual gives each code its fate) {
  std::ifstream page{INBOX_ACTORS_PAGE};
  std::map<std::string, std::string> fates;
  for (std::string line; std::getline(page, line);)
    for (const std::string fate : {"not_sent", "may_have_run", "ended"})
      if (const auto start = "| `" + fate + "` |"; line.starts_with(start)) {
        std::istringstream cell{line.substr(
          start.size(), line.find('|', start.size()) - start.size())};
        for (std::string code;
             std::getline(cell, code, '`') && std::getline(cell, code, '`');)
          fates[code] = fate;
      }
  for (int number = 0; to_string(static_cast<errc>(number)) != "unknown";
       ++number) {
    const failure why{static_cast<errc>(number), ""};
    const auto listed = fates.extract(std::string{to_string(why.code())});
    CAF_CHECK_EQUAL(listed ? listed.mapped() : "not_sent",
                    std::string{to_string(why.fate())});
  }
  CAF_CHECK(fates.empty());
}
