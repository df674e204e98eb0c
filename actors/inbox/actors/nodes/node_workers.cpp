#include "inbox/actors/nodes/node_workers.hpp"

#include <algorithm>

#include "inbox/actors/workers/async_line.hpp"
#include "inbox/actors/workers/thread_workers.hpp"

namespace inbox::actors {

namespace {

/// Passes each job to the workers of its queue.
class node_workers final : public worker_line {
public:
  node_workers(const std::shared_ptr<node_work>& work,
               const std::shared_ptr<call_ends>& ends)
    : slots_{work->settings.slots} {
    for (const auto& [queue, async] : work->async_handlers)
      async_[queue] = all_.emplace_back(make_async_line(async, slots_, ends));
    if (work->handlers.empty())
      return;
    const handler call{[work](const delivery& job, context& about) {
      return work->run(job, about);
    }};
    threads_ = all_.emplace_back(hire<thread_workers>(call, slots_, 1, ends));
  }

  void run(std::vector<shared_delivery> jobs) override {
    std::map<worker_line*, std::vector<shared_delivery>> batches;
    for (auto& job : jobs)
      if (const auto at = async_.find(job->of().name); at != async_.end())
        batches[at->second.get()].push_back(std::move(job));
      else if (threads_) // singly, so that each job wakes an idle thread
        threads_->run({std::move(job)});
    for (auto& [line, batch] : batches)
      line->run(std::move(batch));
  }

  std::uint32_t room(std::uint32_t) const override {
    return slots_ - std::min(slots_, running());
  }

  std::uint32_t running() const override {
    std::uint32_t count = 0;
    for (const auto& line : all_)
      count += line->running();
    return count;
  }

  bool runs(delivery_number call) const override {
    return std::ranges::any_of(
      all_, [call](const auto& line) { return line->runs(call); });
  }

  void on_end(delivery_number call) override {
    for (const auto& line : all_)
      line->on_end(call);
  }

  void stop(delivery_number call, stop_reason why) override {
    for (const auto& line : all_)
      line->stop(call, why);
  }

  void stop_all(stop_reason why) override {
    for (const auto& line : all_)
      line->stop_all(why);
  }

  std::vector<shared_delivery> abandon() override {
    std::vector<shared_delivery> jobs;
    for (const auto& line : all_)
      std::ranges::move(line->abandon(), std::back_inserter(jobs));
    return jobs;
  }

private:
  std::uint32_t slots_;
  std::vector<std::shared_ptr<worker_line>> all_;
  std::map<std::string, std::shared_ptr<worker_line>> async_; ///< by queue
  std::shared_ptr<worker_line> threads_; ///< null if the node has no function
};

} // namespace

std::shared_ptr<worker_line>
make_node_workers(const std::shared_ptr<node_work>& work,
                  const std::shared_ptr<call_ends>& ends) {
  return std::make_shared<node_workers>(work, ends);
}

} // namespace inbox::actors
