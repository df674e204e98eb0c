#include "program/worker_process.hpp"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>

#include <fcntl.h>
#include <sys/wait.h>

#include "inbox/values/utf8.hpp"

#include "secrets.hpp"

namespace inboxctl {

namespace {

constexpr std::size_t max_error_line_size = 1000;

/// Appends what a pipe holds, up to a limit so that a flood delays no deadline.
/// Closes the pipe at its end.
void read_pipe(descriptor& pipe, std::string& into) {
  std::array<char, std::size_t{64} * 1024> buffer;
  for (int round = 0; round < 16 && pipe.is_open(); ++round) {
    const auto got = ::read(pipe.number(), buffer.data(), buffer.size());
    if (got == 0)
      pipe.close();
    if (got <= 0)
      return;
    into.append(buffer.data(), static_cast<std::size_t>(got));
    if (static_cast<std::size_t>(got) < buffer.size())
      return;
  }
}

pollfd poll_entry(int file, short events) {
  return {.fd = file, .events = events, .revents = 0};
}

} // namespace

int poll_timeout(inbox::instant deadline) {
  const auto now = std::chrono::steady_clock::now();
  const auto until = std::clamp(deadline, now, now + std::chrono::minutes{1});
  return static_cast<int>(
    std::chrono::ceil<std::chrono::milliseconds>(until - now).count());
}

inbox::expected<std::unique_ptr<worker_process>>
worker_process::start(const program& what, const std::string& queue,
                      spawner& spawns, line_sink log_line) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    return inbox::refuse(
      inbox::errc::not_started,
      "cannot start " + what.file + ": pipe: " + std::strerror(errno));
  descriptor ours{ends[1]};
  fcntl(ours.number(), F_SETFL, O_NONBLOCK);
  const program_input input{.octets = descriptor{ends[0]},
                            .environment = {"INBOX_QUEUE=" + queue},
                            .headers = {}};
  auto started = spawns.start(what, input);
  if (!started)
    return std::unexpected{std::move(started.error())};
  return std::make_unique<worker_process>(std::move(*started), std::move(ours),
                                          std::move(log_line));
}

worker_process::worker_process(running_program started, descriptor input,
                               line_sink log_line)
  : program_{std::move(started)},
    input_{std::move(input)},
    errors_{[this, log_line = std::move(log_line)](std::string_view line) {
      if (line.find_first_not_of(" \t\r") != std::string_view::npos)
        last_error_ = line;
      log_line(line);
    }} {
  program_.answer.close();
}

std::array<pollfd, 4> worker_process::poll_entries() const {
  return {poll_entry(program_.ended.number(), POLLIN),
          poll_entry(program_.output.number(), POLLIN),
          poll_entry(program_.errors.number(), POLLIN),
          poll_entry(unwritten_.empty() ? -1 : input_.number(), POLLOUT)};
}

void worker_process::write(std::string_view text) {
  if (!input_.is_open())
    return;
  unwritten_ += text;
  if (unwritten_.empty())
    return;
  const auto rest = std::string_view{unwritten_}.substr(written_);
  const auto count = ::write(input_.number(), rest.data(), rest.size());
  if (count >= 0)
    written_ += static_cast<std::size_t>(count);
  else if (errno != EAGAIN && errno != EINTR)
    input_.close();
  // Erasing after every write would take quadratic time for a large payload.
  if (written_ >= unwritten_.size() - written_)
    unwritten_.erase(0, std::exchange(written_, 0));
}

std::string worker_process::read() {
  std::string text;
  read_pipe(program_.errors, text);
  errors_.add(text);
  text.clear();
  read_pipe(program_.output, text);
  const auto last = text.rfind('\n');
  if (last == std::string::npos) {
    partial_ += text;
    return {};
  }
  partial_.append(text, 0, last + 1);
  return std::exchange(partial_, text.substr(last + 1));
}

bool worker_process::wait_for_exit(inbox::duration limit) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  while (std::chrono::steady_clock::now() < deadline) {
    auto entries = poll_entries();
    poll(entries.data(), entries.size(), poll_timeout(deadline));
    if (entries[0].revents != 0)
      return true;
    read();
    partial_.clear();
  }
  return false;
}

void worker_process::ask_to_exit(inbox::duration grace) {
  input_.close();
  if (wait_for_exit(grace))
    return;
  kill(-program_.process, SIGTERM);
  wait_for_exit(grace);
}

program_end worker_process::finish() {
  kill(-program_.process, SIGKILL);
  const int status = program_.guarded_by->collect(program_.process);
  read();
  errors_.finish();
  read_pipe(program_.begun, start_error_);
  program_end end;
  end.complaint = inbox::to_printable(without_passwords(last_error_),
                                      max_error_line_size);
  if (WIFEXITED(status))
    end.exit_code = WEXITSTATUS(status);
  else
    end.signal = WTERMSIG(status);
  return end;
}

} // namespace inboxctl
