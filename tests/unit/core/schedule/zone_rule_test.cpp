#define CAF_SUITE zone_rule
#include "inbox/test/unit.hpp"

#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <set>

#include "inbox/schedule/zone_file.hpp"
#include "inbox/schedule/zone_rule.hpp"

using namespace inbox;

namespace {

std::set<std::string> rules_of_the_system() {
  std::set<std::string> rules;
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator{"/usr/share/zoneinfo"}) {
    std::ostringstream bytes;
    if (entry.is_regular_file())
      bytes << std::ifstream{entry.path(), std::ios::binary}.rdbuf();
    if (const auto footer = read_zone_footer(bytes.str()))
      rules.insert(footer->rule);
  }
  rules.erase("");
  return rules;
}

std::chrono::seconds offset_by_the_c_library(time_point when) {
  const std::time_t seconds = when.time_since_epoch() / 1s;
  std::tm parts{};
  ::localtime_r(&seconds, &parts);
  return std::chrono::seconds{parts.tm_gmtoff};
}

time_point start_of(int year) {
  return std::chrono::sys_days{std::chrono::year{year} / 1 / 1};
}

bool agrees_with_the_c_library(const std::string& text) {
  const auto rule = zone_rule::parse(text);
  if (!rule)
    return false;
  ::setenv("TZ", text.c_str(), 1);
  ::tzset();
  for (auto when = start_of(2080); when < start_of(2120);) {
    const auto span = rule->at(when);
    const auto end = std::min<time_point>(span.end,
                                          when + std::chrono::weeks{8});
    if (offset_by_the_c_library(when) != span.ahead
        || offset_by_the_c_library(end - 1s) != span.ahead)
      return false;
    when = end;
  }
  return true;
}

} // namespace

CAF_TEST(every rule of the system changes the clocks when the C library does) {
  auto rules = rules_of_the_system();
  CAF_REQUIRE(rules.size() > 50);
  rules.insert(
    {"<+0330>-3:30<+0430>,J79/24,J263/24", "AAA+1:02:03BBB,59,300/-5:30"});
  std::string wrong;
  for (const auto& rule : rules)
    if (!agrees_with_the_c_library(rule))
      wrong += rule + ' ';
  ::unsetenv("TZ");
  CAF_CHECK_EQUAL(std::string{wrong}, "");
}

CAF_TEST(daylight time can last all year) {
  const auto rule
    = zone_rule::parse("EST5EDT,0/0,J365/25").value_or(zone_rule{});
  for (const auto later : {0h, 5h, 6h, 4000h})
    CAF_CHECK(rule.at(start_of(2041) + later).ahead == -4h);
}

CAF_TEST(a damaged rule is refused) {
  for (const auto* text : {"", "5", "EST", "<-01", "EST5EDT", "EST5EDT,M3.2.0",
                           "EST5EDT,M13.2.0,M11.1.0", "EST5EDT,M3.0.0,M11.1.0",
                           "EST5EDT,J0,J9", "EST5EDT,1,2x", "EST99999999999"})
    CAF_CHECK(!zone_rule::parse(text));
}
