#include "inbox/transport/ingested_job.hpp"

#include <algorithm>
#include <array>

#include "inbox/table/header_column.hpp"
#include "inbox/transport/ingest_settings.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// The length of a partition_key column on MySQL.
constexpr std::size_t longest_partition_key = 255;

std::string percent_escaped(std::string_view bytes) {
  std::string text;
  for (const char c : bytes)
    if (c > ' ' && c <= '~' && c != '%')
      text += c;
    else
      text.append("%").append(to_hex({&c, 1}));
  return text;
}

/// Replaces the end of a long text with a hash of all of it.
std::string shortened_by_hash(std::string text, std::size_t limit) {
  if (text.size() <= limit)
    return text;
  const auto digits = "#"
                      + std::to_string(stable_hash{}.add_bytes(text).number());
  text.resize(limit - digits.size());
  return text + digits;
}

bool is_storable_text(std::string_view bytes) {
  return is_utf8(bytes) && bytes.find('\0') == std::string_view::npos;
}

/// Equal keys stay equal, which is all that ordering needs.
std::string storable_key(const std::string& key) {
  return is_storable_text(key) && key.size() <= longest_partition_key
           ? key
           : shortened_by_hash(percent_escaped(key), longest_partition_key);
}

void add_ingested_header(const table& target, std::string_view name,
                         std::string_view bytes, header_map& headers) {
  auto stored = is_storable_text(name) ? std::string{name}
                                       : percent_escaped(name);
  const bool is_text = is_storable_text(bytes);
  if (!is_text)
    stored += "-hex";
  if (target.has(column_role::headers) || find_header_column(target, stored))
    headers[stored] = is_text ? std::string{bytes} : to_hex(bytes);
}

} // namespace

std::string ingest_key(const outgoing& message) {
  if (message.message_id.empty())
    return {};
  return shortened_by_hash(
    percent_escaped(message.name) + " " + percent_escaped(message.message_id),
    longest_ingest_key);
}

new_row ingested_job(const outgoing& message, const table& target) {
  new_row job{.payload = message.payload};
  for (const auto& [name, bytes] : message.headers)
    add_ingested_header(target, name, bytes, job.headers);
  add_ingested_header(target, message_topic_header, message.name, job.headers);
  if (!message.message_id.empty())
    add_ingested_header(target, message_id_header, message.message_id,
                        job.headers);
  if (message.partition_key && target.has(column_role::partition_key))
    job.partition_key = storable_key(*message.partition_key);
  else if (message.partition_key)
    add_ingested_header(target, message_key_header, *message.partition_key,
                        job.headers);
  return job;
}

bool is_about_content(const failure& why) {
  // Invalid text, too long, invalid JSON, and a failed CHECK on either product.
  constexpr std::array<std::string_view, 5> mysql_codes{
    "MySQL 1366", "MySQL 1406", "MySQL 3140", "MySQL 3819", "MySQL 4025"};
  // SQLSTATE 22 is a data exception, 23514 a failed CHECK, and so is SQLite's
  // 275. A missing value or a foreign key would fail for every message.
  const std::string_view native = why.native();
  return why.code() == errc::too_large || why.code() == errc::undecodable
         || why.code() == errc::wrong_type
         || (native.size() == 5 && native.starts_with("22"))
         || native == "23514" || native == "SQLite 275"
         || std::ranges::count(mysql_codes, native) > 0;
}

} // namespace inbox
