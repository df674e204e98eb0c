#include "inbox/admin/workflows/ask_steps.hpp"

#include "inbox/store/durable/actor_messages.hpp"

namespace inbox {

namespace {

/// The reply's value, or its error with the state `failed`.
void read_reply(const step_record& reply, step_record& ask) {
  ask.state = reply.state;
  ask.due_at = reply.due_at;
  ask.ended_at = reply.ended_at;
  const auto result = store::actor_message{reply.result.value_or("")}.value;
  if (result.contains("error"))
    ask.state = step_state::failed;
  for (const auto* field : {"error", "text", "value"})
    if (const auto found = result.find(field); found != result.end())
      ask.result = found->is_string() ? found->get<std::string>()
                                      : found->dump();
}

} // namespace

std::string_view asked_actor(std::string_view signal) {
  constexpr std::string_view separator = " from ";
  const auto at = signal.find(separator);
  return signal.starts_with(store::reply_signal_prefix)
             && at != std::string_view::npos
           ? signal.substr(at + separator.size())
           : "";
}

void join_asks(std::span<step_summary> steps) {
  std::map<std::string, step_record*> by_signal;
  for (auto& step : steps) {
    if (step.kind != step_kind::step || !step.result
        || !step.result->starts_with('"'))
      continue;
    const auto value = nlohmann::json::parse(*step.result, nullptr, false);
    const auto signal = value.is_string() ? value.get<std::string>() : "";
    step.asked_actor = asked_actor(signal);
    if (!step.asked_actor.empty())
      by_signal[signal] = &step.ask.emplace(
        step_record{.name = step.name,
                    .state = step_state::waiting,
                    .started_at = step.started_at});
  }
  for (auto& step : steps)
    if (step.kind == step_kind::signal && by_signal.contains(step.name)) {
      step.is_reply = true;
      read_reply(step, *by_signal[step.name]);
    }
}

} // namespace inbox
