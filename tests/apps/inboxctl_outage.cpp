// A program that cannot be started is no fault of the rows.
#define CAF_SUITE inboxctl_outage
#include "inbox/test/unit.hpp"
#include "samples.hpp"
#include "user.hpp"

#include <csignal>

using namespace inbox::test;

namespace {

/// What a row's own failures would do to it soon.
const std::string strict
  = "max_attempts = 2\ndead_letter = \"@dead\"\n"
    "backoff = { first = \"1ms\", factor = 1.0, cap = \"1ms\", jitter = 0.0 "
    "}\n";

/// Notes "attempt:1" for each row, one by one or from a batch.
constexpr auto note_attempts
  = "if [ $INBOX_ATTEMPT ]; then echo attempt:$INBOX_ATTEMPT\n"
    "else grep -o 'attempt\":[0-9]*' | tr -d '\"'; fi >> runs\n";

/// Serves a queue whose program is moved away before there are rows, and back
/// when it was missed.
void check_outage(const place& at, const std::string& queue) {
  const auto program = at.script("work", note_attempts);
  const auto serving = at.start({"serve", queue, "--exec", program});
  CAF_CHECK(serving->says("serving"));
  fs::rename(program, program + ".away");
  at.run({"enqueue", queue, "--payload", "x", "--count", "3"});
  CAF_CHECK(serving->says("there is no such file"));
  fs::rename(program + ".away", program);
  const auto runs = at.folder() / "runs";
  CAF_CHECK(eventually([&] { return count_of(contents(runs), "\n") == 3; }));
  CAF_CHECK(serving->says("starts again"));
  serving->send(SIGTERM);
  const auto ended = serving->wait();
  CAF_MESSAGE(at.product() << ": " << ended.err);
  CAF_CHECK_EQUAL(ended.code, 0);
  CAF_CHECK_EQUAL(count_of(ended.err, " error "), 1u);
  CAF_CHECK_EQUAL(contents(runs), "attempt:1\nattempt:1\nattempt:1\n");
  fs::remove(runs);
}

} // namespace

CAF_TEST(rows outlast a program that is away for a while) {
  for (const char* how : {"workers = 2\n", "batch = 2\n"})
    for_each_place(lease_queue(strict + how),
                   [](const place& at) { check_outage(at, "emails"); });
}

CAF_TEST(so do rows that are held by locks) {
  const auto test = [](const place& at) { check_outage(at, "mail"); };
  for_each_place(row_lock_queue(strict + "lock_key = \"mails-{id}\"\n"), test);
  for_each_server(row_lock_queue(strict), test);
}

CAF_TEST(a stop while a program is away leaves the rows as they were) {
  const auto at = sqlite_place(lease_queue(strict));
  const auto program = at->script("work", "exit 0\n");
  const auto serving = at->start({"serve", "--exec", program});
  CAF_CHECK(serving->says("serving"));
  fs::remove(program);
  at->run({"enqueue", "emails", "--payload", "x"});
  CAF_CHECK(serving->says("cannot start"));
  serving->send(SIGTERM);
  CAF_REQUIRE(serving->says("stopping"));
  std::this_thread::sleep_for(std::chrono::milliseconds{150}); // or an echo
  serving->send(SIGTERM);
  CAF_MESSAGE(serving->wait().err);
  const auto row = at->run({"list", "emails", "--json"}).json()["rows"][0];
  CAF_CHECK_EQUAL(row["state"], "ready");
  CAF_CHECK_EQUAL(row["attempt"], 1);
}

CAF_TEST(a program that says 127 itself has failed its row) {
  const auto at = sqlite_place(lease_queue("on_failure = \"drop\"\n"));
  at->run({"enqueue", "emails", "--payload", "x"});
  const auto ended = at->run({"serve", "--until-empty", "--exec",
                              at->script("work", "no-such-command\n")});
  CAF_CHECK_EQUAL(ended.code, 0);
  CAF_CHECK(ended.says("exit code 127"));
}

CAF_TEST(a script whose interpreter is missing is refused at start) {
  const auto at = sqlite_place(lease_queue());
  const std::pair<const char*, const char*> cases[] = {
    {"#!/no/such/shell -e\n", "/no/such/shell"},
    {"#!/usr/bin/env no-such-shell\n", "no-such-shell"},
    {"#!/bin/sh\r\n", "/bin/sh\\x0d"},
    {"echo hello\n", "#!/bin/sh"},
    {"", "#!/bin/sh"},
  };
  for (const auto& [text, reason] : cases) {
    const auto program = at->script("work", "");
    write_file(program, text);
    const auto ended = at->run({"serve", "--until-empty", "--exec", program});
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 1);
    CAF_CHECK(ended.says(reason));
  }
}
