// What waits for a write while the caller's transaction stays open.
#define CAF_SUITE write_locks
#include "other_writers.hpp"
#include "targets.hpp"
#include "writes.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Checks a write's answer. @returns what waits for its transaction.
std::string blocked_by(write_shop& shop, other_writers& others,
                       const write_target& target, const write_case& row,
                       lock_reach allowed = lock_reach::own_job) {
  CAF_MESSAGE(target.name << ": " << row.name);
  const auto input = prepare(shop, row);
  others.prepare(input.key);
  std::string blocked;
  target.run(
    [&](const writer& calls) {
      CAF_CHECK_EQUAL(row.write(calls, input), row.answer);
      blocked = others.blocked(input.key, allowed);
    },
    true);
  return blocked;
}

write_case write_named(const std::string& name) {
  const auto all = all_writes();
  return *std::ranges::find(all, name, &write_case::name);
}

/// The locks that InnoDB takes beyond the write's own job.
lock_reach innodb_reach(const std::string& level, const write_case& row,
                        bool is_mariadb_server) {
  // At this level the search among finished jobs locks the range that it reads.
  // A duplicate is inserted, and MySQL then locks the end of the table.
  if (level == "SERIALIZABLE"
      && (row.answer == "delivered"
          || (row.answer == "kept" && !is_mariadb_server)))
    return lock_reach::any_job;
  if (!level.starts_with("READ") && row.answer == "too_late")
    return lock_reach::any_job;
  // The key's old index entry is still there, and the insert locks around it.
  if (!row.job_state.empty() && row.is_stored())
    return lock_reach::next_keys;
  if (level.starts_with("READ"))
    return lock_reach::own_job;
  // Only a locking read sees past the snapshot. It locks a gap if it finds no
  // row, and on MariaDB also if it finds one.
  if (level == "SERIALIZABLE" || row.answer == "delivered"
      || (row.answer == "kept" && is_mariadb_server))
    return lock_reach::next_keys;
  return lock_reach::own_job;
}

void on_each_server(void (*body)(write_shop&)) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    if (has_server(where)) {
      write_shop shop{where};
      body(shop);
    }
}

void on_mysql(void (*body)(write_shop&)) {
  if (!has_server(cell::mariadb_lease))
    return;
  write_shop shop{cell::mariadb_lease};
  body(shop);
}

} // namespace

CAF_TEST(a duplicate blocks nothing in the index of an older release) {
  on_mysql([](write_shop& shop) {
    other_writers others{shop};
    const auto target = mysql_caller(shop, "READ COMMITTED");
    const std::string rebuild
      = "ALTER TABLE inbox_jobs DROP KEY inbox_jobs_unique, ADD UNIQUE KEY "
        "inbox_jobs_unique ";
    shop.db->run(rebuild + "(active_key)");
    CAF_CHECK_EQUAL(blocked_by(shop, others, target, write_named("taken key")),
                    "");
    shop.db->run(rebuild
                 + "(active_key DESC), LOCK = NONE"); // as in the manual
    CAF_CHECK_EQUAL(blocked_by(shop, others, target,
                               write_named("debounce, running"),
                               lock_reach::next_keys),
                    "");
  });
}

CAF_TEST(a message that was seen before blocks no other message) {
  on_each_server([](write_shop& shop) {
    other_writers others{shop};
    const auto remember = [&shop](const writer& calls,
                                  const write_input& input) {
      shop.db->run("INSERT INTO seen_messages (message_id) VALUES ('"
                   + input.key + "')");
      return calls.remember(input.key);
    };
    const write_case row{.name = "seen", .write = remember, .answer = "seen"};
    for (const auto& target : caller_targets(shop))
      CAF_CHECK_EQUAL(blocked_by(shop, others, target, row), "");
  });
}

CAF_TEST(an open transaction blocks no unrelated write) {
  on_each_server([](write_shop& shop) {
    other_writers others{shop};
    for (const auto& target : caller_targets(shop))
      for (const auto& row : all_writes()) {
        const auto allowed = is_postgres(shop.where)
                               ? lock_reach::own_job
                               : innodb_reach(
                                 target.name, row,
                                 shop.url().starts_with("mariadb"));
        CAF_CHECK_EQUAL(blocked_by(shop, others, target, row, allowed), "");
      }
  });
}

CAF_TEST(a start locks only the last jobs of its key) {
  on_mysql([](write_shop& shop) {
    other_writers others{shop};
    const auto row = write_named("start");
    const auto input = prepare(shop, row);
    shop.db->run(
      "INSERT INTO inbox_jobs (queue, unique_key, status, finished_at) WITH "
      "RECURSIVE ages (age) AS (SELECT 1 UNION ALL SELECT age + 1 FROM ages "
      "WHERE age < 1000) SELECT 'jobs', '"
      + input.key + "', 'done', NOW() - INTERVAL age SECOND FROM ages");
    const auto prune = "DELETE FROM inbox_jobs WHERE id = "
                       + std::to_string(
                         shop.db->count("SELECT max(id) FROM inbox_jobs"));
    mysql_caller(shop, "REPEATABLE READ")
      .run(
        [&](const writer& calls) {
          CAF_CHECK_EQUAL(row.write(calls, input), row.answer);
          CAF_CHECK_EQUAL(others.blocked(input.key, lock_reach::next_keys), "");
          CAF_CHECK_EQUAL(others.attempt(prune), "");
        },
        true);
  });
}

CAF_TEST(a write finds a job that is newer than its snapshot) {
  on_mysql([](write_shop& shop) {
    const auto target = mysql_caller(shop, "REPEATABLE READ");
    for (const auto& row : all_writes())
      target.run(
        [&](const writer& calls) {
          CAF_MESSAGE(row.name);
          CAF_CHECK_EQUAL(row.write(calls, prepare(shop, row)), row.answer);
        },
        true);
  });
}

CAF_TEST(a message allows for the mail that has come since its snapshot) {
  on_each_server([](write_shop& shop) {
    const bool conflicts = is_postgres(shop.where);
    const auto target = (conflicts ? postgres_caller
                                   : mysql_caller)(shop, "REPEATABLE READ");
    for (const auto* name : {"message by id", "message key"}) {
      const auto row = write_named(name);
      const auto input = prepare(shop, row);
      const std::string job = " FROM inbox_jobs WHERE id = "
                              + id_text(input.id);
      const auto own = " WHERE run_id = (SELECT run_id" + job + ")";
      const auto other = writer_for(shop, shop.operators);
      write_named("message by id").write(other, input);
      target.run(
        [&](const writer& calls) {
          calls.record("takes the snapshot");
          row.write(other, input);
          shop.db->run("UPDATE inbox_steps SET result = 'go'" + own);
          const auto answer = row.write(calls, input);
          CAF_CHECK_EQUAL(answer.substr(0, answer.find(':')),
                          conflicts                   ? "conflict"
                          : row.name == "message key" ? "duplicate"
                                                      : "delivered");
        },
        !conflicts);
      const int sent = !conflicts && row.name != "message key" ? 1 : 0;
      CAF_CHECK_EQUAL(
        shop.db->count("SELECT max(ordinal) FROM inbox_messages" + own),
        2 + sent);
      CAF_CHECK_EQUAL(
        shop.db->count("SELECT count(result) FROM inbox_steps" + own),
        1 - sent);
    }
  });
}

CAF_TEST(no actor starts beside a dead one that is newer than the snapshot) {
  on_mysql([](write_shop& shop) {
    auto row = write_named("start, has a job");
    row.job_state
      = "status = 'failed', finished_at = created_at, run_id = 'dead'";
    mysql_caller(shop, "REPEATABLE READ")
      .run(
        [&](const writer& calls) {
          const auto answer = row.write(calls, prepare(shop, row));
          CAF_CHECK_NOT_EQUAL(answer.find("run the transaction again"),
                              answer.npos);
        },
        true);
    CAF_CHECK_EQUAL(
      shop.db->count(
        "SELECT count(*) FROM inbox_jobs WHERE active_key IS NOT NULL"),
      0);
  });
}

CAF_TEST(a write sees that its job has changed since the snapshot) {
  on_mysql([](write_shop& shop) {
    const auto target = mysql_caller(shop, "REPEATABLE READ");
    auto rows = all_writes();
    std::erase_if(rows, [](const auto& row) { return row.job_state.empty(); });
    rows.push_back(write_named("start, has a job"));
    rows.back().job_state
      = "status = 'failed', finished_at = created_at, run_id = 'dead'";
    for (auto& row : rows) {
      CAF_MESSAGE(row.name);
      const auto change = std::exchange(row.job_state, "");
      const auto input = prepare(shop, row);
      target.run(
        [&](const writer& calls) {
          shop.db->run("UPDATE inbox_jobs SET " + change
                       + " WHERE id = " + id_text(input.id));
          CAF_CHECK_EQUAL(row.write(calls, input), row.answer);
        },
        true);
    }
  });
}
