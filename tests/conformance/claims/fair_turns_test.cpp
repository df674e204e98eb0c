// Keys take turns, and claims pass over a key that is at its limit.
#define CAF_SUITE conformance_fair_turns
#include "inbox/test/standard_stand.hpp"
#include "ordered_stand.hpp"

#include <future>
#include <string>
#include <vector>

#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using payload_list = std::vector<std::string>;

const subscription_settings one_by_one{.prefetch = 1, .fair_by_key = true};

template <class Db>
handler in_transaction(handler note) {
  return adapt([note = std::move(note)](std::string_view, context& about,
                                        transaction<Db>&) {
    return *note(about.job(), about);
  });
}

handler transactional(stand& s) {
  auto note = s.seen.answering(ack());
  if (s.is_postgres())
    return in_transaction<postgres_db>(std::move(note));
  return s.is_mariadb() ? in_transaction<mysql_db>(std::move(note))
                        : in_transaction<sqlite_db>(std::move(note));
}

void check_overtaking(standard_stand& s, const subscription& queue,
                      const handler& function) {
  const payload_list small{"a", "", "z\"\\{,} NULL"};
  s.add_backlog("large", 200);
  for (const auto& key : small)
    s.add_backlog(key, 1);
  s.serve(queue, function);
  s.await_end();
  CAF_CHECK_EQUAL(s.seen.size(), 203U);
  for (const auto& key : small)
    CAF_CHECK_LESS(s.place_of(key), 100);
}

} // namespace

CAF_TEST(small keys and jobs without a key overtake a backlog) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    check_overtaking(s, s.standard(one_by_one), s.seen.answering(ack()));
  }
}

CAF_TEST(keys take turns with a transactional handler) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    check_overtaking(s, s.standard(one_by_one), transactional(s));
  }
}

CAF_TEST(a missing index is reported and keys still take turns) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto queue = unbox(s.jobs.to_subscription(one_by_one));
    check_overtaking(s, queue, s.seen.answering(ack()));
    CAF_CHECK_EQUAL(s.logged("lacks the index", log_level::warning), 1U);
    CAF_CHECK_EQUAL(test::ordering::missing_key_indexes(s, queue).size(), 1U);
    unbox(s.api.create_tables(queue));
    CAF_CHECK(test::ordering::missing_key_indexes(s, queue).empty());
  }
}

CAF_TEST(keys take turns in a described table) {
  for (const auto where : lease_cells) {
    stand s{where, {.priority = true, .partition_key = true}};
    const auto queue = s.queue(one_by_one);
    unbox(admin{s.make_pool()}.create_tables(queue));
    s.add_many(200, ", customer", ", 'large'");
    const auto small = s.add({.partition_key = "small"});
    s.serve(queue, ack());
    INBOX_UNTIL(s, s.count() == 0);
    const auto ids = s.seen.ids();
    CAF_CHECK_LESS(std::ranges::find(ids, small) - ids.begin(), 100);
  }
}

CAF_TEST(keys that the database compares differently run once and get turns) {
  for (const auto& [where, change] :
       {std::pair{cell::postgres_lease, "ALTER customer TYPE char(5)"},
        {cell::postgres_lease, "ALTER customer TYPE bytea USING NULL"},
        {cell::mariadb_lease,
         "MODIFY customer varchar(9) COLLATE utf8mb4_general_ci"}}) {
    stand s{where, {.partition_key = true}};
    s.db().run(std::string{"ALTER TABLE jobs "} + change);
    const auto queue = test::ordering::redescribed(
      s.queue({.prefetch = 6, .poll_interval = 50ms, .fair_by_key = true}),
      [is_binary = std::string_view{change}.ends_with("NULL")](
        table_spec& spec) {
        for (auto& column : spec.columns)
          if (is_binary && column.role == column_role::partition_key)
            column.type = column_type::bytes;
      });
    unbox(admin{s.make_pool()}.create_tables(queue));
    s.add({.partition_key = "LARGE"});
    s.add_many(400, ", customer", ", 'large'");
    const auto small = s.add({.partition_key = "few"});
    s.serve(queue, ack());
    INBOX_UNTIL(s, s.count() == 0);
    const auto ids = s.seen.ids();
    CAF_CHECK_EQUAL(ids.size(), 402U);
    CAF_CHECK_LESS(std::ranges::find(ids, small) - ids.begin(), 300);
  }
}

CAF_TEST(priority orders the jobs of a key and delayed jobs wait) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.add_backlog("urgent", 100, {.priority = -5});
    s.enqueue("later", {.delay = 1h, .priority = -9, .partition_key = "k"});
    s.enqueue("second", {.priority = 2, .partition_key = "k"});
    s.enqueue("first", {.priority = 1, .partition_key = "k"});
    s.serve(s.standard(one_by_one), ack());
    INBOX_UNTIL(s, s.jobs_where("finished_at IS NULL") == 1);
    CAF_CHECK_LESS(s.place_of("first"), s.place_of("second"));
    CAF_CHECK_LESS(s.place_of("second"), 50);
    CAF_CHECK_EQUAL(s.seen.size(), 102U);
  }
}

CAF_TEST(ordered keys take turns and keep their order in two services) {
  for (const auto where : lease_cells) {
    test::ordering::key_history history;
    standard_stand s{where};
    for (int key = 0; key < 10; ++key)
      s.add_backlog("k" + std::to_string(key), 25);
    s.add_backlog("small", 1);
    const auto queue = s.standard(
      {.prefetch = 1, .ordered_by_key = true, .fair_by_key = true});
    for (int n = 0; n < 2; ++n)
      s.serve(queue, [&](const call& job, context&) {
        return history.run(job.payload, job.id);
      });
    s.await_end();
    history.check();
    CAF_CHECK_LESS(s.place_of("small"), 100);
  }
}

CAF_TEST(a claim leaves the jobs of a key at its limit untouched) {
  for (const auto where : lease_cells) {
    door gate;
    standard_stand s{where};
    s.add_backlog("slow", 300);
    s.add_backlog("fast", 100);
    const auto queue = s.standard({.workers = 4, .most_at_once = 2});
    const auto answer = [&](const call& job, context& about) {
      if (job.payload == "slow")
        gate.wait(about);
      return ack();
    };
    const auto& first = s.serve(queue, answer);
    const auto& second = s.serve(queue, answer);
    INBOX_UNTIL(s, s.jobs_where("status = 'done'") == 100
                     && s.jobs_where("status = 'running'") == 2);
    CAF_CHECK_EQUAL(std::ranges::count(s.ran(), "slow"), 2);
    CAF_CHECK_EQUAL(s.jobs_where("run_at <> created_at"), 0);
    CAF_CHECK_LESS(
      stand::figures(first).claimed + stand::figures(second).claimed, 300U);
    gate.open();
    s.await_end();
    CAF_CHECK_EQUAL(s.jobs_where("attempts = 1"), 400);
  }
}

CAF_TEST(short jobs of a limited key are never postponed) {
  for (const auto where : lease_cells)
    for (const bool has_transaction : {false, true}) {
      standard_stand s{where};
      s.add_backlog("k", 300);
      auto queue = s.standard({.workers = 4, .most_at_once = 2});
      queue.settings.poll_interval = 1h;
      const auto& served = s.serve(
        queue, has_transaction ? transactional(s) : s.seen.answering(ack()));
      s.await_end();
      CAF_CHECK_EQUAL(stand::figures(served).snoozed, 0U);
      CAF_CHECK_LESS_OR_EQUAL(s.seen.most_at_once(), 2U);
    }
}

CAF_TEST(a rate limit wakes its queue without a poll) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.add_backlog("k", 40);
    auto queue = s.standard({.workers = 4, .most_a_minute = 3000});
    queue.settings.poll_interval = 1h;
    const auto& served = s.serve(queue, ack());
    s.await_end();
    CAF_CHECK_EQUAL(stand::figures(served).snoozed, 0U);
  }
}

CAF_TEST(a limit applies to a key that is a number) {
  for (const auto where : lease_cells) {
    door gate;
    stand s{where};
    s.db().run("ALTER TABLE jobs ADD COLUMN account integer");
    s.add_many(3, ", account", ", 7");
    s.add_many(1, ", account", ", 8");
    s.serve(test::ordering::redescribed(
              s.queue({.workers = 4, .most_at_once = 1, .poll_interval = 50ms}),
              [](table_spec& spec) {
                spec.columns.push_back(
                  {.name = "account", .role = column_role::partition_key});
              }),
            after(gate, ack()));
    INBOX_UNTIL(s, s.seen.of(4).size() == 1);
    gate.open();
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_LESS_OR_EQUAL(s.seen.most_at_once(), 2U);
  }
}

CAF_TEST(claims work in the table of an application that has inboxes) {
  for (const auto where : lease_cells) {
    stand s{where, {.priority = true}};
    for (const std::string name :
         {"inbox_id", "inbox_key", "inbox_priority", "inbox_name", "inbox_turn",
          "inbox_share", "inbox_time", "inbox_from", "inbox_head", "inbox_due"})
      s.db().run("ALTER TABLE jobs ADD COLUMN " + name + " integer DEFAULT 7");
    for (const auto& settings : std::vector<subscription_settings>{
           {}, {.ordered_by_key = true}, {.fair_by_key = true}}) {
      s.add_many(3);
      auto& served = s.serve(
        test::ordering::redescribed(s.queue(settings),
                                    [](table_spec& spec) {
                                      spec.columns.push_back(
                                        {.name = "inbox_id",
                                         .role = column_role::partition_key});
                                    }),
        ack());
      INBOX_UNTIL(s, s.count() == 0);
      s.stop(served);
    }
    CAF_CHECK_EQUAL(s.seen.size(), 9U);
  }
}

CAF_TEST(building the index blocks no writer and replaces an invalid one) {
  standard_stand s{cell::postgres_lease};
  const auto queue = unbox(s.jobs.to_subscription(one_by_one));
  const auto open = s.client();
  open->run("BEGIN; INSERT INTO inbox_jobs (queue) VALUES ('q')");
  auto built = std::async(std::launch::async, [&] {
    return admin{s.make_pool()}.create_tables(queue);
  });
  const std::string builder = " FROM pg_stat_progress_create_index WHERE "
                              "relid = 'inbox_jobs'::regclass AND "
                              "lockers_total > 0";
  INBOX_UNTIL(s, s.db().count("SELECT count(*)" + builder) == 1);
  s.enqueue("beside the build");
  s.db().run("SELECT pg_cancel_backend(pid)" + builder);
  CAF_CHECK(!built.get());
  open->run("COMMIT");
  unbox(s.api.create_tables(queue));
  CAF_CHECK(test::ordering::missing_key_indexes(s, queue).empty());
}

CAF_TEST(fair turns need leases and a key) {
  stand locked{cell::postgres_row_lock, {.partition_key = true}};
  check_refused(locked.refusal_of(locked.queue({.fair_by_key = true})),
                errc::invalid_setting, {"fair_by_key", "locked_until"});
  stand keyless{cell::sqlite_lease};
  check_refused(keyless.refusal_of(keyless.queue({.fair_by_key = true})),
                errc::invalid_setting, {"fair_by_key", "partition_key"});
}

CAF_TEST(the top keys have the largest backlogs and the longest waits) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto queue = s.standard();
    s.add_backlog("", 1);
    CAF_CHECK(unbox(s.api.top_keys(queue)).keys.empty());
    for (std::size_t key = 1; key < 12; ++key)
      s.add_backlog("k" + std::to_string(key), key + 1);
    s.add_backlog("k11", 5, {.delay = 1h});
    payload_list keys;
    const auto whole = unbox(s.api.top_keys(queue));
    for (const auto& found : whole.keys)
      keys.push_back(found.key.value_or("none"));
    CAF_CHECK(keys
              == (payload_list{"k11", "k10", "k9", "k8", "k7", "k4", "k3", "k2",
                               "k1", "none"}));
    CAF_CHECK_EQUAL(whole.keys.at(0).ready, 12U);
    CAF_CHECK(!whole.is_sampled);
    s.add_backlog("large", key_report::sample_size);
    s.add_backlog("newest", 50);
    const auto sampled = unbox(s.api.top_keys(queue));
    CAF_CHECK(sampled.is_sampled);
    CAF_CHECK_EQUAL(sampled.keys.at(0).ready, key_report::sample_size);
    CAF_CHECK(sampled.keys.at(1).key == "newest");
  }
}
