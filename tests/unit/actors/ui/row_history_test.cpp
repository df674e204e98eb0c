#define CAF_SUITE ui_row_history
#include "inbox/test/unit.hpp"

#include "inbox/monitor/ui/row_history.hpp"

using namespace inbox;
using namespace inbox::test;
using actors::history_of;
using actors::page_json;

namespace {

table jobs() {
  table_spec spec;
  spec.name = "jobs";
  spec.columns = {{"id", column_role::id},
                  {"born", column_role::created_at},
                  {"log", column_role::history},
                  {"done", column_role::processed_at}};
  return unbox(table::make(std::move(spec)));
}

page_json history(const value& born, const char* log, const value& done) {
  row_set::builder one{{"id", "born", "log", "done"}};
  one.add(value_view::of(std::int64_t{1}));
  one.add(born);
  one.add(value_view::text(log));
  one.add(done);
  return history_of(jobs(), {std::move(one).finish(), 0});
}

} // namespace

CAF_TEST(the last event comes first) {
  const auto all = history(time_point{},
                           "2026-01-02T03:04:05Z attempt 1: busy: try again\n"
                           "2026-01-02T03:04:15Z attempt 2: no reason given\n",
                           "2026-01-02 03:05:00");
  CAF_REQUIRE_EQUAL(all.size(), 4u);
  CAF_CHECK_EQUAL(all[0]["what"], "Finished");
  CAF_CHECK_EQUAL(all[0]["at"], "2026-01-02T03:05:00.000000Z");
  CAF_CHECK_EQUAL(all[1]["what"], "Attempt 2 failed");
  CAF_CHECK_EQUAL(all[2]["what"], "Attempt 1 failed");
  CAF_CHECK_EQUAL(all[2]["why"], "busy: try again");
  CAF_CHECK_EQUAL(all[3]["what"], "Added");
}

CAF_TEST(a line that does not read stays as it is) {
  const auto all = history(
    {}, "4Z attempt 1: cut\n\nhello\n2026-01-02T03:04:05Z: no attempts\n", {});
  CAF_REQUIRE_EQUAL(all.size(), 3u);
  CAF_CHECK_EQUAL(all[0]["what"], "Failed");
  CAF_CHECK_EQUAL(all[0]["why"], "no attempts");
  CAF_CHECK_EQUAL(all[1]["what"], "hello");
  CAF_CHECK_EQUAL(all[2]["what"], "4Z attempt 1: cut");
  CAF_CHECK(all[2]["at"].is_null());
}
