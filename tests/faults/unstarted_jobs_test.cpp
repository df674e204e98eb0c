// Jobs that are claimed and have not started pay for neither a crash nor a
// stuck handler.
#define CAF_SUITE unstarted_jobs
#include "trouble.hpp"

#include <caf/all.hpp>

#include "inbox/actors/actor_handler.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

void on_each_table(void (*check)(standard_stand&)) {
  for (const auto where : lease_cells)
    if (has_server(where)) {
      standard_stand place{where};
      check(place);
    }
}

constexpr int slow_job = 101;

/// Quick jobs make the queue claim far ahead, until it reaches a slow one.
void add_around_slow_job(standard_stand& place, const job_options& behind) {
  place.add_backlog("", slow_job - 1);
  place.enqueue("slow");
  place.add_backlog("", 50, behind);
}

/// @param after the last id that a crash would not harm. Such a job may wait
///        behind the slow one, because two claims can overtake each other.
/// @returns how many jobs a crash during the slow job would find claimed,
///          although they have not started.
std::int64_t claimed_during_slow_job(standard_stand& place,
                                     subscription_settings settings,
                                     int after = 0) {
  std::atomic<std::int64_t> claimed{-1};
  const auto client = place.client();
  const auto has_not_started = [&place](const auto& job) {
    return place.seen.of(std::stoll(job.at(0).value_or("0"))).empty();
  };
  auto& server = place.serve(
    place.standard(std::move(settings)), [&](const call& job, context&) {
      // A claim may be under way, whose jobs then go back at once. A stall
      // would return them only after a second.
      const auto end = instant::clock::now() + 500ms;
      while (job.payload == "slow" && claimed != 0
             && (claimed < 0 || instant::clock::now() < end))
        claimed = std::ranges::count_if(
          client->ask(
            "SELECT id FROM inbox_jobs WHERE status = 'running' AND id > "
            + std::to_string(after)),
          has_not_started);
      return ack();
    });
  place.await_end();
  place.stop(server);
  return claimed;
}

using text_handler = job_handler<std::string>;

} // namespace

CAF_TEST(a job on its last attempt is not claimed ahead of a free worker) {
  on_each_table([](standard_stand& place) {
    add_around_slow_job(place, {});
    CAF_CHECK_EQUAL(claimed_during_slow_job(place, {.max_attempts = 1}), 0);
  });
  on_each_table([](standard_stand& place) {
    add_around_slow_job(place, {});
    place.db().run("UPDATE inbox_jobs SET attempts = 2 WHERE id > "
                   + std::to_string(slow_job));
    CAF_CHECK_EQUAL(
      claimed_during_slow_job(place, {.max_attempts = 3}, slow_job), 0);
  });
}

CAF_TEST(a job with a deadline is not claimed ahead of a free worker) {
  on_each_table([](standard_stand& place) {
    add_around_slow_job(place, {});
    CAF_CHECK_EQUAL(claimed_during_slow_job(place, {.expires_after = 1h}), 0);
  });
  on_each_table([](standard_stand& place) {
    add_around_slow_job(place, {.expires = 1h});
    CAF_CHECK_EQUAL(claimed_during_slow_job(place, {}, slow_job), 0);
  });
}

CAF_TEST(jobs behind a stuck handler go to another process) {
  on_each_table([](standard_stand& place) {
    door stuck;
    add_around_slow_job(place, {});
    const auto work = [&stuck](const call& job, context&) {
      if (job.payload == "slow")
        stuck.wait();
      return ack();
    };
    auto& first = place.serve(place.standard(), work);
    INBOX_UNTIL(place, !place.seen.of(101).empty());
    place.serve(place.standard(), work);
    INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 150);
    CAF_CHECK_EQUAL(place.jobs_where("attempts > 1"), 0);
    stuck.open();
    place.stop(first);
  });
}

CAF_TEST(a workflow that is paused behind a stuck one goes to another process) {
  standard_stand place{cell::sqlite_lease};
  door stuck;
  std::atomic<int> first_steps{0};
  const auto flow = [&](std::string name, steps& run) -> workflow<void> {
    co_await run.step("first", [&] {
      ++first_steps;
      if (name == "stuck")
        stuck.wait();
    });
    // The first workflow pauses again and again, until the second has begun.
    for (int round = 0; name == "paused" && first_steps < 2; ++round)
      co_await run.step("round " + std::to_string(round), [] {});
  };
  place.enqueue("paused");
  place.enqueue("stuck");
  auto& first = place.make_service();
  unbox(first.serve(place.standard(), flow).start());
  INBOX_UNTIL(place, first_steps == 2);
  auto& second = place.make_service();
  unbox(second.serve(place.standard(), flow).start());
  INBOX_UNTIL(place, place.jobs_where("status = 'done' AND attempts = 1") == 1);
  CAF_CHECK_EQUAL(first_steps.load(), 2);
  stuck.open();
  place.stop(first);
  place.stop(second);
}

CAF_TEST(two claims of a job within a second have different tokens) {
  on_each_table([](standard_stand& place) {
    const auto client = place.client();
    std::set<std::string> tokens;
    place.enqueue("x");
    auto& server = place.serve(place.standard(), [&](const call&, context&) {
      const auto found = client->ask("SELECT locked_until FROM inbox_jobs");
      tokens.insert(found.at(0).at(0).value_or(""));
      return place.seen.size() < 10 ? snooze(0s) : ack();
    });
    place.await_end();
    place.stop(server);
    CAF_CHECK_EQUAL(tokens.size(), 10U);
  });
}

CAF_TEST(a blocked local actor is replaced and costs other jobs no attempt) {
  door stuck;
  caf::actor_system_config config;
  configure(config);
  caf::actor_system system{config};
  standard_stand place{cell::sqlite_lease};
  const auto blocking = [&stuck]() -> text_handler::behavior_type {
    return {[&stuck](const std::string& job, const job_info&) {
      if (job == "hang")
        stuck.wait();
      return ack();
    }};
  };
  place.enqueue("hang");
  place.add_backlog("", 10);
  auto& server = place.make_service();
  server.serve(
    place.jobs,
    supervised([&] { return system.spawn<caf::detached>(blocking); }),
    {.workers = 4, .poll_interval = 50ms, .timeout = 1s, .max_attempts = 1});
  unbox(server.start());
  place.await_end();
  CAF_CHECK_EQUAL(place.jobs_where("status = 'done'"), 10);
  stuck.open();
  place.stop(server);
}

CAF_TEST(a job in the mailbox of a blocked actor that stays runs only once) {
  door stuck;
  std::atomic<int> later_runs{0};
  caf::actor_system_config config;
  configure(config);
  caf::actor_system system{config};
  standard_stand place{cell::sqlite_lease};
  const auto blocking = [&]() -> text_handler::behavior_type {
    return {[&](const std::string& job, const job_info&) {
      if (job == "hang")
        stuck.wait();
      else
        ++later_runs;
      return ack();
    }};
  };
  place.enqueue("hang");
  place.enqueue("later", {.delay = 5s});
  auto& server = place.make_service();
  const auto actor = system.spawn<caf::detached>(blocking);
  server.serve(
    place.jobs, actor,
    {.workers = 4, .poll_interval = 50ms, .timeout = 6s, .max_attempts = 1});
  unbox(server.start());
  INBOX_UNTIL(place, place.logged("does not respond") > 0);
  stuck.open();
  place.await_end();
  CAF_CHECK_EQUAL(later_runs.load(), 1);
  place.stop(server);
  caf::anon_send_exit(actor, caf::exit_reason::user_shutdown);
}

CAF_TEST(after one end of an actor its jobs run together again) {
  constexpr std::size_t open_jobs = 10;
  caf::actor_system_config config;
  configure(config);
  caf::actor_system system{config};
  standard_stand place{cell::sqlite_lease};
  std::atomic<int> actors{0};
  // It answers only when all jobs are open. The first actor ends then.
  const auto gathering =
    [&actors](text_handler::pointer self) -> text_handler::behavior_type {
    using promise = caf::typed_response_promise<outcome>;
    return {[self, is_first = ++actors == 1,
             open = std::make_shared<std::vector<promise>>()](
              const std::string&, const job_info&) {
      auto reply = open->emplace_back(self->make_response_promise<outcome>());
      if (open->size() == open_jobs && is_first)
        caf::anon_send_exit(text_handler{self}, caf::exit_reason::kill);
      else if (open->size() == open_jobs)
        for (auto& waiting : *open)
          waiting.deliver(ack());
      return reply;
    }};
  };
  place.add_backlog("", open_jobs);
  auto& server = place.make_service();
  server.serve(place.jobs, supervised([&] { return system.spawn(gathering); }),
               {.workers = open_jobs, .poll_interval = 50ms});
  unbox(server.start());
  INBOX_UNTIL(
    place, std::cmp_equal(place.jobs_where("status = 'done' AND attempts = 1"),
                          open_jobs));
  CAF_CHECK_EQUAL(actors.load(), 2);
  place.stop(server);
}
