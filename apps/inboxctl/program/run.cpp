#include "program/run.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <optional>

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include "inbox/values/utf8.hpp"

#include "secrets.hpp"

namespace inboxctl {

namespace {

using steady = std::chrono::steady_clock;

/// What is kept of a program's file descriptor 3: one byte more shows an
/// excess.
constexpr std::size_t longest_answer = max_answer_size + 1;

/// Octets of the last line on its standard error that are kept.
constexpr std::size_t longest_complaint = 1000;

/// Wakes a poll when a stop is requested.
class stop_bell {
public:
  explicit stop_bell(std::stop_token stop)
    : ring_{std::move(stop), [this] { eventfd_write(fd(), 1); }} {}
  int fd() const noexcept { return event_.number(); }

private:
  descriptor event_{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  std::stop_callback<std::function<void()>> ring_;
};

/// One program under watch.
class watch {
public:
  watch(running_program started, const run_settings& how, std::stop_token stop)
    : program_{std::move(started)},
      how_{how},
      bell_{std::move(stop)},
      output_{how.output_line},
      errors_{[this](std::string_view line) { note_error(line); }} {
    if (how.timeout > inbox::duration::zero())
      next_ = steady::now() + how.timeout;
  }

  run_result to_end() {
    while (!step()) {
    }
    read_all();
    output_.finish();
    errors_.finish();
    return {reap(), why_, std::move(kept_), std::move(not_started_)};
  }

private:
  /// Waits for the next thing to happen. @returns true when it has ended.
  bool step() {
    std::array<pollfd, 6> watched{{
      {program_.ended.number(), POLLIN, 0},
      {program_.output.number(), POLLIN, 0},
      {program_.errors.number(), POLLIN, 0},
      {program_.answer.number(), POLLIN, 0},
      {why_ == ending::by_itself ? bell_.fd() : -1, POLLIN, 0},
      {how_.begun ? program_.begun.number() : -1, POLLIN, 0},
    }};
    if (poll(watched.data(), watched.size(), patience()) < 0)
      return false; // EINTR: look again
    read_all();
    if (watched[0].revents != 0)
      return true;
    if (watched[4].revents != 0 && why_ == ending::by_itself)
      end_it(ending::stopped);
    else if (next_ && steady::now() >= *next_)
      time_is_up();
    return false;
  }

  /// Milliseconds until the next deadline, rounded up; -1 for none.
  int patience() const {
    if (!next_)
      return -1;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(
      *next_ - steady::now());
    return static_cast<int>(std::clamp<std::int64_t>(left.count(), 0, 60'000));
  }

  void time_is_up() {
    if (why_ == ending::by_itself)
      return end_it(ending::timed_out);
    kill(-program_.process, SIGKILL);
    next_.reset();
  }

  void end_it(ending why) {
    why_ = why;
    kill(-program_.process, SIGTERM);
    next_ = steady::now() + how_.grace;
  }

  void read_all() {
    if (program_.begun.is_open())
      look_whether_it_began();
    read(program_.output, [this](std::string_view octets) {
      if (how_.keep_output)
        keep(octets);
      else
        output_.add(octets);
    });
    read(program_.errors, [this](auto octets) { errors_.add(octets); });
    read(program_.answer, [this](std::string_view octets) {
      said_.append(octets.substr(0, longest_answer - said_.size()));
    });
  }

  void keep(std::string_view bytes) {
    if (kept_.size() + bytes.size() <= how_.max_output_size)
      kept_.append(bytes);
    else if (why_ == ending::by_itself)
      end_it(ending::flooded);
  }

  void note_error(std::string_view line) {
    if (line.find_first_not_of(" \t\r") != std::string_view::npos)
      complaint_ = line;
    how_.error_line(line);
  }

  void look_whether_it_began() {
    read(program_.begun, [this](auto octets) { not_started_ += octets; });
    if (!program_.begun.is_open() && not_started_.empty() && how_.begun)
      how_.begun();
  }

  /// Reads what is there; closes the pipe at its end, so that poll passes
  /// over it.
  template <class F>
  void read(descriptor& from, F with) {
    std::array<char, 16 * 1024> buffer;
    ssize_t got = 0;
    // A bounded number of rounds, so that a flood on one pipe does not keep
    // the deadline from being looked at.
    for (int round = 0; round < 16 && from.is_open(); ++round) {
      got = ::read(from.number(), buffer.data(), buffer.size());
      if (got == 0)
        from.close();
      if (got <= 0)
        return;
      with(std::string_view{buffer.data(), static_cast<std::size_t>(got)});
    }
  }

  /// Collects the exit status. What is left of a group we ended goes first,
  /// while its leader's number cannot belong to anybody else.
  program_end reap() {
    if (why_ != ending::by_itself)
      kill(-program_.process, SIGKILL);
    const int status = program_.guarded_by->collect(program_.process);
    program_end end{
      std::nullopt, 0, std::move(said_),
      inbox::to_printable(without_passwords(complaint_), longest_complaint)};
    if (WIFEXITED(status))
      end.exit_code = WEXITSTATUS(status);
    else
      end.signal = WTERMSIG(status);
    return end;
  }

  running_program program_;
  const run_settings& how_;
  stop_bell bell_;
  line_cutter output_;
  line_cutter errors_;
  std::string said_;
  std::string complaint_;
  std::string kept_;
  std::string not_started_;
  ending why_ = ending::by_itself;
  /// When the program, or what is left of its grace, ends.
  std::optional<steady::time_point> next_;
};

} // namespace

run_result run_to_end(running_program started, const run_settings& how,
                      std::stop_token stop) {
  return watch{std::move(started), how, std::move(stop)}.to_end();
}

} // namespace inboxctl
