// The tables that the library creates beside a job table.
#define CAF_SUITE own_tables
#include "inbox/store/control/ingested_ids.hpp"
#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

CAF_TEST(ingest prepares few statements whatever its batches and the time) {
  run_in(cell::postgres_lease, [](shop& at) {
    const auto database = at.database();
    const auto link = database->connect();
    unbox(link->open());
    const ingested_ids ids{database->speaks(), at.queue};
    unbox(ids.create(*link));
    const auto start = host_now();
    std::vector<text> keys;
    for (int batch = 1; batch <= 100; ++batch) {
      keys.resize(batch);
      for (int key = 0; key < batch; ++key)
        keys[key] = std::to_string(batch) + " " + std::to_string(key);
      CAF_CHECK(unbox(ids.find(*link, keys)).empty());
      unbox(ids.add(*link, keys, start + (batch * 6s)));
      CAF_CHECK_EQUAL(unbox(ids.find(*link, keys)).size(), keys.size());
      unbox(ids.prune(*link, start + (batch * 6s)));
    }
    CAF_CHECK_EQUAL(count_rows(at, "inbox_ingested"), 100);
    const auto prepared = unbox(link->execute(
      "SELECT count(*) FROM pg_prepared_statements WHERE statement LIKE "
      "'%inbox_ingested%'",
      {}));
    CAF_CHECK_LESS(prepared.rows->at(0, 0).as_integer().value_or(-1), 30);
    CAF_CHECK_GREATER(prepared.rows->at(0, 0).as_integer().value_or(-1), 0);
  });
}

CAF_TEST(they have transactions whatever the default engine is) {
  run_in(cell::mariadb_lease, [](shop& at) {
    const auto database = at.database();
    auto statements = workflow_ddl(database->speaks(),
                                   at.queue.description.name());
    statements.push_back(ingested_ids{database->speaks(), at.queue}.ddl());
    at.db->run("DROP TABLE inbox_children, inbox_fan_outs, inbox_steps");
    at.db->run("SET default_storage_engine = MyISAM");
    for (const auto& sql : statements)
      at.db->run(sql);
    CAF_CHECK_EQUAL(count_rows(at, "information_schema.tables WHERE "
                                   "table_schema = DATABASE() AND table_name "
                                   "LIKE 'inbox%' AND engine <> 'InnoDB'"),
                    0);
  });
}

CAF_TEST(doctor names one whose engine has no transactions) {
  run_in(cell::mariadb_lease, [](shop& at) {
    const auto engine_fixes = [&at] {
      text fixes;
      for (const auto& found : unbox(at.operators.doctor(at.queue)))
        if (found.check == "engine" && found.how == finding::level::fault)
          fixes += found.fix;
      return fixes;
    };
    at.db->run("ALTER TABLE inbox_children ENGINE = MyISAM");
    const auto fix = engine_fixes();
    CAF_REQUIRE(fix.find("inbox_children") != text::npos);
    at.db->run(fix);
    CAF_CHECK_EQUAL(engine_fixes(), "");
  });
}
