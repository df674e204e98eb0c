#define CAF_SUITE inboxctl_top
#include "inbox/test/unit.hpp"

#include <csignal>
#include <sstream>

#include <poll.h>
#include <pty.h>
#include <sys/wait.h>
#include <unistd.h>

#include "samples.hpp"
#include "user.hpp"

using namespace inbox::test;

namespace {

/// inboxctl in a terminal of its own.
class terminal {
public:
  terminal(const place& at, std::vector<std::string> words) {
    words.insert(words.begin(), INBOXCTL);
    std::vector<char*> argv;
    for (auto& word : words)
      argv.push_back(word.data());
    argv.push_back(nullptr);
    const auto folder = at.folder().string();
    pid_ = forkpty(&file_, nullptr, nullptr, nullptr);
    if (pid_ != 0)
      return;
    if (chdir(folder.c_str()) == 0)
      execv(argv[0], argv.data());
    _exit(127);
  }
  ~terminal() {
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
    close(file_);
  }
  terminal(const terminal&) = delete;
  terminal& operator=(const terminal&) = delete;

  /// Reads until that was shown so many times; to the end without a text.
  bool shows(const std::string& text, std::size_t times) {
    while (text.empty() || count_of(shown_, text) < times) {
      char part[4096];
      pollfd ready{file_, POLLIN, 0};
      const auto size = poll(&ready, 1, 60'000) == 1
                          ? read(file_, part, sizeof part)
                          : -1;
      if (size <= 0)
        return false;
      shown_.append(part, static_cast<std::size_t>(size));
    }
    return true;
  }

  /// Presses Ctrl-C.
  /// @returns what is shown until the end.
  const std::string& interrupt() {
    CAF_REQUIRE_EQUAL(write(file_, "\x03", 1), 1);
    shows("", 0);
    return shown_;
  }

private:
  int file_ = -1;
  int pid_ = -1;
  std::string shown_;
};

/// Whether any look told of a figure over zero.
bool tells(const std::string& out, const char* figure) {
  std::istringstream lines{out};
  for (std::string line; std::getline(lines, line) && !lines.eof();) {
    const auto told = nlohmann::json::parse(line)["queues"][0][figure];
    if (told.is_number() && told.get<double>() > 0)
      return true;
  }
  return false;
}

} // namespace

CAF_TEST(a terminal is as it was after Ctrl-C) {
  const auto at = sqlite_place(lease_queue());
  terminal on{*at, {"top", "--interval", "10ms"}};
  CAF_REQUIRE(on.shows("growth/s", 3));
  const auto shown = on.interrupt();
  CAF_CHECK_EQUAL(count_of(shown, "\x1b[?1049h"), 1u);
  CAF_CHECK(shown.ends_with("\x1b[?25h\x1b[?1049l"));
}

CAF_TEST(a terminal shows a misspelled queue below each table) {
  const auto at = sqlite_place("[standard_table]\n");
  CAF_REQUIRE_EQUAL(at->run({"migrate"}).code, 0);
  terminal on{*at, {"top", "mial", "--interval", "10ms"}};
  CAF_REQUIRE(on.shows("growth/s", 4));
  CAF_CHECK_GREATER(count_of(on.interrupt(), "check its spelling"), 2U);
}

CAF_TEST(a file gets one table after the other and no codes) {
  const auto at = sqlite_place(lease_queue());
  const auto shown = at->start({"top", "emails", "--interval", "10ms"});
  CAF_CHECK(eventually([&] { return count_of(shown->out(), "growth/s") > 2; }));
  shown->send(SIGINT);
  const auto ended = shown->wait();
  CAF_CHECK_EQUAL(ended.code, 0);
  CAF_CHECK_EQUAL(count_of(ended.out, "\x1b"), 0u);
}

CAF_TEST(rows done in a second are those that were finished since) {
  for_each_place(lease_queue(), [](const place& at) {
    const auto shown = at.start({"top", "--json", "--interval", "10ms"});
    CAF_CHECK(eventually([&] { return !shown->out().empty(); }));
    at.run({"enqueue", "emails", "--payload", "x", "--count", "50"});
    CAF_CHECK(
      eventually([&] { return tells(shown->out(), "growth_per_second"); }));
    at.sql("UPDATE @jobs SET done_at = CURRENT_TIMESTAMP");
    CAF_CHECK(
      eventually([&] { return tells(shown->out(), "done_per_second"); }));
  });
}
