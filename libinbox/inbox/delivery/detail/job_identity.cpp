#include "inbox/delivery/detail/job_identity.hpp"

#include "inbox/values/hex.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::detail {

namespace {

/// `std::isalnum` would make the key depend on the locale.
bool is_plain_in_key(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')
         || (c >= 'A' && c <= 'Z');
}

void append_key_part(std::string& key, std::string_view part) {
  key += '_';
  for (const char c : part)
    if (is_plain_in_key(c))
      key += c;
    else
      key.append("-").append(to_hex({&c, 1}));
}

} // namespace

job_identity job_identity::of(const delivery& job) {
  job_identity identity{
    .queue = job.of().name, .id = job.id(), .payload = job.payload()};
  const auto created = job.of().description.position(column_role::created_at);
  if (created && *created < job.columns().size())
    identity.created_at = job.columns().at(*created).as_time();
  return identity;
}

std::string job_identity::webhook_id() const {
  std::string key = "job";
  append_key_part(key, queue);
  append_key_part(key, id_text(id));
  if (created_at)
    append_key_part(key,
                    std::to_string(created_at->time_since_epoch().count()));
  return key;
}

std::string job_identity::idempotency_key() const {
  auto key = webhook_id();
  if (!created_at)
    append_key_part(key, stable_hash{}.add_bytes(payload).hex());
  return key;
}

} // namespace inbox::detail
