#include "inbox/postgres/caller.hpp"

#include <algorithm>

#include "inbox/postgres/dialect.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/store/mail/signals.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::postgres {

namespace {

constexpr const char* placeholders_text
  = "SELECT pg_catalog.unnest(parameter_types)::pg_catalog.oid FROM "
    "pg_catalog.pg_prepared_statements WHERE name = 'inbox_custom_insert'";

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
  return caller.run(text, written).transform([](text_result result) {
    std::vector<value> cells;
    for (auto& row : result.rows)
      std::ranges::move(row, std::back_inserter(cells));
    return cells;
  });
}

} // namespace

template <class Body>
auto caller_connection::with_utf8(Body body) -> decltype(body()) {
  const auto previous = encoding().value_or("UTF8");
  if (keeps_utf8(previous))
    return body();
  const auto set = [this](const std::string& name) {
    return execute("SELECT pg_catalog.set_config('client_encoding', $1, $2)",
                   {name, commits_each() ? "false" : "true"}, reuse::no)
      .transform([](const auto&) {});
  };
  if (auto changed = set("UTF8"); !changed)
    return std::unexpected(changed.error());
  auto done = body();
  auto restored = set(previous);
  // In a failed transaction, the rollback restores the encoding instead.
  if (restored || !commits_each())
    return !done || restored ? std::move(done)
                             : std::unexpected(restored.error());
  restored = set(previous); // a cancel ends only one statement
  if (restored || !done)
    return done;
  return std::unexpected(sql::maybe_stored(restored.error()));
}

expected<text_result> caller_connection::run(const std::string& text,
                                             const texts& values,
                                             reuse prepared) {
  if (keeps_utf8(encoding().value_or("UTF8")) || !needs_utf8(text, values))
    return execute(text, values, prepared);
  return with_utf8([&] { return execute(text, values, prepared); });
}

expected<text_result> caller_connection::describe(const std::string& text) {
  const auto read = [&] {
    return command("PREPARE inbox_custom_insert AS " + text).and_then([this] {
      has_described_ = true;
      return run(placeholders_text);
    });
  };
  auto done = commits_each() ? read() : in_savepoint("inbox_describe", read);
  // A cancel ends only one statement, so a second try is likely to succeed.
  if (commits_each() && !deallocate_all())
    if (auto freed = deallocate_all(); !freed && done)
      return std::unexpected(freed.error());
  return done;
}

expected<void> caller_connection::command(const std::string& text) {
  return run(text).transform([](const text_result&) {});
}

expected<void> caller_connection::deallocate_all() {
  if (has_described_)
    if (auto freed = command("DEALLOCATE inbox_custom_insert"); !freed)
      return freed;
  has_described_ = false;
  return deallocate();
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
    .belongs_to = [&caller](void* client) { return caller.belongs_to(client); },
    .sees_present = "current_setting('transaction_isolation') LIKE 'read%'"};
  if (!is_utf8(signal.key.value_or("")) || !is_utf8(signal.start.value_or("")))
    return write_signal(transaction, queue, signal, now);
  // The queries return stored names, which must be UTF-8 too.
  return caller.with_utf8(
    [&] { return write_signal(transaction, queue, signal, now); });
}

} // namespace inbox::postgres
