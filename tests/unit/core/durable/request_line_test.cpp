#define CAF_SUITE request_line
#include "inbox/test/unit.hpp"

#include "counter_type.hpp"
#include "inbox/durable/request_line.hpp"

using namespace inbox;
using namespace inbox::test::counting;

namespace {

struct open_line {
  open_line() {
    line->open([this] { ++notifications; });
  }

  bool offer(const std::string& actor, const std::string& name = "note",
             const std::string& label = "") {
    const auto requests = std::make_shared<request_offer>(
      actor,
      [this, text = actor + label](const auto&) { given_back += text + ";"; });
    requests->add({.job = {},
                   .name = "call",
                   .json = R"({")" + name + R"(": {}})",
                   .message_key = store::new_request_key()});
    return line->offer(requests);
  }

  int notifications = 0;
  std::string given_back;
  std::shared_ptr<request_line> line = std::make_shared<request_line>(
    counter_handler(), counter_type());
};

} // namespace

CAF_TEST(requests for one actor share a turn and wait for its previous one) {
  open_line test;
  CAF_CHECK(test.offer("ada") && test.offer("bob") && test.offer("ada"));
  CAF_CHECK_EQUAL(test.notifications, 1);
  const auto turns = test.line->take(10);
  CAF_REQUIRE_EQUAL(turns.size(), 2U);
  CAF_CHECK(test.offer("ada"));
  CAF_CHECK_EQUAL(test.line->ready(), 0U);
  turns.front()->end();
  CAF_CHECK_EQUAL(std::string{test.given_back}, "ada;ada;");
  CAF_CHECK_EQUAL(test.line->ready(), 1U);
  CAF_CHECK_EQUAL(test.notifications, 2);
}

CAF_TEST(a turn takes a bounded number of requests) {
  open_line test;
  for (int count = 0; count <= messages_per_claim; ++count)
    test.offer("a");
  test.line->give_back();
  CAF_CHECK_EQUAL(std::ranges::count(test.given_back, ';'), messages_per_claim);
  CAF_CHECK_EQUAL(test.line->ready(), 1U);
}

CAF_TEST(a promise and an unknown message need the mailbox) {
  open_line test;
  CAF_CHECK(!test.offer("ada", "wait") && !test.offer("ada", "unknown"));
}

CAF_TEST(a line that closes gives back what waits and takes no more) {
  open_line test;
  test.offer("ada");
  test.line->close();
  CAF_CHECK_EQUAL(std::string{test.given_back}, "ada;");
  CAF_CHECK(!test.offer("ada"));
  CAF_CHECK(test.line->take(10).empty());
}

CAF_TEST(a deferred request stays first and waits twice as long each time) {
  open_line test;
  test.offer("ada");
  auto turn = test.line->take(1).at(0);
  test.offer("ada", "note", " again");
  for (const int ticks : {1, 2, 4, 8, 16}) {
    turn->defer();
    int waited = 0;
    for (; test.line->tick(); ++waited)
      CAF_CHECK_EQUAL(test.line->ready(), 0U);
    CAF_CHECK_EQUAL(waited, ticks);
    turn = test.line->take(1).at(0);
  }
  CAF_CHECK(test.given_back.empty());
  turn->defer();
  CAF_CHECK_EQUAL(std::string{test.given_back}, "ada;ada again;");
  CAF_CHECK(!test.line->tick());
}

CAF_TEST(a line that closes gives back deferred requests and defers no more) {
  open_line test;
  test.offer("ada");
  test.offer("bob");
  const auto turns = test.line->take(2);
  turns.at(0)->defer();
  test.line->close();
  turns.at(1)->defer();
  CAF_CHECK_EQUAL(std::string{test.given_back}, "ada;bob;");
  test.line->open([] {});
  CAF_CHECK(!test.line->tick() && test.offer("ada") && test.offer("bob"));
  CAF_CHECK_EQUAL(test.line->ready(), 2U);
}
