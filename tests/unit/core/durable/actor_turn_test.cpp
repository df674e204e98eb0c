#define CAF_SUITE actor_turn
#include "inbox/test/deliveries.hpp"

#include "counter_type.hpp"
#include "inbox/durable/actor_turn.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::counting;

namespace {

delivery claimed_actor() {
  const auto queue = std::make_shared<const statement_set>(
    unbox(standard_queue("emails")));
  const std::map<column_role, value> cells{
    {column_role::id, 7},
    {column_role::attempt, 0},
    {column_role::payload, "{}"},
    {column_role::unique_key, "emails/ada"}};
  std::vector<value> values;
  for (const auto& column : queue->description().columns())
    values.push_back(cells.contains(column.role) ? cells.at(column.role)
                                                 : value{});
  return deliver(queue, values, stored_counter::at(90));
}

/// One turn, at minute 60.
struct turn {
  explicit turn(stored_actor actor)
    : inner{counter_type(), about, std::move(actor), stored_counter::at(60)} {}

  turn_result run() {
    return inner.run({environment, job}, [] { return true; });
  }

  delivery job = claimed_actor();
  context about{job, std::make_shared<stop_signal>()};
  workflow_environment environment{.function = counter_handler()};
  actor_turn inner;
};

std::string log_of(const turn_result& result) {
  return nlohmann::json::parse(result.state.value_or("{}")).value("log", "");
}

} // namespace

CAF_TEST(a refusal changes nothing and is kept only if nobody reads it) {
  const auto result = turn{stored_counter{}
                             .with_mail("a", 1)
                             .with_mail("refuse", 2, store::new_request_key())
                             .with_mail("refuse", 3)
                             .with_mail("b", 4)}
                        .run();
  CAF_CHECK_EQUAL(log_of(result), "a;b;");
  CAF_CHECK_EQUAL(result.progress.last, 4);
  CAF_CHECK(!result.mail.output.replies.at(0).json);
  CAF_CHECK_EQUAL(result.mail.output.set_aside.size(), 1U);
}

CAF_TEST(a repeat does not run beside its promise or in the turn that ends it) {
  for (const int due : {1, 90}) {
    stored_counter actor;
    actor.delivered_until(60);
    actor.agenda.add({.what = agenda_entry::kind::promise,
                      .due = stored_counter::at(due),
                      .target = {.request_key = "key", .sender = "caller"}});
    const auto result
      = turn{actor.with_mail("a", 2, "key").with_mail("b", 3)}.run();
    CAF_CHECK_EQUAL(log_of(result), "b;");
    CAF_CHECK_EQUAL(result.mail.output.replies.size(), due == 1 ? 1U : 0U);
  }
}

CAF_TEST(a message that throws keeps its place for three tries) {
  stored_counter actor;
  actor.with_mail("throw", 1).with_mail("a", 2);
  for (int tries = 1; tries < 3; ++tries) {
    const auto result = turn{actor}.run();
    CAF_CHECK(result.error && result.handled.empty() && !result.state);
    actor.progress = result.progress;
  }
  const auto result = turn{actor}.run();
  CAF_CHECK_EQUAL(result.mail.output.set_aside.size(), 1U);
  CAF_CHECK_EQUAL(log_of(result), "a;");
}

CAF_TEST(an effect that can never be valid fails its message at once) {
  for (const auto* text : {"overflow", "bad key"}) {
    const auto result
      = turn{stored_counter{}.with_mail(text, 1).with_mail("a", 2)}.run();
    CAF_CHECK(!result.error && !result.agenda);
    CAF_CHECK_EQUAL(result.mail.output.set_aside.size(), 1U);
    CAF_CHECK_EQUAL(log_of(result), "a;");
  }
}

CAF_TEST(only a cancel that was sent in time stops a timer) {
  for (const auto& [sent, log] :
       {std::pair{9, "cancel;"}, std::pair{11, "timer;cancel;"}})
    CAF_CHECK_EQUAL(log_of(turn{stored_counter{}
                                  .with_timer("timer", 10)
                                  .with_mail("cancel", sent)
                                  .delivered_until(60)}
                             .run()),
                    log);
}

CAF_TEST(a repeated request gets its earlier reply and does not run) {
  stored_counter actor;
  actor.with_mail("a", 1, "key").messages.back().earlier_reply = {
    .to = {.actor_key = "emails/ada", .request_key = "key"}, .json = "1"};
  const auto result = turn{actor}.run();
  CAF_CHECK(!result.state);
  CAF_CHECK(result.mail.output.replies.at(0).json == "1");
}

CAF_TEST(an erase ends the turn and leaves later mail unread) {
  const auto result = turn{stored_counter{}
                             .with_timer("timer", 90)
                             .with_mail("erase", 1)
                             .with_mail("a", 2)}
                        .run();
  CAF_CHECK(result.erases && result.has_more && !result.next_due);
  CAF_CHECK_EQUAL(result.progress.last, 1);
}

CAF_TEST(an actor whose agenda is damaged does not run) {
  stored_counter actor;
  CAF_CHECK(!turn{actor}.inner.obstacle());
  actor.agenda = {"run", R"({"last": 1, "entr)"};
  CAF_CHECK(turn{actor}.inner.obstacle());
}
