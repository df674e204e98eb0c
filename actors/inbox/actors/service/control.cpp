#include "inbox/actors/service/body.hpp"
#include "inbox/admin/pause.hpp"

namespace inbox {

void service::body::watch_controls() {
  std::vector<actors::steered_queue> queues;
  for (const auto& q : running_)
    queues.push_back(q->steered());
  controls_ = std::make_shared<actors::control_watch>(*over_.to, queues,
                                                      settings_.log);
  if (!controls_->is_needed() || settings_.control_interval <= duration::zero())
    return;
  // First of all, since a queue stays paused when everybody starts anew. What
  // goes wrong here goes wrong with the claims, too.
  (void)with_session(
    [this](connection& on) -> expected<void> {
      controls_->look(on);
      return {};
    },
    30s);
  controls_->keep_looking(pool_, settings_.control_interval);
}

expected<bool> service::body::control(std::string_view queue,
                                      const control_change& change) {
  const auto found = find(queue);
  if (!found)
    return tl::make_unexpected(found.error());
  if (auto free = may_write(); !free)
    return tl::make_unexpected(std::move(free.error()));
  return ask([&](connection& on) {
           return change(on, **found).map([&](bool has_changed) {
             if (controls_)
               controls_->look(on);
             return has_changed;
           });
         })
    .map_error(
      [queue](failure why) { return std::move(why).in_subscription(queue); });
}

expected<bool> service::body::pause(std::string_view queue,
                                    std::string_view by) {
  return control(queue, [&](connection& on, const subscription& of) {
    return inbox::pause(on, (*over_.to)->speaks(), of, by, settings_.clock());
  });
}

expected<bool> service::body::resume(std::string_view queue) {
  return control(queue, [&](connection& on, const subscription& of) {
    return inbox::resume(on, (*over_.to)->speaks(), of);
  });
}

} // namespace inbox
