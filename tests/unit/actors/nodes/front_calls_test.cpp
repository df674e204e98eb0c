#define CAF_SUITE front_calls
#include "inbox/test/unit.hpp"

#include "inbox/actors/nodes/front_calls.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

struct hold {
  static constexpr std::string_view message_name = "hold";
};
struct release_hold {
  static constexpr std::string_view message_name = "release";
};
struct count_from {
  static constexpr std::string_view message_name = "count";
  static constexpr bool is_query = true;
  int first = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(count_from, first)
};

struct hall {
  using internal_messages = inbox::message_list<release_hold>;
  int held = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(hall, held)

  void on(hold /*hold*/) { ++held; }
  void on(release_hold /*release*/) { --held; }
  [[nodiscard]] int on(count_from query) const { return query.first + held; }
};

expected<actor_request> read_json(const std::string& json,
                                  const std::string& key = "halls/a") {
  const durable<hall, hold, count_from> halls{"halls"};
  return read_ask({.key = key, .request_key = "r", .payloads = {json}},
                  inbox::detail::to_offer(halls));
}

} // namespace

CAF_TEST(a service passes on fields and messages that it does not know) {
  const auto newer = test::unbox(read_json(R"({"hold":{"tier":"standard"}})"));
  CAF_CHECK(newer.message.json.ends_with(R"("hold":{"tier":"standard"}})"));
  CAF_CHECK(newer.message.message_key == "r");
  CAF_CHECK(!test::unbox(read_json(R"({"upgrade":{}})")).query.call);
}

CAF_TEST(a query that the service cannot read is left to the actor) {
  CAF_CHECK(
    test::unbox(read_json(R"({"count":{"first":1,"new":2}})")).query.call
    != nullptr);
  CAF_CHECK(!test::unbox(read_json(R"({"count":{"first":"1"}})")).query.call);
}

CAF_TEST(a node sends nothing that only the library or the actor may send) {
  for (const auto* json : {R"({"release":{}})", R"({"inbox.reply":{}})", "[]",
                           "{", R"({"hold":{},"inbox.from":["other"]})"})
    CAF_CHECK(!read_json(json));
  CAF_CHECK(!read_json(R"({"hold":{}})", "other/a"));
}

CAF_TEST(jobs keep their options) {
  const auto queue = test::unbox(job_queue<std::string>{"q"}.to_subscription());
  const new_row sent{.payload = "a",
                     .headers = {{"h", "v"}},
                     .delay = 3s,
                     .priority = -2,
                     .partition_key = "p",
                     .unique_key = "u",
                     .on_duplicate = duplicate::throttle,
                     .longest_wait = 4s,
                     .expires = 5s,
                     .run_at = time_point{6s},
                     .request_key = "r"};
  const auto rows = test::unbox(read_put(put_request({sent, sent}), queue));
  const auto fields = [](const new_row& row) {
    return std::tie(row.payload, row.headers, row.delay, row.priority,
                    row.partition_key, row.unique_key, row.on_duplicate,
                    row.longest_wait, row.expires, row.run_at, row.request_key);
  };
  CAF_CHECK(fields(rows.at(0)) == fields(sent));
  CAF_CHECK(rows.at(1).request_key != sent.request_key);
}
