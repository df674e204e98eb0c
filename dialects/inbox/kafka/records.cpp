#include "inbox/kafka/records.hpp"

#include "inbox/kafka/configuration.hpp"
#include "inbox/transport/detail/message_ids.hpp"

namespace inbox::kafka {

namespace {

void add_header(rd_kafka_headers_t* headers, std::string_view name,
                std::string_view value) {
  rd_kafka_header_add(headers, name.data(), static_cast<ssize_t>(name.size()),
                      value.data(), static_cast<ssize_t>(value.size()));
}

send_status status_of_unsaved(rd_kafka_resp_err_t code) {
  switch (code) {
    case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
    case RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE:
    case RD_KAFKA_RESP_ERR_INVALID_RECORD: return send_status::rejected;
    case RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC:
    case RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART:
    case RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION:
    case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_INVALID_MSG:
    case RD_KAFKA_RESP_ERR_POLICY_VIOLATION: return send_status::retry_later;
    default: return send_status::unavailable;
  }
}

std::string text_of(const void* bytes, std::size_t size) {
  return bytes ? std::string{static_cast<const char*>(bytes), size} : "";
}

header_map headers_of(const rd_kafka_message_t& record) {
  header_map read;
  rd_kafka_headers_t* headers = nullptr;
  if (rd_kafka_message_headers(&record, &headers) != RD_KAFKA_RESP_ERR_NO_ERROR)
    return read;
  const char* name = nullptr;
  const void* value = nullptr;
  std::size_t size = 0;
  for (std::size_t i = 0; i < rd_kafka_header_cnt(headers); ++i) {
    rd_kafka_header_get_all(headers, i, &name, &value, &size);
    read[name] = text_of(value, size);
  }
  return read;
}

/// The timestamp keeps ids unique when a recreated topic reuses offsets.
std::string position_of(const std::string& topic,
                        const rd_kafka_message_t& record) {
  return topic + ":" + std::to_string(record.partition) + ":"
         + std::to_string(record.offset) + ":"
         + std::to_string(rd_kafka_message_timestamp(&record, nullptr));
}

} // namespace

std::string rejection_of(const outgoing& message) {
  if (message.delay > 0s || message.priority || message.unique_key)
    return "a Kafka message cannot have a delay, priority or unique key";
  if (!is_topic_name(message.name))
    return std::string{topic_name_rule};
  for (const auto& [name, value] : message.headers)
    if (name.find('\0') != std::string::npos)
      return "a header's name contains a zero byte";
  return {};
}

rd_kafka_resp_err_t enqueue(rd_kafka_t* producer, const outgoing& message,
                            void* opaque) {
  auto* headers = rd_kafka_headers_new(message.headers.size() + 1);
  for (const auto& [name, value] : message.headers)
    if (!detail::is_id_header(name) && name != message_key_header)
      add_header(headers, name, value);
  if (!message.message_id.empty()) {
    add_header(headers, message_id_header, message.message_id);
    add_header(headers, detail::id_check_header,
               detail::id_check(message.message_id, message.payload));
  }
  const auto& key = message.partition_key;
  // The tags are spelled out, since librdkafka's macros are not standard C++.
  const auto code = rd_kafka_producev(
    producer, RD_KAFKA_VTYPE_TOPIC, message.name.c_str(),
    RD_KAFKA_VTYPE_MSGFLAGS, RD_KAFKA_MSG_F_COPY, RD_KAFKA_VTYPE_VALUE,
    message.payload.data(), message.payload.size(), RD_KAFKA_VTYPE_KEY,
    key ? key->data() : nullptr, key ? key->size() : std::size_t{0},
    RD_KAFKA_VTYPE_HEADERS, headers, RD_KAFKA_VTYPE_OPAQUE, opaque,
    RD_KAFKA_VTYPE_END);
  if (code != RD_KAFKA_RESP_ERR_NO_ERROR) // Otherwise the producer owns them.
    rd_kafka_headers_destroy(headers);
  return code;
}

send_result result_of(rd_kafka_resp_err_t code, rd_kafka_msg_status_t status) {
  if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
    return {.status = send_status::confirmed};
  return {.status = status == RD_KAFKA_MSG_STATUS_NOT_PERSISTED
                      ? status_of_unsaved(code)
                      : send_status::unknown,
          .reason = std::string{"Kafka: "} + rd_kafka_err2str(code)};
}

outgoing message_of(const rd_kafka_message_t& record) {
  outgoing message{.name = rd_kafka_topic_name(record.rkt),
                   .payload = text_of(record.payload, record.len),
                   .headers = headers_of(record)};
  if (record.key)
    message.partition_key = text_of(record.key, record.key_len);
  message.message_id = detail::take_header_id(message);
  if (message.message_id.empty())
    message.message_id = position_of(message.name, record);
  return message;
}

} // namespace inbox::kafka
