// With a custom fetch, a claim selects fewer columns than the table has.
#define CAF_SUITE sqlite_custom_fetch
#include "inbox/test/unit.hpp"

#include "file_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

CAF_TEST_FIXTURE_SCOPE(custom_fetch_tests, served_file)

// Such a read fails under the address sanitizer, or with bounds checks.
CAF_TEST(a full claim reads no column behind its last one) {
  auto spec = jobs();
  std::erase_if(spec.columns, [](const table_column& column) {
    return column.role == column_role::attempt;
  });
  spec.custom = {{.what = event::fetch,
                  .database = {},
                  .texts = {"SELECT * FROM jobs WHERE id = :id"}}};
  with = statements(std::move(spec));
  for (const std::int64_t id : {1, 2, 3, 4})
    add(*on, id);
  for (const auto* leased : {"2", "4"}) {
    CAF_CHECK_EQUAL(claim(*on, with, 2).rows->size(), 2U);
    CAF_CHECK_EQUAL(answer(*on, "SELECT count(locked_until) FROM jobs"),
                    leased);
  }
}

CAF_TEST_FIXTURE_SCOPE_END()
