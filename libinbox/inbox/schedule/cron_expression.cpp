#include "inbox/schedule/cron_expression.hpp"

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using std::chrono::days;
using std::chrono::floor;
using std::chrono::local_days;
using std::chrono::minutes;

constexpr std::array<std::string_view, 12> months{"jan", "feb", "mar", "apr",
                                                  "may", "jun", "jul", "aug",
                                                  "sep", "oct", "nov", "dec"};
constexpr std::array<std::string_view, 7> weekdays{"sun", "mon", "tue", "wed",
                                                   "thu", "fri", "sat"};

constexpr std::array<cron_field_rule, 5> field_rules{{
  {"minute", 0, 59, {}, "0,30"},
  {"hour", 0, 23, {}, "7,9-17/2"},
  {"day of the month", 1, 31, {}, "1,15"},
  {"month", 1, 12, months, "jan-jun"},
  {"day of the week", 0, 7, weekdays, "mon-fri"},
}};

constexpr std::array<std::pair<std::string_view, std::string_view>, 7>
  shorthands{{
    {"@hourly", "0 * * * *"},
    {"@daily", "0 0 * * *"},
    {"@midnight", "0 0 * * *"},
    {"@weekly", "0 0 * * 0"},
    {"@monthly", "0 0 1 * *"},
    {"@yearly", "0 0 1 1 *"},
    {"@annually", "0 0 1 1 *"},
  }};

std::vector<std::string> words_of(std::string_view text) {
  std::istringstream in{std::string{text}};
  std::vector<std::string> words;
  for (std::string word; in >> word;)
    words.push_back(std::move(word));
  return words;
}

/// The five fields and, if there is one, the time zone.
std::vector<std::string> fields_of(std::string_view text) {
  auto words = words_of(text);
  for (const auto& [name, stands_for] : shorthands)
    if (!words.empty() && words.front() == name) {
      auto fields = words_of(stands_for);
      fields.insert(fields.end(), words.begin() + 1, words.end());
      return fields;
    }
  return words;
}

/// Whether the word in the time zone's place is a day of the week or a year.
bool is_sixth_field(std::string_view word) {
  return word.find_first_of("*?0123456789") == 0
         || read_cron_field(field_rules.back(), word).has_value();
}

std::unexpected<failure> wrong(std::string_view text, const std::string& why) {
  return refuse(errc::invalid_setting,
                "\"" + to_printable(text, 80) + "\": " + why);
}

shown_time shown(time_point when, const time_zone::span& now) {
  return std::chrono::ceil<minutes>(
    std::chrono::local_time<duration>{when.time_since_epoch() + now.ahead});
}

} // namespace

expected<cron_expression> cron_expression::parse(std::string_view text) {
  const auto words = fields_of(text);
  if (words_of(text).size() > parts && is_sixth_field(words[parts]))
    return wrong(
      text,
      "it has more than five fields, and seconds and years are not supported; "
      "keep only minute, hour, day, month and day of the week");
  if (words.size() != parts && words.size() != parts + 1)
    return wrong(
      text,
      "expected five fields (minute, hour, day, month, day of the week) and an "
      "optional time zone; write for example \"0 7 * * 1-5 Europe/Berlin\"");
  const auto zone = time_zone::find(words.size() > parts ? words.back()
                                                         : "UTC");
  if (!zone)
    return wrong(text, zone.error().message());
  cron_expression made{*zone};
  for (std::size_t i = 0; i < parts; ++i) {
    auto field = read_cron_field(field_rules[i], words[i]);
    if (!field)
      return wrong(text, field.error().message());
    made.fields_[i] = *field;
  }
  auto& week = made.fields_[weekday].values;
  week |= week >> 7; // Sunday is 0 and 7
  if (!made.comes())
    return wrong(text, "none of its months has that day, so it never runs; "
                       "write for example \"0 7 28 2 *\"");
  return made;
}

time_point cron_expression::next(time_point after) const {
  if (fields_[minute].is_any || fields_[hour].is_any)
    return next_by_clock(after);
  auto at = after;
  for (auto from = shown(after, zone_.at(after)); at <= after;
       from += minutes{1}) {
    from = next_shown(from);
    at = zone_.first(from);
  }
  return at;
}

std::string cron_expression::normal_form() const {
  constexpr std::uint64_t sunday_to_saturday = 0x7f;
  std::string text;
  for (std::size_t i = 0; i < parts; ++i) {
    const auto values = fields_[i].values;
    text += std::to_string(i == weekday ? values & sunday_to_saturday : values);
    text += fields_[i].is_any ? "* " : " ";
  }
  return text + zone_.name();
}

/// From one change of the clocks to the next.
time_point cron_expression::next_by_clock(time_point after) const {
  for (time_point from = floor<minutes>(after) + minutes{1};;) {
    const auto now = zone_.at(from);
    const time_point at{next_shown(shown(from, now)).time_since_epoch()
                        - now.ahead};
    if (at < now.end)
      return at;
    from = now.end;
  }
}

shown_time cron_expression::next_shown(shown_time from) const {
  for (auto date = floor<days>(from);; from = ++date) {
    if (!names(date))
      continue;
    for (; from < date + days{1}; from += minutes{1}) {
      const auto of_day = static_cast<unsigned>((from - date).count());
      if (fields_[hour].has(of_day / 60) && fields_[minute].has(of_day % 60))
        return from;
    }
  }
}

bool cron_expression::names(local_days date) const {
  const std::chrono::year_month_day d{date};
  const bool by_month = fields_[day].has(unsigned{d.day()});
  const bool by_week = fields_[weekday].has(
    std::chrono::weekday{date}.c_encoding());
  return fields_[month].has(unsigned{d.month()})
         && (fields_[day].is_any || fields_[weekday].is_any
               ? by_month && by_week
               : by_month || by_week);
}

/// In 28 years each date falls on each day of the week.
bool cron_expression::comes() const {
  using std::chrono::year;
  const local_days end{year{2028} / 1 / 1};
  for (local_days date{year{2000} / 1 / 1}; date < end; ++date)
    if (names(date))
      return true;
  return false;
}

} // namespace inbox
