#define CAF_SUITE look_pace
#include "inbox/test/unit.hpp"

#include "inbox/decisions/look_pace.hpp"

using namespace inbox;

namespace {

constexpr instant noon{12h};

} // namespace

CAF_TEST(the next look waits ten times as long as the last one took) {
  look_pace pace;
  pace.begin(1, noon);
  CAF_CHECK(!pace.next());
  pace.end(2, noon, noon + 10ms); // another claim
  CAF_CHECK(!pace.next());
  pace.end(1, noon, noon + 20ms);
  CAF_CHECK(pace.next() == noon + 220ms);
  CAF_CHECK(pace.is_long());
}

CAF_TEST(no row below the mark is hidden for more than a minute) {
  look_pace pace;
  pace.begin(1, noon);
  pace.end(1, noon, noon + 30s);
  CAF_CHECK(pace.is_due(noon + 31s)); // it may have waited for a lock
  for (int i = 0; i < 10; ++i) {
    pace.begin(1, noon);
    pace.end(1, noon, noon + 30s);
  }
  CAF_CHECK(pace.next() == noon + 90s);
}

CAF_TEST(the time in which a look waited for a session does not count) {
  look_pace pace;
  pace.begin(1, noon);
  pace.end(1, noon + 45s, noon + 45s + 1ms);
  CAF_CHECK(!pace.is_long());
  CAF_CHECK(pace.is_due(noon + 46s));
}

CAF_TEST(nor does that of a look that failed) {
  look_pace pace;
  pace.begin(1, noon);
  pace.fail(1, noon + 45s);
  CAF_CHECK(!pace.is_long());
  CAF_CHECK(pace.is_due(noon + 46s));
}
