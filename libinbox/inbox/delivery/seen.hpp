#pragma once

#include "inbox/delivery/transaction.hpp"
#include "inbox/describe/describe.hpp"
#include "inbox/describe/new_rows.hpp"
#include "inbox/describe/row.hpp"

namespace inbox {

/// A message that a consumer remembers. Its table is the service's to create:
///
///   CREATE TABLE seen_messages (
///     message_id varchar(255) PRIMARY KEY,
///     seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP)
struct seen_message {
  /// As its sender names it; an outbox by `x-message-id`.
  std::string message_id;
};

/// The table that `seen_before` writes to.
consteval auto inbox_table(std::type_identity<seen_message>) {
  return describe<seen_message, "seen_messages">(
    role::id<&seen_message::message_id>(),
    role::created_at<"seen_at">(role::generated));
}

namespace detail {

/// Whether the database refused a row because there is one like it.
bool is_repeated(const failure& why) noexcept;

/// `seen_before` with a function that adds a row to a table.
template <class Add>
expected<bool> remember_message(std::string message_id, Add add) {
  const seen_message one{std::move(message_id)};
  const auto noted = to_table<seen_message>().and_then([&](const table& to) {
    return add(to, rows_of(std::span<const seen_message>{&one, 1}));
  });
  if (!noted && !is_repeated(noted.error()))
    return std::unexpected(noted.error());
  return !noted;
}

} // namespace detail

/// Remembers a message in a transaction of the consumer's own, which is open:
/// `seen_before<inbox::sqlite_db>(db, id)`. See below.
template <class Db>
expected<bool> seen_before(typename client_of<Db>::type& in,
                           std::string message_id) {
  return detail::remember_message(
    std::move(message_id), [&in](const table& to, const new_rows& row) {
      return client_of<Db>::add(in, to, row, false);
    });
}

/// Remembers a message in the transaction that ends its row, so that what the
/// handler writes there is written once, however often the message comes. Two
/// deliveries at the same time wait for each other.
///
///   if (const auto seen = inbox::seen_before(in, id); !seen || *seen)
///     return seen ? inbox::ack()
///                 : inbox::retry_after(1s, seen.error().to_string());
///
/// `outbox_settings::keep` says how long messages are remembered.
/// @returns whether it had been handled; why that cannot be told.
template <class Db>
expected<bool> seen_before(const transaction<Db>& in, std::string message_id) {
  return seen_before<Db>(*in, std::move(message_id));
}

} // namespace inbox
