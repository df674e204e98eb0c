#include "inbox/actors/workflow/message_meter.hpp"

#include "inbox/store/durable/replies.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr duration default_hang_time = 30s;
constexpr std::size_t known_actor_slots = 1024;
/// Senders choose the names, so those that the type lacks share one label.
constexpr auto unknown_message_name = "inbox.unknown";

} // namespace

message_meter::message_meter(const inbox::detail::actor_type& type,
                             const subscription& queue, clock_source clock)
  : clock_{std::move(clock)},
    hang_after_{queue.settings.timeout > duration::zero()
                  ? std::min(queue.settings.timeout, default_hang_time)
                  : default_hang_time},
    known_(known_actor_slots) {
  counts_.try_emplace(unknown_message_name);
  for (const auto& handler : type.behavior().handlers)
    counts_.try_emplace(handler.name);
}

std::size_t message_meter::slot_of(std::int64_t job) const {
  return static_cast<std::size_t>(job) % known_.size();
}

void message_meter::on_call(const running_message& message) {
  const std::scoped_lock lock{calls_mutex_};
  calls_.emplace_back(&message, instant::clock::now());
  auto& known = known_[slot_of(message.job)];
  known.job = message.job;
  known.key = message.key;
}

void message_meter::on_return(const running_message& message) {
  const std::scoped_lock lock{calls_mutex_};
  std::erase_if(calls_,
                [&](const auto& call) { return call.first == &message; });
}

void message_meter::on_commit(const std::string& key,
                              std::span<const ended_message> messages) {
  const auto now = clock_();
  const std::scoped_lock lock{counts_mutex_};
  keys_.add(key, messages.size(), instant::clock::now());
  for (const auto& message : messages) {
    auto counts = counts_.find(message.name);
    if (counts == counts_.end())
      counts = counts_.find(unknown_message_name);
    ++counts->second.at(static_cast<std::size_t>(message.outcome));
    if (message.sent_at && message.outcome != message_outcome::retried)
      delays_.add(std::max(now - *message.sent_at, duration::zero()));
  }
}

message_snapshot message_meter::snapshot() const {
  const std::scoped_lock lock{counts_mutex_, calls_mutex_};
  const auto now = instant::clock::now();
  message_snapshot seen{.delays = delays_.seen(),
                        .activity = {.messages_per_second = keys_.rate(now),
                                     .busiest = keys_.busiest(now)}};
  for (const auto& [name, counts] : counts_)
    for (std::size_t at = 0; at < counts.size(); ++at)
      seen.counts.push_back({.name = name,
                             .outcome = message_outcome_names.at(at),
                             .messages = counts.at(at)});
  for (const auto& [message, since] : calls_)
    if (now - since >= hang_after_)
      seen.activity.hanging.push_back(
        {.key = std::string{message->key},
         .job = std::to_string(message->job),
         .name = std::string{message->name},
         .number = message->number,
         .request_key = store::late_key(message->request_key),
         .running_for = std::chrono::floor<std::chrono::seconds>(now - since)});
  return seen;
}

void message_meter::name_actor(log_entry& entry) const {
  const auto field = [&entry](std::string_view name) {
    return std::ranges::find_if(
      entry.fields, [name](const auto& one) { return one.first == name; });
  };
  const auto id = field("id");
  if (id == entry.fields.end() || field("actor") != entry.fields.end())
    return;
  const std::scoped_lock lock{calls_mutex_};
  const std::int64_t job = std::strtoll(id->second.c_str(), nullptr, 10);
  if (const auto& known = known_[slot_of(job)]; known.job == job)
    entry.fields.emplace(std::next(id), "actor", to_printable(known.key, 255));
}

} // namespace inbox::actors
