#include "run.hpp"

#include <stdexcept>

#include "inbox/actors/random.hpp"
#include "inbox/sql/fifo.hpp"
#include "process.hpp"

namespace inbox::simulation {

namespace {

shared_statements any_queue(form kind, chance& any) {
  table_spec spec;
  spec.name = "jobs";
  for (const auto role :
       {column_role::id, column_role::group, column_role::partition_key,
        column_role::retry_after, column_role::attempt,
        column_role::locked_until, column_role::payload})
    if (role != column_role::locked_until || kind == form::lease)
      spec.columns.push_back({std::string{to_string(role)}, role});
  if (kind == form::advisory)
    spec.lock_key = "jobs-{partition_key}";
  spec.fifo = kind != form::advisory && any.comes(20);
  auto made = table::make(std::move(spec));
  if (!made)
    throw std::logic_error{made.error().to_string()};
  subscription s{"jobs", std::move(*made), {}};
  auto& how = s.settings;
  how.workers = 1 + any.below(4);
  how.prefetch = how.workers + any.below(8);
  how.workers_by_key = any.comes(30);
  how.lease = 1s * (2 + any.below(7));
  how.poll_interval = 1s + any.within(2s);
  how.timeout = any.comes(50) ? 1s + any.within(5s) : 0s;
  if (kind != form::lease)
    (kind == form::row_lock && any.comes(50) ? how.commit_every : how.batch)
      = 1 + any.below(4);
  how.drain_timeout = any.within(3s);
  how.on_failure.wait = backoff{.first = 100ms, .cap = 2s};
  if (any.comes(30)) {
    how.max_attempts = 2 + any.below(3);
    how.dead_letter = "dead";
  }
  auto set = std::make_shared<statement_set>(sql::in_turn(std::move(s)));
  for (const std::uint32_t limit : {1, 2, 5, 10})
    set->put_claim(
      {limit,
       {},
       kind == form::advisory ? std::nullopt : std::optional{statement{}}});
  return set;
}

class run {
public:
  run(std::uint64_t seed, form kind, mistake plays)
    : any_{seed},
      with_{any_queue(kind, any_), judge_, any_,
            [this](duration time, std::function<void()> f) {
              time_.after(time, std::move(f));
            },
            plays} {
    actors::random_source().seed(seed);
    in_.one_writer = kind != form::row_lock && any_.comes(25);
    in_.sessions = 3 + any_.below(4);
    // An unused draw. Without it, every seed would play another history.
    const auto& how = with_.of().of().settings;
    if (how.batch == 1 && how.commit_every == 1)
      (void)any_.comes(70);
  }

  const referee& go() {
    for (int n = 0; n < 2; ++n)
      start();
    const auto steps = 10 + any_.below(20);
    with_.disturb(any_.below(3) * 5);
    for (std::uint32_t n = 0; n < steps && !judge_.has_broken(); ++n) {
      happen();
      time_.run_for(any_.within(1s));
    }
    if (!judge_.has_broken())
      finish();
    processes_.clear();
    time_.run_for(10ms); // their sessions close
    return judge_;
  }

private:
  void start() {
    processes_.push_back(std::make_unique<process>(in_, ++last_));
    if (any_.comes(30))
      set_clock(*processes_.back());
  }

  process& any_process() {
    return *processes_[any_.below(
      static_cast<std::uint32_t>(processes_.size()))];
  }

  void happen() {
    switch (any_.below(12)) {
      case 0: return with_.end_any_session();
      case 1: return with_.go_down(any_.within(any_.comes(20) ? 12s : 1s));
      case 2: return with_.refuse_any_row();
      case 3: return set_clock(any_process());
      case 4: return replace(any_.comes(50));
      default: return add_rows();
    }
  }

  void add_rows() {
    for (auto n = any_.below(4); n > 0; --n) {
      auto due = in_.wall();
      if (any_.comes(20))
        due += any_.within(6s) - 3s; // a delayed row, or one committed late
      with_.insert(due);
    }
    if (any_.comes(70))
      any_process().wake();
  }

  void set_clock(process& of) {
    judge_.note(of.number(), "has its clock set");
    of.set_clock(any_.within(20s) - 10s);
  }

  /// A process dies, or drains until it has ended or is killed after all.
  void replace(bool drains) {
    const auto at = processes_.begin()
                    + any_.below(static_cast<std::uint32_t>(processes_.size()));
    if (drains) {
      (*at)->drain();
      time_.run_for(any_.within(6s));
    }
    processes_.erase(at);
    start();
  }

  void finish() {
    with_.calm();
    for (int second = 0; second < 600 && !with_.is_empty(); ++second) {
      time_.run_for(1s);
      if (judge_.has_broken())
        return;
    }
    judge_.on_end();
    for (const auto& p : processes_)
      p->drain();
    while (with_.is_down()) // an outcome waits for the end of the last outage
      time_.run_for(1s);
    time_.run_for(10s);
    for (const auto& p : processes_)
      if (!p->is_drained() || p->held() > 0)
        judge_.breaks(0, "process " + std::to_string(p->number())
                           + " has no row any more and does not end");
  }

  chance any_;
  referee judge_{[this] { return time_.now(); }};
  server with_;
  virtual_system time_{any_};
  surroundings in_{time_, with_, any_};
  std::vector<std::unique_ptr<process>> processes_;
  int last_ = 0;
};

} // namespace

std::optional<std::string> run_seed(std::uint64_t seed, form kind,
                                    mistake plays) {
  run all{seed, kind, plays};
  const auto& judge = all.go();
  return judge.has_broken() ? std::optional{judge.verdict()} : std::nullopt;
}

std::string trace_seed(std::uint64_t seed, form kind) {
  run all{seed, kind, mistake::none};
  return all.go().trace();
}

} // namespace inbox::simulation
