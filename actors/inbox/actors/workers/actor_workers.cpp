#include "inbox/actors/workers/actor_workers.hpp"

#include <map>

#include "inbox/actors/caf.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

using worker = interface<caf::result<void>(work), caf::result<void>(stop_work),
                         caf::result<void>(tick)>;

/// Asks the target about each job. A request's own time-out stays with CAF's
/// clock until it passes, answered or not; one timer serves every call instead.
class worker_state {
public:
  using interface_type = worker;
  static inline const char* name = "inbox.actor_worker";

  explicit worker_state(worker::pointer self) : self_{self} {}

  worker::behavior_type start(const actor_handler& target, duration timeout) {
    target_ = target.actor;
    takes_stop_requests_ = target.takes_stop_requests;
    timeout_ = timeout;
    on_down(self_, target_, [this](const caf::error& why) {
      while (!calls_.empty())
        fail(calls_.begin()->first, why);
    });
    return {
      [this](const work& order) {
        reply_ = order.reply;
        for (const auto& job : order.jobs)
          run(*job);
      },
      [this](stop_work order) { request_stop(order.delivery, order.why); },
      [this](tick) { on_silence(); },
    };
  }

private:
  struct call {
    stop_request stop; ///< sent once it has a reason
    instant silent_until;
  };

  void run(const delivery& row) {
    const auto number = row.number();
    auto job = message::of(row);
    calls_[number] = {.stop = {job.queue, job.id},
                      .silent_until = steady_now(self_) + timeout_};
    arm(timeout_);
    ask(self_, target_, caf::infinite, std::move(job))
      .then([this, number](outcome answer) { finish(number, answer); },
            [this, number](const caf::error& why) { fail(number, why); });
  }

  /// The first reason counts.
  void request_stop(delivery_number number, stop_reason why) {
    const auto found = calls_.find(number);
    if (!takes_stop_requests_ || found == calls_.end()
        || found->second.stop.why != stop_reason::none)
      return;
    found->second.stop.why = why;
    tell_anonymously(target_, found->second.stop);
  }

  void arm(duration wait) {
    if (timeout_ != duration::zero() && !std::exchange(armed_, true))
      tell_after(self_, worker{self_}, wait, tick{});
  }

  void on_silence() {
    armed_ = false;
    const auto now = steady_now(self_);
    auto next = instant::max();
    for (const auto& [number, one] : decltype(calls_){calls_}) {
      if (one.silent_until > now) {
        next = std::min(next, one.silent_until);
        continue;
      }
      request_stop(number, stop_reason::timed_out);
      finish(number, tl::make_unexpected(
                       no_outcome("no response within " + in_words(timeout_))));
    }
    if (!calls_.empty())
      arm(std::chrono::ceil<duration>(next - now));
  }

  void fail(delivery_number number, const caf::error& why) {
    finish(
      number,
      tl::make_unexpected(
        no_outcome(render(self_->system(), why)).with_native(error_kind(why))));
  }

  static failure no_outcome(const std::string& why) {
    return {errc::handler_failed,
            "the request to the handler actor failed: " + why};
  }

  /// The first end of a call counts.
  void finish(delivery_number number, handled answer) {
    if (calls_.erase(number) > 0)
      (*reply_)({{.job = number, .answer = std::move(answer)}});
  }

  worker::pointer self_;
  caf::actor target_;
  bool takes_stop_requests_ = false;
  duration timeout_{};
  async_reply reply_;
  std::map<delivery_number, call> calls_;
  bool armed_ = false;
};

class actor_calls final : public async_handler {
public:
  explicit actor_calls(worker asker) : asker_{std::move(asker)} {}
  ~actor_calls() override {
    caf::anon_send_exit(asker_, caf::exit_reason::user_shutdown);
  }

  void start(std::vector<shared_delivery> jobs, async_reply reply) override {
    tell_anonymously(asker_, work{std::move(jobs), std::move(reply)});
  }

  void stop(const shared_delivery& job, stop_reason why) override {
    tell_anonymously(asker_, stop_work{job->number(), why});
  }

private:
  worker asker_;
};

} // namespace

std::unique_ptr<worker_line> make_actor_workers(const actor_handler& target,
                                                std::uint32_t count,
                                                duration timeout,
                                                std::shared_ptr<call_ends> out,
                                                const failure_sink& on_death) {
  auto asker = spawn_state<worker_state>(target.actor.home_system(), target,
                                         timeout);
  monitor_actor(asker, "worker", on_death);
  return std::make_unique<async_line>(
    std::make_shared<actor_calls>(std::move(asker)), count, std::move(out));
}

} // namespace inbox::actors
