#define CAF_SUITE cron_expression
#include "inbox/test/unit.hpp"

#include <fstream>
#include <sstream>

#include "inbox/schedule/cron_expression.hpp"
#include "inbox/schedule/zone_file.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

namespace {

/// An expression and the times that follow an instant, all in UTC.
struct expected_times {
  const char* at;
  const char* after;
  std::vector<const char*> times;
};

void check(std::span<const expected_times> cases) {
  for (const auto& c : cases) {
    CAF_MESSAGE(c.at << " after " << c.after);
    const auto when = unbox(cron_expression::parse(c.at));
    auto slot = parse_time(c.after).value();
    for (const std::string expected : c.times) {
      slot = when.next(slot);
      CAF_CHECK_EQUAL(to_sql_text(slot), expected + ":00.000000");
    }
  }
}

} // namespace

CAF_TEST(fields name times as cron has them) {
  const expected_times cases[] = {
    {"* * * * *",
     "2026-01-02 06:00:00.000001",
     {"2026-01-02 06:01", "2026-01-02 06:02"}},
    {"7 * * * *", "2026-01-02 06:07", {"2026-01-02 07:07"}},
    {"*/25 6 * * *",
     "2026-01-02 05:00",
     {"2026-01-02 06:00", "2026-01-02 06:25", "2026-01-02 06:50",
      "2026-01-03 06:00"}},
    {"0 9-17/4,23 * * *",
     "2026-01-02 08:59:59.9",
     {"2026-01-02 09:00", "2026-01-02 13:00", "2026-01-02 17:00",
      "2026-01-02 23:00", "2026-01-03 09:00"}},
    {"0 9 * * Fri-SUN",
     "2026-01-02 09:00",
     {"2026-01-03 09:00", "2026-01-04 09:00", "2026-01-09 09:00"}},
    {"0 0 1 jan,jul 7", // Sundays, too
     "2026-07-01 00:00",
     {"2026-07-05 00:00", "2026-07-12 00:00"}},
    {"0 12 31 * *",
     "2026-01-31 12:00",
     {"2026-03-31 12:00", "2026-05-31 12:00"}},
    {"0 0 13 * 5",
     "2026-01-01",
     {"2026-01-02 00:00", "2026-01-09 00:00", "2026-01-13 00:00"}},
    {"0 0 29 2 *", "2026-01-01", {"2028-02-29 00:00", "2032-02-29 00:00"}},
    {"0 0 29 2 */7", "2026-01-01", {"2032-02-29 00:00", "2060-02-29 00:00"}},
  };
  check(cases);
}

CAF_TEST(names stand for fields) {
  const expected_times cases[] = {
    {"@hourly", "2026-01-02 06:00", {"2026-01-02 07:00"}},
    {"@daily Europe/Berlin", "2026-01-02 06:00", {"2026-01-02 23:00"}},
    {"@weekly", "2026-01-02 06:00", {"2026-01-04 00:00"}},
    {"@monthly", "2026-01-02 06:00", {"2026-02-01 00:00"}},
    {"@yearly", "2026-01-02 06:00", {"2027-01-01 00:00"}},
  };
  check(cases);
}

CAF_TEST(a time that the clocks leave out comes when they are put forward) {
  const expected_times cases[] = {
    {"30 2 * * * Europe/Berlin",
     "2026-03-27 12:00",
     {"2026-03-28 01:30", "2026-03-29 01:00", "2026-03-30 00:30"}},
    {"0,30 2,3 * * * Europe/Berlin", // 3 o'clock is that moment
     "2026-03-28 12:00",
     {"2026-03-29 01:00", "2026-03-29 01:30", "2026-03-30 00:00"}},
    {"30 2 * * * America/New_York",
     "2026-03-07 12:00",
     {"2026-03-08 07:00", "2026-03-09 06:30"}},
    {"15 2 * * * Australia/Lord_Howe", // by half an hour
     "2026-10-03 00:00",
     {"2026-10-03 15:30", "2026-10-04 15:15"}},
    {"0 7 * * * Pacific/Apia", // by a day
     "2011-12-29 12:00",
     {"2011-12-29 17:00", "2011-12-30 10:00", "2011-12-30 17:00"}},
  };
  check(cases);
}

CAF_TEST(a time that the clocks show twice comes the first time) {
  const expected_times cases[] = {
    {"0,30 2,3 * * * Europe/Berlin",
     "2026-10-24 23:00",
     {"2026-10-25 00:00", "2026-10-25 00:30", "2026-10-25 02:00",
      "2026-10-25 02:30", "2026-10-26 01:00"}},
    {"30 2 * * * Europe/Berlin", // from the middle of the second time
     "2026-10-25 01:10",
     {"2026-10-26 01:30"}},
    {"30 1 * * * America/New_York",
     "2026-10-31 12:00",
     {"2026-11-01 05:30", "2026-11-02 06:30"}},
    {"45 1 * * * Australia/Lord_Howe",
     "2026-04-04 00:00",
     {"2026-04-04 14:45", "2026-04-05 15:15"}},
  };
  check(cases);
}

CAF_TEST(with a star for the hour or the minute the time that passes counts) {
  const expected_times cases[] = {
    {"0 * * * * Europe/Berlin",
     "2026-10-24 23:10",
     {"2026-10-25 00:00", "2026-10-25 01:00", "2026-10-25 02:00"}},
    {"0 * * * * Europe/Berlin",
     "2026-03-28 23:10",
     {"2026-03-29 00:00", "2026-03-29 01:00", "2026-03-29 02:00"}},
    {"*/30 2 * * * Europe/Berlin",
     "2026-10-24 12:00",
     {"2026-10-25 00:00", "2026-10-25 00:30", "2026-10-25 01:00",
      "2026-10-25 01:30", "2026-10-26 01:00"}},
    {"*/30 2 * * * Europe/Berlin", // nobody ever saw those
     "2026-03-28 12:00",
     {"2026-03-30 00:00"}},
    {"*/30 * * * * Australia/Lord_Howe",
     "2026-04-04 14:10",
     {"2026-04-04 14:30", "2026-04-04 15:00", "2026-04-04 15:30"}},
  };
  check(cases);
}

CAF_TEST(what does not read is refused with its field and an example) {
  const struct {
    const char* text;
    const char* says;
  } cases[] = {
    {"", "expected five fields (minute, hour, day, month, day of the week)"},
    {"0 7 * *", "\"0 7 * *\": expected five fields"},
    {"0 7 * * 1 Europe/Berlin 2", "expected five fields"},
    {"@reboot", "expected five fields"},
    {"0 7 * * 1 Berlin", "unknown time zone \"Berlin\"; use a name from "},
    {"60 7 * * *", "the minute \"60\" is not from 0 to 59; write for example "},
    {"0 7,24 * * *", "the hour \"24\" is not from 0 to 23"},
    {"0 22-2 * * *", "the hour \"22-2\" ends before it begins"},
    {"0 7 0 * *", "the day of the month \"0\" is not from 1 to 31"},
    {"0 7 * juni *", "the month \"juni\" is not from 1 to 12"},
    {"0 7 * * 8", "the day of the week \"8\" is not from 0 to 7"},
    {"0 7 * * ", "expected five fields"},
    {", 7 * * *", "the minute \"\" is not from 0 to 59"},
    {"1, 7 * * *", "the minute \"\" is not from 0 to 59"},
    {"-1 7 * * *", "the minute \"-1\" is not from 0 to 59"},
    {"*/0 7 * * *", "the minute \"*/0\" has a step that is not from 1 to 59"},
    {"*/90 7 * * *", "has a step that is not from 1 to 59"},
    {"*/ 7 * * *", "has a step that is not from 1 to 59"},
    {"60/15 7 * * *", "the minute \"60\" is not from 0 to 59"},
    {"0 0 7 * * *", "seconds and years are not supported"},
    {"0 0 7 ? * MON-FRI UTC", "more than five fields"},
    {"0 7 * * ? 2030", "more than five fields"},
    {"0 0 30 2 *", "none of its months has that day"},
    {"0 0 31 4,6,9,11 *", "none of its months has that day"},
  };
  for (const auto& c : cases) {
    CAF_MESSAGE(c.text);
    const auto why = refusal(cron_expression::parse(c.text));
    CAF_CHECK(why.code() == errc::invalid_setting);
    if (why.message().find(c.says) == std::string::npos)
      CAF_ERROR(why.message() << " does not say " << c.says);
  }
}

CAF_TEST(the rule at the end of a zone file applies after 2037) {
  const expected_times cases[] = {
    {"0 7 1 1,7 * Europe/Berlin",
     "2037-12-01 00:00",
     {"2038-01-01 06:00", "2038-07-01 05:00", "2039-01-01 06:00"}},
    {"30 2 * * * Europe/Berlin", // skipped
     "2040-03-24 12:00",
     {"2040-03-25 01:00", "2040-03-26 00:30"}},
    {"30 2 * * * Europe/Berlin", // shown twice
     "2040-10-27 12:00",
     {"2040-10-28 00:30", "2040-10-29 01:30"}},
    {"0 7 1 1,7 * Australia/Sydney",
     "2050-02-01 00:00",
     {"2050-06-30 21:00", "2050-12-31 20:00"}},
    {"30 23 * * * America/Nuuk", // its clocks change at "-1:00"
     "2040-03-24 12:00",
     {"2040-03-25 01:00", "2040-03-26 00:30"}},
    {"0 7 1 1,7 * Europe/Dublin", // its winter time is the exception
     "2050-02-01 00:00",
     {"2050-07-01 06:00", "2051-01-01 07:00"}},
  };
  check(cases);
}

CAF_TEST(a truncated zone file has no footer) {
  std::ostringstream bytes;
  bytes << std::ifstream{"/usr/share/zoneinfo/Europe/Berlin"}.rdbuf();
  auto file = bytes.str();
  CAF_CHECK_EQUAL(read_zone_footer(file).value().rule,
                  "CET-1CEST,M3.5.0,M10.5.0/3");
  bool is_read = false;
  while (!file.empty()) {
    file.pop_back();
    is_read = is_read || read_zone_footer(file);
  }
  CAF_CHECK(!is_read);
}

CAF_TEST(spellings of an expression have one normal form) {
  const auto form = [](const char* text) {
    return unbox(cron_expression::parse(text)).normal_form();
  };
  CAF_CHECK_EQUAL(form("@midnight"), form("0 0 * * * UTC"));
  CAF_CHECK_EQUAL(form("@annually"), form("0 0 1 jan *"));
  CAF_CHECK_EQUAL(form("0 0 * * 7"), form("0 0 * * sun"));
  CAF_CHECK_EQUAL(form("0/15 5/9 * * *"), form("0,15,30,45 5,14,23 * * *"));
  CAF_CHECK_EQUAL(form("0 0 * feb/5 mon/2"), form("0 0 * 2,7,12 1,3,5"));
  CAF_CHECK_NOT_EQUAL(form("@daily"), form("@daily Asia/Tokyo"));
  CAF_CHECK_EQUAL(form("@daily"), "1 1 4294967294* 8190* 127* UTC");
}
