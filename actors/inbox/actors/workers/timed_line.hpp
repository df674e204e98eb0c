#pragma once

#include <mutex>
#include <unordered_map>

#include "inbox/actors/workers/call_path.hpp"

namespace inbox::actors {

/// Workers that run elsewhere, with their calls recorded in the queue's
/// histograms. A run lasts from sending the job until its answer is read.
class timed_line final : public worker_line {
public:
  timed_line(std::shared_ptr<worker_line> inner, shared_call_path path)
    : inner_{std::move(inner)}, path_{std::move(path)} {}

  void run(std::vector<shared_delivery> jobs) override {
    {
      const std::lock_guard lock{mutex_};
      for (const auto& job : jobs)
        started_[job->number()] = path_->on_start(*job);
    }
    inner_->run(std::move(jobs));
  }

  void on_end(delivery_number job) override {
    inner_->on_end(job);
    const std::lock_guard lock{mutex_};
    if (const auto started = started_.extract(job))
      path_->on_end(started.mapped());
  }

  std::vector<delivery_number> take_back() override {
    auto jobs = inner_->take_back();
    const std::lock_guard lock{mutex_};
    for (const auto job : jobs)
      started_.erase(job);
    return jobs;
  }

  std::optional<failure> trouble() const override { return inner_->trouble(); }
  std::uint32_t running() const override { return inner_->running(); }
  bool runs(delivery_number job) const override { return inner_->runs(job); }
  delivery_number find(std::string_view id) const override {
    return inner_->find(id);
  }
  bool is_busy() const override { return inner_->is_busy(); }
  bool is_idle() const override { return inner_->is_idle(); }
  void drain() override { inner_->drain(); }
  void stop(delivery_number job, stop_reason why) override {
    inner_->stop(job, why);
  }
  void stop_all(stop_reason why) override { inner_->stop_all(why); }
  std::vector<shared_delivery> stop_older(instant begun,
                                          stop_reason why) override {
    return inner_->stop_older(begun, why);
  }
  std::vector<shared_delivery> abandon() override { return inner_->abandon(); }
  void close() override { inner_->close(); }
  std::uint32_t room(std::uint32_t line) const override {
    return inner_->room(line);
  }
  std::optional<std::uint32_t> places() const override {
    return inner_->places();
  }
  std::uint32_t pace(duration within) const override {
    return inner_->pace(within);
  }
  bool gathers() const override { return inner_->gathers(); }
  void help() override { inner_->help(); }

private:
  std::shared_ptr<worker_line> inner_;
  shared_call_path path_;
  std::mutex mutex_;
  std::unordered_map<delivery_number, instant> started_;
};

} // namespace inbox::actors
