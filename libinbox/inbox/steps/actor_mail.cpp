#include "inbox/steps/actor_mail.hpp"

#include "inbox/values/utf8.hpp"
#include "inbox/workflow/follow_ups.hpp"

namespace inbox {

void add_actor_mail(outcome& added, const subscription& actors,
                    const nlohmann::json& message, nlohmann::json address,
                    new_row job) {
  detail::value_or_throw(detail::check_step_value(message.dump()));
  address.update({{"queue", actors.group()},
                  {"topic", store::actor_topic},
                  {"value", message}});
  job.group = signals_queue;
  job.payload = address.dump();
  detail::follow_up_codec::add(
    added, follow_up_job{.table = actors.description.name().qualified(),
                         .row = std::move(job)});
}

/// By the sender's id. If it has ended, the notice becomes a dead letter.
outcome failure_notice(const subscription& actors, std::string_view unique_key,
                       value_view from, const store::actor_message& message,
                       const failure& why, bool was_refused) {
  const auto [table, group, id]
    = message.sender.get<std::array<std::string, 3>>();
  const failed_message notice{
    .queue = actors.group(),
    .key = std::string{unique_key.substr(actors.group().size() + 1)},
    .value = message.value,
    .reason = to_printable(why.message(), 1000),
    .was_refused = was_refused};
  auto added = ack();
  add_actor_mail(added,
                 detail::value_or_throw(standard_queue(group, {}, table)),
                 detail::named_message(notice), {{"id", id}},
                 {.partition_key = id_text(from) + ">" + to_printable(id, 20)});
  return added;
}

} // namespace inbox
