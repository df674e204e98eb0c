#include "inbox/json.hpp"

#include "inbox/delivery/delivery.hpp"
#include "inbox/values/detail/json_instances.hpp"

#ifdef INBOX_HAS_JSON_INSTANCES
template nlohmann::json
nlohmann::basic_json<>::parse(const char*, const char*,
                              nlohmann::json::parser_callback_t, bool, bool);
template std::string
nlohmann::basic_json<>::dump(int, char, bool,
                             nlohmann::json::error_handler_t) const;
template nlohmann::json& nlohmann::basic_json<>::operator[](std::string);
#endif

namespace inbox::detail {

namespace {

constexpr auto content_type = "content-type";
constexpr std::string_view cbor = "application/cbor";
constexpr std::string_view message_pack = "application/msgpack";

/// Empty for JSON. Most headers are not even parsed.
std::string content_type_of(const delivery& d) {
  const auto column = d.of().description.position(column_role::headers);
  const auto text = column ? d.columns().at(*column).as_text() : std::nullopt;
  if (!text || text->find(content_type) == text->npos)
    return {};
  const auto headers = d.headers();
  if (!headers || !headers->contains(content_type))
    return {};
  return headers->find(content_type)->second;
}

bool is_payload_too_deep(std::string_view payload, std::string_view type) {
  if (type == cbor)
    return is_cbor_too_deep(payload);
  if (type == message_pack)
    return is_message_pack_too_deep(payload);
  return is_json_too_deep(payload);
}

} // namespace

expected<nlohmann::json> parse_payload(const delivery& d) {
  const auto type = content_type_of(d);
  if (is_payload_too_deep(d.payload(), type))
    return refuse(errc::undecodable, too_deep_message("the payload"));
  try {
    if (type == cbor)
      return nlohmann::json::from_cbor(d.payload());
    if (type == message_pack)
      return nlohmann::json::from_msgpack(d.payload());
    return nlohmann::json::parse(d.payload());
  } catch (...) {
    return std::unexpected(exception_failure(
      errc::undecodable,
      "the payload is not " + (type.empty() ? "JSON" : type) + ": "));
  }
}

outgoing write_message(std::string_view name, const nlohmann::json& value,
                       encoding as) {
  outgoing message{std::string{name}};
  switch (as) {
    case encoding::json: message.payload = value.dump(); break;
    case encoding::cbor:
      nlohmann::json::to_cbor(value, message.payload);
      message.headers.emplace(content_type, cbor);
      break;
    case encoding::message_pack:
      nlohmann::json::to_msgpack(value, message.payload);
      message.headers.emplace(content_type, message_pack);
      break;
  }
  return message;
}

} // namespace inbox::detail
