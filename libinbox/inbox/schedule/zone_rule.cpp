#include "inbox/schedule/zone_rule.hpp"

#include <algorithm>
#include <charconv>

namespace inbox {

namespace {

/// Takes the parts of a rule from the front of its text.
class zone_rule_reader {
public:
  explicit zone_rule_reader(std::string_view text) : rest_{text} {}

  bool is_complete() const { return is_valid_ && rest_.empty(); }
  bool is_at(char next) const { return rest_.starts_with(next); }

  void skip_name() {
    const bool is_quoted = skip('<');
    const auto size = std::min(
      rest_.find_first_of(is_quoted ? ">" : "+-,0123456789"), rest_.size());
    rest_.remove_prefix(size);
    is_valid_ = is_valid_ && size > 0 && (!is_quoted || skip('>'));
  }

  std::chrono::seconds time() {
    const bool is_negative = !skip('+') && skip('-');
    std::chrono::seconds sum = std::chrono::hours{number(0, 167)};
    sum += std::chrono::minutes{skip(':') ? number(0, 59) : 0};
    sum += std::chrono::seconds{skip(':') ? number(0, 59) : 0};
    return is_negative ? -sum : sum;
  }

  zone_rule::change change() {
    is_valid_ = is_valid_ && skip(',');
    auto result = date();
    result.time = skip('/') ? time() : std::chrono::hours{2};
    return result;
  }

private:
  zone_rule::change date() {
    if (skip('M'))
      return {.month = number(1, 12),
              .week = after_dot(1, 5),
              .day = after_dot(0, 6)};
    if (!skip('J'))
      return {.day = number(0, 365)};
    // This form never counts 29 February, which 1970 did not have.
    const std::chrono::year_month_day fixed{std::chrono::sys_days{}
                                            + std::chrono::days{number(1, 365)}
                                            - std::chrono::days{1}};
    return {.month = unsigned{fixed.month()}, .day = unsigned{fixed.day()}};
  }

  bool skip(char next) {
    const bool is_next = is_at(next);
    rest_.remove_prefix(is_next ? 1 : 0);
    return is_next;
  }

  unsigned after_dot(unsigned least, unsigned most) {
    is_valid_ = is_valid_ && skip('.');
    return number(least, most);
  }

  unsigned number(unsigned least, unsigned most) {
    unsigned result = most + 1;
    const auto read = std::from_chars(rest_.data(), rest_.data() + rest_.size(),
                                      result);
    rest_.remove_prefix(read.ptr - rest_.data());
    is_valid_ = is_valid_ && least <= result && result <= most;
    return std::clamp(result, least, most);
  }

  std::string_view rest_;
  bool is_valid_ = true;
};

std::chrono::sys_days day_of_change(const zone_rule::change& change,
                                    std::chrono::year year) {
  if (change.month == 0)
    return std::chrono::sys_days{year / 1 / 1} + std::chrono::days{change.day};
  const auto month = year / std::chrono::month{change.month};
  if (change.week == 0)
    return month / std::chrono::day{change.day};
  const std::chrono::weekday weekday{change.day};
  if (change.week == 5)
    return month / weekday[std::chrono::last];
  return month / weekday[change.week];
}

} // namespace

std::optional<zone_rule> zone_rule::parse(std::string_view text) {
  zone_rule_reader reader{text};
  reader.skip_name();
  zone_rule rule{.standard_offset = -reader.time()};
  if (reader.is_complete())
    return rule;
  reader.skip_name();
  rule.daylight_offset = reader.is_at(',')
                           ? rule.standard_offset + std::chrono::hours{1}
                           : -reader.time();
  rule.daylight_start = reader.change();
  rule.daylight_end = reader.change();
  return reader.is_complete() ? std::optional{rule} : std::nullopt;
}

time_zone::span zone_rule::at(time_point when) const {
  using std::chrono::years;
  time_zone::span result{
    .ahead = standard_offset,
    .end = std::chrono::sys_days{std::chrono::year::max() / 12 / 31}};
  if (!daylight_offset)
    return result;
  const auto current
    = std::chrono::year_month_day{std::chrono::floor<std::chrono::days>(when)}
        .year();
  // The next change tells which offset it ends. It may belong to another year.
  for (auto year = current - years{1}; year <= current + years{2}; ++year)
    for (const auto& [next, offset] :
         {std::pair{daylight_start, standard_offset},
          std::pair{daylight_end, *daylight_offset}}) {
      const time_point end = day_of_change(next, year) + next.time - offset;
      if (when < end && end < result.end)
        result = {.ahead = offset, .end = end};
    }
  return result;
}

} // namespace inbox
