#include "process.hpp"

#include "inbox/actors/sessions/session_pool.hpp"
#include "virtual_line.hpp"
#include "virtual_threads.hpp"
#include "wire.hpp"

namespace inbox::simulation {

using namespace actors;

process::process(surroundings& in, int number)
  : in_{in}, number_{number}, handler_{std::make_shared<any_handler>(in)} {
  in.with.judge().note(number, "starts");
  open_pool();
  start_queue();
}

clock_source process::clock() const {
  return [ahead = ahead_, &in = in_] { return in.wall() + *ahead; };
}

void process::open_pool() {
  session_pool_settings s;
  s.database = connect_to(in_.with, number_, severed_);
  s.book.size = in_.sessions;
  s.book.one_writer = in_.one_writer;
  s.book.backoff_cap = 1s;
  s.make_session = [&in = in_, clock = clock(), all = sessions_](
                     session_place place, std::shared_ptr<connection> on) {
    all->push_back(spawn_wire(in.time.actors(), std::move(place), std::move(on),
                              clock, [&in] { return in.way(); }));
    return all->back();
  };
  pool_ = spawn_session_pool(in_.time.actors(), std::move(s));
}

own_workers process::workers() const {
  own_workers w;
  w.line = [&in = in_, h = handler_](std::shared_ptr<call_ends> out) {
    return std::make_shared<virtual_line>(in, h, std::move(out));
  };
  w.threads = [&in = in_, h = handler_, clock = clock()] {
    return std::make_shared<virtual_threads>(in, h, clock);
  };
  return w;
}

void process::start_queue() {
  queue_settings q;
  q.statements = in_.with.shared_of();
  q.target = workers();
  q.clock = clock();
  q.grace = 1s;
  q.one_writer = in_.one_writer;
  q.on_end = [drained = drained_](const std::optional<failure>&) {
    *drained = true;
  };
  q.on_stop = [] {};
  queue_ = std::make_unique<queue_runtime>(in_.time.actors(), std::move(q),
                                           pool_);
  queue_->begin();
}

void process::drain() {
  in_.with.judge().note(number_, "drains");
  tell_anonymously(queue_->supervised_by(), drain_work{});
}

/// What it has sent may still arrive after its end.
process::~process() {
  in_.with.judge().on_process_end(number_);
  handler_->die();
  queue_.reset();
  caf::anon_send_exit(pool_, caf::exit_reason::kill);
  in_.time.after(in_.any.within(5ms), [severed = severed_, all = sessions_] {
    *severed = true;
    for (const auto& s : *all)
      caf::anon_send_exit(s, caf::exit_reason::kill);
    all->clear();
  });
}

} // namespace inbox::simulation
