#define CAF_SUITE front_book
#include "inbox/test/unit.hpp"

#include "inbox/actors/nodes/front_book.hpp"
#include "inbox/statements/requests/request_key.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

struct sent_request {
  std::size_t server = 0;
  front_request request;
};

struct book_fixture {
  book_fixture() {
    connect(0);
    connect(1);
  }

  void connect(std::size_t server) {
    book.on_batch(
      server,
      {.unix_us = service_time.time_since_epoch().count(), .offered = {"q"}},
      now);
  }

  void add(const std::string& name, const std::string& key = "k",
           const std::string& sender = "s", const std::string& queue = "q") {
    book.add({.request = {.queue = queue, .key = key, .payloads = {name}},
              .sender = sender,
              .timeout = 30s,
              .done = [this, name](
                        const auto& result) { results.emplace(name, result); }},
             now);
  }

  std::vector<sent_request> take() {
    std::vector<sent_request> all;
    for (std::size_t server = 0; const auto& requests : book.take_sends(now)) {
      for (const auto& request : requests)
        all.push_back({.server = server, .request = request});
      ++server;
    }
    return all;
  }

  sent_request take_one(const std::string& name) {
    const auto all = take();
    CAF_REQUIRE_EQUAL(all.size(), 1U);
    CAF_CHECK(all.front().request.payloads.front() == name);
    return all.front();
  }

  void reply(const sent_request& to, expected<std::string> result) {
    book.on_batch(
      to.server,
      {.replies = {front_reply::of(to.request.number, std::move(result))}},
      now);
  }

  void pass(duration time) { book.on_tick(now += time); }

  const time_point service_time{1'800'000'000s};
  instant now{1h};
  std::map<std::string, expected<std::string>> results;
  front_book book{
    {.addresses = {"a:1", "b:1"}, .node_id = "n", .offer_wait = 5s}};
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(front_book_tests, book_fixture)

CAF_TEST(a request waits only for that of its sender to its key) {
  add("first");
  const auto first = take_one("first");
  add("second");
  add("third");
  CAF_CHECK(take().empty());
  add("of another sender", "k", "t");
  CAF_CHECK_EQUAL(take_one("of another sender").server, first.server);
  add("to another key", "l");
  take_one("to another key");
  book.on_batch(first.server,
                {.replies = {{.number = first.request.number,
                              .what = front_reply::kind::stored}}},
                now);
  reply(take_one("second"), "2");
  take_one("third");
  CAF_CHECK(results.size() == 1 && results.at("second") == "2");
}

CAF_TEST(a lost request goes to the other service under the same key) {
  add("first");
  add("second");
  const auto lost = take_one("first");
  CAF_CHECK(
    check_key_age(lost.request.request_key, service_time + 5min).has_value());
  CAF_CHECK(!check_key_age(lost.request.request_key, service_time + 7min));
  book.on_lost(lost.server);
  const auto again = take_one("first");
  CAF_CHECK_NOT_EQUAL(again.server, lost.server);
  CAF_CHECK_EQUAL(again.request.request_key, lost.request.request_key);
  reply(lost, refuse(errc::schema, "late"));
  CAF_CHECK(results.empty());
  reply(again, "1");
  CAF_CHECK_NOT_EQUAL(take_one("second").request.request_key,
                      lost.request.request_key);
}

CAF_TEST(an error of a database is repeated after a pause and an answer is not) {
  add("first");
  add("second");
  const auto failed = take_one("first");
  reply(failed, refuse(errc::connection_lost, "down"));
  CAF_CHECK(take().empty());
  pass(100ms);
  const auto again = take_one("first");
  CAF_CHECK_NOT_EQUAL(again.server, failed.server);
  reply(again, std::unexpected(
                 failure{errc::busy, "no"}.with_fate(request_fate::ended)));
  CAF_CHECK_EQUAL(results.at("first").error().code(), errc::busy);
  take_one("second");
}

CAF_TEST(an error never hides that an earlier send may have run) {
  add("first");
  book.on_lost(take_one("first").server);
  reply(take_one("first"), refuse(errc::schema, "no table"));
  CAF_CHECK(results.at("first").error().fate() == request_fate::may_have_run);
}

CAF_TEST(each request ends at its deadline with its own fate) {
  add("sent");
  add("behind it");
  take_one("sent");
  book.on_lost(0);
  book.on_lost(1);
  pass(29s);
  CAF_CHECK(take().empty() && results.empty());
  pass(1s);
  CAF_CHECK(results.at("sent").error().fate() == request_fate::may_have_run);
  CAF_CHECK(results.at("behind it").error().fate() == request_fate::not_sent);
  CAF_CHECK(book.empty());
}

CAF_TEST(a queue is unknown only if no service could still offer it) {
  book.on_lost(1);
  add("typo", "k", "s", "typo");
  pass(10s);
  CAF_CHECK(take().empty() && results.empty());
  connect(1);
  CAF_CHECK(take().empty() && results.empty());
  pass(5s);
  take();
  CAF_CHECK_EQUAL(results.at("typo").error().code(), errc::unknown_queue);
}

CAF_TEST(a request past the limit of size is refused) {
  book.add(
    {.request = {.payloads = {std::string(max_request_bytes, 'x')}},
     .done = [this](const auto& result) { results.emplace("large", result); }},
    now);
  CAF_CHECK_EQUAL(results.at("large").error().code(), errc::too_large);
}

CAF_TEST(keys spread evenly and move only from a lost service) {
  server_choice three{{"a:1", "a:2", "a:3"}};
  for (std::size_t server = 0; server < 3; ++server)
    three.on_heartbeat(server, {"q"});
  auto two = three;
  two.on_lost(1);
  std::array<int, 3> counts{};
  for (std::uint64_t key = 0; key < 3000; ++key) {
    const auto chosen = three.choose("q", key, 0).value_or(3);
    ++counts.at(chosen);
    CAF_REQUIRE(chosen == 1 || two.choose("q", key, 0) == chosen);
  }
  CAF_CHECK_GREATER(std::ranges::min(counts), 900);
}

CAF_TEST_FIXTURE_SCOPE_END()
