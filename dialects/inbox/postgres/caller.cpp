#include "inbox/postgres/caller.hpp"

#include <algorithm>

#include "inbox/postgres/dialect.hpp"
#include "inbox/store/signals.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::postgres {

namespace {

bool has_non_ascii(std::string_view text) {
  unsigned bits = 0;
  for (const char byte : text)
    bits |= static_cast<unsigned char>(byte);
  return bits >= 0x80;
}

/// The server converts nothing for a client that is set to SQL_ASCII.
bool keeps_utf8(std::string_view encoding) {
  return encoding == "UTF8" || encoding == "SQL_ASCII";
}

/// Text that is not UTF-8 is taken to be in the connection's encoding.
bool needs_utf8(const std::string& text, const texts& values) {
  const auto is_valid = [](const auto& one) { return !one || is_utf8(*one); };
  const auto is_wide = [](const auto& one) {
    return one && has_non_ascii(*one);
  };
  return (has_non_ascii(text) || std::ranges::any_of(values, is_wide))
         && is_utf8(text) && std::ranges::all_of(values, is_valid);
}

/// A value as the server reads it for a placeholder of any fitting type.
std::optional<std::string> to_untyped_text(const value_view& v) {
  if (v.is_null())
    return std::nullopt;
  if (const auto time = v.as_time())
    return to_rfc3339(*time);
  return v.kind() == value_kind::bytes ? "\\x" + to_hex(*v.as_octets())
                                       : id_text(v);
}

expected<std::vector<value>> run_untyped(caller_connection& caller,
                                         const std::string& text,
                                         std::span<const value> values) {
  texts written;
  for (const auto& one : values)
    written.push_back(to_untyped_text(one));
  return caller.run(text, written).map([](text_result result) {
    std::vector<value> first;
    for (auto& row : result.rows)
      first.emplace_back(std::move(row.front()));
    return first;
  });
}

} // namespace

expected<text_result> caller_connection::run(const std::string& text,
                                             const texts& values,
                                             reuse prepared) {
  if (keeps_utf8(encoding().value_or("UTF8")) || !needs_utf8(text, values))
    return execute(text, values, prepared);
  text_result result;
  const auto body = [&] {
    return execute(text, values, prepared).map([&](text_result found) {
      result = std::move(found);
    });
  };
  return with_utf8(body).map([&] { return std::move(result); });
}

expected<void>
caller_connection::with_utf8(const std::function<expected<void>()>& body) {
  const auto previous = encoding().value_or("UTF8");
  if (keeps_utf8(previous))
    return body();
  const auto set = [this](const std::string& name) {
    return execute("SELECT pg_catalog.set_config('client_encoding', $1, $2)",
                   {name, commits_each() ? "false" : "true"}, reuse::no)
      .map([](const auto&) {});
  };
  return set("UTF8").and_then([&] {
    const auto done = body();
    // In a failed transaction, the rollback restores the encoding instead.
    const auto restored = set(previous);
    return done ? restored : done;
  });
}

expected<signal_result> insert_signal(caller_connection& caller,
                                      const subscription& queue,
                                      const job_signal& signal,
                                      time_point now) {
  if (caller.commits_each())
    return refuse(errc::invalid_setting, "a signal needs a transaction, and "
                                           + caller.transaction_advice());
  const dialect sql;
  const signal_transaction transaction{
    .sql = sql,
    .run = std::bind_front(run_untyped, std::ref(caller)),
    .belongs_to = [&caller](void* client) {
      return caller.belongs_to(client);
    }};
  if (!is_utf8(signal.key.value_or("")) || !is_utf8(signal.start.value_or("")))
    return write_signal(transaction, queue, signal, now);
  // The queries return stored names, which must be UTF-8 too.
  signal_result result{};
  const auto body = [&] {
    return write_signal(transaction, queue, signal, now)
      .map([&](signal_result sent) { result = sent; });
  };
  return caller.with_utf8(body).map([&] { return result; });
}

} // namespace inbox::postgres
