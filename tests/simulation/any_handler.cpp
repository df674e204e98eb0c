#include "any_handler.hpp"

namespace inbox::simulation {

void any_handler::call(shared_delivery row, asked why, listener ends) {
  const auto id = row->id();
  in_.with.judge().on_call(in_.with.by(id), in_.with.keys_of(id));
  go_on({std::move(row), std::move(why), std::move(ends), any_time(),
         in_.any.comes(70)});
}

void any_handler::go_on(running c) {
  const auto part = std::min(c.left, duration{500ms});
  c.left -= part;
  in_.time.after(part, [me = shared_from_this(), c = std::move(c)] {
    if (me->dead_)
      return;
    const bool stops = c.listens && c.why() != stop_reason::none;
    c.left == duration::zero() || stops ? me->end(c) : me->go_on(c);
  });
}

void any_handler::end(const running& c) {
  const bool stops = c.left > duration::zero();
  auto says = stops ? refuse(errc::handler_failed, "it was asked to stop")
                    : any_answer();
  in_.with.judge().on_answer(in_.with.by(c.row->id()),
                             says ? std::optional{says->what()} : std::nullopt);
  c.ends({c.row->number(), std::move(says), c.why()});
}

/// Mostly quick, and now and then longer than a lease.
duration any_handler::any_time() {
  const bool is_slow = !in_.with.is_calm() && in_.any.comes(20);
  return in_.any.within(is_slow ? 2 * in_.with.of().of().lease() : 50ms);
}

handled any_handler::any_answer() {
  switch (in_.with.is_calm() ? 9 : in_.any.below(10)) {
    case 0: return refuse(errc::handler_failed, "it threw");
    case 1: return drop();
    case 2: return retry_after(in_.any.within(3s));
    case 3:
    case 4: return retry();
    default: return ack();
  }
}

} // namespace inbox::simulation
