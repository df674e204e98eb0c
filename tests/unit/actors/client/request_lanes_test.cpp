#define CAF_SUITE request_lanes
#include "inbox/test/unit.hpp"

#include "inbox/actors/client/request_lanes.hpp"

using namespace inbox;

namespace {

/// A caller is a letter. The log has what became of each.
struct handle {
  using lanes_type = actors::request_lanes<char>;

  void ask(char caller) {
    job_signal message{
      .job = {}, .name = "call", .json = R"({"a":1})", .key = "q/ada"};
    auto address = store::make_request(message);
    lanes.add({.message = std::move(message),
               .address = std::move(address),
               .caller = caller});
  }

  shared_offer make_offer(std::span<const lanes_type::request> requests) {
    offer = std::make_shared<request_offer>("q/ada", nullptr);
    for (const auto& next : requests) {
      offer->add(next.message);
      note("offer", next.caller);
    }
    return offer;
  }

  void note(const char* event, char caller) {
    log.append(event).append(" ").append(1, caller).append(";");
  }

  std::string take_log() { return std::exchange(log, {}); }

  std::string log;
  shared_offer offer;
  std::vector<lanes_type::request> sent;
  lanes_type lanes{
    {.offer = [this](auto requests) { return make_offer(requests); },
     .send =
       [this](auto next) {
         note("send", next.caller);
         sent.push_back(std::move(next));
       },
     .reply = [this](char caller, const auto&) { note("reply", caller); }}};
};

} // namespace

CAF_TEST(later requests wait for an offer and then share the next) {
  handle test;
  for (const char caller : {'a', 'b', 'c'})
    test.ask(caller);
  CAF_CHECK_EQUAL(test.take_log(), "offer a;");
  test.lanes.on_result(*shared_offer{test.offer}, {.replies = {"1"}});
  CAF_CHECK_EQUAL(test.take_log(), "reply a;offer b;offer c;");
  CAF_CHECK_EQUAL(test.lanes.size(), 2U);
}

CAF_TEST(requests follow one to the mailbox until all are answered) {
  handle test;
  test.ask('a');
  test.ask('b');
  test.lanes.on_result(*shared_offer{test.offer}, {});
  test.lanes.on_answered("q/ada");
  test.ask('c');
  CAF_CHECK_EQUAL(test.take_log(), "offer a;send a;send b;send c;");
  test.lanes.on_answered("q/ada");
  test.lanes.on_answered("q/ada");
  test.ask('d');
  CAF_CHECK_EQUAL(test.take_log(), "offer d;");
}

CAF_TEST(a request that is withdrawn while it runs is stored as a repeat) {
  handle test;
  test.ask('a');
  test.offer->start();
  CAF_CHECK(test.lanes.withdraw(*test.offer));
  CAF_CHECK(test.sent.at(0).may_have_run);
  CAF_CHECK(!store::is_generated_key(test.sent.at(0).address.request_key));
}

CAF_TEST(a request whose turn only lacks its commit cannot be withdrawn) {
  handle test;
  test.ask('a');
  test.offer->seal();
  CAF_CHECK(!test.lanes.withdraw(*test.offer));
  CAF_CHECK(test.sent.empty());
}
