#include "inbox/redis/stream_entry.hpp"

#include <list>

#include "inbox/redis/link.hpp"
#include "inbox/transport/detail/message_ids.hpp"

namespace inbox::redis {

namespace {

constexpr std::string_view payload_field = "payload";
constexpr std::string_view header_prefix = "header:";

/// An entry's id is only a millisecond and a counter, and so recurs in streams
/// of the same name on other servers.
std::string position_id(const address& server, const std::string& stream,
                        std::string_view entry_id,
                        std::span<const std::string_view> fields) {
  stable_hash hash;
  hash.add_field(server.description).add_field(server.socket);
  hash.add_field(std::to_string(server.database));
  for (const auto field : fields)
    hash.add_field(field);
  return stream + "/" + std::string{entry_id} + "/" + hash.hex();
}

} // namespace

void append_xadd(std::string& pipeline, const outgoing& message,
                 const stream_url& target) {
  const auto check = detail::id_check(message.message_id, message.payload);
  const auto max_length = std::to_string(target.max_length);
  std::vector<std::string_view> words{"XADD", message.name};
  if (!target.create_streams)
    words.push_back("NOMKSTREAM");
  if (target.max_length > 0)
    words.insert(words.end(), {"MAXLEN", "~", max_length});
  words.insert(words.end(), {"*", payload_field, message.payload});
  const bool has_id = !message.message_id.empty();
  if (has_id)
    words.insert(words.end(), {message_id_header, message.message_id,
                               detail::id_check_header, check});
  if (message.partition_key)
    words.insert(words.end(), {message_key_header, *message.partition_key});
  std::list<std::string> prefixed_names; // `words` points into them
  for (const auto& [name, value] : message.headers) {
    if ((has_id && detail::is_id_header(name))
        || (message.partition_key && name == message_key_header))
      continue;
    words.push_back(name);
    if (name == payload_field || name.starts_with(header_prefix))
      words.back() = prefixed_names.emplace_back(header_prefix).append(name);
    words.push_back(value);
  }
  append_command(pipeline, words);
}

outgoing read_entry(const address& server, const std::string& stream,
                    std::string_view entry_id,
                    std::span<const std::string_view> fields) {
  outgoing message{.name = stream};
  bool has_payload = false;
  for (std::size_t i = 0; i + 1 < fields.size(); i += 2) {
    auto name = fields[i];
    const auto value = fields[i + 1];
    if (name == payload_field && !has_payload) {
      message.payload = value;
      has_payload = true;
    } else if (name == message_key_header) {
      message.partition_key = value;
    } else {
      if (name.starts_with(header_prefix))
        name.remove_prefix(header_prefix.size());
      message.headers[std::string{name}] = value;
    }
  }
  message.message_id = detail::take_header_id(message);
  // Fields that are not UTF-8 do not fit into JSON, and stay headers.
  if (!has_payload)
    if (auto json = to_json(message.headers)) {
      message.payload = std::move(*json);
      message.headers.clear();
    }
  if (message.message_id.empty())
    message.message_id = position_id(server, stream, entry_id, fields);
  return message;
}

} // namespace inbox::redis
