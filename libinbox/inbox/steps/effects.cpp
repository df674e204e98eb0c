#include "inbox/steps/effects.hpp"

#include "inbox/steps/detail/typed_actor.hpp"
#include "inbox/steps/run_loader.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/workflow/follow_ups.hpp"

namespace inbox {

namespace {

/// A request in `inbox.signals` takes no lock on the actor that it is for.
void add_signal_request(outcome& added, const subscription& actors,
                        const nlohmann::json& message, nlohmann::json address,
                        new_row job) {
  detail::value_or_throw(detail::check_step_value(message.dump()));
  address.update({{"queue", actors.group()},
                  {"topic", detail::actor_topic},
                  {"value", message}});
  job.group = signals_queue;
  job.payload = address.dump();
  detail::follow_up_codec::add(
    added, follow_up_job{.table = actors.description.name().qualified(),
                         .row = std::move(job)});
}

} // namespace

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
    sent[detail::sender_field] = {own.description.name().qualified(),
                                  own.group(), id_text(job_.id())};
  add_signal_request(
    added_, queue, sent, {{"key", receiver}, {"start", detail::initial_state}},
    {.partition_key = id_text(job_.id()) + ">" + to_printable(receiver, 200)});
}

/// By its id, so that a timer does not start a cancelled actor again.
void effects::send_to_self(duration delay, const nlohmann::json& message) {
  add_signal_request(added_, job_.job().of(), message,
                     {{"id", id_text(job_.id())}}, {.delay = delay});
}

/// By the sender's id too. If it has ended, the notice becomes a dead letter.
void effects::send_failure(const nlohmann::json& sender,
                           failed_message notice) {
  const auto [table, group, id] = sender.get<std::array<std::string, 3>>();
  notice.queue = job_.job().of().group();
  notice.key = key();
  add_signal_request(
    added_, detail::value_or_throw(standard_queue(group, {}, table)),
    detail::named_message(notice), {{"id", id}},
    {.partition_key = id_text(job_.id()) + ">" + to_printable(id, 20)});
}

} // namespace inbox
