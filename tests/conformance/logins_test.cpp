// Passwords that change while a process runs.
#define CAF_SUITE logins
#include "operators.hpp"

#include <filesystem>
#include <fstream>
#include <future>

#include <httplib.h>
#include <unistd.h>

#include "inbox/actors/outbox.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/migrate.hpp"
#include "inbox/monitor/monitor.hpp"
#include "inbox/monitor/ui.hpp"
#include "inbox/settings.hpp"
#include "inbox/test/server.hpp"
#include "inbox/values/login_refusals.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct secret_file {
  ~secret_file() { ::unlink(path.c_str()); }

  void write(const std::string& bytes) const {
    std::ofstream{path + ".new"} << bytes;
    std::filesystem::rename(path + ".new", path);
  }

  std::string path = std::filesystem::temp_directory_path()
                     / ("inbox-password-" + std::to_string(::getpid()));
};

/// The user "rotating", which no other suite uses.
class rotating_user {
public:
  explicit rotating_user(stand& place) : place_{&place} {
    run("DROP USER IF EXISTS " + account());
    run("CREATE USER " + account());
    run(place.is_postgres()
          ? "ALTER USER rotating SUPERUSER"
          : "GRANT ALL ON " + place.place_name() + ".* TO " + account());
    rotate("hunter-1");
  }

  void set_on_server(const std::string& password) const {
    run("ALTER USER " + account()
        + (place_->is_postgres() ? " PASSWORD '" : " IDENTIFIED BY '")
        + password + "'");
  }

  void rotate(const std::string& password) const {
    set_on_server(password);
    file.write(password + "\n");
  }

  std::string url() const { return place_->over_tcp(0, "rotating:outdated"); }

  std::string url_with_file() const {
    return url() + (place_->is_postgres() ? "&" : "?")
           + "password_file=" + file.path;
  }

  secret_file file;

private:
  std::string account() const {
    return place_->is_postgres() ? "rotating" : "rotating@'127.0.0.1'";
  }
  void run(const std::string& sql) const { place_->db().run(sql); }

  stand* place_;
};

template <class Test>
void on_both_servers(const Test& test) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    if (is_there(where)) {
      stand place{where};
      test(place, rotating_user{place});
    }
}

int liveness(const std::string& url) {
  const auto response = httplib::Client{url.substr(0, url.find('/', 7))}.Get(
    "/health/live");
  return response ? response->status : 0;
}

bool mentions(const failure& why, const char* part) {
  return why.to_string().find(part) != std::string::npos;
}

/// Refuses every reader, and senders while `is_locked`.
struct locked_broker final : sink, source {
  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token&) override {
    return {batch.size(), is_locked
                            ? send_result{.status = send_status::unavailable,
                                          .is_login_refused = true}
                            : send_result{.status = send_status::confirmed}};
  }
  expected<std::vector<outgoing>> receive(std::size_t, duration,
                                          const std::stop_token&) override {
    return refuse(errc::login_refused, "wrong password");
  }
  expected<void> acknowledge() override { return {}; }
  std::string description() const override { return "a locked broker"; }

  std::atomic<bool> is_locked = true;
};

} // namespace

CAF_TEST(only an unbroken series of refusals counts) {
  const expected<void> refused = refuse(errc::login_refused, "");
  const expected<void> down = refuse(errc::connect, "");
  login_refusals logins;
  const auto after = [&](const expected<void>& attempt, duration time) {
    logins.record(attempt, instant{time});
    return logins.refused_for(instant{time}) / 1s;
  };
  CAF_CHECK_EQUAL(after(down, 0s), 0);
  CAF_CHECK_EQUAL(after(refused, 10s) + after(refused, 50s), 0);
  CAF_CHECK_EQUAL(after(refused, 60s), 50);
  CAF_CHECK_EQUAL(after(down, 121s), 0);
  CAF_CHECK_EQUAL(after(refused, 130s) + after(refused, 131s), 0);
  CAF_CHECK_EQUAL(after(refused, 132s), 2);
  CAF_CHECK_EQUAL(after({}, 133s), 0);
}

CAF_TEST(every kind of connection reads the current password) {
  on_both_servers([](stand&, const rotating_user& user) {
    const auto config = unbox(
      parse_configuration("[database]\nurl = '" + user.url()
                            + "'\npassword_file = '" + user.file.path + "'",
                          "test.toml"));
    int version = 0;
    for (const auto& source :
         {any::pool(user.url_with_file()), any::pool_for(config.database)}) {
      const auto server = unbox(source.to);
      unbox(server->connect()->open());
      user.rotate("hunter @/&%41 " + std::to_string(++version));
      unbox(server->connect()->open());
      unbox(unbox(server->locks())->open());
      if (const auto listener = server->listen())
        unbox(listener->open({}));
    }
  });
}

CAF_TEST(a statement is cancelled after a rotation) {
  on_both_servers([](stand& s, const rotating_user& user) {
    const auto source = any::pool(
      user.url_with_file(),
      {.sessions = {.connect_timeout = 1h, .statement_timeout = 1h}});
    const auto link = unbox(source.to)->connect();
    unbox(link->open());
    const auto running = [&s] {
      return s.db().count(
        s.is_postgres() ? "SELECT count(*) FROM pg_stat_activity WHERE usename "
                          "= 'rotating' AND wait_event = 'PgSleep'"
                        : "SELECT count(*) FROM information_schema.processlist "
                          "WHERE user = 'rotating' AND state = 'User sleep'");
    };
    const auto call = std::async(std::launch::async, [&] {
      return link->execute(
        s.is_postgres() ? "SELECT pg_sleep(90)" : "SELECT SLEEP(90)", {});
    });
    INBOX_UNTIL(s, running() == 1);
    user.rotate("hunter-2");
    link->interrupt();
    INBOX_UNTIL(s, running() == 0);
    call.wait();
  });
}

CAF_TEST(a callback keeps its state and its failures show no secret) {
  on_both_servers([](stand&, const rotating_user& user) {
    const auto callback = [calls = 0]() mutable -> expected<std::string> {
      switch (++calls) {
        case 1: throw std::runtime_error{"cannot parse hunter-1"};
        case 2: return refuse(errc::timed_out, "the vault is down");
        case 3: return "";
        case 4: return "hunter-0";
        default: return "hunter-1";
      }
    };
    const auto server = unbox(any::pool(user.url(), {.password = callback}).to);
    for (const auto code : {errc::connect, errc::connect, errc::login_refused,
                            errc::login_refused}) {
      const auto why = refusal(server->connect()->open());
      CAF_CHECK_EQUAL(why.code(), code);
      CAF_CHECK(!mentions(why, "hunter"));
    }
    unbox(server->connect()->open());
  });
}

CAF_TEST(liveness fails while logins are refused and recovers with the file) {
  on_both_servers([](stand& s, const rotating_user& user) {
    s.other_url = user.url_with_file();
    auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
    const auto probes = unbox(
      monitor::open(served, {.port = 0, .refused_login_limit = 0s}));
    const auto page = unbox(
      ui::open(served, {.port = 0, .refused_login_limit = 0s}));
    const auto both_return = [&](int status) {
      return liveness("http://127.0.0.1:" + std::to_string(probes.port()))
               == status
             && liveness(page.url()) == status;
    };
    INBOX_UNTIL(s, both_return(200));
    user.set_on_server("hunter-2");
    // A login that was in progress may outlive the first cut.
    INBOX_UNTIL(s, (s.cut_sessions(), both_return(503)));
    user.file.write("hunter-2");
    s.add();
    INBOX_UNTIL(s, s.count() == 0 && both_return(200));
    CAF_CHECK_EQUAL(s.logged("hunter"), 0U);
  });
}

CAF_TEST(refusals of brokers count while nothing else can work) {
  stand s{cell::sqlite_lease};
  const auto broker = std::make_shared<locked_broker>();
  unbox(create_outbox(s.make_pool()));
  s.db().run("INSERT INTO inbox_outbox (name, payload) VALUES ('orders', 'x')");
  outbox records{s.make_pool(), {.log = s.log()}};
  auto& bridge = s.make_service();
  bridge.use(records.track("orders").relay_to(shared_sink{broker}));
  unbox(bridge.ingest(shared_source{broker}, s.queue()).start());
  INBOX_UNTIL(s, bridge.snapshot().logins_refused_for > 0s);
  broker->is_locked = false;
  INBOX_UNTIL(s, bridge.snapshot().logins_refused_for == 0s);
}
