// The keys of the advisory form: held by the process, not by the database.
#define CAF_SUITE sqlite_keys
#include "inbox/test/unit.hpp"

#include <atomic>
#include <csignal>
#include <fstream>
#include <thread>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <unistd.h>

#include "file_fixture.hpp"
#include "inbox/sqlite/key_book.hpp"

using namespace inbox;
using namespace inbox::test;
using sqlite::key_book;

namespace {

struct keys : file_fixture {
  std::string lock_file() const { return path + ".inbox-lock"; }

  /// A key for each row, which no lease holds.
  static shared_statements keyed() {
    auto spec = jobs();
    std::erase_if(spec.columns, [](const table_column& c) {
      return c.role == column_role::locked_until;
    });
    spec.lock_key = "jobs-{id}";
    return statements(std::move(spec), {.batch = 2});
  }

  /// Another process that serves keys of the file until it is killed.
  pid_t rival() const {
    int ready[2];
    if (::pipe(ready) != 0)
      CAF_FAIL("no pipe");
    const auto child = ::fork();
    if (child == 0) {
      const auto book = key_book::of(path.c_str());
      char told = book ? 'y' : 'n';
      if (::write(ready[1], &told, 1) == 1)
        ::pause();
      ::_exit(0);
    }
    char told = 0;
    if (::read(ready[0], &told, 1) != 1 || told != 'y')
      CAF_FAIL("the other process got no keys");
    ::close(ready[0]);
    ::close(ready[1]);
    return child;
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(keys_tests, keys)

CAF_TEST(a key is held once by whoever came first) {
  const auto book = unbox(key_book::of(path.c_str()));
  const int one = 0, two = 0;
  CAF_CHECK(book->lock(&one, "a"));
  CAF_CHECK(!book->lock(&two, "a"));
  CAF_CHECK(!book->lock(&one, "a"));
  CAF_CHECK(book->lock(&two, "b"));
  book->unlock(&two, "a"); // not its own
  CAF_CHECK(!book->lock(&two, "a"));
  book->unlock(&one, "a");
  CAF_CHECK(book->lock(&two, "a"));
  book->unlock_all(&two);
  CAF_CHECK(book->lock(&one, "a"));
  CAF_CHECK(book->lock(&one, "b"));
}

CAF_TEST(the connections of one file share its keys) {
  const auto book = unbox(key_book::of(path.c_str()));
  const auto other_name = path + "-alias";
  std::filesystem::create_hard_link(path, other_name);
  CAF_CHECK(unbox(key_book::of(other_name.c_str())) == book);
  CAF_CHECK(refusal(key_book::of("")).code() == errc::unsupported_form);
}

CAF_TEST(B53 a second process is refused by name until the first has ended) {
  const auto child = rival();
  const auto why = refusal(key_book::of(path.c_str()));
  CAF_CHECK(why.code() == errc::busy);
  CAF_CHECK(why.message().find("process " + std::to_string(child) + " ")
            != std::string::npos);
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  CAF_CHECK(key_book::of(path.c_str()).has_value());
  std::ifstream in{lock_file()};
  pid_t pid = 0;
  in >> pid;
  CAF_CHECK_EQUAL(pid, ::getpid());
}

CAF_TEST(a file that replaces another is locked with or without its lock file) {
  for (const bool keeps_lock_file : {true, false}) {
    auto before = unbox(key_book::of(path.c_str()));
    std::filesystem::rename(path, path + "-old");
    std::filesystem::copy_file(path + "-old", path);
    if (!keeps_lock_file)
      std::filesystem::remove(lock_file());
    const auto after = unbox(key_book::of(path.c_str()));
    CAF_CHECK(after != before);
    before.reset();
    const int other = ::open(lock_file().c_str(), O_RDWR | O_CREAT, 0644);
    CAF_CHECK_EQUAL(::flock(other, LOCK_EX | LOCK_NB), -1);
    ::close(other);
  }
}

CAF_TEST(a book takes over from one that is just ending) {
  std::atomic<int> refused{0};
  const auto turn = [&] {
    for (int i = 0; i < 5000; ++i)
      refused += key_book::of(path.c_str()).has_value() ? 0 : 1;
  };
  std::thread other{turn};
  turn();
  other.join();
  CAF_CHECK_EQUAL(refused.load(), 0);
  // Nobody serves the file any more.
  const auto child = rival();
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
}

CAF_TEST(a row that has no end gives its key back with its claim) {
  auto on = open();
  add(*on, 1);
  add(*on, 2);
  trip request;
  request.statements = keyed();
  request.claim = claim_order{1, 2};
  const auto first = on->run(request, now);
  CAF_REQUIRE(first.claim && *first.claim);
  CAF_REQUIRE_EQUAL((**first.claim).keys.size(), 2u);
  request.claim = claim_order{2, 2};
  CAF_CHECK_EQUAL((**on->run(request, now).claim).rows->size(), 0u);
  // One of the two was never a delivery, so that nobody ends it.
  request.claim.reset();
  request.settlements = {{event::ack, 1, value{1}, {}, {}}};
  CAF_CHECK(on->run(request, now).settlements.at(0).went == settled::how::done);
  request.settlements.clear();
  request.claim = claim_order{3, 2};
  CAF_CHECK_EQUAL((**on->run(request, now).claim).rows->size(), 1u);
}

CAF_TEST(a lock file that cannot be written is named) {
  std::filesystem::create_directory(lock_file());
  const auto why = refusal(key_book::of(path.c_str()));
  CAF_CHECK(why.code() == errc::connect);
  CAF_CHECK(why.message().find(lock_file()) != std::string::npos);
}

CAF_TEST_FIXTURE_SCOPE_END()
