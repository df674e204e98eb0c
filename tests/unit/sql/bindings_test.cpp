// What each placeholder stands for, on every database.
#define CAF_SUITE bindings
#include "inbox/test/statements.hpp"

#include "inbox/statements/bindings.hpp"

using namespace inbox;
using namespace inbox::test;
using meaning = placeholder::meaning;

namespace {

constexpr time_point now{10s};
const value_view one_id[] = {value_view::of(std::int64_t{7})};

std::string shown(meaning what, const bindings& with) {
  const auto v = inbox::value_of(what, with);
  return v ? v->to_display() : "nothing";
}

} // namespace

CAF_TEST(a placeholder has its value from the trip or its queue) {
  auto queue = jobs({column_role::id, column_role::group});
  queue.settings.dead_letter = "dead";
  const token held{now + 1s, 3};
  const bindings with{.of = queue,
                      .now = now,
                      .lease_end = now + 2s,
                      .limit = 5,
                      .since = now - 1s,
                      .ids = one_id,
                      .held = &held,
                      .error = "why",
                      .key = "jobs-7",
                      .bounds = {.most_attempt = 127}};
  CAF_CHECK_EQUAL(shown(meaning::group, with), queue.group());
  CAF_CHECK_EQUAL(shown(meaning::destination, with), "dead");
  CAF_CHECK_EQUAL(shown(meaning::limit, with), "5");
  CAF_CHECK_EQUAL(shown(meaning::id, with), "7");
  CAF_CHECK_EQUAL(shown(meaning::held_attempt, with), "3");
  CAF_CHECK_EQUAL(shown(meaning::most_attempt, with), "127");
  CAF_CHECK_EQUAL(shown(meaning::error, with), "why");
  CAF_CHECK_EQUAL(shown(meaning::key, with), "jobs-7");
  CAF_CHECK(inbox::value_of(meaning::token, with) == value_view::of(now + 2s));
  CAF_CHECK(inbox::value_of(meaning::held_token, with)
            == value_view::of(now + 1s));
  CAF_CHECK(inbox::value_of(meaning::low_water_mark, with)
            == value_view::of(now - 1s));
}

CAF_TEST(B24 a retry is due no earlier than its column can say) {
  const auto queue = jobs({column_role::id});
  const bindings with{
    .of = queue, .now = now, .delay = 1ms, .bounds = {.due_step = 1s}};
  CAF_CHECK(inbox::value_of(meaning::retry_at, with)
            == value_view::of(now + 1s));
  CAF_CHECK_EQUAL(shown(meaning::retry_delay, with), "1000999");
}

CAF_TEST(what a trip does not have is no NULL) {
  const auto queue = jobs({column_role::id});
  const bindings with{.of = queue, .now = now};
  for (const auto what :
       {meaning::id, meaning::ids, meaning::held_token, meaning::held_attempt,
        meaning::low_water_mark, meaning::destination, meaning::value})
    CAF_CHECK_EQUAL(shown(what, with), "nothing");
  // Nobody said why, which a column of errors keeps as NULL.
  CAF_CHECK(inbox::value_of(meaning::error, with)->is_null());
}
