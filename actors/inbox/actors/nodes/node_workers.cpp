#include "inbox/actors/nodes/node_workers.hpp"

#include <unordered_set>

#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/actors/workers/async_line.hpp"
#include "inbox/actors/workers/thread_workers.hpp"
#include "inbox/decisions/expiry.hpp"

namespace inbox::actors {

namespace {

/// Frees the slot of each job that a handler answers, also after the job's
/// connection has ended.
class slot_releaser final : public async_handler {
public:
  slot_releaser(std::shared_ptr<async_handler> handler,
                std::shared_ptr<node_slots> slots)
    : handler_{std::move(handler)}, slots_{std::move(slots)} {}

  void start(std::vector<shared_delivery> jobs, async_reply reply) override {
    holders_->add(jobs);
    if (!reply_) // the line passes the same one each time
      reply_ = std::make_shared<async_reply::element_type>(
        [reply, holders = holders_,
         slots = slots_](std::vector<async_answer> answers) {
          slots->release(holders->remove(answers));
          (*reply)(std::move(answers));
        });
    handler_->start(std::move(jobs), reply_);
  }

  void stop(const shared_delivery& job, stop_reason why) override {
    handler_->stop(job, why);
  }

private:
  /// The jobs that have a slot, so that a repeated answer frees none.
  class slot_holders {
  public:
    void add(const std::vector<shared_delivery>& jobs) {
      const std::lock_guard lock{mutex_};
      for (const auto& job : jobs)
        jobs_.insert(job->number());
    }

    std::size_t remove(const std::vector<async_answer>& answers) {
      const std::lock_guard lock{mutex_};
      std::size_t count = 0;
      for (const auto& answer : answers)
        count += jobs_.erase(answer.job);
      return count;
    }

  private:
    std::mutex mutex_;
    std::unordered_set<delivery_number> jobs_;
  };

  std::shared_ptr<async_handler> handler_;
  std::shared_ptr<node_slots> slots_;
  std::shared_ptr<slot_holders> holders_ = std::make_shared<slot_holders>();
  async_reply reply_;
};

} // namespace

handled node_work::run(const delivery& d, context& about) {
  if (!slots->take(about.stopping()))
    return stopped_before_start();
  const auto& out = settings.publishes;
  handler_scope here{nullptr, nullptr, nullptr, out ? &*out : nullptr};
  auto answer = d.has_expired(host_now()) ? handled{too_late_to_start()}
                                          : handlers.at(d.of().name)(d, about);
  slots->release(1);
  if (!here.take_left().empty())
    settings.log({.level = log_level::warning,
                  .text = "a worker node is not told how jobs are settled, so "
                          "callbacks given to context::after do not run",
                  .fields = {{"queue", d.of().name}}});
  return answer;
}

node_workers::node_workers(const std::shared_ptr<node_work>& work,
                           const std::shared_ptr<call_ends>& ends)
  : shared_slots_{work->slots}, ends_{ends} {
  const auto slots = work->settings.slots;
  for (const auto& [queue, async] : work->async_handlers)
    async_[queue] = all_.emplace_back(std::make_shared<async_line>(
      std::make_shared<slot_releaser>(async, shared_slots_), slots, ends));
  for (const auto& [queue, async] : work->async_handlers)
    if (auto actor = std::dynamic_pointer_cast<actor_workers>(async))
      offers_[queue].actor = std::move(actor);
  if (work->handlers.empty())
    return;
  const handler call{[work](const delivery& job, context& about) {
    return work->run(job, about);
  }};
  threads_ = all_.emplace_back(hire<thread_workers>(call, slots, 1, ends));
}

void node_workers::run(std::vector<shared_delivery> jobs) {
  std::unique_lock lock{mutex_};
  for (auto& job : jobs)
    if (async_.contains(job->of().name))
      waiting_.push_back(std::move(job));
    else if (threads_) // singly, so that each job wakes an idle thread
      threads_->run({std::move(job)});
  lock.unlock();
  help();
}

void node_workers::help() {
  std::map<worker_line*, std::vector<shared_delivery>> batches;
  const std::lock_guard lock{mutex_};
  std::erase_if(waiting_, [this, now = host_now()](const auto& job) {
    if (!job->has_expired(now))
      return false;
    ends_->put({.delivery = job->number(),
                .answer = too_late_to_start(),
                .asked = stop_reason::none});
    return true;
  });
  for (auto count = shared_slots_->try_take(waiting_.size(), ends_); count > 0;
       --count) {
    auto* line = async_.at(waiting_.front()->of().name).get();
    batches[line].push_back(std::move(waiting_.front()));
    waiting_.pop_front();
  }
  for (auto& [line, batch] : batches)
    line->run(std::move(batch));
}

void node_workers::on_end(delivery_number call) {
  for (const auto& line : all_)
    line->on_end(call);
}

void node_workers::stop(delivery_number call, stop_reason why) {
  return_waiting(why, call);
  for (const auto& line : all_)
    line->stop(call, why);
}

void node_workers::stop_all(stop_reason why) {
  return_waiting(why);
  for (const auto& line : all_)
    line->stop_all(why);
}

void node_workers::abandon() {
  return_waiting(stop_reason::draining);
  for (const auto& line : all_)
    line->abandon();
}

std::map<std::string, bool> node_workers::take_offer_changes() {
  std::map<std::string, bool> changes;
  for (auto& [queue, offer] : offers_)
    if (offer.is_open != offer.actor->problem().empty())
      changes[queue] = offer.is_open = !offer.is_open;
  return changes;
}

void node_workers::return_waiting(stop_reason why,
                                  std::optional<delivery_number> only) {
  const std::lock_guard lock{mutex_};
  std::erase_if(waiting_, [&](const shared_delivery& job) {
    if (only && job->number() != *only)
      return false;
    ends_->put({.delivery = job->number(),
                .answer = stopped_before_start(),
                .asked = why});
    return true;
  });
}

} // namespace inbox::actors
