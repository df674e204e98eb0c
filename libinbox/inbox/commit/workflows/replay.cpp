#include "inbox/commit/workflows/replay.hpp"

#include <algorithm>
#include <charconv>

#include <nlohmann/json.hpp>

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox {

namespace {

replay::action action_for(const step_record& stored, time_point now) {
  if (stored.state == step_state::retrying)
    return stored.due_at <= now ? replay::action::run_step
                                : replay::action::wait;
  if (stored.state != step_state::waiting)
    return replay::action::use_record;
  return stored.due_at && *stored.due_at <= now ? replay::action::end_wait
                                                : replay::action::wait;
}

/// A name with a tab belongs to the library, and accompanies another record.
bool is_step_after(const step_record& record, std::int64_t position) {
  return record.position > position && record.kind != step_kind::mailbox
         && record.name.find('\t') == std::string::npos;
}

} // namespace

replay::replay(std::vector<step_record> recorded) {
  for (auto& record : recorded) {
    const auto kind = record.kind;
    if (kind == step_kind::cancel)
      cancel = record;
    if (const auto count = record.result.value_or("");
        kind == step_kind::restart)
      std::from_chars(count.data(), count.data() + count.size(), round_);
    current_.has_children |= kind == step_kind::children;
    has_resumed_ |= kind == step_kind::restart
                    || (record.position > 0 && kind != step_kind::step
                        && kind != step_kind::mailbox);
    auto key = std::pair{record.kind, record.name};
    recorded_.emplace(std::move(key), std::move(record));
  }
}

expected<replay::decision> replay::reach(step_kind kind,
                                         const std::string& name,
                                         std::optional<duration> timeout,
                                         time_point now) {
  if (auto taken = take_name(name); !taken)
    return std::unexpected(std::move(taken).error());
  if (kind == step_kind::signal)
    current_.read_signals.emplace_back(name);
  current_.has_children |= kind == step_kind::children;
  if (auto stored = recorded_.extract({kind, name})) {
    replayed_ = std::max(replayed_, stored.mapped().position);
    return decision{.what = action_for(stored.mapped(), now),
                    .record = std::move(stored.mapped())};
  }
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

/// The record has no position, so that those of running workflows stay valid.
expected<replay::decision> replay::reach_change(const std::string& name,
                                                time_point now) {
  return detail::check_step_name(name).transform([&] {
    const auto [entry, is_new] = recorded_.try_emplace({step_kind::step, name});
    if (is_new)
      entry->second = {.name = name,
                       .started_at = now,
                       .ended_at = now,
                       .result = has_unreached(0) ? "false" : "true"};
    return decision{.what = is_new ? action::run_step : action::use_record,
                    .record = entry->second};
  });
}

/// The wait that a cancel has ended has lost its record.
bool replay::has_unreached(std::int64_t after) const {
  if (const auto name = cancelled_at(); name && !has_reached(*name))
    return true;
  return std::ranges::any_of(recorded_, [after](const auto& entry) {
    return is_step_after(entry.second, after);
  });
}

bool replay::has_later_result() const {
  return std::ranges::any_of(recorded_, [this](const auto& entry) {
    return is_step_after(entry.second, replayed_)
           && entry.second.state != step_state::waiting;
  });
}

bool replay::has_passed_signal(const std::string& name) const {
  const auto marker = signal_marker(name, {});
  return recorded_.contains({marker.kind, marker.name})
         || has_unreached(replayed_);
}

step_record replay::signal_marker(const std::string& name, time_point now) {
  return {.name = stable_hash{}.add_bytes(name).hex() + "\tread",
          .started_at = now,
          .ended_at = now};
}

step_record replay::request_marker(const step_record& receive,
                                   const std::string& key) {
  return {.name = receive.name + "\tkey",
          .kind = step_kind::message,
          .started_at = receive.started_at,
          .ended_at = receive.started_at,
          .result = nlohmann::json(key).dump()};
}

std::string replay::request_key(const std::string& name) const {
  const auto found = recorded_.find({step_kind::message, name + "\tkey"});
  if (found == recorded_.end())
    return {};
  return nlohmann::json::parse(found->second.result.value_or(""))
    .get<std::string>();
}

std::optional<std::string> replay::cancelled_at() const {
  if (!cancel || !cancel->result)
    return std::nullopt;
  const auto name = nlohmann::json::parse(*cancel->result, nullptr, false);
  return name.is_string() ? name.get<std::string>() : "";
}

const step_record* replay::find_signal(const std::string& name) const {
  const auto found = recorded_.find({step_kind::signal, name});
  return found == recorded_.end() ? nullptr : &found->second;
}

const step_record*
replay::first_signal_of(std::span<const std::string> names) const {
  const step_record* first = nullptr;
  for (const auto& name : names)
    if (const auto* signal = find_signal(name);
        signal && signal->state == step_state::done
        && (!first || signal->ended_at < first->ended_at))
      first = signal;
  return first;
}

std::optional<step_record> replay::take_signal(const std::string& name,
                                               bool is_read) {
  auto found = recorded_.extract({step_kind::signal, name});
  if (is_read) {
    current_.read_signals.emplace_back(name);
    reached_.insert(name);
  }
  return found ? std::optional{std::move(found.mapped())} : std::nullopt;
}

/// A reply that has come after its round is deleted as if it had been read.
replay::ended_round replay::restart() {
  std::erase_if(recorded_, [this](const auto& entry) {
    const auto& record = entry.second;
    if (record.kind == step_kind::signal
        && record.name.starts_with(store::reply_signal_prefix)) {
      current_.read_signals.emplace_back(record.name);
      return true;
    }
    return record.kind != step_kind::signal || record.position > 0
           || record.state == step_state::waiting;
  });
  reached_.clear();
  replayed_ = 0;
  ++round_;
  return std::exchange(current_, {});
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
                      "add the index in a loop, or restart the workflow");
  return {};
}

} // namespace inbox
