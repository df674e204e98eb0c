#include "inbox/actors/nodes/node_workers.hpp"

#include <algorithm>
#include <deque>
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

/// Passes each job to the workers of its queue. A job of an `async_handler`
/// waits here for a slot; a function's job waits on its thread.
class node_workers final : public worker_line {
public:
  node_workers(const std::shared_ptr<node_work>& work,
               const std::shared_ptr<call_ends>& ends)
    : slots_{work->settings.slots}, shared_slots_{work->slots}, ends_{ends} {
    for (const auto& [queue, async] : work->async_handlers)
      async_[queue] = all_.emplace_back(std::make_shared<async_line>(
        std::make_shared<slot_releaser>(async, shared_slots_), slots_, ends));
    for (const auto& [queue, async] : work->async_handlers)
      if (auto actor = std::dynamic_pointer_cast<actor_workers>(async))
        offers_[queue].actor = std::move(actor);
    if (work->handlers.empty())
      return;
    const handler call{[work](const delivery& job, context& about) {
      return work->run(job, about);
    }};
    threads_ = all_.emplace_back(hire<thread_workers>(call, slots_, 1, ends));
  }

  void run(std::vector<shared_delivery> jobs) override {
    std::unique_lock lock{mutex_};
    for (auto& job : jobs)
      if (async_.contains(job->of().name))
        waiting_.push_back(std::move(job));
      else if (threads_) // singly, so that each job wakes an idle thread
        threads_->run({std::move(job)});
    lock.unlock();
    help();
  }

  /// Starts as many waiting jobs as the node has free slots.
  void help() override {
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
    for (auto count = shared_slots_->try_take(waiting_.size(), ends_);
         count > 0; --count) {
      auto* line = async_.at(waiting_.front()->of().name).get();
      batches[line].push_back(std::move(waiting_.front()));
      waiting_.pop_front();
    }
    for (auto& [line, batch] : batches)
      line->run(std::move(batch));
  }

  std::uint32_t room(std::uint32_t) const override {
    return slots_ - std::min(slots_, running());
  }

  std::uint32_t running() const override {
    const std::lock_guard lock{mutex_};
    auto count = static_cast<std::uint32_t>(waiting_.size());
    for (const auto& line : all_)
      count += line->running();
    return count;
  }

  bool runs(delivery_number call) const override {
    const std::lock_guard lock{mutex_};
    return std::ranges::count(waiting_, call, &delivery::number) > 0
           || std::ranges::any_of(
             all_, [call](const auto& line) { return line->runs(call); });
  }

  void on_end(delivery_number call) override {
    for (const auto& line : all_)
      line->on_end(call);
  }

  void stop(delivery_number call, stop_reason why) override {
    return_waiting(why, call);
    for (const auto& line : all_)
      line->stop(call, why);
  }

  void stop_all(stop_reason why) override {
    return_waiting(why);
    for (const auto& line : all_)
      line->stop_all(why);
  }

  std::vector<shared_delivery> abandon() override {
    return_waiting(stop_reason::draining);
    std::vector<shared_delivery> jobs;
    for (const auto& line : all_)
      std::ranges::move(line->abandon(), std::back_inserter(jobs));
    return jobs;
  }

  std::map<std::string, bool> take_offer_changes() override {
    std::map<std::string, bool> changes;
    for (auto& [queue, offer] : offers_)
      if (offer.is_open != offer.actor->problem().empty())
        changes[queue] = offer.is_open = !offer.is_open;
    return changes;
  }

private:
  struct actor_offer {
    std::shared_ptr<actor_workers> actor;
    bool is_open = true; ///< as the service knows it
  };

  /// Answers one waiting job, or all of them, without running it.
  void return_waiting(stop_reason why,
                      std::optional<delivery_number> only = {}) {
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

  std::uint32_t slots_;
  std::shared_ptr<node_slots> shared_slots_;
  std::shared_ptr<call_ends> ends_;
  mutable std::mutex mutex_; ///< guards `waiting_`
  std::deque<shared_delivery> waiting_;
  std::vector<std::shared_ptr<worker_line>> all_;
  std::map<std::string, std::shared_ptr<worker_line>> async_; ///< by queue
  std::map<std::string, actor_offer> offers_;                 ///< by queue
  std::shared_ptr<worker_line> threads_; ///< null if the node has no function
};

} // namespace

std::shared_ptr<worker_line>
make_node_workers(const std::shared_ptr<node_work>& work,
                  const std::shared_ptr<call_ends>& ends) {
  return std::make_shared<node_workers>(work, ends);
}

} // namespace inbox::actors
