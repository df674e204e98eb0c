// SIGKILL of `inboxctl serve` at seeded moments: no row is lost, and each is
// settled exactly once.
#define CAF_SUITE kill
#include "inbox/test/conformance.hpp"

#include <csignal>
#include <filesystem>
#include <fstream>

#include <sys/wait.h>
#include <unistd.h>

#include "inbox/test/random.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr int kills_in_work = 20;

using words = std::vector<std::string>;

/// Serves the stand's table by a handler of C++; `cap` deliveries at most. A
/// payload "boom" ends the process.
/// @param notes a table that it writes each row's id into, in the transaction
///        that ends the row.
words serve_by_function(const stand& s, int cap = 0,
                        const std::string& notes = "") {
  return {INBOX_KILL_VICTIM,   std::string{to_string(s.where())},
          s.address(),         s.schema(),
          std::to_string(cap), notes};
}

/// The same by `inboxctl serve` and a program, from a file that goes with
/// this.
class served_by_program {
public:
  /// @param order of its rows: a setting that is on; none for an empty one.
  served_by_program(const stand& s, const std::string& order)
    : file_{
      std::filesystem::temp_directory_path()
      / ("inbox_kill_" + std::to_string(::getpid()) + "_" + order + ".toml")} {
    std::ofstream{file_}
      << "[database]\nurl = \"" << s.address()
      << "\"\n[queue.emails]\ntable = \"" << s.name()
      << "\"\nworkers = 4\nprefetch = 20\npoll_interval = \"50ms\"\n"
      << (order == "workers_by_key" ? "workers_by_key = true\n" : "")
      << (s.is_lease() ? "lease = \"1s\"\n" : "")
      << (s.is_advisory() ? "lock_key = \"" + s.key_of("{id}") + "\"\n" : "")
      << "exec = [\"sleep\", \"0.01\"]\n[queue.emails.columns]\n"
         "id = \"id\"\ngroup = \"name\"\nretry_after = \"retry_after\"\n"
         "attempt = \"attempt\"\nprocessed_at = \"processed_at\"\n"
         "payload = \"payload\"\npartition_key = \"customer\"\n"
      << (order == "fifo" ? "fifo = true\n" : "")
      << (s.is_lease() ? "locked_until = \"locked_until\"\n" : "");
  }
  ~served_by_program() { std::filesystem::remove(file_); }
  served_by_program(const served_by_program&) = delete;
  served_by_program& operator=(const served_by_program&) = delete;

  words command() const {
    return {INBOX_KILL_INBOXCTL, "--config", file_.string(), "--log-level",
            "warning",           "serve",    "emails"};
  }

private:
  std::filesystem::path file_;
};

/// A process that serves until it is ended.
class victim {
public:
  explicit victim(const words& command) {
    std::vector<char*> arguments;
    for (const auto& w : command)
      arguments.push_back(const_cast<char*>(w.c_str()));
    arguments.push_back(nullptr);
    pid_ = ::fork();
    if (pid_ == 0) {
      ::execv(arguments[0], arguments.data());
      ::_exit(127);
    }
  }
  ~victim() {
    if (pid_ > 0)
      kill();
  }
  victim(const victim&) = delete;
  victim& operator=(const victim&) = delete;
  void halt() const { ::kill(pid_, SIGSTOP); }
  void kill() {
    ::kill(pid_, SIGKILL);
    ::waitpid(std::exchange(pid_, 0), nullptr, 0);
  }
  /// Whether it ended; with the signal or code it ended by.
  bool has_ended() {
    if (pid_ > 0 && ::waitpid(pid_, &status_, WNOHANG) == pid_)
      pid_ = 0;
    return pid_ == 0;
  }
  bool was_aborted() const {
    return WIFSIGNALED(status_) && WTERMSIG(status_) == SIGABRT;
  }
  /// @returns its exit code.
  int end() {
    ::kill(pid_, SIGTERM);
    ::waitpid(std::exchange(pid_, 0), &status_, 0);
    return WIFEXITED(status_) ? WEXITSTATUS(status_) : -1;
  }

private:
  pid_t pid_ = 0;
  int status_ = 0;
};

std::int64_t unprocessed(stand& s) {
  return s.db().count(
    "SELECT count(*) FROM jobs WHERE processed_at IS NULL AND name = 'emails'");
}

/// Rows that somebody holds at this moment.
std::int64_t in_work(stand& s) {
  if (s.is_lease())
    return s.db().count("SELECT count(*) FROM jobs WHERE locked_until > "
                        + s.db().instant(host_now()));
  // A row that was killed is the next to be taken, and so has gone since.
  if (s.is_advisory())
    return s.db().count(
      "SELECT count(*) FROM jobs WHERE processed_at IS NULL AND attempt > 1");
  return s.db().count(
    "SELECT (SELECT count(*) FROM jobs WHERE processed_at IS NULL) - (SELECT "
    "count(*) FROM (SELECT id FROM jobs WHERE processed_at IS NULL FOR UPDATE "
    "SKIP LOCKED) free)");
}

/// Kills one process at a moment of the given delay after its first row.
/// @param rows that are added before.
/// @returns the rows in work at that moment.
std::int64_t kill_once(stand& s, const words& serve, int rows, duration after) {
  s.add_many(rows, ", customer", ", CAST(i % 7 AS CHAR(1))");
  const auto before = s.settlements();
  victim v{serve};
  INBOX_UNTIL(s, s.settlements() > before);
  const auto moment = host_now() + after;
  INBOX_UNTIL(s, host_now() >= moment);
  // What a lease or an advisory lock held is seen in its row, what a row lock
  // held is not: there the process stops first, so that what it has asked for
  // ends and nothing new begins.
  const bool is_seen_later = s.is_lease() || s.is_advisory();
  if (!is_seen_later)
    v.halt();
  const auto held = is_seen_later ? 0 : in_work(s);
  v.kill();
  return is_seen_later ? in_work(s) : held;
}

void check_settled_once(stand& s, std::int64_t rows) {
  CAF_CHECK_EQUAL(s.count(), rows);
  CAF_CHECK_EQUAL(s.settlements(), rows);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(DISTINCT id) FROM settlements"),
                  rows);
}

constexpr shape shape_of_killed{.processed_at = true, .partition_key = true};

/// Kills one process after another until twenty of them had rows in work, and
/// lets one more end what is left. How many miss depends on how busy the
/// machine is.
/// @param rows that each process finds.
void kill_often(stand& s, const words& serve, int rows) {
  test::random seeded;
  int hits = 0;
  std::size_t kills = 0;
  for (; hits < kills_in_work && kills < 10 * kills_in_work; ++kills)
    hits += kill_once(s, serve, rows, 1ms * seeded.below(100)) > 0;
  CAF_MESSAGE(hits << " of " << kills << " kills hit rows in work");
  CAF_CHECK_EQUAL(hits, kills_in_work);
  victim last{serve};
  INBOX_UNTIL(s, unprocessed(s) == 0);
  CAF_CHECK_EQUAL(last.end(), 0);
  check_settled_once(s, static_cast<std::int64_t>(kills) * rows);
}

} // namespace

CONFORMANCE("kill", "loses no row and settles none twice") {
  stand s{where, shape_of_killed};
  kill_often(s, served_by_program{s, ""}.command(), 60);
}

CONFORMANCE("kill", "loses no row that waits for its partition key") {
  stand s{where, shape_of_killed};
  kill_often(s, served_by_program{s, "workers_by_key"}.command(), 30);
}

CONFORMANCE("kill", "keeps a FIFO group in its order") {
  stand s{where, shape_of_killed};
  kill_often(s, served_by_program{s, "fifo"}.command(), 10);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM jobs a JOIN jobs b ON "
                               "a.id < b.id WHERE a.processed_at > "
                               "b.processed_at"),
                  0);
}

CONFORMANCE("kill", "leaves what handlers write with their rows there once") {
  stand s{where, shape_of_killed};
  s.db().run("CREATE TABLE notes (row_id bigint)");
  kill_often(s, serve_by_function(s, 0, s.name("notes")), 40);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM notes"), s.count());
  CAF_CHECK_EQUAL(s.db().count("SELECT count(DISTINCT row_id) FROM notes"),
                  s.count());
}

CONFORMANCE("B27", "a row that kills its process is dead-lettered") {
  stand s{where, {.processed_at = true}};
  s.add_many(10);
  const auto boom = s.add({.payload = "boom"});
  s.add_many(10);
  int crashes = 0;
  std::optional<victim> v{std::in_place, serve_by_function(s, 3)};
  while (unprocessed(s) > 0 && crashes < 6) {
    INBOX_UNTIL(s, v->has_ended() || unprocessed(s) == 0);
    if (!v->has_ended())
      break;
    CAF_CHECK(v->was_aborted());
    ++crashes;
    v.emplace(serve_by_function(s, 3));
  }
  // Three deliveries end the process; the fourth claim moves the row unrun.
  CAF_CHECK_EQUAL(crashes, 3);
  CAF_CHECK(s.find(boom)->group == "dead");
  CAF_CHECK_EQUAL(s.settlements(), 20);
  CAF_CHECK_EQUAL(v->end(), 0);
}

CONFORMANCE("B26", "a row outlives the process that held it") {
  stand s{where, {.processed_at = true}};
  const auto id = s.add({.payload = "boom"});
  {
    victim v{serve_by_function(s)};
    INBOX_UNTIL(s, v.has_ended());
    CAF_CHECK(s.find(id)->locked_until.has_value());
  }
  s.db().run("UPDATE jobs SET payload = 'harmless'");
  victim next{serve_by_function(s)};
  INBOX_UNTIL(s, s.find(id)->processed_at.has_value());
  CAF_CHECK(s.find(id)->attempt == 3); // the crash counted
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}
