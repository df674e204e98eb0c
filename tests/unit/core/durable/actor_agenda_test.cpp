#define CAF_SUITE actor_agenda
#include "inbox/test/unit.hpp"

#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/commit/durable/permanent_error.hpp"

using namespace inbox;

namespace {

constexpr time_point start{1000h};

agenda_entry timer(std::string name, duration delay, duration period = {}) {
  return {.due = start + delay,
          .message = {{"ring", name}},
          .name = std::move(name),
          .period = period,
          .tick = start + delay};
}

actor_agenda::entry first_of(const actor_agenda& agenda) {
  return agenda.first([](const agenda_entry&) { return true; });
}

} // namespace

CAF_TEST(entries come by time and then by age and survive being stored) {
  actor_agenda agenda{"run", ""};
  CAF_CHECK(!agenda.save());
  for (auto entry : {timer("c", 2h), timer("a", 1h), timer("b", 1h)})
    agenda.add(std::move(entry));
  actor_agenda stored{"run", agenda.save().value_or("")};
  CAF_CHECK(!stored.save());
  CAF_CHECK(!stored.has_due(start + 1h - 1us) && stored.has_due(start + 1h));
  std::string names;
  for (auto next = first_of(stored); next; next = first_of(stored)) {
    names += next->name;
    stored.finish(*next, start + 3h);
  }
  CAF_CHECK_EQUAL(std::string{names}, "abc");
  CAF_CHECK_EQUAL(stored.next_serial(), 4);
}

CAF_TEST(all fields of an entry are read back and unknown ones are ignored) {
  auto entry = timer("meter", 1h, 1min);
  entry.message = nlohmann::json::parse(
    R"({"ring": {"due": [1, -2.5, {"entries": [[], {}]}], "last": [null, true]}})");
  entry.unknown_since = start;
  entry.failures = 2;
  entry.error = "no \"luck\"";
  entry.promise = 7;
  entry.trace = {{"traceparent", "00-1"}};
  const agenda_entry promise{
    .what = agenda_entry::kind::promise,
    .target = {.request_key = "key", .sender = {1, 2}}};
  for (const auto& saved : {entry.save(), promise.save()}) {
    const actor_agenda agenda{
      "run",
      R"({"new": [{"last": 9}], "last": 4, "entries": [{"new": {"due": []},)"
        + saved.substr(1) + "]}"};
    CAF_REQUIRE(agenda.damage().empty());
    CAF_CHECK_EQUAL(agenda.next_serial(), 5);
    CAF_CHECK_EQUAL(first_of(agenda)->save(), saved);
    CAF_CHECK_EQUAL(agenda_entry::read(saved).value_or(agenda_entry{}).save(),
                    saved);
  }
  CAF_CHECK(!agenda_entry::read(""));
}

CAF_TEST(a late tick keeps its phase and a failed one backs off) {
  actor_agenda agenda{"run", ""};
  agenda.add(timer("meter", 1min, 1min));
  agenda.finish(*first_of(agenda), start + 10min + 30s);
  CAF_CHECK(first_of(agenda)->due == start + 11min);
  for (const duration pause : {1s, 2s, 4s, 8s, 16s, 32s, 60s})
    CAF_CHECK(agenda
                .postpone(*first_of(agenda), {errc::handler_failed, "no"},
                          start + 11min, 0s)
                .due
              == start + 11min + pause);
}

CAF_TEST(an id matches only its own actor and kind) {
  actor_agenda agenda{"first", ""};
  const auto id = agenda.id_of(agenda.add({.what = agenda_entry::kind::call}));
  CAF_CHECK(agenda.find(agenda_entry::kind::call, id));
  CAF_CHECK(!agenda.find(agenda_entry::kind::promise, id));
  const actor_agenda other{"second", agenda.save().value_or("")};
  CAF_CHECK(!other.find(agenda_entry::kind::call, id));
}

CAF_TEST(a full agenda is an error that no retry cures) {
  actor_agenda agenda{"run", ""};
  bool is_refused = false;
  try {
    agenda.add(timer(std::string(max_step_value_size, 'x'), 1h));
  } catch (const is_permanent&) {
    is_refused = true;
  }
  CAF_CHECK(is_refused);
}

CAF_TEST(the size limit counts stored entries and not removed ones) {
  const auto large = timer(std::string(300'000, 'x'), 1h);
  actor_agenda first{"run", ""};
  first.add(large);
  actor_agenda stored{"run", first.save().value_or("")};
  for (int count = 0; count < 3; ++count) {
    stored.remove_timer(large.name);
    stored.add(large);
  }
  bool is_refused = false;
  try {
    actor_agenda{"run", stored.save().value_or("")}.add(large);
  } catch (const is_permanent&) {
    is_refused = true;
  }
  CAF_CHECK(is_refused);
}

CAF_TEST(a parked timer is never due and ends with its name) {
  actor_agenda agenda{"run", ""};
  for (const auto* name : {"kept", "cancelled"}) {
    agenda.park({.serial = agenda.next_serial(), .name = name});
    agenda.skip_serial();
  }
  actor_agenda stored{"run", agenda.save().value_or("")};
  CAF_CHECK(!first_of(stored));
  stored.remove_timer("cancelled");
  CAF_CHECK(!stored.unpark(2));
  CAF_CHECK(stored.unpark(1) == "kept");
}

CAF_TEST(what is kept for a resend gives way to a new entry) {
  const std::string large(600'000, 'x');
  actor_agenda agenda{"run", ""};
  agenda.add(
    {.what = agenda_entry::kind::promise, .target = {.message = large}});
  agenda.add({.message = large});
  CAF_CHECK(agenda.promises().at(0)->target.message.is_null());
}

CAF_TEST(a damaged record is reported and is not written again) {
  for (
    const auto* stored :
    {R"({"last": 1, "entries": [{"kind": "timer", "seri)", "[]", "null",
     R"({"last": 1, "entries": null})", R"({"entries": []})",
     R"({"last": 1, "entries": [1]})", R"({"last": 1, "entries": [[{}]]})",
     R"({"last": 1, "entries": [{"kind": "timer", "serial": 1}]})",
     R"({"last": 1, "entries": [{"kind": "odd", "serial": 1, "due": 1}]})"}) {
    const actor_agenda agenda{"run", stored};
    CAF_CHECK(!agenda.damage().empty());
    CAF_CHECK(!agenda.save());
    CAF_CHECK(agenda.describe().at(0).state == step_state::rejected);
  }
  CAF_CHECK(actor_agenda("run", R"({"last":1,"entries":[]})").damage().empty());
}
