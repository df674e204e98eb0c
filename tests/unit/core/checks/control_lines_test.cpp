// What the lines of a control table say of a queue.
#define CAF_SUITE control_lines
#include "inbox/test/control_lines.hpp"
#include "inbox/test/samples.hpp"
#include "inbox/test/unit.hpp"

#include "inbox/admin/cancel.hpp"
#include "inbox/store/pause.hpp"

using namespace inbox;
using role = column_role;

namespace {

const time_point now{std::chrono::sys_days{std::chrono::year{2026} / 1 / 2}
                     + 3h};

} // namespace

CAF_TEST(a queue is known by its table and its group whatever its name) {
  auto letters = test::jobs({role::id, role::group});
  letters.name = "letters";
  letters.settings.group = "emails";
  const std::vector<control_line> lines{{"cancel", "jobs emails", "no pause"},
                                        {"pause", "jobs others", "one"},
                                        {"pause", "jobs emails", "two"}};
  CAF_CHECK_EQUAL(paused_since(lines, letters).value(), "two");
  CAF_CHECK(!paused_since(lines, test::jobs({role::id})));
}

CAF_TEST(who asked is written with the time) {
  CAF_CHECK_EQUAL(signed_by("ada@host", now + 5ms),
                  "2026-01-02T03:00:00Z by ada@host");
  CAF_CHECK(signed_by(std::string(1000, 'a'), now).size() <= 255);
}

CAF_TEST(a cancelled row is heeded while its line is renewed) {
  test::control_lines there;
  there.now = now;
  test::control_lines_connection on{there};
  const auto queue = test::jobs({role::id, role::group});
  const auto at = [](duration ago) { return signed_by("ada", now - ago); };
  const std::vector<control_line> lines{
    {"cancel", "jobs emails 1", at(0s)}, {"cancel", "jobs emails 2", at(6s)},
    {"cancel", "jobs others 3", at(0s)}, {"pause", "jobs emails 4", at(0s)},
    {"cancel", "jobs emails 5", "soon"}, {"cancel", "jobs emails a b", at(1s)}};
  CAF_CHECK(cancelled_rows(lines, queue, on)
            == (std::vector<std::string>{"1", "a b"}));
}
