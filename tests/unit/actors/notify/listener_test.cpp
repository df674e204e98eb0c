#define CAF_SUITE listener
#include "inbox/test/actors.hpp"

#include <condition_variable>
#include <deque>

#include <caf/actor_system_config.hpp>

#include "inbox/actors/notify/listener.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// What a server announces, and a listener makes of it. Any thread.
class crier {
public:
  void tell(notification n) {
    const std::lock_guard lock{mutex_};
    said_.push_back(std::move(n));
    changed_.notify_all();
  }
  void cut() {
    const std::lock_guard lock{mutex_};
    is_cut_ = true;
    changed_.notify_all();
  }
  void begin() {
    const std::lock_guard lock{mutex_};
    is_cut_ = false;
  }
  expected<std::vector<notification>> hear(duration at_most) {
    std::unique_lock lock{mutex_};
    changed_.wait_for(lock, at_most,
                      [this] { return is_cut_ || !said_.empty(); });
    if (is_cut_)
      return refuse(errc::connection_lost, "cut");
    return std::exchange(said_, {});
  }

  void wake(std::size_t queue) {
    const std::lock_guard lock{mutex_};
    woken_.push_back(queue);
    changed_.notify_all();
  }
  /// The next queue that is woken, or `none`.
  std::size_t next() {
    std::unique_lock lock{mutex_};
    if (!changed_.wait_for(lock, 20s, [this] { return !woken_.empty(); }))
      return none;
    const auto first = woken_.front();
    woken_.pop_front();
    return first;
  }

private:
  static constexpr std::size_t none = 99;

  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<notification> said_;
  std::deque<std::size_t> woken_;
  bool is_cut_ = false;
};

class ear final : public inbox::listener {
public:
  explicit ear(crier& of) : of_{of} {}
  expected<void> open(std::span<const std::string>) override {
    of_.begin();
    return {};
  }
  expected<std::vector<notification>> wait(duration at_most) override {
    return of_.hear(at_most);
  }
  void interrupt() noexcept override { of_.cut(); }

private:
  crier& of_;
};

class announcing final : public database {
public:
  announcing(shared_database like, crier& of)
    : like_{std::move(like)}, of_{of} {}
  const dialect& speaks() const noexcept override { return like_->speaks(); }
  std::unique_ptr<connection> connect() const override { return nullptr; }
  std::unique_ptr<inbox::listener> listen() const override {
    return std::make_unique<ear>(of_);
  }
  const std::string& description() const noexcept override {
    return like_->description();
  }

private:
  shared_database like_;
  crier& of_;
};

/// A listener of two queues of one table, which listens.
struct fixture {
  fixture() {
    const auto like = std::make_shared<test::scripted_table>(
      test::scripted_queue(form::lease), host_now);
    listener_settings how;
    how.database = std::make_shared<const announcing>(like->database(), server);
    how.own = own;
    how.log = log.sink();
    for (std::size_t i = 0; i < 2; ++i) {
      how.channels.add("jobs", i == 0 ? "emails" : "letters");
      how.queues.push_back([this, i](duration) { server.wake(i); });
    }
    hears = std::make_unique<actors::listener>(sys, std::move(how));
    check_all_woken();
  }

  void check_all_woken() {
    CAF_CHECK_EQUAL(server.next(), 0u);
    CAF_CHECK_EQUAL(server.next(), 1u);
  }

  /// Returns when there is another connection.
  void cut() {
    server.cut();
    check_all_woken();
  }

  crier server;
  test::log_book log;
  std::shared_ptr<store::own_notifications> own
    = std::make_shared<store::own_notifications>();
  caf::actor_system_config config;
  caf::actor_system sys{config};
  std::unique_ptr<actors::listener> hears;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(listener_tests, fixture)

CAF_TEST(C-262 what the service announced itself wakes no queue again) {
  own->expect({"jobs", "emails"});
  server.tell({"jobs", "emails"});
  server.tell({"jobs", "letters"});
  CAF_CHECK_EQUAL(server.next(), 1u);
  server.tell({"jobs", "emails"}); // another one's
  CAF_CHECK_EQUAL(server.next(), 0u);
}

CAF_TEST(C-262 an announcement that was lost stands for no later one) {
  own->expect({"jobs", "emails"});
  cut();
  server.tell({"jobs", "emails"});
  CAF_CHECK_EQUAL(server.next(), 0u);
}

CAF_TEST(B37 each outage is one line and has every queue look) {
  for (int i = 0; i < 3; ++i)
    cut();
  CAF_CHECK(hears->is_connected());
  CAF_CHECK_EQUAL(log.count("not listening"), 3u);
  CAF_CHECK_EQUAL(log.count("again"), 3u);
}

CAF_TEST_FIXTURE_SCOPE_END()
