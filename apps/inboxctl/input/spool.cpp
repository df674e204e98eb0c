#include "input/spool.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <format>

#include <unistd.h>

namespace inboxctl {

using inbox::expected;

namespace {

constexpr std::size_t spool_buffer_size = 4U << 20U;

struct spool_header {
  std::uint64_t size = 0;
  std::uint64_t line = 0;
};

std::string temporary_directory() {
  const auto* directory = std::getenv("TMPDIR");
  return directory != nullptr && *directory != '\0' ? directory : "/tmp";
}

std::FILE* open_unnamed_file() {
  auto path = temporary_directory() + "/inboxctl-XXXXXX";
  const int descriptor = mkstemp(path.data());
  if (descriptor < 0)
    return nullptr;
  unlink(path.c_str());
  auto* file = fdopen(descriptor, "w+b");
  if (file == nullptr)
    close(descriptor);
  return file;
}

auto spool_error() {
  const std::string reason = std::strerror(errno);
  return inbox::refuse(inbox::errc::full,
                       std::format("the temporary file in {} failed ({}); set "
                                   "TMPDIR to a directory with more space",
                                   temporary_directory(), reason));
}

} // namespace

expected<void> spool::add(std::string_view entry, std::uint64_t line) {
  if (buffer_.size() >= spool_buffer_size && !is_memory_only_)
    if (auto spilled = spill(); !spilled)
      return spilled;
  const spool_header header{.size = entry.size(), .line = line};
  buffer_.append(reinterpret_cast<const char*>(&header), sizeof header);
  buffer_.append(entry);
  ++size_;
  return {};
}

expected<void> spool::spill() {
  if (!file_)
    file_.reset(open_unnamed_file());
  is_memory_only_ = !file_;
  if (is_memory_only_)
    return {};
  if (std::fwrite(buffer_.data(), buffer_.size(), 1, file_.get()) != 1
      || std::fflush(file_.get()) != 0)
    return spool_error();
  buffer_.clear();
  entries_in_file_ = size_;
  return {};
}

expected<std::uint64_t> spool::read_next(std::string& entry) {
  if (next_entry_ == 0) {
    buffer_offset_ = 0;
    if (file_ && std::fseek(file_.get(), 0, SEEK_SET) != 0)
      return spool_error();
  }
  spool_header header;
  if (!read_bytes(&header, sizeof header))
    return spool_error();
  entry.resize(header.size);
  if (!read_bytes(entry.data(), entry.size()))
    return spool_error();
  next_entry_ = (next_entry_ + 1) % size_;
  return header.line;
}

bool spool::read_bytes(void* destination, std::size_t count) {
  if (next_entry_ < entries_in_file_)
    return std::fread(destination, 1, count, file_.get()) == count;
  std::memcpy(destination, buffer_.data() + buffer_offset_, count);
  buffer_offset_ += count;
  return true;
}

} // namespace inboxctl
