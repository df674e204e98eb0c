#include "inbox/commit/durable/actor_mail.hpp"

#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

namespace {

expected<follow_up_job> signals_job(const mail_address& to,
                                    nlohmann::json request,
                                    const nlohmann::json& content,
                                    std::string_view from) {
  if (auto fits = detail::check_step_value(content.dump()); !fits)
    return std::unexpected(std::move(fits).error());
  request.update({{"queue", to.queue}, {"value", content}});
  if (to.id.empty())
    request.update({{"key", to.key}, {"start", store::initial_state}});
  else
    request["id"] = to.id;
  const auto& receiver = to.key.empty() ? to.id : to.key;
  return follow_up_job{
    .table = to.table,
    .row = {.payload = request.dump(),
            .partition_key = store::mail_partition(from, receiver),
            .group = std::string{signals_queue}}};
}

} // namespace

mail_address mail_address::of(const delivery& job, std::string call) {
  return {.table = job.of().description.name().qualified(),
          .queue = job.of().group(),
          .id = id_text(job.id()),
          .key = std::string{job.of().holds_actors
                               ? role_text(job, column_role::unique_key)
                               : ""},
          .call = std::move(call),
          .deletes_when_done = job.of().settings.delete_when_done};
}

expected<follow_up_job> actor_mail(const mail_address& to,
                                   const nlohmann::json& message,
                                   std::string_view from) {
  return signals_job(to, {{"topic", store::actor_topic}}, message, from);
}

follow_up_job reply_mail(const mail_address& to, nlohmann::json result,
                         std::string_view from) {
  const auto with_result = [&](nlohmann::json content) {
    if (to.call.starts_with(store::reply_signal_prefix))
      return signals_job(to, {{"signal", to.call}}, content, from);
    content["call"] = to.call;
    return actor_mail(to, {{store::reply_name, std::move(content)}}, from);
  };
  auto job = with_result(std::move(result));
  if (!job)
    job = with_result(error_result(store::as_answer(
      {errc::too_large, "the request has run, but its reply cannot be sent: "
                          + job.error().message()})));
  return std::move(job).value_or(follow_up_job{});
}

nlohmann::json error_result(const failure& why) {
  nlohmann::json result{{"code", static_cast<int>(why.code())},
                        {"error", to_printable(why.message(), 1000)}};
  if (!why.refusal_code().empty())
    result["refusal_code"] = why.refusal_code();
  if (why.fate() != failure{why.code(), ""}.fate())
    result["fate"] = static_cast<int>(why.fate());
  return result;
}

} // namespace inbox
