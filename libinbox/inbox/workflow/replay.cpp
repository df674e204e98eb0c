#include "inbox/workflow/replay.hpp"

namespace inbox {

namespace {

replay::action action_for(const step_record& stored, time_point now) {
  if (stored.state != step_state::waiting)
    return replay::action::use_record;
  return stored.due_at && *stored.due_at <= now ? replay::action::end_wait
                                                : replay::action::wait;
}

} // namespace

replay::replay(std::vector<step_record> recorded) {
  for (auto& record : recorded) {
    auto key = std::pair{record.kind, record.name};
    recorded_.emplace(std::move(key), std::move(record));
  }
}

expected<replay::decision> replay::reach(step_kind kind,
                                         const std::string& name,
                                         std::optional<duration> timeout,
                                         time_point now) {
  if (auto taken = take_name(name); !taken)
    return tl::make_unexpected(std::move(taken).error());
  if (auto stored = recorded_.extract({kind, name}))
    return decision{.what = action_for(stored.mapped(), now),
                    .record = std::move(stored.mapped())};
  step_record fresh{.name = name,
                    .kind = kind,
                    .state = step_state::waiting,
                    .started_at = now,
                    .position = static_cast<std::int64_t>(reached_.size())};
  if (timeout)
    fresh.due_at = after_delay(now, *timeout);
  return decision{.what = kind == step_kind::step ? action::run_step
                                                  : action::begin_wait,
                  .record = std::move(fresh)};
}

expected<void> replay::take_name(const std::string& name) {
  if (auto valid = detail::check_step_name(name); !valid)
    return valid;
  if (reached_.size() == max_workflow_steps)
    return refuse(errc::invalid_setting,
                  "the workflow has more than "
                    + std::to_string(max_workflow_steps)
                    + " steps and waits; continue the work in a new job");
  if (!reached_.insert(name).second)
    return refuse(errc::invalid_setting,
                  "the workflow uses the name \"" + name
                    + "\" twice; give each step and wait its own name, and "
                      "add the index in a loop");
  return {};
}

} // namespace inbox
