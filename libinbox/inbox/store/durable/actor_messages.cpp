#include "inbox/store/durable/actor_messages.hpp"

#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox::store {

namespace {

constexpr std::string_view awaited_mark = R"("inbox.from":"caller",)";

constexpr std::string_view delayed_prefix = "timer of ";

void add_sender(std::string& json, std::string_view mark) {
  if (json.size() + mark.size() > max_step_value_size)
    return;
  if (const actor_message message{json};
      !message.name().empty() && message.sender.is_null())
    json.insert(json.find('{') + 1, mark);
}

} // namespace

std::uint32_t state_version(const header_map& headers) {
  const auto found = headers.find(version_header);
  if (found == headers.end())
    return 0;
  return leading_number<std::uint32_t>(found->second).value_or(0);
}

std::string delayed_sender(std::string_view job_id) {
  return std::string{delayed_prefix}.append(job_id);
}

bool is_delayed_sender(const nlohmann::json& sender) {
  return sender.is_string()
         && sender.get_ref<const std::string&>().starts_with(delayed_prefix);
}

bool ends_with_receiver(const job_signal& mail) {
  if (!mail.is_message)
    return mail.name.starts_with(reply_signal_prefix);
  const actor_message message{mail.json};
  return message.name() == reply_name || message.name() == failed_name
         || is_delayed_sender(message.sender);
}

actor_message::actor_message(std::string_view json) {
  if (!inbox::detail::is_json_too_deep(json))
    value = nlohmann::json::parse(json, nullptr, false);
  if (const auto field = value.find(sender_field); field != value.end()) {
    sender = std::move(*field);
    value.erase(field);
  }
}

std::string actor_message::name() const {
  return value.is_object() && value.size() == 1 ? value.begin().key() : "";
}

std::string actor_message::failed_field(const char* field) const {
  if (name() != failed_name)
    return {};
  const auto found = value.front().find(field);
  return found != value.front().end() && found->is_string()
           ? found->get<std::string>()
           : "";
}

bool is_actor_key(const subscription& queue, std::string_view unique_key) {
  const auto& group = queue.group();
  return unique_key.starts_with(group)
         && unique_key.substr(group.size()).starts_with('/');
}

std::string_view bare_key(const subscription& queue,
                          std::string_view unique_key) {
  return unique_key.substr(
    is_actor_key(queue, unique_key) ? queue.group().size() + 1 : 0);
}

bool is_for_actor(const subscription& queue, const job_signal& message,
                  std::string_view unique_key) {
  return message.is_message && message.name == actor_topic
         && is_actor_key(queue, message.key ? *message.key : unique_key)
         && message.start.value_or(initial_state) == initial_state;
}

std::uint32_t message_tag(std::string_view name) {
  constexpr std::uint64_t largest = (1U << 30U) - 1;
  if (name.empty())
    return 0;
  return static_cast<std::uint32_t>(
    1 + (stable_hash{}.add_bytes(name).number() % largest));
}

void mark_awaited(job_signal& request) {
  if (request.message_key)
    add_sender(request.json, awaited_mark);
}

void mark_told(std::string& json) {
  add_sender(json, R"("inbox.from":"told",)");
}

void unmark_awaited(std::string& json) {
  if (const auto at = json.find('{') + 1;
      std::string_view{json}.substr(at).starts_with(awaited_mark))
    json.erase(at, awaited_mark.size());
}

failure key_clash() {
  return failure{
    errc::invalid_setting,
    "a message of another type has used this request key, so this one "
    "does not run; give each request its own key"}
    .with_fate(request_fate::ended);
}

bool is_key_clash(const failure& why) {
  return why.message().find(key_clash().message()) != std::string::npos;
}

} // namespace inbox::store
