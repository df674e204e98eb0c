#include "inbox/actors/queue_messages.hpp"

#include "inbox/values/text/numbers.hpp"

namespace inbox::detail {

namespace {

constexpr std::string_view header_field_prefix = "header:";

std::optional<std::string> text_option(const option_fields& fields,
                                       const char* name) {
  const auto found = fields.find(name);
  return found == fields.end() ? std::nullopt : std::optional{found->second};
}

template <class T>
std::optional<T> number_option(const option_fields& fields, const char* name) {
  const auto text = text_option(fields, name);
  if (!text)
    return std::nullopt;
  return static_cast<T>(leading_number<std::int64_t>(*text).value_or(0));
}

} // namespace

option_fields to_option_fields(const job_options& options) {
  option_fields fields;
  const auto put_unless_zero = [&](const char* name, std::int64_t number) {
    if (number != 0)
      fields[name] = std::to_string(number);
  };
  put_unless_zero("delay", options.delay.count());
  put_unless_zero("priority", options.priority);
  put_unless_zero("notify", options.notify ? 1 : 0);
  put_unless_zero("on_duplicate", static_cast<int>(options.on_duplicate));
  if (options.unique_key)
    fields["unique_key"] = *options.unique_key;
  if (options.partition_key)
    fields["partition_key"] = *options.partition_key;
  if (options.request_key)
    fields["request_key"] = *options.request_key;
  if (options.longest_wait)
    fields["longest_wait"] = std::to_string(options.longest_wait->count());
  if (options.expires)
    fields["expires"] = std::to_string(options.expires->count());
  if (options.run_at)
    fields["run_at"] = std::to_string(
      options.run_at->time_since_epoch().count());
  for (const auto& [name, text] : options.headers)
    fields[std::string{header_field_prefix} + name] = text;
  return fields;
}

job_options from_option_fields(const option_fields& fields) {
  job_options options{
    .delay = number_option<duration>(fields, "delay").value_or(0s),
    .priority = number_option<std::int64_t>(fields, "priority").value_or(0),
    .unique_key = text_option(fields, "unique_key"),
    .partition_key = text_option(fields, "partition_key"),
    .notify = fields.contains("notify"),
    .on_duplicate = number_option<duplicate>(fields, "on_duplicate")
                      .value_or(duplicate::keep),
    .longest_wait = number_option<duration>(fields, "longest_wait"),
    .expires = number_option<duration>(fields, "expires"),
    .request_key = text_option(fields, "request_key")};
  if (const auto since_epoch = number_option<duration>(fields, "run_at"))
    options.run_at.emplace(*since_epoch);
  for (const auto& [name, text] : fields)
    if (name.starts_with(header_field_prefix))
      options.headers.emplace(name.substr(header_field_prefix.size()), text);
  return options;
}

} // namespace inbox::detail
