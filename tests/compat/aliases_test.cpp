// The api tests prove that deprecated names compile. These prove that the ones
// with code behind them do what their replacements do.
#define CAF_SUITE compat_aliases

#include "inbox/actors/counters.hpp"
#include "inbox/delivery/context.hpp"
#include "inbox/describe.hpp"
#include "inbox/settings.hpp"
#include "inbox/test/unit.hpp"

using namespace inbox;
using test::unbox;

namespace {

constexpr auto statement_text = "DELETE FROM jobs WHERE id = :id";

table_spec jobs() {
  return {.schema = "",
          .name = "jobs",
          .columns = {{.name = "id", .role = column_role::id},
                      {.name = "body", .role = column_role::payload}},
          .lock_key = {}};
}

custom_event statement_for(event what) {
  return {.what = what, .database = "", .texts = {statement_text}};
}

expected<configuration> parse(const std::string& sections) {
  return parse_configuration("[queue.q]\ntable = \"jobs\"\n[queue.q.columns]\n"
                             "id = \"id\"\npayload = \"body\"\n"
                               + sections,
                             "jobs.toml");
}

std::string error_of(const std::string& sections) {
  const auto parsed = parse(sections);
  return parsed ? "accepted" : parsed.error().message();
}

} // namespace

CAF_TEST(the field own adds to the custom statements of a table) {
  auto released = jobs();
  released.custom = {statement_for(event::ack)};
  released.own = {statement_for(event::discard)};
  auto current = jobs();
  current.custom = {statement_for(event::ack), statement_for(event::discard)};
  const auto made = unbox(table::make(released));
  CAF_CHECK(made == unbox(table::make(current)));
  CAF_CHECK(made.own() == current.custom);
  CAF_CHECK(made.has_own(event::discard) && !made.has_own(event::retry));
  CAF_CHECK(unbox(find_own(made.own(), event::ack, "sqlite"))
            == &made.own().front());
}

CAF_TEST(the section own is read like the section custom) {
  auto spec = jobs();
  spec.custom = {statement_for(event::ack)};
  const auto parsed = unbox(
    parse("[queue.q.own]\nack = \"" + std::string{statement_text} + "\""));
  CAF_CHECK(parsed.queues.at(0).queue.description == unbox(table::make(spec)));
}

CAF_TEST(an error in the section own names its line) {
  CAF_CHECK(error_of("[queue.q.own]\nakc = \"\"")
              .starts_with("jobs.toml:7: [queue.q.own] unknown key \"akc\""));
  CAF_CHECK(error_of("[queue.q.own]\nack = []")
              .starts_with("jobs.toml:6: [queue.q] the custom ack has no SQL"));
}

CAF_TEST(the sections own and custom are refused together) {
  CAF_CHECK_EQUAL(error_of("[queue.q.custom]\n[queue.q.own]\n"),
                  "jobs.toml:7: [queue.q] own is the deprecated name of custom "
                  "and both are set; move the statements of own to custom");
}

CAF_TEST(given_back counts released jobs) {
  actors::queue_counters counters;
  counters.add<&queue_snapshot::released>(3);
  queue_snapshot snapshot;
  counters.copy_to(snapshot);
  CAF_CHECK_EQUAL(snapshot.given_back, 3U);
}

CAF_TEST(a handler can be empty like a function object) {
  handler call = nullptr;
  CAF_CHECK(!call && call == nullptr);
  call = [](const delivery&, context&) { return handled{ack()}; };
  CAF_CHECK(call && call != nullptr);
}

CAF_TEST(renamed enumerators and roles keep their meaning) {
  CAF_CHECK(event::stamp == event::acquire && event::unclaim == event::release);
  CAF_CHECK(param::meaning::low_mark == placeholder::meaning::low_water_mark);
  CAF_CHECK(own_fault::not_own == custom_fault::not_custom);
  CAF_CHECK(parse_role("priority") == column_role::priority);
  CAF_CHECK(!parse_role("urgency"));
}
