#include "inbox/actors/workflow/workflow_calls.hpp"

#include <future>

#include "inbox/commit/job_channel.hpp"
#include "inbox/commit/job_end.hpp"
#include "inbox/store/durable/actors.hpp"

namespace inbox::actors {

namespace {

expected<void> commit_and_wait(const delivery& job, shared_write write) {
  const auto outcome = std::make_shared<std::promise<expected<void>>>();
  auto committed = outcome->get_future();
  job.of().channel->submit(
    job, {.all = {std::move(write)}},
    [outcome](expected<void> done) { outcome->set_value(std::move(done)); });
  return committed.get();
}

} // namespace

/// Where one connection writes, the pool never lends that one to user code.
connection_lender borrowing_from(std::shared_ptr<const connection_pool> pool,
                                 bool has_one_writer) {
  const auto for_steps = has_one_writer ? loan_purpose::other
                                        : loan_purpose::hold;
  return [pool = std::move(pool), for_steps](
           const workflow_environment::work& work, const context* step_of) {
    auto lent = step_of ? pool->take(30s, for_steps, step_of->stopping())
                        : pool->take(30s);
    return std::move(lent).and_then([&](connection_loan loan) {
      auto done = work(*loan.database);
      const bool is_usable = !loan.database->is_lost();
      pool->give_back(std::move(loan), is_usable);
      return done;
    });
  };
}

expected<void> check_has_no_actors(connection& database, const dialect& sql,
                                   const subscription& queue) {
  if (!store::holds_actors({database, sql, queue}))
    return {};
  return std::unexpected(
    failure{errc::declaration,
            "the queue holds durable actors, whose states a handler of jobs "
            "would remove; serve it with its inbox::durable, or cancel them"}
      .in_subscription(queue.name));
}

handled end_attempt(const delivery& job, const job_run& run,
                    job_run::pause last) {
  const auto channel = job.of().channel;
  if (last.write)
    channel->attach(job, std::move(last.write));
  if (const auto started = run.started_run();
      !started.empty() && deletes_job(job.of(), event::ack))
    channel->attach(job, end_of_run(std::string{started}));
  return std::move(*last.answer);
}

handler blocking_handler(shared_workflows workflows) {
  return
    [workflows = std::move(workflows)](const delivery& job, context& about) {
      const auto run = start_run(*workflows, about,
                                 job.of().channel->note_call(job));
      auto paused = run->advance();
      for (; !paused.answer; paused = run->advance())
        run->on_committed(commit_and_wait(job, paused.write));
      return end_attempt(job, *run, std::move(paused));
    };
}

} // namespace inbox::actors
