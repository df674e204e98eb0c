#define CAF_SUITE mail_order
#include "inbox/test/unit.hpp"

#include "inbox/store/mail/mail_order.hpp"
#include "inbox/store/mail/mail_way.hpp"
#include "inbox/store/mail/queued_mail.hpp"

using namespace inbox;
using namespace inbox::store;

namespace {

mail_place sent(std::int64_t id, int second) {
  return {.id = id, .time = time_point{std::chrono::seconds{second}}};
}

mail_place delayed(std::int64_t id, int second) {
  auto place = sent(id, second);
  place.is_delayed = true;
  return place;
}

mail_place blocked(mail_place place) {
  place.is_blocked = true;
  return place;
}

/// The ids that move, and since which second the rest waits.
std::string order_of(std::vector<mail_place> places) {
  const auto [ids, held_since] = order_mail(std::move(places));
  std::string text;
  for (const auto id : ids)
    text += std::to_string(id) + " ";
  if (held_since)
    text += "held " + std::to_string(held_since->time_since_epoch() / 1s);
  return text;
}

} // namespace

CAF_TEST(mail keeps the order of its ids whatever the clocks say) {
  CAF_CHECK_EQUAL(order_of({sent(3, 10), sent(1, 30), sent(2, 20)}), "1 2 3 ");
}

CAF_TEST(delayed mail takes its place by its due time and then by its id) {
  CAF_CHECK_EQUAL(order_of({delayed(1, 25), delayed(3, 15), delayed(2, 15),
                            sent(7, 10), sent(8, 15), sent(9, 20)}),
                  "7 8 2 3 9 1 ");
}

CAF_TEST(nothing passes mail that is blocked) {
  CAF_CHECK_EQUAL(order_of({sent(1, 10), blocked(sent(2, 20)), sent(3, 5),
                            delayed(4, 15), delayed(5, 25)}),
                  "1 4 held 20");
  CAF_CHECK_EQUAL(order_of({blocked(delayed(1, 15)), sent(2, 10), sent(3, 20)}),
                  "2 held 15");
}

CAF_TEST(the last message that was read moves before the end of its range) {
  CAF_CHECK_EQUAL(order_of({blocked(sent(2, 20)), sent(2, 20), sent(3, 30)}),
                  "2 held 20");
}

CAF_TEST(a message takes the mailbox only if all three facts allow it) {
  CAF_CHECK(choose_way({}) == mail_way::queue);
  int to_mailbox = 0;
  for (const bool holds : {false, true})
    for (const bool has_mail : {false, true})
      for (const bool sees : {false, true})
        to_mailbox += choose_way({.holds_receiver = holds,
                                  .has_earlier_mail = has_mail,
                                  .sees_present = sees})
                          == mail_way::mailbox
                        ? 1
                        : 0;
  CAF_CHECK_EQUAL(to_mailbox, 1);
  CAF_CHECK(
    choose_way(
      {.holds_receiver = true, .has_earlier_mail = false, .sees_present = true})
    == mail_way::mailbox);
}

CAF_TEST(the key of a delayed message is in the range only once it is due) {
  const auto prefix = mail_key_prefix("carts/ada");
  const time_point due{1'800'000'000s};
  const auto key = prefix + ";1800000000000000" + "0000000abcdef";
  CAF_CHECK(due_time_in(key) == due);
  CAF_CHECK(key < last_due_key(prefix, due));
  CAF_CHECK(key > last_due_key(prefix, due - 1us));
  CAF_CHECK(!due_time_in(prefix + ":1800000000000000"));
  CAF_CHECK(!due_time_in("carts/a;1"));
}
