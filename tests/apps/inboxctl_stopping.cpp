#define CAF_SUITE inboxctl_stopping
#include "inbox/test/unit.hpp"
#include "samples.hpp"
#include "user.hpp"

#include <csignal>

using namespace inbox::test;

namespace {

/// A program that says it has started, with its pid, and runs until `go`
/// exists.
std::string waiting_program(const place& at) {
  return at.script("wait", "echo $$ >> started\n"
                           "while ! [ -e go ]; do sleep 0.02; done\n");
}

int started_pid(const place& at) {
  int pid = 0;
  CAF_REQUIRE(eventually([&] {
    std::istringstream text{contents(at.folder() / "started")};
    return static_cast<bool>(text >> pid);
  }));
  return pid;
}

bool is_gone(int pid) {
  return kill(pid, 0) != 0;
}

std::vector<int> children_of(int pid) {
  std::vector<int> all;
  for (const auto& thread :
       fs::directory_iterator{"/proc/" + std::to_string(pid) + "/task"}) {
    std::istringstream text{contents(thread.path() / "children")};
    for (int child = 0; text >> child;)
      all.push_back(child);
  }
  return all;
}

bool is_called(int pid, const std::string& name) {
  return contents("/proc/" + std::to_string(pid) + "/comm") == name + "\n";
}

std::string first_state(const place& at) {
  const auto listed = at.run({"list", "emails", "--json"}).json();
  return listed["rows"][0]["state"];
}

/// At each place, where three rows wait.
void with_three_rows(const std::string& queues,
                     const std::function<void(const place&)>& test) {
  for_each_place(queues, [&test](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x", "--count", "3"});
    test(at);
  });
}

} // namespace

CAF_TEST(the first signal lets programs finish and claims nothing more) {
  with_three_rows(lease_queue(), [](const place& at) {
    const auto serve = at.start(
      {"serve", "emails", "--exec", waiting_program(at)});
    started_pid(at);
    serve->send(SIGTERM);
    CAF_REQUIRE(serve->says("stopping"));
    at.script("go", "");
    const auto ended = serve->wait();
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 0);
    const auto seen = at.run({"stats", "--json"}).json()["queues"][0];
    CAF_CHECK_EQUAL(seen["processed"], 1);
    CAF_CHECK_EQUAL(seen["ready"], 2); // released at once
    CAF_CHECK(seen["attempts"] == (nlohmann::json{{"1", 2}}));
  });
}

CAF_TEST(at the drain time-out programs are ended and rows go back) {
  with_three_rows(
    lease_queue("drain_timeout = \"200ms\"\n"), [](const place& at) {
      const auto serve = at.start(
        {"serve", "emails", "--exec", waiting_program(at)});
      const int pid = started_pid(at);
      serve->send(SIGINT);
      const auto ended = serve->wait();
      CAF_MESSAGE(ended.err);
      CAF_CHECK_EQUAL(ended.code, 0);
      CAF_CHECK(ended.says("warning"));
      CAF_CHECK(is_gone(pid));
      const auto row = at.run({"list", "emails", "--json"}).json()["rows"][0];
      CAF_CHECK_EQUAL(row["state"], "ready");
      CAF_CHECK_EQUAL(row["attempt"], 1);
    });
}

CAF_TEST(the second signal ends everything at once with 1) {
  with_three_rows(lease_queue(), [](const place& at) {
    const auto serve = at.start(
      {"serve", "emails", "--exec", waiting_program(at)});
    const int pid = started_pid(at);
    serve->send(SIGTERM);
    CAF_REQUIRE(serve->says("stopping"));
    std::this_thread::sleep_for(std::chrono::milliseconds{150}); // or an echo
    serve->send(SIGTERM);
    const auto ended = serve->wait();
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 1);
    CAF_CHECK(is_gone(pid));
    CAF_CHECK_EQUAL(first_state(at), "ready");
  });
}

CAF_TEST(programs die with a serve that is killed) {
  with_three_rows(lease_queue(), [](const place& at) {
    const auto serve = at.start(
      {"serve", "emails", "--exec", waiting_program(at)});
    const int pid = started_pid(at);
    serve->send(SIGKILL);
    CAF_CHECK(eventually([pid] { return is_gone(pid); }));
    at.script("go", "");
    // The dead holder's lease keeps the next one until it ends.
    const auto next = at.run(
      {"serve", "emails", "--until-empty", "--exec", "true"});
    CAF_CHECK_EQUAL(next.code, 0);
    const auto seen = at.run({"stats", "--json"}).json()["queues"][0];
    CAF_CHECK_EQUAL(seen["processed"], 3);
  });
}

CAF_TEST(F05 what a program has started dies with it) {
  with_three_rows(lease_queue(), [](const place& at) {
    const auto work = waiting_program(at);
    const auto serve = at.start(
      {"serve", "emails", "--exec", at.script("job", work + "; exit $?\n")});
    const int grandchild = started_pid(at);
    // A terminal and systemd send these to more than serve.
    for (const int helper : children_of(serve->pid()))
      if (is_called(helper, "inboxctl-guard"))
        kill(helper, SIGTERM);
    const auto family = children_of(serve->pid());
    CAF_CHECK_EQUAL(family.size(), 2u); // the program and its guard
    serve->send(SIGKILL);
    CAF_CHECK(eventually([&] { return is_gone(grandchild); }));
    for (const int child : family)
      CAF_CHECK(eventually([child] { return is_gone(child); }));
  });
}

/// Sends SIGTERM to the program and to serve, as systemd does it by default.
void stop_both(const place& at, const std::string& queue, bool program_first) {
  const auto serve = at.start({"serve", queue, "--exec", waiting_program(at)});
  const int pid = started_pid(at);
  if (program_first) {
    kill(pid, SIGTERM);
    CAF_CHECK(eventually([pid] { return is_gone(pid); }));
  }
  serve->send(SIGTERM);
  if (!program_first) {
    CAF_CHECK(serve->says("stopping"));
    kill(pid, SIGTERM);
  }
  const auto ended = serve->wait();
  CAF_MESSAGE(at.product() << ": " << ended.err);
  CAF_CHECK_EQUAL(ended.code, 0);
  const auto row = at.run({"list", queue, "--json"}).json()["rows"][0];
  CAF_CHECK_EQUAL(row["state"], "ready");
  CAF_CHECK_EQUAL(row["attempt"], 1);
  fs::remove(at.folder() / "started");
}

/// One failure would be one too many.
const std::string once = "max_attempts = 1\ndead_letter = \"@dead\"\n";

CAF_TEST(F16 X-8 a stop that reaches programs too spends no attempt) {
  for (const char* how : {"", "batch = 2\n"})
    with_three_rows(lease_queue(once + how), [](const place& at) {
      stop_both(at, "emails", true);
      stop_both(at, "emails", false);
    });
}

CAF_TEST(F16 X-8 so it is with rows that are held by locks) {
  const auto test = [](const place& at) {
    at.run({"enqueue", "mail", "--payload", "x"});
    stop_both(at, "mail", true);
    stop_both(at, "mail", false);
  };
  for_each_place(row_lock_queue(once + "lock_key = \"mails-{id}\"\n"), test);
  for_each_server(row_lock_queue(once), test);
}

CAF_TEST(a program whose lease was lost is ended and its answer ignored) {
  const auto at = sqlite_place(lease_queue());
  at->run({"enqueue", "emails", "--payload", "x"});
  const auto serve = at->start(
    {"serve", "emails", "--exec", waiting_program(*at)});
  const int pid = started_pid(*at);
  at->sql("UPDATE jobs SET locked_until = '2099-01-01 00:00:00'");
  CAF_CHECK(eventually([pid] { return is_gone(pid); }));
  CAF_REQUIRE(serve->says("id=1"));
  serve->send(SIGTERM);
  const auto ended = serve->wait();
  CAF_MESSAGE(ended.err);
  CAF_CHECK_EQUAL(ended.code, 0);
  CAF_CHECK_EQUAL(first_state(*at), "in-work");
}

CAF_TEST(a serve that waits for its server can be stopped) {
  for_each_server(lease_queue(), [](const place& at) {
    const auto serve = at.start({"serve", "--wait", "--db",
                                 "postgres://u@127.0.0.1:1/none", "--exec",
                                 "true"});
    CAF_REQUIRE(serve->says("127.0.0.1"));
    serve->send(SIGTERM);
    CAF_CHECK_EQUAL(serve->wait().code, 0);
  });
}
