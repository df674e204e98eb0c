#include "inbox/settings/schedule.hpp"

#include "inbox/schedule/cron_expression.hpp"
#include "inbox/table/new_row.hpp"

namespace inbox::settings {

namespace {

constexpr std::array<std::pair<std::string_view, missed_slots>, 3> missed_words{
  {
    {"run_once", missed_slots::run_once},
    {"run_all", missed_slots::run_all},
    {"skip", missed_slots::skip},
  }};

constexpr std::array<std::pair<std::string_view, duplicate>, 3>
  scheduled_duplicate_words{{
    {"keep", duplicate::keep},
    {"replace", duplicate::replace},
    {"throttle", duplicate::throttle},
  }};

void read_headers(section& in, header_map& into) {
  auto headers = in.inner("headers");
  if (!headers)
    return;
  for (const auto name : headers->keys())
    headers->read(name, into[std::string{name}]);
  in.take(headers->finish());
}

std::optional<std::int64_t> read_job_priority(section& in) {
  value given;
  in.read("priority", given);
  if (given.view().as_text())
    in.refuse("priority", "priority must be a whole number, without quotes");
  return given.view().as_integer();
}

std::optional<std::string> read_job_key(section& in, const char* name) {
  std::optional<std::string> key;
  in.read(name, key);
  if (key && key->empty())
    in.refuse(name,
              std::string{name} + " is empty; give it a value, or remove it");
  return key;
}

/// The start of a service checks them against the table, as any enqueue does.
void read_job_options(section& in, scheduled_rows& schedule) {
  schedule.message.unique_key = read_job_key(in, "unique_key");
  schedule.message.partition_key = read_job_key(in, "partition_key");
  schedule.message.priority = read_job_priority(in);
  in.read("delay", schedule.message.delay, 0s);
  in.read("expires", schedule.how.expires, 1us);
  in.read("on_duplicate", schedule.how.on_duplicate, scheduled_duplicate_words);
  in.read("longest_wait", schedule.how.longest_wait, 0s);
  schedule.how.group = read_job_key(in, "group");
  if (in.has("on_duplicate") && !in.has("unique_key"))
    in.refuse("on_duplicate", "on_duplicate needs a unique_key; add one");
}

} // namespace

expected<scheduled_rows> read_schedule(section& in, configuration& with) {
  scheduled_rows made;
  made.how.name = in.key();
  in.read("at", made.at);
  in.read("queue", made.message.name);
  in.read("payload", made.message.payload);
  read_headers(in, made.message.headers);
  in.read("missed", made.how.missed, missed_words);
  read_job_options(in, made);
  if (const auto when = cron_expression::parse(made.at); !when)
    in.refuse("at", "at: " + when.error().message());
  if (!with.declare(made.message.name))
    in.refuse("queue",
              "queue is \"" + made.message.name
                + "\", which the file does not describe; name the queue that "
                  "gets the jobs",
              errc::unknown_queue);
  return in.finish().transform([&made] { return std::move(made); });
}

} // namespace inbox::settings
