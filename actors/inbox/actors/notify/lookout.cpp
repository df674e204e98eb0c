#include "inbox/actors/notify/lookout.hpp"

#include "inbox/actors/notify/probe_plan.hpp"
#include "inbox/actors/runtime/pending_timers.hpp"
#include "inbox/store/claims/shared_probe.hpp"
#include "inbox/store/cost_meter.hpp"

namespace inbox::actors {

namespace {

/// Used on a connection's thread, by one probe at a time.
struct metered_probe {
  store::shared_probe query;
  store::cost_meter meter{};

  /// @param is_frequent only then is it worth measuring the network's share.
  shared_poll_ended run(connection& database,
                        std::span<const store::shared_probe::question> asked,
                        time_point now, bool is_frequent) {
    meter.start(database, is_frequent);
    return {.due = query.run(database, asked, now), .cost = meter.cost()};
  }
};

class lookout_state {
public:
  using interface_type = lookout;
  static inline const char* name = "inbox.lookout";

  explicit lookout_state(lookout::pointer self)
    : self_{self}, plan_{steady_now(self)} {}

  lookout::behavior_type start(lookout_settings settings) {
    settings_ = std::move(settings);
    take_over_polls();
    return {
      [this](const shared_poll_ended& ended) { on_probed(ended); },
      [this](wake) {
        plan_.expect_job(steady_now(self_));
        advance();
      },
      [this](tick) {
        timers_.on_fired();
        advance();
      },
    };
  }

private:
  void take_over_polls() {
    std::vector<shared_statements> statements;
    for (const auto& queue : settings_.queues) {
      const auto& of = queue.statements->of();
      statements.push_back(queue.statements);
      plan_.add(of.poll_interval(), of.polls_adaptively());
      queue.watch->is_kept = true;
    }
    probe_ = std::make_shared<metered_probe>(metered_probe{
      .query = {settings_.database->speaks(), std::move(statements)}});
    advance();
  }

  void on_probed(const shared_poll_ended& ended) {
    const auto now = steady_now(self_);
    if (!ended.due)
      plan_.on_skipped();
    else if (const auto& due = *ended.due)
      wake_queues(plan_.on_answer(*due, ended.cost, now));
    else // The claims that follow report what is wrong.
      plan_.on_failure(now);
    advance();
  }

  void advance() {
    const auto now = steady_now(self_);
    for (std::size_t at = 0; at < settings_.queues.size(); ++at)
      plan_.update(at, settings_.queues[at].watch->is_quiet,
                   settings_.queues[at].watch->found_at);
    const auto step = plan_.next(now);
    wake_queues(step.wake);
    if (!step.ask.empty())
      probe(step.ask, plan_.is_active(now));
    if (const auto due = plan_.next_due(); timers_.add(due))
      tell_after(self_, lookout{self_}, due - now, tick{});
  }

  void probe(const probe_plan::positions& queues, bool is_frequent) {
    std::vector<store::shared_probe::question> asked;
    asked.reserve(queues.size());
    for (const auto at : queues)
      asked.push_back(
        {.queue = at, .start = settings_.queues[at].watch->start.load()});
    auto job = [me = lookout{self_}, probe = probe_, asked = std::move(asked),
                clock = settings_.clock,
                is_frequent](connection* database, const failure*) {
      tell_anonymously(me, database != nullptr ? probe->run(
                             *database, asked, clock(), is_frequent)
                                               : shared_poll_ended{});
    };
    tell(self_, settings_.pool,
         do_job{.job = std::move(job), .purpose = loan_purpose::spare});
  }

  void wake_queues(const probe_plan::positions& queues) const {
    duration after{};
    for (const auto at : queues)
      settings_.queues[at].wake(std::exchange(after, after + stagger));
  }

  lookout::pointer self_;
  lookout_settings settings_;
  probe_plan plan_;
  std::shared_ptr<metered_probe> probe_;
  pending_timers timers_;
};

} // namespace

lookout spawn_lookout(caf::actor_system& system, lookout_settings settings) {
  return spawn_state<lookout_state>(system, std::move(settings));
}

} // namespace inbox::actors
