#include "inbox/values/time.hpp"

#include <algorithm>
#include <array>

#include "inbox/values/detail/time_input.hpp"
#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using std::chrono::days;
using std::chrono::floor;
using std::chrono::hh_mm_ss;
using std::chrono::year_month_day;

/// Writes a sign and so many digits behind it.
char* put(char* to, char sign, std::uint32_t n, int digits) {
  *to = sign;
  for (int i = digits; i > 0; --i, n /= 10)
    to[i] = static_cast<char>('0' + n % 10);
  return to + digits + 1;
}

/// Each row's times are written anew, so this counts.
std::string format(time_point t, char between, const char* zone) {
  const auto day = floor<days>(t);
  const year_month_day date{day};
  const hh_mm_ss<duration> clock{t - day};
  const auto number = [](auto n) { return static_cast<std::uint32_t>(n); };
  std::array<char, 22> rest{}; // "-01-02 03:04:05.678901"
  auto* at = put(rest.data(), '-', unsigned{date.month()}, 2);
  at = put(at, '-', unsigned{date.day()}, 2);
  at = put(at, between, number(clock.hours().count()), 2);
  at = put(at, ':', number(clock.minutes().count()), 2);
  at = put(at, ':', number(clock.seconds().count()), 2);
  put(at, '.', number(clock.subseconds().count()), 6);
  auto text = std::to_string(int{date.year()});
  if (text.size() < 4)
    text.insert(text.front() == '-' ? 1u : 0u, 4 - text.size(), '0');
  return text.append(rest.begin(), rest.end()).append(zone);
}

constexpr bool is_digit(char c) noexcept {
  return c >= '0' && c <= '9';
}

/// Reads a time from left to right; every step answers whether it fitted.
class time_reader {
public:
  explicit time_reader(std::string_view text) : rest_{text} {}

  /// Exactly `digits` decimal digits.
  bool number(std::size_t digits, int& out) {
    if (rest_.size() < digits)
      return false;
    out = 0;
    for (const char c : rest_.substr(0, digits)) {
      if (!is_digit(c))
        return false;
      out = out * 10 + (c - '0');
    }
    rest_.remove_prefix(digits);
    return true;
  }

  bool one_of(std::string_view allowed) {
    const auto is_next = [this](char c) { return c == rest_.front(); };
    if (rest_.empty() || std::ranges::none_of(allowed, is_next))
      return false;
    last_ = rest_[0];
    rest_.remove_prefix(1);
    return true;
  }

  /// Digits after a point, as microseconds; digits past the sixth are cut off.
  bool fraction(int& micros) {
    std::size_t digits = 0;
    micros = 0;
    for (; digits < rest_.size() && is_digit(rest_[digits]); ++digits)
      if (digits < 6)
        micros = micros * 10 + (rest_[digits] - '0');
    for (auto filled = digits; filled < 6; ++filled)
      micros *= 10;
    rest_.remove_prefix(digits);
    return digits > 0;
  }

  char last() const { return last_; }
  bool done() const { return rest_.empty(); }

private:
  std::string_view rest_;
  char last_ = 0;
};

bool read_date(time_reader& in, time_point& out) {
  int year = 0, month = 0, day = 0;
  if (!in.number(4, year) || !in.one_of("-") || !in.number(2, month)
      || !in.one_of("-") || !in.number(2, day))
    return false;
  const year_month_day date{std::chrono::year{year},
                            std::chrono::month(static_cast<unsigned>(month)),
                            std::chrono::day(static_cast<unsigned>(day))};
  if (!date.ok())
    return false;
  out = std::chrono::sys_days{date};
  return true;
}

bool read_clock(time_reader& in, time_point& out) {
  int hour = 0, minute = 0, second = 0, micros = 0;
  if (!in.number(2, hour) || !in.one_of(":") || !in.number(2, minute))
    return false;
  if (in.one_of(":")) {
    if (!in.number(2, second))
      return false;
    if (in.one_of(".") && !in.fraction(micros))
      return false;
  }
  if (hour > 24 || minute > 59 || second > 59)
    return false;
  out += std::chrono::hours{hour} + std::chrono::minutes{minute}
         + std::chrono::seconds{second} + duration{micros};
  return true;
}

bool read_zone(time_reader& in, time_point& out) {
  while (in.one_of(" ")) {
  }
  if (in.done() || in.one_of("Zz"))
    return in.done();
  if (!in.one_of("+-"))
    return false;
  const int sign = in.last() == '-' ? 1 : -1;
  int hours = 0, minutes = 0;
  if (!in.number(2, hours))
    return false;
  in.one_of(":");
  if (!in.done() && !in.number(2, minutes))
    return false;
  out += sign * (std::chrono::hours{hours} + std::chrono::minutes{minutes});
  return in.done();
}

/// Removes the leading characters that are in `set`, and returns them.
std::string_view take_leading(std::string_view& text, std::string_view set) {
  const auto taken = text.substr(0, text.find_first_not_of(set));
  text.remove_prefix(taken.size());
  return taken;
}

constexpr std::string_view time_blanks = " \t";

std::string_view trimmed_time(std::string_view text) {
  take_leading(text, time_blanks);
  return text.substr(0, text.find_last_not_of(time_blanks) + 1);
}

/// Reads the texts before and after "utc". A time that has another offset
/// contradicts that word.
std::optional<time_point> parse_around_utc(std::string_view time,
                                           std::string_view offset) {
  if (offset.starts_with('+') || offset.starts_with('-'))
    return parse_time(std::string{time}.append(offset));
  if (!offset.empty())
    return std::nullopt;
  const auto sign = time.find_first_of("+-", sizeof "2026-01-02");
  const auto parsed = parse_time(time);
  return parsed == parse_time(time.substr(0, sign)) ? parsed : std::nullopt;
}

/// Zero for an unknown unit.
duration duration_unit(std::string_view name) {
  constexpr std::pair<std::string_view, duration> units[] = {
    {"us", 1us},   {"ms", 1ms}, {"s", 1s},      {"m", 1min},
    {"min", 1min}, {"h", 1h},   {"d", days{1}}, {"w", days{7}},
  };
  for (const auto& [known, unit] : units)
    if (known == name)
      return unit;
  return {};
}

/// Multiplies a unit by "5" or "1.5". Rounds up, because zero turns many
/// settings off. A huge number gives more than `max_delay`, without overflow.
std::optional<duration> times_unit(std::string_view number, duration unit) {
  const auto whole = take_leading(number, "0123456789");
  if (whole.empty() || number == "." || std::ranges::count(number, '.') > 1)
    return std::nullopt;
  const auto count = parse_number<std::int64_t>(whole).value_or(INT64_MAX);
  if (count > max_delay / unit)
    return 2 * max_delay;
  duration fraction{};
  for (; number.size() > 1; number.remove_suffix(1))
    fraction = (fraction + (number.back() - '0') * unit + 9us) / 10;
  return count * unit + fraction;
}

} // namespace

time_point host_now() {
  return floor<duration>(std::chrono::system_clock::now());
}

time_point after_delay(time_point from, duration delay) noexcept {
  delay = std::clamp(delay, duration::zero(), max_delay);
  return std::min(from, time_point::max() - delay) + delay;
}

time_point lease_end(time_point from, duration lease) noexcept {
  return std::chrono::ceil<std::chrono::seconds>(after_delay(from, lease));
}

std::string to_rfc3339(time_point t) {
  if (t == time_point::max() || t == time_point::min()) // as Postgres has them
    return t == time_point::max() ? "infinity" : "-infinity";
  return format(t, 'T', "Z");
}

std::string to_sql_text(time_point t) {
  return format(t, ' ', "");
}

std::optional<time_point> parse_time(std::string_view text) {
  time_reader in{text};
  time_point t{};
  if (!read_date(in, t))
    return std::nullopt;
  if (in.done())
    return t;
  if (!in.one_of(" Tt") || !read_clock(in, t) || !read_zone(in, t))
    return std::nullopt;
  return t;
}

std::optional<time_point> detail::parse_time_input(std::string_view text,
                                                   time_point now) {
  const auto lower = in_lower_case(trimmed_time(text));
  text = lower;
  const auto utc = text.find("utc");
  if (utc == std::string_view::npos)
    return text == "now" ? now : parse_time(text);
  return parse_around_utc(trimmed_time(text.substr(0, utc)),
                          text.substr(utc + 3));
}

std::optional<time_point> detail::parse_time_or_age(std::string_view text,
                                                    time_point now) {
  // A time before 1970 does not fit every database's columns.
  if (const auto age = parse_duration(text))
    return std::max(now - *age, time_point{});
  return parse_time_input(text, now);
}

expected<duration> parse_duration(std::string_view text) {
  const auto refused = [text](const std::string& why) {
    return refuse(errc::invalid_setting,
                  "\"" + to_printable(text, 40) + "\" " + why);
  };
  duration sum{};
  auto previous_unit = duration::max();
  auto rest = trimmed_time(text);
  do {
    const auto number = take_leading(rest, "0123456789.");
    take_leading(rest, time_blanks);
    const auto unit = duration_unit(
      take_leading(rest, "abcdefghijklmnopqrstuvwxyz"));
    // The order keeps "1m15d" from being read with minutes for months.
    const auto part = unit > 0s && unit < previous_unit
                        ? times_unit(number, unit)
                        : std::nullopt;
    if (!part)
      return refused("is not a duration; write numbers with the units w, d, h, "
                     "m or min, s, ms and us, largest first, as in \"30s\", "
                     "\"1.5h\" or \"1h30m\"");
    sum += *part;
    previous_unit = unit;
    take_leading(rest, time_blanks);
  } while (!rest.empty());
  if (sum > max_delay)
    return refused("is longer than " + to_string(max_delay)
                   + ", the longest duration");
  return sum;
}

std::string to_string(duration d) {
  if (d.count() == 0)
    return "0s";
  for (const auto* name : {"d", "h", "m", "s", "ms"})
    if (const auto unit = duration_unit(name); d % unit == 0us)
      return std::to_string(d / unit) + name;
  return std::to_string(d.count()) + "us";
}

} // namespace inbox
