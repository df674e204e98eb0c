#include "inbox/schedule/time_zone.hpp"

#include <algorithm>
#include <exception>
#include <fstream>
#include <sstream>

// Not std::chrono's time zones: conda-forge's libstdc++ ignores the system's
// tzdata, and links such as "UTC" get another name, which schedules store.
#include <date/tz.h>

#include "inbox/schedule/zone_file.hpp"
#include "inbox/schedule/zone_rule.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using std::chrono::hours;

constexpr const char* zone_folder = "/usr/share/zoneinfo/";

std::string zone_file_bytes(const std::string& name) {
  std::ostringstream bytes;
  bytes << std::ifstream{zone_folder + name, std::ios::binary}.rdbuf();
  return std::move(bytes).str();
}

} // namespace

/// The rule for times after the last transition in a zone's file, which the
/// date library does not read.
class time_zone::final_rule {
public:
  /// Throws if the rule is damaged.
  explicit final_rule(const zone_footer& footer)
    : rule_{zone_rule::parse(footer.rule).value()},
      begin_{footer.last_transition} {}

  span extend(const span& listed, time_point when) const {
    if (begin_ && std::chrono::floor<std::chrono::seconds>(when) < *begin_)
      return {listed.ahead, std::min<time_point>(listed.end, *begin_)};
    return rule_.at(when);
  }

private:
  zone_rule rule_;
  std::optional<std::chrono::sys_seconds> begin_;
};

expected<time_zone> time_zone::find(const std::string& name) {
  const date::time_zone* known = nullptr;
  try {
    known = date::locate_zone(name);
    if (const auto footer = read_zone_footer(zone_file_bytes(known->name()))) {
      known->get_info(
        date::sys_seconds{}); // reads its file, and then never again
      return time_zone{known, footer->rule.empty()
                                ? nullptr
                                : std::make_shared<final_rule>(*footer)};
    }
  } catch (const std::exception&) {
    if (!known)
      return refuse(
        errc::invalid_setting,
        "unknown time zone \"" + to_printable(name, 40)
          + "\"; use a name from /usr/share/zoneinfo, such as Europe/Berlin");
  }
  return refuse(errc::invalid_setting, "cannot read the time zone file "
                                         + (zone_folder + known->name())
                                         + "; reinstall the tzdata package");
}

const std::string& time_zone::name() const {
  return known_->name();
}

time_zone::span time_zone::at(time_point when) const {
  const auto now = known_->get_info(when);
  const span listed{now.offset, now.end};
  return rule_ ? rule_->extend(listed, when) : listed;
}

time_point time_zone::first(shown_time shown) const {
  constexpr hours beyond_any_offset{26};
  const time_point as_utc{shown.time_since_epoch()};
  for (time_point begin = as_utc - beyond_any_offset;;) {
    const auto now = at(begin);
    if (as_utc - now.ahead < now.end)
      return std::max<time_point>(begin, as_utc - now.ahead);
    begin = now.end;
  }
}

} // namespace inbox
