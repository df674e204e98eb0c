#include "inbox/rabbitmq/properties.hpp"

#include <array>
#include <cmath>
#include <span>

#include <nlohmann/json.hpp>

#include "inbox/rabbitmq/address.hpp"
#include "inbox/transport/detail/message_ids.hpp"
#include "inbox/values/detail/json_depth.hpp"

namespace inbox::rabbitmq {

namespace {

constexpr std::size_t max_header_frame = std::size_t{64} * 1024;

/// A header that AMQP clients expect as a property.
struct text_property {
  std::string_view header;
  amqp_flags_t flag;
  amqp_bytes_t amqp_basic_properties_t::*member;
};

constexpr std::array text_properties{
  text_property{.header = "content-type",
                .flag = AMQP_BASIC_CONTENT_TYPE_FLAG,
                .member = &amqp_basic_properties_t::content_type},
  text_property{.header = "content-encoding",
                .flag = AMQP_BASIC_CONTENT_ENCODING_FLAG,
                .member = &amqp_basic_properties_t::content_encoding},
  text_property{.header = "correlation-id",
                .flag = AMQP_BASIC_CORRELATION_ID_FLAG,
                .member = &amqp_basic_properties_t::correlation_id},
  text_property{.header = "type",
                .flag = AMQP_BASIC_TYPE_FLAG,
                .member = &amqp_basic_properties_t::type}};

void add_entry(std::vector<amqp_table_entry_t>& entries, std::string_view name,
               std::string_view text) {
  auto& entry = entries.emplace_back();
  entry.key = bytes_of(name);
  entry.value.kind = AMQP_FIELD_KIND_UTF8;
  entry.value.value.bytes = bytes_of(text);
}

void fill_entries(const outgoing& message, std::string& check,
                  std::vector<amqp_table_entry_t>& entries) {
  entries.clear();
  for (const auto& [name, value] : message.headers)
    if (!detail::is_id_header(name) && name != message_key_header)
      add_entry(entries, name, value);
  if (!message.message_id.empty()) {
    check = detail::id_check(message.message_id, message.payload);
    add_entry(entries, message_id_header, message.message_id);
    add_entry(entries, detail::id_check_header, check);
  }
  if (message.partition_key)
    add_entry(entries, message_key_header, *message.partition_key);
}

std::span<const amqp_table_entry_t> entries_of(const amqp_table_t& table) {
  return {table.entries, static_cast<std::size_t>(table.num_entries)};
}

nlohmann::json json_of(const amqp_field_value_t& field, std::size_t depth = 0) {
  if (depth == detail::max_json_depth)
    return nullptr;
  const auto& value = field.value;
  switch (field.kind) {
    case AMQP_FIELD_KIND_BOOLEAN: return value.boolean != 0;
    case AMQP_FIELD_KIND_I8: return value.i8;
    case AMQP_FIELD_KIND_U8: return value.u8;
    case AMQP_FIELD_KIND_I16: return value.i16;
    case AMQP_FIELD_KIND_U16: return value.u16;
    case AMQP_FIELD_KIND_I32: return value.i32;
    case AMQP_FIELD_KIND_U32: return value.u32;
    case AMQP_FIELD_KIND_I64: return value.i64;
    case AMQP_FIELD_KIND_U64:
    case AMQP_FIELD_KIND_TIMESTAMP: return value.u64;
    case AMQP_FIELD_KIND_F32: return value.f32;
    case AMQP_FIELD_KIND_F64: return value.f64;
    case AMQP_FIELD_KIND_DECIMAL:
      return value.decimal.value / std::pow(10.0, value.decimal.decimals);
    case AMQP_FIELD_KIND_UTF8:
    case AMQP_FIELD_KIND_BYTES: return text_of(value.bytes);
    case AMQP_FIELD_KIND_ARRAY: {
      auto list = nlohmann::json::array();
      for (int i = 0; i < value.array.num_entries; ++i)
        list.push_back(json_of(value.array.entries[i], depth + 1));
      return list;
    }
    case AMQP_FIELD_KIND_TABLE: {
      auto object = nlohmann::json::object();
      for (const auto& entry : entries_of(value.table))
        object[std::string{text_of(entry.key)}] = json_of(entry.value,
                                                          depth + 1);
      return object;
    }
    default: return nullptr;
  }
}

/// Strings stay as they are, and other types become JSON.
std::string header_text(const amqp_field_value_t& field) {
  if (field.kind == AMQP_FIELD_KIND_UTF8 || field.kind == AMQP_FIELD_KIND_BYTES)
    return std::string{text_of(field.value.bytes)};
  return json_of(field).dump(-1, ' ', false,
                             nlohmann::json::error_handler_t::replace);
}

/// As the text "null", it would be shared by unrelated messages.
bool is_null_id_or_key(const amqp_table_entry_t& entry) {
  const auto name = text_of(entry.key);
  return entry.value.kind == AMQP_FIELD_KIND_VOID
         && (name == message_id_header || name == message_key_header);
}

} // namespace

std::size_t header_frame_bytes(const outgoing& message) {
  constexpr std::size_t framing = 192;
  constexpr std::size_t per_header = 6;
  auto bytes = framing + message.message_id.size()
               + (text_properties.size() + 1) * (max_short_string + 1);
  if (message.partition_key)
    bytes += message.partition_key->size();
  for (const auto& [name, value] : message.headers)
    bytes += per_header + name.size() + value.size();
  return bytes;
}

std::string rejection_of(const outgoing& message, std::size_t frame_max) {
  if (message.delay > 0s || message.priority || message.unique_key)
    return "a RabbitMQ message cannot have a delay, priority or unique key";
  if (message.name.size() > max_short_string)
    return "the name is longer than the 255 bytes of a routing key";
  for (const auto& [name, value] : message.headers) {
    if (name.size() > max_short_string)
      return "a header's name is longer than 255 bytes";
    // RabbitMQ closes the channel unless these are arrays.
    if (name == "CC" || name == "BCC")
      return "RabbitMQ reserves the header " + name + " for routing";
  }
  const auto most = std::min(frame_max, max_header_frame);
  if (header_frame_bytes(message) > most)
    return "the headers do not fit in " + std::to_string(most) + " bytes";
  return {};
}

std::string_view id_property_of(const outgoing& message) {
  if (message.message_id.size() > max_short_string)
    return {};
  return message.message_id;
}

amqp_basic_properties_t
properties_of(const outgoing& message, std::string& check,
              std::vector<amqp_table_entry_t>& entries) {
  fill_entries(message, check, entries);
  amqp_basic_properties_t properties{};
  properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG | AMQP_BASIC_HEADERS_FLAG;
  properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
  properties.headers = {.num_entries = static_cast<int>(entries.size()),
                        .entries = entries.data()};
  properties.message_id = bytes_of(id_property_of(message));
  if (properties.message_id.len > 0)
    properties._flags |= AMQP_BASIC_MESSAGE_ID_FLAG;
  for (const auto& each : text_properties) {
    const auto found = message.headers.find(each.header);
    if (found != message.headers.end()
        && found->second.size() <= max_short_string) {
      properties._flags |= each.flag;
      properties.*each.member = bytes_of(found->second);
    }
  }
  return properties;
}

void read_properties(const amqp_basic_properties_t& properties,
                     outgoing& into) {
  if ((properties._flags & AMQP_BASIC_HEADERS_FLAG) != 0)
    for (const auto& entry : entries_of(properties.headers))
      if (!is_null_id_or_key(entry))
        into.headers.emplace(text_of(entry.key), header_text(entry.value));
  for (const auto& each : text_properties)
    if ((properties._flags & each.flag) != 0)
      into.headers.emplace(each.header, text_of(properties.*each.member));
  if (auto key = into.headers.extract(std::string{message_key_header}))
    into.partition_key = std::move(key.mapped());
  if ((properties._flags & AMQP_BASIC_MESSAGE_ID_FLAG) != 0)
    into.message_id = text_of(properties.message_id);
}

} // namespace inbox::rabbitmq
