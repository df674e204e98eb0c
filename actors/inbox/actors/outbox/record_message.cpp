#include "inbox/actors/outbox/record_message.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/outbox/message_id.hpp"
#include "inbox/actors/outbox/records.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/transport/detail/message_ids.hpp"
#include "inbox/transport/ingest_settings.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::actors {

namespace {

constexpr auto partition_key_header = "x-outbox-partition-key";
constexpr auto priority_header = "x-outbox-priority";
constexpr auto unique_key_header = "x-outbox-unique-key";
constexpr auto due_header = "x-outbox-due"; // microseconds since 1970

using inbox::detail::take_header;

std::optional<std::int64_t> take_number(header_map& headers, const char* name) {
  return leading_number<std::int64_t>(take_header(headers, name).value_or(""));
}

std::string cell_text(const value_view& cell) {
  if (cell.is_null())
    return {};
  const auto bytes = cell.as_octets();
  return bytes ? std::string{*bytes} : cell.to_display();
}

void restore_job_options(outgoing& message, time_point now) {
  auto& headers = message.headers;
  message.partition_key = take_header(headers, partition_key_header);
  message.priority = take_number(headers, priority_header);
  message.unique_key = take_header(headers, unique_key_header);
  if (const auto due = take_number(headers, due_header))
    message.delay = std::max(time_point{duration{*due}}, now) - now;
}

/// Whether the headers were copied from a job, whose id they then carry. An
/// outbox and an ingest each add one of these headers beside the id.
bool are_copied(const header_map& headers) {
  return headers.contains(outbox_id_header)
         || headers.contains(message_topic_header);
}

/// Takes the id out of a record's headers; empty if it is not the record's own.
std::string take_own_id(header_map& headers) {
  const auto marker = headers.find(outbox_id_header);
  const bool was_replaced = marker != headers.end() && marker->second.empty();
  auto id = take_header(headers, message_id_header).value_or("");
  return was_replaced || !are_copied(headers) ? id : std::string{};
}

/// A JSON column may reformat the payload, so JSON is hashed in one spelling.
/// A table that keeps processed records compares their payloads itself.
std::string record_check(std::string_view payload, const table& records) {
  stable_hash hash;
  hash.add_field(records.name().name());
  if (records.has(column_role::processed_at))
    return hash.hex();
  if (inbox::detail::is_json_too_deep(payload))
    return hash.add_field(payload).hex();
  const auto json = nlohmann::json::parse(payload, nullptr, false);
  return hash.add_field(json.is_discarded() ? payload : json.dump()).hex();
}

/// @returns the event's id.
value_view read_debezium_event(outgoing& message, const row& columns) {
  const auto id = cell_named(columns, "id");
  const auto uuid = uuid_text(id);
  message.name = cell_text(cell_named(columns, "aggregatetype"));
  message.headers.insert_or_assign("id", uuid.empty() ? cell_text(id) : uuid);
  return id;
}

/// The binary mode of CloudEvents 1.0. Headers of the record take precedence.
void add_cloudevents(outgoing& message, const table& records,
                     const row& columns, const relay_settings& settings) {
  const auto add = [&](const char* attribute, std::string text) {
    if (settings.cloudevents_prefix == "ce-") // the bindings of HTTP and NATS
      text = percent_encode(text, "\"");
    message.headers.try_emplace(settings.cloudevents_prefix + attribute,
                                std::move(text));
  };
  add("specversion", "1.0");
  add("id", message.message_id);
  add("source", settings.source.empty() ? "/" + records.name().qualified()
                                        : settings.source);
  add("type", is_debezium_outbox(records) && columns.find("type")
                ? cell_text(cell_named(columns, "type"))
                : message.name);
  if (const auto created = time_in(
        cell_of(columns, records, column_role::created_at)))
    add("time", to_rfc3339(*created));
  if (message.partition_key)
    add("partitionkey", *message.partition_key);
}

} // namespace

/// A custom insert may not use the headers column.
bool stores_message_id(const table& records) {
  return records.has(column_role::headers)
         && !records.has_custom(event::insert);
}

std::string chosen_message_id(const outgoing& message) {
  const auto& headers = message.headers;
  const auto header = headers.find(message_id_header);
  if (!message.message_id.empty() || header == headers.end()
      || are_copied(headers))
    return message.message_id;
  return header->second;
}

void set_message_id(outgoing& message, std::string id) {
  message.headers.insert_or_assign(std::string{message_id_header}, id);
  message.message_id = std::move(id);
}

new_row record_for(const outgoing& message, const table& records,
                   time_point now) {
  new_row record{.payload = message.payload, .headers = message.headers};
  auto& headers = record.headers;
  // Headers that a handler has copied carry the id of another message.
  headers.erase(std::string{message_id_header});
  // The insert reports a chosen id that the table has no column for.
  if (auto id = chosen_message_id(message); !id.empty())
    headers.emplace(message_id_header, std::move(id));
  else if (stores_message_id(records))
    headers.emplace(message_id_header, random_message_id());
  if (are_copied(headers)) // Tells `take_own_id` that the id was replaced.
    headers[std::string{outbox_id_header}].clear();
  if (records.has(column_role::partition_key)
      && !records.has_custom(event::insert))
    record.partition_key = message.partition_key;
  else if (message.partition_key)
    headers[partition_key_header] = *message.partition_key;
  if (message.priority)
    headers[priority_header] = std::to_string(*message.priority);
  if (message.unique_key)
    headers[unique_key_header] = *message.unique_key;
  if (message.delay > duration::zero())
    headers[due_header] = std::to_string(
      after_delay(now, message.delay).time_since_epoch().count());
  return record;
}

outgoing message_from(record_view record, std::string_view source,
                      time_point now) {
  const auto& description = record.outbox.description;
  const auto cell = [&](column_role role) {
    return cell_of(record.columns, description, role);
  };
  outgoing message{
    .name = record.outbox.group(),
    .payload = std::string{cell(column_role::payload).as_octets().value_or("")},
    .headers = std::move(record.headers)};
  restore_job_options(message, now);
  if (const auto key = cell(column_role::partition_key); !key.is_null())
    message.partition_key = cell_text(key);
  const auto event_id = is_debezium_outbox(description)
                          ? read_debezium_event(message, record.columns)
                          : record.id;
  auto id = take_own_id(message.headers);
  if (id.empty())
    id = derive_message_id(
      {.source = source,
       .table = description.name(),
       .name = message.name,
       .id = event_id,
       .created_at = time_in(cell(column_role::created_at)),
       .payload = message.payload});
  set_message_id(message, std::move(id));
  message.headers.insert_or_assign(std::string{outbox_id_header},
                                   records::write_id(record.id));
  return message;
}

void add_record_check(outgoing& message, const table& records) {
  message.headers.insert_or_assign(std::string{record_check_header},
                                   record_check(message.payload, records));
}

/// An ingested job is no copy, since the ingest has skipped those. Without the
/// header, the sender is a former release or does not wait for a handler.
bool may_be_of_deleted_record(const header_map& headers,
                              std::string_view payload, const table& records) {
  const auto check = headers.find(record_check_header);
  return !headers.contains(message_topic_header)
         && (check == headers.end()
             || check->second == record_check(payload, records));
}

void address_message(outgoing& message, const table& records,
                     const row& columns, const relay_settings& settings) {
  if (!settings.cloudevents_prefix.empty())
    add_cloudevents(message, records, columns, settings);
  if (!settings.type_header.empty())
    message.headers.try_emplace(settings.type_header,
                                cell_text(cell_named(columns, "type")));
  if (!settings.topic.empty())
    message.name = topic_for(settings.topic, message.name);
  else if (is_debezium_outbox(records))
    message.name.insert(0, "outbox.event.");
}

} // namespace inbox::actors
