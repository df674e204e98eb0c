#include "inbox/nats/message.hpp"

#include <algorithm>
#include <cstdlib>
#include <span>

#include "inbox/transport/detail/message_ids.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::nats {

namespace {

constexpr auto escaped_header = "x-escaped-headers";
constexpr auto deduplication_header = "Nats-Msg-Id";

/// Server 2.9 searches the whole header block for the names that it obeys, so
/// they must not appear in a value either.
bool is_plain_value(std::string_view text) {
  return !text.empty() && text.front() != ' ' && text.back() != ' '
         && text.find("Nats-") == std::string_view::npos
         && std::ranges::none_of(
           text, [](unsigned char c) { return c < ' ' || c == 127; });
}

/// Clients take a message with "Status" for a notice of the server.
bool is_plain_name(std::string_view name) {
  return is_plain_value(name) && name != "Status" && name != escaped_header
         && std::ranges::none_of(name, [](unsigned char c) {
              return c == ' ' || c == ':' || c > 127;
            });
}

/// The server acts on "Nats-" anywhere in the headers.
std::string nats_encoded(std::string_view text) {
  return percent_encode(text, text.find("Nats-") == text.npos ? "&=+" : "&=+-");
}

std::string percent_decoded(std::string_view text) {
  return percent_decode(text).value_or(std::string{text});
}

class header_writer {
public:
  explicit header_writer(natsMsg& message) : message_(message) {}

  void add(const std::string& name, const std::string& value) {
    if (is_plain_name(name) && is_plain_value(value))
      set(name.c_str(), value);
    else
      escaped_ += (escaped_.empty() ? "" : "&") + nats_encoded(name) + "="
                  + nats_encoded(value);
  }

  void set(const char* name, const std::string& value) {
    failed_ |= natsMsgHeader_Set(&message_, name, value.c_str()) != NATS_OK;
  }

  /// @returns false if a header could not be set.
  bool finish() {
    if (!escaped_.empty())
      set(escaped_header, escaped_);
    return !failed_;
  }

private:
  natsMsg& message_;
  std::string escaped_;
  bool failed_ = false;
};

/// Joins the values of a repeated header with commas, as HTTP does.
std::string header_value(natsMsg& message, const char* name) {
  const char** values = nullptr;
  int count = 0;
  natsMsgHeader_Values(&message, name, &values, &count);
  auto joined = comma_list(std::span(values, static_cast<std::size_t>(count)));
  std::free(static_cast<void*>(values));
  return joined;
}

header_map headers_of(natsMsg& message) {
  const char** names = nullptr;
  int count = 0;
  natsMsgHeader_Keys(&message, &names, &count);
  header_map headers;
  for (const char* name : std::span(names, static_cast<std::size_t>(count)))
    headers.emplace(name, header_value(message, name));
  std::free(static_cast<void*>(names));
  return headers;
}

using detail::take_header;

void add_escaped_headers(std::string_view escaped, header_map& headers) {
  while (!escaped.empty()) {
    const auto pair = take_until(escaped, '&');
    if (const auto equals = pair.find('='); equals != std::string_view::npos)
      headers[percent_decoded(pair.substr(0, equals))] = percent_decoded(
        pair.substr(equals + 1));
  }
}

} // namespace

handle<natsMsg> to_nats(const outgoing& message, const std::string& reply) {
  natsMsg* created = nullptr;
  if (natsMsg_Create(&created, message.name.c_str(), reply.c_str(),
                     message.payload.data(),
                     static_cast<int>(message.payload.size()))
      != NATS_OK)
    return nullptr;
  handle<natsMsg> result{created};
  header_writer headers{*result};
  const bool has_id = !message.message_id.empty();
  for (const auto& [name, value] : message.headers)
    if (!(has_id && detail::is_id_header(name))
        && !(message.partition_key && name == message_key_header))
      headers.add(name, value);
  if (message.partition_key)
    headers.add(std::string{message_key_header}, *message.partition_key);
  if (has_id) {
    headers.add(std::string{message_id_header}, message.message_id);
    headers.add(std::string{detail::id_check_header},
                detail::id_check(message.message_id, message.payload));
    headers.set(deduplication_header, nats_encoded(message.message_id));
  }
  return headers.finish() ? std::move(result) : nullptr;
}

outgoing from_nats(natsMsg& message) {
  outgoing result{.name = natsMsg_GetSubject(&message),
                  .payload = std::string{payload_of(message)},
                  .headers = headers_of(message)};
  auto& headers = result.headers;
  const auto broker_id = take_header(headers, deduplication_header);
  add_escaped_headers(take_header(headers, escaped_header).value_or(""),
                      headers);
  result.partition_key = take_header(headers, message_key_header);
  result.message_id = detail::take_header_id(result);
  if (broker_id && *broker_id != nats_encoded(result.message_id))
    result.message_id = *broker_id;
  return result;
}

} // namespace inbox::nats
