#include "inbox/schedule/cron_field.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// The other number of that day, with which a week may end.
constexpr unsigned sunday = 7;

/// Reads the parts of one field.
class field_reader {
public:
  explicit field_reader(const cron_field_rule& rule) : rule_{rule} {}

  /// Adds the values of "7", "mon-fri", "8-18/2" or "5/15".
  expected<void> add(std::string_view part, cron_field& to) const {
    const auto slash = std::min(part.find('/'), part.size());
    const auto step = slash == part.size()
                        ? 1U
                        : parse_number<unsigned>(part.substr(slash + 1));
    const auto most = rule_.most - rule_.least;
    if (!step || *step == 0 || *step > most)
      return wrong(part,
                   "has a step that is not from 1 to " + std::to_string(most));
    const bool is_open = slash < part.size()
                         && part.find_first_of("*-") > slash;
    // "mon/2" ends with Saturday, and does not reach the next Sunday.
    const auto open_end = rule_.most == sunday ? sunday - 1 : rule_.most;
    return range(part.substr(0, slash)).transform([&](const auto& between) {
      const auto last = std::max(between.second, is_open ? open_end : 0U);
      for (auto v = between.first; v <= last; v += *step)
        to.values |= std::uint64_t{1} << v;
    });
  }

private:
  expected<std::pair<unsigned, unsigned>> range(std::string_view text) const {
    if (text == "*")
      return std::pair{rule_.least, rule_.most};
    const auto dash = std::min(text.find('-'), text.size());
    const auto from = value(text.substr(0, dash));
    auto until = dash == text.size() ? from : value(text.substr(dash + 1));
    if (!from || !until)
      return wrong(text, "is not from " + std::to_string(rule_.least) + " to "
                           + std::to_string(rule_.most));
    if (*from > 0 && *until == 0 && rule_.most == sunday)
      until = sunday;
    if (*until < *from)
      return wrong(text, "ends before it begins; write two ranges");
    return std::pair{*from, *until};
  }

  std::optional<unsigned> value(std::string_view text) const {
    const auto word = std::ranges::find_if(
      rule_.words,
      [text](std::string_view w) { return equal_ignoring_case(w, text); });
    if (word != rule_.words.end())
      return rule_.least + static_cast<unsigned>(word - rule_.words.begin());
    const auto n = parse_number<unsigned>(text);
    return n && *n >= rule_.least && *n <= rule_.most ? n : std::nullopt;
  }

  std::unexpected<failure> wrong(std::string_view part,
                                 const std::string& what) const {
    return refuse(
      errc::invalid_setting,
      "the " + std::string{rule_.name} + " \"" + to_printable(part, 40) + "\" "
        + what + "; write for example \"" + std::string{rule_.example} + "\"");
  }

  const cron_field_rule& rule_;
};

} // namespace

expected<cron_field> read_cron_field(const cron_field_rule& rule,
                                     std::string_view text) {
  const field_reader reader{rule};
  cron_field field{0, text.starts_with('*')};
  for (const auto part : split_at(text, ','))
    if (auto added = reader.add(part, field); !added)
      return std::unexpected(std::move(added.error()));
  return field;
}

} // namespace inbox
