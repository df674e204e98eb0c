#include "inbox/statements/value_size.hpp"

namespace inbox::sql {

namespace {

/// A relay claims 800 records ahead by default, and so at most 25 MiB.
constexpr std::size_t max_claimed_payload = std::size_t{32} << 10;

std::string null_if_larger(const std::string& selected, const std::string& size,
                           std::size_t max_bytes) {
  return "CASE WHEN " + size + " <= " + std::to_string(max_bytes) + " THEN "
         + selected + " END";
}

} // namespace

std::string byte_size(const dialect& sql, const std::string& text) {
  return traits_of(sql).has_octet_length ? "octet_length(" + text + ")"
                                         : "length(CAST(" + text + " AS BLOB))";
}

std::string if_at_most(const dialect& sql, const std::string& text,
                       std::size_t max_bytes) {
  return null_if_larger(text, byte_size(sql, text), max_bytes);
}

std::string payload_size(const dialect& sql, const table& jobs) {
  const auto& payload = *jobs.find(column_role::payload);
  const bool may_be_json = sql.name() == "postgres"
                           && payload.type != column_type::bytes;
  return byte_size(sql,
                   sql.quote(payload.name) + (may_be_json ? "::text" : ""));
}

bool defers_payloads(const dialect& sql, const table& jobs) {
  return jobs.defers_payloads() && traits_of(sql).can_defer_payloads;
}

fragment unless_deferred(const table& jobs, const table_column& column) {
  return [&jobs, &column](writer& out) {
    const auto& sql = out.speaks();
    if (column.role == column_role::payload && defers_payloads(sql, jobs))
      out.text(null_if_larger(sql.quote(column.name), payload_size(sql, jobs),
                              max_claimed_payload)
               + " AS ");
    out.name(column);
  };
}

} // namespace inbox::sql
