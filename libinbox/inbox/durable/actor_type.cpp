#include "inbox/durable/actor_type.hpp"

#include <algorithm>

#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::detail {

namespace {

/// Without the values, which may differ between processes.
std::string default_field_names(const actor_behavior& behavior) {
  try {
    std::string names;
    const auto fields = behavior.default_state().flatten();
    for (const auto& field : fields.items())
      names += field.key();
    return names;
  } catch (...) {
    return {};
  }
}

} // namespace

actor_type::actor_type(actor_behavior behavior)
  : behavior_{std::move(behavior)},
    instance_{"@" + store::new_run_id().substr(0, 8)} {
  stable_hash hash;
  hash.add_field(std::to_string(behavior_.limits.version))
    .add_field(default_field_names(behavior_));
  for (const auto& handler : behavior_.handlers)
    hash.add_field(handler.name).add_field(std::to_string(handler.size));
  fingerprint_ = "#" + hash.hex().substr(8);
}

const named_handler* actor_type::find(std::string_view name) const {
  const auto& all = behavior_.handlers;
  const auto found = std::ranges::find(all, name, &named_handler::name);
  return found == all.end() ? nullptr : &*found;
}

bool actor_type::is_news(const std::string& subject) const {
  constexpr std::size_t most_subjects = 100;
  const std::scoped_lock lock{mutex_};
  return logged_.size() < most_subjects && logged_.insert(subject).second;
}

std::string actor_type::code_wait_mark() const {
  const auto time = std::min(instant::clock::now(), waited_at_.load() + 5s);
  return instance_ + " " + std::to_string(time.time_since_epoch().count());
}

workflow_handler make_actor_handler(actor_behavior behavior) {
  return workflow_handler{
    std::make_shared<const actor_type>(std::move(behavior))};
}

} // namespace inbox::detail
