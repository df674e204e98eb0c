#define CAF_SUITE result_waits
#include "inbox/test/workflow_fixture.hpp"

#include "inbox/actors/client/result_waits.hpp"
#include "inbox/test/counted_database.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

std::string result_line(const expected<job_result>& job) {
  if (!job)
    return job.error().to_string();
  return std::string{to_string(job->state)} + "/" + job->result.value_or("-")
         + "/" + job->error + "/"
         + (job->progress ? job->progress->message : "-");
}

struct lookup_fixture {
  lookup_fixture(const workflow_shop& shop, const subscription& queue)
    : counts{std::make_shared<counted_database>(shop.database())},
      lookup{counts, std::make_shared<subscription>(queue)} {
    unbox(database->open());
  }

  auto read(const std::vector<value>& ids) {
    return unbox(lookup.read(*database, ids));
  }

  std::shared_ptr<counted_database> counts;
  std::unique_ptr<connection> database = counts->connect();
  inbox::detail::result_lookup lookup;
};

void check_like_admin(workflow_shop& shop, const subscription& queue,
                      const std::vector<value>& ids) {
  const auto found = lookup_fixture{shop, queue}.read(ids);
  for (const auto& id : ids)
    CAF_CHECK_EQUAL(result_line(found.at(id)),
                    result_line(shop.operators.result(queue, id)));
}

/// Waits for job 1, in virtual time.
struct waits_fixture {
  void add(duration timeout = 1h) {
    waits.add({.id = 1,
               .timeout = timeout,
               .done = [this](auto job) { replies.push_back(job); },
               .owner = this},
              now);
  }
  void find_unfinished() {
    waits.end_read(actors::result_waits::results{{1, job_result{}}}, now);
  }
  /// @returns how many reads it took.
  int pass(duration time) {
    int reads = 0;
    for (const auto end = now + time; now < end; now += 1ms) {
      reads += waits.begin_read(now).empty() ? 0 : 1;
      find_unfinished();
    }
    return reads;
  }

  instant now{1h};
  actors::result_waits waits{50us};
  std::vector<expected<job_result>> replies;
};

} // namespace

CAF_TEST(a shared read returns what admin returns) {
  on_each_database([](workflow_shop& shop) {
    std::vector<value> ids{999, "1", "2,3", value{}};
    for (const std::string change :
         {R"(progress = '{"done":1,"total":2,"message":"half"}')",
          "status = 'done', result = 'yes', last_error = 'once'",
          "status = 'failed', last_error = 'boom'",
          "status = 'discarded', last_error = 'no use'", "queue = 'Jobs'",
          "queue = 'other', status = 'failed'"})
      shop.db->run("UPDATE inbox_jobs SET " + change
                   + " WHERE id = " + id_text(ids.emplace_back(shop.add())));
    check_like_admin(shop, shop.queue, ids);
    check_like_admin(shop, shop.queue, {ids.begin() + 5, ids.end()});
  });
}

CAF_TEST(a custom table has text ids and its dead letters elsewhere) {
  on_each_database([](workflow_shop& shop) {
    for (const std::string name : {"tasks", "graves"})
      shop.db->run(
        "CREATE TABLE " + name
        + " (id varchar(9) PRIMARY KEY, tries int, "
          "lease timestamp NULL, ended timestamp NULL, output text)");
    shop.db->run("INSERT INTO tasks (id) VALUES ('a'), ('7')");
    shop.db->run("INSERT INTO graves (id) VALUES ('b')");
    table_spec spec;
    spec.schema = shop.queue.description.name().schema();
    spec.name = "tasks";
    spec.columns = {{.name = "id", .role = column_role::id},
                    {.name = "tries", .role = column_role::attempt},
                    {.name = "lease", .role = column_role::locked_until},
                    {.name = "ended", .role = column_role::processed_at},
                    {.name = "output", .role = column_role::result}};
    const subscription queue{
      .name = "tasks",
      .description = unbox(table::make(spec)),
      .settings = {.max_attempts = 1, .dead_letter = shop.name_of("graves")}};
    check_like_admin(shop, queue, {"a", "b", "c", 7});
    lookup_fixture reader{shop, queue};
    for (int polls = 0; polls < 3; ++polls)
      reader.read({"a", 7});
    CAF_CHECK_EQUAL(reader.counts->statements.load(), 3);
    CAF_CHECK_EQUAL(reader.counts->catalog_reads.load(), 1);
  });
}

CAF_TEST(one statement reads thousands of jobs) {
  on_each_database([](workflow_shop& shop) {
    const auto added = unbox(shop.jobs.enqueue_many(
      shop.operators, std::vector<std::string>(5000, "x")));
    shop.db->run("DELETE FROM inbox_jobs WHERE id <= 100");
    lookup_fixture reader{shop, shop.queue};
    const auto found = reader.read({added.begin(), added.end()});
    CAF_CHECK_EQUAL(
      std::ranges::count_if(found, [](const auto& job) { return !job.second; }),
      100);
    CAF_CHECK_EQUAL(reader.counts->statements.load(), 2);
    CAF_CHECK_EQUAL(reader.counts->catalog_reads.load(), 0);
  });
}

CAF_TEST(waits that began at different times share their polls) {
  waits_fixture f;
  for (int count = 0; count < 100; ++count) {
    f.add();
    f.pass(7ms);
  }
  f.pass(6s);
  CAF_CHECK_EQUAL(f.pass(10s), 20);
  f.waits.forget(&f);
  CAF_CHECK(f.waits.is_idle() && f.replies.empty());
}

CAF_TEST(a job that ends during a read is read again at once) {
  waits_fixture f;
  f.add();
  f.waits.begin_read(f.now);
  f.waits.wake(1);
  CAF_CHECK(f.waits.begin_read(f.now).empty());
  f.find_unfinished();
  CAF_CHECK_EQUAL(f.waits.begin_read(f.now).size(), 1U);
}

CAF_TEST(a wait times out while the database is silent) {
  waits_fixture f;
  f.add(1s);
  f.waits.begin_read(f.now);
  CAF_CHECK(f.waits.next_due() == f.now + 3s);
  f.waits.expire(f.now + 3s);
  f.find_unfinished();
  CAF_REQUIRE_EQUAL(f.replies.size(), 1U);
  CAF_CHECK_EQUAL(refusal(f.replies[0]).code(), errc::timed_out);
}
