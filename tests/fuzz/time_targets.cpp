#include "inbox/schedule/cron_expression.hpp"
#include "inbox/values/detail/time_input.hpp"

#include "targets.hpp"

namespace inbox::fuzz {

namespace {

bool run_duration(std::string_view input) {
  const auto parsed = parse_duration(input);
  if (!parsed)
    return false;
  require(*parsed >= 0s && *parsed <= max_delay, "a duration is in range");
  require(parse_duration(to_string(*parsed)) == *parsed,
          "a printed duration parses to itself");
  return true;
}

bool run_time(std::string_view input) {
  const auto parsed = inbox::detail::parse_time_input(input, time_point{});
  if (!parsed)
    return false;
  require(parse_time(input).value_or(*parsed) == *parsed,
          "a time means the same typed and stored");
  // An offset can move a time out of the years that have four digits.
  const bool has_plain_year = to_rfc3339(*parsed).find('-') == 4;
  for (const auto& text : {to_rfc3339(*parsed), to_sql_text(*parsed)})
    require(!has_plain_year || parse_time(text) == parsed,
            "a printed time parses to itself");
  return true;
}

bool run_cron(std::string_view input) {
  const auto parsed = cron_expression::parse(input);
  if (!parsed)
    return false;
  // Clocks change in Europe on the first two days, and 2100 is no leap year.
  for (const char* start :
       {"2026-03-29 00:30", "2026-10-25 00:30", "2096-03-01"}) {
    const auto after = parse_time(start).value();
    const auto next = parsed->next(after);
    require(next > after, "the next run is in the future");
    require(parsed->next(next) > next, "runs advance");
    require(parsed->next(after + (next - after) / 2) == next,
            "no run is skipped");
  }
  return true;
}

} // namespace

targets time_targets() {
  return {
    {.name = "duration",
     .run = run_duration,
     .seeds = {"30s", "500ms", "3650d", "0us", "1h 30m"}},
    {.name = "time",
     .run = run_time,
     .seeds = {"2026-01-02T03:04:05.678901Z", "0000-01-01",
               "9999-12-31 23:59 -02:30", "2026-01-02 03:04 UTC"}},
    {.name = "cron",
     .run = run_cron,
     .seeds = {"*/5 2 * * *  Europe/Berlin", "30 2 29 feb *",
               "0 8-18/2 1,15 jan-nov mon-fri Australia/Lord_Howe", "@daily"}}};
}

} // namespace inbox::fuzz
