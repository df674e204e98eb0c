#include "inbox/actors/workers/actor_caller.hpp"

#include "inbox/decisions/expiry.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

/// How long to wait for a message that CAF sends by itself. A down message and
/// the errors for the unread requests arrive in either order.
constexpr duration system_message_wait = 1s;

enum caller_tick : std::uint8_t { deadline_tick, answers_tick, retire_tick };

failure failed_request(const std::string& why) {
  return {errc::handler_failed,
          "the request to the handler actor failed: " + why};
}

/// CAF keeps a request's time-out until it passes, even after the response.
/// One timer serves all calls instead.
class actor_caller_state {
public:
  using interface_type = actor_caller;
  static inline const char* name = "inbox.actor_worker";

  explicit actor_caller_state(actor_caller::pointer self) : self_{self} {}

  actor_caller::behavior_type start(actor_handler target,
                                    actor_caller_settings settings) {
    target_ = std::move(target);
    settings_ = std::move(settings);
    calls_ = actor_call_book{settings_.suspects};
    on_down(self_, target_.actor,
            [this](const caf::error& why) { on_end(why); });
    return {
      [this](const work& order) {
        for (const auto& job : order.jobs)
          calls_.add(job, order.reply);
        advance();
      },
      [this](const stop_work& order) { on_stop(order); },
      [this](const progress_report& report) { on_progress(report); },
      [this](tick due) { on_tick(due.timer); },
    };
  }

private:
  enum class health : std::uint8_t { good, probed, silent, ended };

  void advance() {
    if (health_ >= health::silent || is_retired_)
      calls_.release_waiting();
    while (health_ == health::good && !has_actor_ended(target_.actor)) {
      auto* next = calls_.open_next(steady_now(self_));
      if (!next) {
        arm(calls_.next_change());
        break;
      }
      send(next->first, next->second);
    }
    // Responses that are already in the mailbox share one reply.
    if (calls_.open().empty())
      send_answers();
    else if (calls_.has_answers() && !std::exchange(is_gathering_, true))
      tell(self_, actor_caller{self_}, tick{answers_tick});
    if (is_retired_ && calls_.open().empty())
      self_->quit();
  }

  void send_answers() {
    for (auto& [reply, answers] : calls_.take_answers())
      (*reply)(std::move(answers));
  }

  expected<caf::message> make_request(const actor_call& call) const {
    const auto& job = *call.job;
    if (!target_.make_request)
      return caf::make_message(message::of(job));
    return target_.make_request(
      job, {.queue = job.of().name,
            .id = call.id,
            .attempt = job.attempt().value_or(1),
            .headers = job.headers().value_or(header_map{}),
            .caller = caf::actor_cast<caf::actor>(actor_caller{self_}),
            .idempotency_key = job.idempotency_key()});
  }

  void send(std::uint64_t number, actor_call& call) {
    if (call.has_waited && !call.is_suspect
        && call.job->has_expired(host_now()))
      return calls_.finish(number, too_late_to_start());
    auto request = make_request(call);
    if (!request)
      return calls_.finish(number, std::unexpected(request.error()));
    if (settings_.timeout != duration::zero())
      call.deadline = arm(steady_now(self_) + settings_.timeout);
    ask(self_, target_.actor, caf::infinite, std::move(*request))
      .then([this, number](outcome& result) { on_outcome(number, result); },
            [this, number](const caf::error& why) { on_error(number, why); });
  }

  void on_outcome(std::uint64_t number, outcome& result) {
    has_worked_ = true;
    last_error_.clear();
    calls_.finish(number, std::move(result));
    on_alive();
  }

  /// CAF's errors for an ended actor have no sender. They may be about an actor
  /// that the job was delegated to, so they count if no down message follows.
  void on_error(std::uint64_t number, const caf::error& why) {
    const auto found = calls_.open().find(number);
    if (found == calls_.open().end())
      return;
    auto& call = found->second;
    const auto text = render(self_->system(), why);
    call.is_bounced = !self_->current_sender()
                      && (why == caf::sec::request_receiver_down
                          || why == caf::exit_reason::remote_link_unreachable);
    if (!call.is_bounced && !text.ends_with("broken_promise")) {
      last_error_ = text;
      calls_.finish(number, std::unexpected(to_call_failure(why)));
    } else if (health_ != health::ended) {
      fail_soon(call, why);
    } else if (call.is_bounced) {
      calls_.finish(number, actor_unavailable());
    }
    advance();
  }

  /// An actor that throws responds with the error that it then ends with.
  void on_end(const caf::error& why) {
    const auto text = why == caf::none ? "normal exit"
                                       : render(self_->system(), why);
    health_ = health::ended;
    bool is_caused_by_job = true;
    if (text == last_error_)
      calls_.release_all();
    else if (auto* cause = calls_.blame())
      fail_soon(*cause, why);
    else
      is_caused_by_job = false;
    settings_.on_change("the handler actor has ended: " + text,
                        has_worked_ || is_caused_by_job);
    advance();
  }

  void fail_soon(actor_call& call, const caf::error& why) {
    call.error = to_call_failure(why);
    call.deadline = arm(steady_now(self_) + system_message_wait);
  }

  failure to_call_failure(const caf::error& why) const {
    return failed_request(why == caf::none ? "the actor has ended"
                                           : render(self_->system(), why))
      .with_native(error_kind(why));
  }

  void on_progress(const progress_report& report) {
    for (const auto& [number, call] : calls_.open())
      if (call.id == report.id
          && call.job->attempt().value_or(1) == report.attempt)
        context{*call.job, nullptr}.report(report.progress);
  }

  /// A worker node learns of a time-out only through this message.
  void on_stop(const stop_work& order) {
    calls_.release_waiting(order.job);
    for (auto& [number, call] : calls_.open()) {
      if (call.job != order.job || call.error)
        continue;
      // The sender's clock also ran while the call waited for its turn.
      const bool is_early = order.why == stop_reason::timed_out
                            && call.has_waited;
      if (is_early && call.deadline != instant::max())
        continue;
      request_stop(call, order.why);
      if (is_early)
        call.error = actor_unavailable().error();
      if (order.why == stop_reason::timed_out)
        call.deadline = arm(steady_now(self_));
    }
    advance();
  }

  void request_stop(actor_call& call, stop_reason why) const {
    if (target_.takes_stop_requests && !std::exchange(call.is_stopping, true))
      tell_anonymously(
        target_.actor,
        stop_request{.queue = call.job->of().name, .id = call.id, .why = why});
  }

  instant arm(instant deadline) {
    if (deadline < next_timer_) {
      next_timer_ = deadline;
      const auto wait = deadline - std::min(deadline, steady_now(self_));
      tell_after(self_, actor_caller{self_}, std::chrono::ceil<duration>(wait),
                 tick{deadline_tick});
    }
    return deadline;
  }

  void on_tick(std::uint64_t which) {
    if (which == answers_tick) {
      is_gathering_ = false;
      return send_answers();
    }
    if (which == retire_tick)
      is_retired_ = true;
    else if (steady_now(self_) >= next_timer_)
      check_deadlines();
    advance();
  }

  void check_deadlines() {
    const auto now = steady_now(self_);
    next_timer_ = instant::max();
    if (health_ == health::probed && now >= probe_deadline_)
      on_silence();
    for (auto next = calls_.open().begin();
         next != calls_.open().end() && health_ != health::probed;) {
      auto& [number, call] = *next++;
      if (call.deadline > now)
        arm(call.deadline);
      else if (call.error)
        calls_.finish(number, std::unexpected(*call.error));
      else if (health_ == health::silent)
        give_back(number, call);
      else
        time_out(number, call);
    }
    if (health_ == health::probed)
      arm(probe_deadline_);
  }

  void give_back(std::uint64_t number, actor_call& call) {
    request_stop(call, stop_reason::lease_lost);
    calls_.finish(number, actor_unavailable());
  }

  void time_out(std::uint64_t number, actor_call& call) {
    request_stop(call, stop_reason::timed_out);
    const auto limit = settings_.timeout == duration::zero()
                         ? "the queue's timeout"
                         : in_words(settings_.timeout);
    calls_.finish(
      number, std::unexpected(failed_request("no response within " + limit)));
    // A blocking actor never responds to a probe, so only one that can be
    // replaced gets it.
    if (settings_.suspects
        || !target_.actor->getf(caf::abstract_actor::is_blocking_flag))
      probe();
  }

  /// A blocked actor or a frozen process sends no down message. CAF itself
  /// responds to this request, with an error, once the actor reads its mailbox.
  void probe() {
    health_ = health::probed;
    probe_deadline_ = steady_now(self_) + system_message_wait;
    ask(self_, target_.actor, caf::infinite, caf::sys_atom{}, caf::get_atom{},
        std::string{"inbox.probe"})
      .then([this] { on_alive(); }, [this](const caf::error&) { on_alive(); });
  }

  void on_silence() {
    health_ = health::silent;
    settings_.on_change(is_remote_actor(target_.actor)
                          ? "the remote handler actor does not respond"
                          : "the handler actor does not respond",
                        has_worked_);
    // An actor that stays may still run the jobs in its mailbox. They go back
    // only at their own deadlines.
    if (!settings_.suspects && !is_remote_actor(target_.actor))
      return;
    for (auto& [number, call] : calls_.open())
      request_stop(call, stop_reason::lease_lost);
    calls_.release_all();
  }

  void on_alive() {
    if (health_ == health::silent)
      settings_.on_change({}, has_worked_);
    if (health_ == health::probed || health_ == health::silent) {
      health_ = health::good;
      check_deadlines();
    }
    advance();
  }

  actor_caller::pointer self_;
  actor_handler target_{caf::actor{}};
  actor_caller_settings settings_;
  actor_call_book calls_;
  health health_ = health::good;
  std::string last_error_; ///< the latest response, if that was an error
  instant next_timer_ = instant::max();
  instant probe_deadline_;
  bool has_worked_ = false;
  bool is_gathering_ = false; ///< an `answers_tick` is in the mailbox
  bool is_retired_ = false;
};

} // namespace

actor_caller spawn_actor_caller(const actor_handler& target,
                                actor_caller_settings settings) {
  return spawn_state<actor_caller_state>(target.actor.home_system(), target,
                                         std::move(settings));
}

void retire_caller(const actor_caller& caller) {
  if (caller)
    tell_anonymously(caller, tick{retire_tick});
}

} // namespace inbox::actors
