#include "inbox/testing/test_service.hpp"

#include <algorithm>
#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <thread>

#include "inbox/actors/blocking_request.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox::testing {

namespace {

/// The handler's call that this thread is in. The rows of a batch pass their
/// layers within each other.
thread_local std::uint64_t call_here = 0;

class call_mark {
public:
  explicit call_mark(std::atomic<std::uint64_t>& last)
    : is_first_{call_here == 0} {
    if (is_first_)
      call_here = ++last;
  }
  ~call_mark() {
    if (is_first_)
      call_here = 0;
  }
  call_mark(const call_mark&) = delete;
  call_mark& operator=(const call_mark&) = delete;

private:
  bool is_first_;
};

} // namespace

class test_service::body {
public:
  explicit body(pool over)
    : runs{std::move(over),
           {.log = [this](const log_entry& e) { note(e); },
            .clock = [this] { return now(); }}} {}

  void put_layers() {
    runs.layer([this](const delivery& d, context& about, const handler& next) {
      const call_mark here{last_call};
      const auto number = call_here;
      auto answer = next(d, about);
      const std::lock_guard lock{mutex};
      calls.push_back({d.of().name, value::copy_of(d.id()), about.attempt(),
                       std::string{d.payload()},
                       about.headers().value_or(header_map{}), answer, number});
      return answer;
    });
    runs.layer([this](const outgoing& message, const publisher& next) {
      {
        const std::lock_guard lock{mutex};
        published.push_back(message);
      }
      return next(message);
    });
  }

  void note(const log_entry& e) {
    const std::lock_guard lock{mutex};
    log += to_line(e) + "\n";
  }

  time_point now() const { return host_now() + ahead.load(); }

  /// Whether a schedule had still to add rows then.
  bool has_slots(const service_snapshot& then) const {
    return std::ranges::any_of(
      then.schedules, [this](const auto& s) { return s.next <= now(); });
  }

  /// @param read_while_idle no row was claimed or held during its last call.
  void run_until_idle(duration at_most,
                      const std::function<void()>& read_while_idle);

  /// Runs what is due, and returns when the next timer is. Real time passes
  /// meanwhile, and a timer that it makes due is hidden while its actor runs.
  std::optional<time_point> run_until_next_timer();

  [[noreturn]] void fail(const std::string& why) {
    const std::lock_guard lock{mutex};
    throw std::runtime_error{why + "; the service's log:\n" + log};
  }

  template <class T>
  void must(const expected<T>& went) {
    if (!went)
      fail(went.error().to_string());
  }

  mutable std::mutex mutex; ///< of calls, published and log
  std::vector<call> calls;
  std::vector<outgoing> published;
  std::string log;
  std::atomic<std::uint64_t> last_call{0};
  std::atomic<duration> ahead{duration{}};
  service runs;
};

test_service::test_service(pool over)
  : body_{std::make_unique<body>(std::move(over))} {
  body_->put_layers();
}

test_service::~test_service() {
  (void)body_->runs.stop(); // A destructor cannot report why it had stopped.
}

service* test_service::operator->() noexcept {
  return &body_->runs;
}
service& test_service::operator*() noexcept {
  return body_->runs;
}

void test_service::start() {
  body_->must(body_->runs.start());
}

namespace {

/// Whether every queue has looked for rows since then and found none. Two
/// claims may have begun before.
bool has_looked(const service_snapshot& before, const service_snapshot& now) {
  for (std::size_t i = 0; i < now.queues.size(); ++i)
    if (now.queues[i].empty_claims < before.queues[i].empty_claims + 3)
      return false;
  return true;
}

bool has_rows(const service_snapshot& now) {
  return std::ranges::any_of(now.queues, &queue_snapshot::held);
}

/// Rows that were taken so far; a row that comes back is taken again.
std::uint64_t claimed(const service_snapshot& now) {
  std::uint64_t all = 0;
  for (const auto& queue : now.queues)
    all += queue.claimed;
  return all;
}

} // namespace

void test_service::body::run_until_idle(
  duration at_most, const std::function<void()>& read_while_idle) {
  const auto end = std::chrono::steady_clock::now() + at_most;
  auto before = runs.snapshot();
  auto taken = claimed(before);
  // A row that was taken a moment ago may not be counted yet, so look twice.
  for (int looks = 0; looks < 2;) {
    const auto now = runs.snapshot();
    const bool has_work = has_slots(before) || has_rows(now)
                          || claimed(now) != taken;
    taken = claimed(now);
    if (has_work || has_looked(before, now)) {
      looks = has_work ? 0 : looks + 1;
      if (looks == 1)
        read_while_idle();
      before = looks == 1 ? runs.snapshot() : now;
    }
    if (std::chrono::steady_clock::now() > end)
      fail("the service still has work");
    runs.wake();
    if (runs.wait(2ms))
      return must(runs.stop()); // tells why it has ended by itself
  }
}

std::optional<time_point> test_service::body::run_until_next_timer() {
  const auto begun = now();
  std::optional<time_point> next;
  run_until_idle(30s, [&] {
    const auto due = actors::blocking_request::next_timer(runs, begun);
    must(due);
    next = *due;
  });
  return next;
}

void test_service::run_until_idle(duration at_most) {
  body_->run_until_idle(at_most, [] {});
}

void test_service::advance(duration by) {
  const auto end = body_->ahead.load() + by;
  const bool has_timers = actors::blocking_request::serves_actors(body_->runs);
  while (has_timers && body_->ahead.load() < end) {
    const auto due = body_->run_until_next_timer();
    if (!due || *due - host_now() >= end)
      break;
    body_->ahead = std::max<duration>(body_->ahead, *due - host_now());
  }
  body_->ahead = end;
  run_until_idle();
}

signal_result test_service::signal(std::string_view queue, const value& id,
                                   std::string name, std::string json) {
  const auto sent = body_->runs.signal(
    queue, {.job = id, .name = std::move(name), .json = std::move(json)});
  body_->must(sent);
  run_until_idle();
  return *sent;
}

std::vector<call> test_service::calls(std::string_view queue) const {
  const std::lock_guard lock{body_->mutex};
  std::vector<call> all;
  for (const auto& c : body_->calls)
    if (c.queue == queue)
      all.push_back(c);
  return all;
}

std::vector<outgoing> test_service::published(std::string_view name) const {
  const std::lock_guard lock{body_->mutex};
  std::vector<outgoing> all;
  for (const auto& m : body_->published)
    if (name.empty() || m.name == name)
      all.push_back(m);
  return all;
}

std::string test_service::log() const {
  const std::lock_guard lock{body_->mutex};
  return body_->log;
}

void test_service::stop() {
  body_->must(body_->runs.stop());
}

} // namespace inbox::testing

inbox::expected<std::string>
inbox::ask_target<inbox::testing::test_service>::ask(
  testing::test_service& server, const subscription& queue, job_signal request,
  duration timeout) {
  // The wait passes on the service's clock.
  duration waited{};
  duration next_step{};
  const auto now = [&waited] { return instant{} + waited; };
  const auto advance = [&](const detail::result_polls& polls) {
    const auto step = std::min(
      next_step, std::chrono::ceil<duration>(polls.deadline() - now()));
    server.advance(step);
    waited += step;
    next_step = std::max<duration>(waited / 2, 100ms);
  };
  const actors::blocking_request::virtual_clock clock{.now = now,
                                                      .advance = advance};
  return actors::blocking_request::run(*server, queue, std::move(request),
                                       timeout, &clock);
}
