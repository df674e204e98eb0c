// Finished jobs: how they are counted, and queues that keep none.
#define CAF_SUITE conformance_history
#include "inbox/test/conformance.hpp"

#include "inbox/job_queue.hpp"
#include "inbox/store/jobs/finished_counts.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("H-2", "remembered counts follow finishing, pruning and redriving") {
  stand s{where};
  admin operators{s.make_pool()};
  unbox(operators.migrate(s.name("inbox_jobs")));
  const job_queue<std::string> jobs{"q", s.name("inbox_jobs")};
  const auto queue = unbox(jobs.to_subscription());
  unbox(jobs.enqueue_many(operators, std::vector<std::string>(60)));
  const auto finish = [&](int first, int last) {
    for (int id = first; id <= last; ++id)
      s.db().run("UPDATE inbox_jobs SET status = "
                 + std::string{id % 10 == 0 ? "'failed'" : "'done'"}
                 + ", finished_at = "
                 + s.db().instant(host_now() - 100h + id * 1h)
                 + " WHERE id = " + std::to_string(id));
  };
  const auto database = unbox(s.make_pool().to);
  const auto link = database->connect();
  unbox(link->open());
  store::finished_counts counts{database->speaks(), queue, 4};
  const auto is = [&](std::uint64_t processed, std::uint64_t dead) {
    return unbox(counts.refresh(*link))
           == store::finished_counts::totals{.processed = processed,
                                             .dead = dead};
  };
  CAF_CHECK(is(0, 0));
  finish(1, 40);
  CAF_CHECK(is(36, 4));
  finish(41, 59);
  CAF_CHECK(is(54, 5));
  unbox(operators.prune(queue, {.older_than = 84h + 30min}));
  CAF_CHECK(is(40, 5));
  unbox(operators.redrive(queue));
  CAF_CHECK(is(40, 0));
  // A change by hand in the middle shows when its span has its turn.
  s.db().run("DELETE FROM inbox_jobs WHERE id = 45");
  int refreshes = 1;
  while (!is(39, 0) && refreshes < 20)
    ++refreshes;
  CAF_CHECK(refreshes > 1 && refreshes < 20);
}

CONFORMANCE("H-3", "a job that succeeds is deleted, and one that is dropped stays") {
  stand s{where, {.processed_at = true}};
  s.add({.payload = "succeeds"});
  const auto dropped = s.add({.payload = "is dropped"});
  s.serve(s.queue({.delete_when_done = true}), [](const call& job, context&) {
    return job.payload == "succeeds" ? ack() : drop();
  });
  INBOX_UNTIL(s, s.count() == 1 && s.rows().front().processed_at.has_value());
  CAF_CHECK(s.find(dropped));
  CAF_CHECK_EQUAL(s.seen.size(), 2U);
}
