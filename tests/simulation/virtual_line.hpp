#pragma once

#include <deque>

#include "any_handler.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::simulation {

/// Threads that share one line of deliveries, as `thread_workers`, in virtual
/// time.
class virtual_line : public actors::worker_line,
                     public std::enable_shared_from_this<virtual_line> {
public:
  virtual_line(surroundings& in, std::shared_ptr<any_handler> calls,
               std::shared_ptr<actors::call_ends> out)
    : in_{in},
      workers_{in.with.of().of().settings.workers},
      handler_{std::move(calls)},
      out_{std::move(out)} {}

  std::uint32_t room(std::uint32_t line) const override;
  void run(std::vector<shared_delivery> rows) override;
  /// Quick handlers, so that rows wait in the line.
  std::uint32_t pace(duration) const override { return workers_; }
  std::vector<delivery_number> take_back() override;

  std::vector<shared_delivery> running_jobs() const override;
  void stop(delivery_number d, stop_reason why) override;
  void stop_all(stop_reason why) override;
  std::vector<shared_delivery> stop_older(instant begun,
                                          stop_reason why) override;
  std::vector<shared_delivery> abandon() override;

private:
  struct call {
    shared_delivery row;
    instant since;
    stop_reason asked = stop_reason::none;
  };

  void begin();
  void end(actors::call_end with);

  surroundings& in_;
  std::uint32_t workers_;
  std::shared_ptr<any_handler> handler_;
  std::shared_ptr<actors::call_ends> out_;
  std::deque<shared_delivery> line_;
  std::map<delivery_number, call> calls_;
};

} // namespace inbox::simulation
