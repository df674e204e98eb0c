#include "inbox/commit/publish_layers.hpp"

#include "inbox/commit/follow_ups.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

using inbox::detail::follow_up_codec;

/// Gathers what the layers pass on. A layer may keep it and call it too late.
class follow_up_collector {
public:
  explicit follow_up_collector(std::string_view result)
    : answer_{ack_with(std::string{result})} {}

  expected<void> add(follow_up item) {
    const std::lock_guard lock{mutex_};
    if (!answer_)
      return refuse(errc::closed,
                    "a layer must pass a follow-up on before it returns");
    follow_up_codec::add(*answer_, std::move(item));
    return {};
  }

  outcome take() {
    const std::lock_guard lock{mutex_};
    return *std::exchange(answer_, std::nullopt);
  }

private:
  std::mutex mutex_;
  std::optional<outcome> answer_;
};

} // namespace

bool carries_follow_ups(const handled& answer) {
  return answer && answer->has_follow_ups();
}

void pass_publish_layers(handled& answer,
                         const std::vector<publish_layer>& layers) {
  const auto* trace = trace_scope::here();
  if (layers.empty() && !trace)
    return;
  auto items = follow_up_codec::read(*answer);
  if (!items)
    return; // `conclude` reports it
  const auto passed = std::make_shared<follow_up_collector>(answer->result());
  const auto publish = wrap(
    layers, publisher{std::bind_front(&follow_up_collector::add, passed)});
  expected<void> done;
  for (auto item = items->begin(); done && item != items->end(); ++item) {
    if (trace)
      continue_trace(*item, *trace);
    const auto* message = std::get_if<outgoing>(&*item);
    done = message ? publish(*message) : passed->add(std::move(*item));
  }
  answer = passed->take();
  if (!done)
    follow_up_codec::fail(*answer, done.error().message());
}

void pass_publish_layers(handled& answer, const subscription& queue) {
  if (!carries_follow_ups(answer))
    return;
  if (const auto routes = job_channel::routes_of(queue))
    pass_publish_layers(answer, routes->layers);
}

} // namespace inbox
