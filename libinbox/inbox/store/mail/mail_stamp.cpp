#include "inbox/store/mail/mail_stamp.hpp"

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox::store {

namespace {

constexpr std::string_view stamp_start = R"({"inbox.from":"sent )";
constexpr std::string_view stamp_end = R"(",)";

bool fits_stamp(std::string_view header) {
  constexpr std::size_t longest = 512; // that W3C asks to pass on
  return header.size() <= longest && std::ranges::all_of(header, [](char c) {
           return c >= ' ' && c <= '~' && c != '"' && c != '\\';
         });
}

/// Replies, notices and delayed messages go by id, and have a reserved field.
bool takes_stamp(const subscription& queue, const job_signal& message) {
  const auto& json = message.json;
  return message.name == actor_topic && json.starts_with('{')
         && json.find(':') != std::string::npos
         && (is_for_actor(queue, message)
             || (!message.key && json.find("\"inbox.") != std::string::npos));
}

} // namespace

std::string stamped_body(const subscription& queue, const job_signal& message,
                         time_point now, const header_map& trace) {
  if (!takes_stamp(queue, message))
    return message.json;
  auto body = std::string{stamp_start}
              + std::to_string(now.time_since_epoch().count());
  for (const auto name : {traceparent_header, tracestate_header}) {
    const auto header = trace.find(name);
    if (header == trace.end() || !fits_stamp(header->second))
      break;
    body.append(" ").append(header->second);
  }
  body.append(stamp_end).append(message.json, 1);
  return body.size() <= max_step_value_size ? body : message.json;
}

mail_stamp take_stamp(std::string& body) {
  mail_stamp stamp{.sent_at = stamped_time(body)};
  const auto end = stamp.sent_at ? body.find('"', stamp_start.size()) : 0;
  if (end >= body.size() || body.compare(end, 2, stamp_end) != 0
      || !stamp.sent_at)
    return {};
  if (const auto parent = body.find(' ', stamp_start.size()); parent < end) {
    const auto state = std::min(body.find(' ', parent + 1), end);
    stamp.trace.emplace(traceparent_header,
                        body.substr(parent + 1, state - parent - 1));
    if (state < end)
      stamp.trace.emplace(tracestate_header,
                          body.substr(state + 1, end - state - 1));
  }
  body.replace(0, end + stamp_end.size(), "{");
  return stamp;
}

std::optional<time_point> stamped_time(std::string_view body) {
  if (!body.starts_with(stamp_start))
    return std::nullopt;
  body.remove_prefix(stamp_start.size());
  const auto microseconds = leading_number<std::int64_t>(body).value_or(0);
  if (microseconds <= 0)
    return std::nullopt;
  return time_point{duration{microseconds}};
}

} // namespace inbox::store
