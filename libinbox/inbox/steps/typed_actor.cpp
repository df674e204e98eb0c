#include "inbox/steps/detail/typed_actor.hpp"

#include "inbox/commit/durable/actor_mail.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::size_t max_actor_key_size = 255;
/// Attempts of the job beside those of one message, as for any other job.
constexpr std::uint32_t spare_attempts = 25;

} // namespace

expected<subscription> detail::actor_queue(const expected<subscription>& actors,
                                           subscription_settings settings,
                                           std::uint32_t max_attempts) {
  // The service ignores this limit. A handler of another kind does not.
  settings.max_attempts = std::max(
    settings.max_attempts.value_or(0),
    spare_attempts + (2 * std::min(max_attempts, 10'000U)));
  auto queue = with_settings(actors, std::move(settings));
  if (queue)
    queue->has_waiting_callers = true;
  return queue;
}

std::string detail::actor_key(const subscription& actors,
                              std::string_view key) {
  return (actors.group() + "/").append(key);
}

expected<std::string> detail::checked_actor_key(const subscription& actors,
                                                std::string_view key) {
  auto whole = detail::actor_key(actors, key);
  if (!key.empty() && whole.size() <= max_actor_key_size && is_utf8(key)
      && key.find('\0') == std::string_view::npos)
    return whole;
  return refuse(
    errc::invalid_setting,
    "\"" + to_printable(key, 60)
      + "\" is not a valid key for an actor; use UTF-8 text that is "
        "not empty, and has at most 254 bytes with the queue's name");
}

expected<job_signal>
detail::actor_message(const expected<subscription>& actors,
                      std::string_view key,
                      const std::function<nlohmann::json()>& write) {
  if (!actors)
    return std::unexpected(actors.error());
  try {
    return checked_actor_key(*actors, key).transform([&](std::string whole) {
      return job_signal{.job = {},
                        .name = store::actor_topic,
                        .json = write().dump(),
                        .key = std::move(whole),
                        .is_message = true,
                        .start = store::initial_state};
    });
  } catch (...) {
    return std::unexpected(exception_failure(
      errc::wrong_type, "the message cannot be written as JSON: "));
  }
}

void detail::add_follow_up(outcome& answer,
                           const expected<subscription>& actors,
                           const expected<job_signal>& message) {
  auto mail = message.and_then([&actors](const job_signal& valid) {
    return actor_mail({.table = actors->description.name().qualified(),
                       .queue = actors->group(),
                       .key = valid.key.value_or("")},
                      nlohmann::json::parse(valid.json));
  });
  if (mail)
    follow_up_codec::add(answer, std::move(*mail));
  else
    follow_up_codec::fail(answer, mail.error().message());
}

void detail::make_awaited(job_signal& request,
                          std::optional<std::string> request_key) {
  request.message_key = std::move(request_key);
  store::mark_awaited(request);
}

} // namespace inbox
