#include "inbox/sqlite/file_locks.hpp"

#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace inbox::sqlite {

namespace {

/// The lock belongs to the open file, and not to the process as a plain one
/// does: so two services of one process see each other's.
bool change_lock(int file, std::int64_t number, short to) noexcept {
  struct flock octet {};
  octet.l_type = to;
  octet.l_whence = SEEK_SET;
  octet.l_start = number;
  octet.l_len = 1;
  return ::fcntl(file, F_OFD_SETLK, &octet) == 0;
}

/// Whoever may write the database may lock, also where that is another user.
void share_as(const std::string& path, int file) noexcept {
  struct stat database {};
  if (::stat(path.c_str(), &database) == 0)
    (void)::fchmod(file, database.st_mode & 0666); // refused unless it is ours
}

auto no_lock(std::string_view what) {
  return refuse(errc::busy, std::string{what} + ": " + std::strerror(errno));
}

/// As SQLite knows it; empty for a database in memory.
expected<std::string> path_of(inbox::connection& on) {
  return on.open()
    .and_then([&](const server_facts&) {
      return on.execute(
        "SELECT file FROM pragma_database_list WHERE name = 'main'", {});
    })
    .transform([](const execution& e) {
      return std::string{e.rows->at(0, 0).as_text().value_or("")};
    });
}

} // namespace

file_locks::~file_locks() {
  if (file_ >= 0)
    ::close(file_);
}

expected<void> file_locks::open() {
  const auto path = path_of(*on_);
  on_.reset();
  if (!path)
    return std::unexpected(path.error());
  if (path->empty())
    return refuse(errc::unsupported_form,
                  "an in-memory database has no folder for lock files");
  const auto beside = *path + ".inbox-limits";
  file_ = ::open(beside.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  if (file_ < 0)
    return no_lock("the file \"" + beside + "\" cannot be opened");
  share_as(*path, file_);
  return {};
}

expected<std::optional<std::int64_t>>
file_locks::lock_one(std::span<const std::int64_t> of) {
  for (const auto number : of) {
    if (change_lock(file_, number, F_WRLCK))
      return number;
    if (errno != EAGAIN && errno != EACCES)
      return no_lock("the lock file cannot be locked");
  }
  return std::nullopt;
}

expected<void> file_locks::unlock(std::int64_t number) {
  if (!change_lock(file_, number, F_UNLCK))
    return no_lock("the lock file cannot be unlocked");
  return {};
}

} // namespace inbox::sqlite
