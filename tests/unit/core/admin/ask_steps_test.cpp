#define CAF_SUITE ask_steps
#include "inbox/test/unit.hpp"

#include "inbox/admin/workflow_status.hpp"
#include "inbox/admin/workflows/ask_steps.hpp"

using namespace inbox;

namespace {

constexpr auto reply_signal = "inbox.reply:4ebf from stock/lamp";

step_summary request() {
  return {{.name = "reserve", .result = '"' + std::string{reply_signal} + '"'}};
}

step_summary reply(step_state state, std::optional<std::string> result = {}) {
  return {{.name = reply_signal,
           .kind = step_kind::signal,
           .state = state,
           .result = std::move(result)}};
}

/// The state and the result of the ask that `reserve` stands for.
std::string ask_text(std::vector<step_summary> steps) {
  join_asks(steps);
  const auto& ask = steps.front().ask;
  return ask ? std::string{to_string(ask->state)} + " "
                 + ask->result.value_or("-")
             : "no ask";
}

} // namespace

CAF_TEST(a request and its reply are one step and keep their records) {
  std::vector steps{reply(step_state::done, R"({"value":7})"), request()};
  join_asks(steps);
  CAF_CHECK(steps[0].is_reply);
  CAF_CHECK(!steps[1].is_reply);
  CAF_CHECK_EQUAL(steps[1].ask.value_or(step_record{}).name, "reserve");
  CAF_CHECK_EQUAL(steps[1].asked_actor, "stock/lamp");
  CAF_CHECK(steps[1].result == request().result);
}

CAF_TEST(an ask has the state and the value of its reply) {
  using enum step_state;
  CAF_CHECK_EQUAL(ask_text({request()}), "waiting -");
  CAF_CHECK_EQUAL(ask_text({request(), reply(waiting)}), "waiting -");
  CAF_CHECK_EQUAL(ask_text({request(), reply(timed_out)}), "timed_out -");
  CAF_CHECK_EQUAL(ask_text({request(), reply(done, R"({"text":"[1]"})")}),
                  "done [1]");
  CAF_CHECK_EQUAL(
    ask_text({request(), reply(done, R"({"value":{"error":1}})")}),
    R"(done {"error":1})");
  CAF_CHECK_EQUAL(
    ask_text({request(), reply(done, R"({"code":3,"error":"sold out"})")}),
    "failed sold out");
  CAF_CHECK_EQUAL(ask_text({request(), reply(done, "{")}), "done -");
}

CAF_TEST(other steps and a reply without its request stay as they are) {
  std::vector steps{
    step_summary{{.name = "greet", .result = R"("hi from Ada")"}},
    reply(step_state::done, R"({"value":7})")};
  join_asks(steps);
  CAF_CHECK(!steps[0].ask);
  CAF_CHECK(!steps[1].is_reply);
}

CAF_TEST(a wait for a reply names the actor) {
  CAF_CHECK_EQUAL(to_string(job_wait{.name = reply_signal}),
                  "a reply from stock/lamp");
}
