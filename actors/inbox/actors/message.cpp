#include "inbox/actors/message.hpp"

#include <algorithm>
#include <bit>

// Whatever defines a message of services.
#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/caf_error.hpp"
#include "inbox/actors/client/result_watcher.hpp"
#include "inbox/actors/control/control_actor.hpp"
#include "inbox/actors/job_info.hpp"
#include "inbox/actors/locks/lock_registry.hpp"
#include "inbox/actors/notify/lookout.hpp"
#include "inbox/actors/outbox/protocol.hpp"
#include "inbox/actors/queue_messages.hpp"
#include "inbox/actors/result_reader.hpp"
#include "inbox/actors/runtime/call_later.hpp"
#include "inbox/actors/service/scheduler_actor.hpp"
#include "inbox/actors/spawn_service.hpp"
#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/delivery/detail/job_identity.hpp"
#include "inbox/values/outcome.hpp"

namespace inbox {

namespace {

std::int64_t number_in(const value_view& v) {
  if (const auto real = v.as_real())
    return std::bit_cast<std::int64_t>(*real);
  if (const auto at = v.as_time())
    return at->time_since_epoch().count();
  return v.as_integer().value_or(v.as_boolean().value_or(false));
}

static_assert(static_cast<int>(column_role::payload) == 18,
              "remote actors of a release find the payload by this number");

auto find_payload(std::vector<message_column>& in) {
  return std::ranges::find(in, static_cast<std::uint8_t>(column_role::payload),
                           &message_column::role);
}

} // namespace

message_column message_column::of(const table_column& described,
                                  const value_view& seen) {
  return {described.name, static_cast<std::uint8_t>(described.role),
          static_cast<std::uint8_t>(seen.kind()), number_in(seen),
          std::string{seen.as_octets().value_or(std::string_view{})}};
}

value_view message_column::value() const noexcept {
  switch (static_cast<value_kind>(kind)) {
    case value_kind::null: break;
    case value_kind::boolean: return value_view::of(number != 0);
    case value_kind::integer: return value_view::of(number);
    case value_kind::real: return value_view::of(std::bit_cast<double>(number));
    case value_kind::time: return value_view::of(time_point{duration{number}});
    case value_kind::decimal: return value_view::decimal(octets);
    case value_kind::text: return value_view::text(octets);
    case value_kind::json: return value_view::json(octets);
    case value_kind::bytes: return value_view::bytes(octets);
  }
  return {};
}

std::vector<message_column> columns_of(const delivery& d) {
  const auto described = d.of().description.columns();
  std::vector<message_column> all;
  all.reserve(described.size());
  for (std::size_t i = 0; i < described.size() && i < d.columns().size(); ++i)
    all.push_back(message_column::of(described[i], d.columns().at(i)));
  return all;
}

row to_row(const std::vector<message_column>& columns) {
  std::vector<std::string> names;
  for (const auto& c : columns)
    names.push_back(c.name);
  row_set::builder made{std::move(names)};
  for (const auto& c : columns)
    made.add(c.value());
  return {std::move(made).finish(), 0};
}

message message::of(const delivery& d) {
  message m;
  m.queue = d.of().name;
  m.id = d.id().to_display();
  m.attempt = d.attempt().value_or(1);
  m.group = d.group().is_null() ? std::string{} : d.group().to_display();
  if (const auto headers = d.headers())
    if (auto text = to_json(*headers))
      m.headers = std::move(*text);
  m.columns = columns_of(d);
  if (const auto at = find_payload(m.columns); at != m.columns.end())
    m.payload = std::move(at->octets);
  return m;
}

row message::to_row() const {
  auto all = columns;
  if (const auto at = find_payload(all); at != all.end())
    at->octets = payload;
  return inbox::to_row(all);
}

/// The member `id` may be shortened, so the id's column is preferred.
std::string message::idempotency_key() const {
  detail::job_identity identity{
    .queue = queue, .id = value_view::text(id), .payload = payload};
  for (const auto& column : columns)
    if (column.role == static_cast<std::uint8_t>(column_role::id))
      identity.id = column.value();
    else if (column.role == static_cast<std::uint8_t>(column_role::created_at))
      identity.created_at = column.value().as_time();
  return identity.idempotency_key();
}

void configure(caf::actor_system_config& host) {
  actors::make_service_messages_known();
  actors::add_message<message_column>(host, "inbox::message_column");
  actors::add_message<message>(host, "inbox::message");
  actors::add_message<outcome>(host, "inbox::outcome");
  actors::add_message<stop_request>(host, "inbox::stop_request");
  actors::add_message<job_info>(host, "inbox::job_info");
  actors::add_message<actors::progress_report>(host, "inbox::progress_report");
  actors::add_message<job_options>(host, "inbox::job_options");
  actors::add_message<enqueued_job>(host, "inbox::enqueued_job");
  actors::add_message<std::vector<enqueued_job>>(host, "inbox::enqueued_jobs");
}

namespace actors {

void make_service_messages_known() {
  service_messages::make_known();
}

namespace {

[[maybe_unused]] const bool known = (make_service_messages_known(), true);

} // namespace

} // namespace actors

} // namespace inbox
