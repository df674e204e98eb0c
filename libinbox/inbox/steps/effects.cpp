#include "inbox/steps/effects.hpp"

#include "inbox/steps/actor_mail.hpp"
#include "inbox/steps/run_loader.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

std::string effects::key() const {
  return unique_key_of(job_.job())
    .substr(detail::actor_key(job_.job().of(), "").size());
}

void effects::send_to(const expected<subscription>* actors, std::string_view to,
                      const nlohmann::json& message) {
  if (actors && !*actors)
    throw std::runtime_error{actors->error().message()};
  const auto& queue = actors ? **actors : job_.job().of();
  const auto receiver = detail::value_or_throw(
    detail::checked_actor_key(queue, to));
  auto sent = message;
  if (const auto& own = job_.job().of(); takes_failures_)
    sent[store::sender_field] = {own.description.name().qualified(),
                                 own.group(), id_text(job_.id())};
  add_actor_mail(
    added_, queue, sent, {{"key", receiver}, {"start", store::initial_state}},
    {.partition_key = id_text(job_.id()) + ">" + to_printable(receiver, 200)});
}

/// By its id, so that a timer does not start a cancelled actor again.
void effects::send_to_self(duration delay, const nlohmann::json& message) {
  add_actor_mail(added_, job_.job().of(), message, {{"id", id_text(job_.id())}},
                 {.delay = delay});
}

} // namespace inbox
