#include "inbox/sqlite/key_book.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <map>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace inbox::sqlite {

namespace {

/// The number of the process that holds a lock file, which it has written
/// there.
std::string pid_in(int file) {
  std::array<char, 24> text{};
  const auto size = ::pread(file, text.data(), text.size() - 1, 0);
  std::string pid{text.data(), size > 0 ? static_cast<std::size_t>(size) : 0};
  return pid.substr(0, pid.find('\n'));
}

std::unexpected<failure> no_lock_file(const std::string& path, int error) {
  return refuse(errc::connect, "the lock file \"" + path
                                 + "\", which keeps other processes from "
                                   "serving the same keys, cannot be locked: "
                                 + std::strerror(error));
}

/// A locked file. It stays locked for as long as this lives, or as the process
/// does.
class lock_file {
public:
  static expected<lock_file> take(const std::string& path) {
    lock_file taken{::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644)};
    const int file = taken.file_;
    if (file < 0)
      return no_lock_file(path, errno);
    if (::flock(file, LOCK_EX | LOCK_NB) != 0) {
      if (errno != EWOULDBLOCK)
        return no_lock_file(path, errno);
      return refuse(
        errc::busy,
        "the process " + pid_in(file)
          + " already serves a lock_key of this database file, and SQLite has "
            "no locks that both would see; stop it, or use the lease form");
    }
    const auto pid = std::to_string(::getpid()) + "\n";
    if (::ftruncate(file, 0) != 0
        || ::pwrite(file, pid.data(), pid.size(), 0)
             != static_cast<ssize_t>(pid.size()))
      return no_lock_file(path, errno);
    return taken;
  }

  lock_file(lock_file&& other) noexcept
    : file_{std::exchange(other.file_, -1)} {}
  lock_file& operator=(lock_file&& other) noexcept {
    std::swap(file_, other.file_);
    return *this;
  }
  ~lock_file() {
    if (file_ >= 0)
      ::close(file_);
  }

private:
  explicit lock_file(int file) noexcept : file_{file} {}
  int file_;
};

/// The books of this process. The lock is kept beside the book and not in it,
/// so that a new book can take it over from one that is just ending.
struct shelf {
  struct place {
    std::shared_ptr<lock_file> lock;
    std::weak_ptr<key_book> book;
  };
  std::mutex mutex;
  std::map<file_id, place> places;
  /// By lock file: a database shares the lock of one that it has replaced.
  std::map<file_id, std::weak_ptr<lock_file>> locks;

  expected<std::shared_ptr<lock_file>> lock(const std::string& path) {
    if (const auto file = find_file(path.c_str()))
      if (auto held = locks[*file].lock())
        return held;
    return lock_file::take(path).transform([&](lock_file taken) {
      auto held = std::make_shared<lock_file>(std::move(taken));
      if (const auto file = find_file(path.c_str()))
        locks[*file] = held;
      return held;
    });
  }
};

/// Never destroyed, since a book may end after everything that is static.
shelf& books() {
  static auto* const all = new shelf;
  return *all;
}

} // namespace

expected<std::shared_ptr<key_book>> key_book::of(const char* path,
                                                 sharing how) {
  const auto file = find_file(path);
  if (!file)
    return refuse(
      errc::unsupported_form,
      "a lock_key, or a handler that writes in its job's transaction, needs a "
      "database file, not an in-memory database");
  auto& [mutex, places, locks] = books();
  const std::lock_guard guard{mutex};
  auto& place = places[*file];
  auto book = place.book.lock();
  if (how == sharing::none && !place.lock) {
    auto lock = books().lock(std::string{path} + ".inbox-lock");
    if (!lock) {
      if (!book)
        places.erase(*file);
      return std::unexpected(lock.error());
    }
    place.lock = std::move(*lock);
  }
  if (!book)
    place.book = book = std::make_shared<key_book>(*file);
  return book;
}

key_book::~key_book() {
  auto& [mutex, places, locks] = books();
  const std::lock_guard guard{mutex};
  const auto at = places.find(file_);
  if (at != places.end() && at->second.book.expired())
    places.erase(at);
  std::erase_if(locks, [](const auto& lock) { return lock.second.expired(); });
}

bool key_book::lock(holder by, const std::string& key) {
  const std::lock_guard guard{mutex_};
  return held_.try_emplace(key, by).second;
}

void key_book::unlock(holder by, const std::string& key) {
  const std::lock_guard guard{mutex_};
  if (const auto at = held_.find(key); at != held_.end() && at->second == by)
    held_.erase(at);
}

void key_book::unlock_all(holder by) {
  const std::lock_guard guard{mutex_};
  std::erase_if(held_, [by](const auto& entry) { return entry.second == by; });
}

} // namespace inbox::sqlite
