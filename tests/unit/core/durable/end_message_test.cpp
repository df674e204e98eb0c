#define CAF_SUITE end_message
#include "inbox/test/deliveries.hpp"

#include "inbox/commit/durable/message_end.hpp"
#include "inbox/store/durable/replies.hpp"

using namespace inbox;

namespace {

/// The writes that follow an error, for each cause.
std::string writes_for(const nlohmann::json& sender, const std::string& key,
                       bool may_notify = true) {
  using enum end_cause;
  nlohmann::json message{{"deposit", 5}};
  if (!sender.is_null())
    message[store::sender_field] = sender;
  const auto json = message.dump();
  std::string text;
  for (const auto cause : {answer, failure, undelivered, cancel, removal}) {
    actor_agenda agenda;
    const auto end = end_message(
      {.table = "inbox_jobs", .queue = "tills", .id = "7", .key = "tills/ada"},
      agenda, {json, key, agenda}, refuse(errc::constraint, "no"), cause,
      may_notify);
    text.append(end.reply ? "key " : "").append(end.notice ? "notice " : "");
    if (end.copy)
      text
        .append(end.copy->reason.starts_with(store::sender_was_told) ? "told "
                                                                     : "copy ")
        .append(store::actor_message{end.copy->json}.sender.is_null()
                  ? ""
                  : "sender ");
    text += "| ";
  }
  return text;
}

} // namespace

CAF_TEST(an error that no sender reads is kept unless the message is deleted) {
  CAF_CHECK_EQUAL(writes_for(nullptr, ""), "copy | copy | copy | | | ");
  CAF_CHECK_EQUAL(writes_for(nullptr, "own"),
                  "key copy | key copy | key copy | key | key | ");
}

CAF_TEST(only a program without a request key counts as told) {
  CAF_CHECK_EQUAL(writes_for(store::waiting_caller, "own"),
                  "key | key copy | key copy | key | key | ");
  for (const auto& key :
       {store::new_request_key(), store::late_key(store::new_request_key())})
    CAF_CHECK_EQUAL(writes_for(nullptr, key),
                    "key | key told | key told | key told | key | ");
}

CAF_TEST(an actor is told of each end and stays in the copy until then) {
  const mail_address asker{
    .table = "inbox_jobs", .queue = "carts", .id = "8", .call = "a-1"};
  for (const auto& sender :
       {nlohmann::json(asker), nlohmann::json{"inbox_jobs", "carts", "8"}}) {
    CAF_CHECK_EQUAL(
      writes_for(sender, ""),
      "notice | notice told | notice told | notice told | notice | ");
    CAF_CHECK_EQUAL(writes_for(sender, "", false),
                    "copy sender | copy sender | copy sender | | | ");
  }
}
