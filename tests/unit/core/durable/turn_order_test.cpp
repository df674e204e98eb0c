#define CAF_SUITE turn_order
#include "inbox/test/unit.hpp"

#include "counter_type.hpp"
#include "inbox/durable/turn_order.hpp"

using namespace inbox;
using namespace inbox::test::counting;

namespace {

/// What one turn at minute 60 takes, with the numbers of its messages.
std::string turn_of(stored_actor& actor) {
  const turn_order order{counter_type(), actor, stored_counter::at(60)};
  order.place_due_entries(actor.progress);
  auto agenda = actor.agenda;
  std::string taken;
  for (std::size_t read = 0;;) {
    const auto next = order.next(read, agenda, actor.progress);
    if (next.ordinal() == 0)
      return taken;
    taken += (next.entry ? next.entry->name : std::to_string(next.ordinal()))
             + " ";
    if (next.entry)
      agenda.remove(next.entry->serial);
    else
      actor.progress.last = actor.messages.at(read++).ordinal;
  }
}

} // namespace

CAF_TEST(a late worker puts each deadline between the mail by its time) {
  stored_counter actor;
  actor.with_timer("second", 30).with_timer("first", 10).with_timer("no", 61);
  actor.with_mail("", 5).with_mail("", 20).with_mail("", 30).with_mail("", 40);
  CAF_CHECK_EQUAL(turn_of(actor.delivered_until(60)), "1 first 2 3 second 4 ");
}

CAF_TEST(mail without a time goes before a deadline) {
  stored_counter actor;
  actor.with_timer("timer", 10).with_mail("", std::nullopt).with_mail("", 20);
  CAF_CHECK_EQUAL(turn_of(actor.delivered_until(60)), "1 timer 2 ");
}

CAF_TEST(a deadline waits for queued mail and later mail waits for it) {
  stored_counter actor;
  actor.with_timer("first", 10).with_timer("second", 30);
  actor.with_mail("", 20).with_mail("", 40);
  CAF_CHECK_EQUAL(turn_of(actor.delivered_until(25)), "first 1 ");
}

CAF_TEST(a deadline waits for the rest of a long mailbox) {
  stored_counter actor;
  actor.with_timer("timer", 10).with_mail("", 5).delivered_until(60);
  actor.last_ordinal = 200;
  actor.has_more = true;
  CAF_CHECK_EQUAL(turn_of(actor), "1 ");
}

CAF_TEST(a sender with a slow clock cannot starve a deadline) {
  stored_counter actor;
  actor.with_timer("timer", 10).with_mail("", 1).delivered_until(60);
  turn_order{counter_type(), actor, stored_counter::at(50)}.place_due_entries(
    actor.progress);
  CAF_CHECK_EQUAL(turn_of(actor.with_mail("", 2)), "1 timer 2 ");
}

CAF_TEST(a timer with an unknown message holds back nothing for five minutes) {
  stored_counter actor;
  actor.agenda.add({.due = start, .message = {{"new", 1}}, .name = "unknown"});
  CAF_CHECK_EQUAL(turn_of(actor.with_mail("", 20).delivered_until(60)), "1 ");
  const auto wait = turn_order{counter_type(), actor, stored_counter::at(55)}
                      .leave_unknown(actor.agenda);
  CAF_CHECK(wait && wait->until == stored_counter::at(60));
  CAF_CHECK_EQUAL(turn_of(actor), "unknown 1 ");
}
