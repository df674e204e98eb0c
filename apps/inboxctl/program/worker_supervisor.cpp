#include "program/worker_supervisor.hpp"

#include <algorithm>
#include <format>
#include <thread>

#include "inbox/table/policy.hpp"
#include "inbox/values/in_words.hpp"

#include "octets.hpp"

namespace inboxctl {

using inbox::instant;
using inbox::log_level;

namespace {

constexpr inbox::backoff restart_backoff{.first = std::chrono::milliseconds{50},
                                         .cap = std::chrono::seconds{5},
                                         .jitter = 0};

/// How long a program may take until it reports that it is ready.
constexpr inbox::duration start_timeout = std::chrono::minutes{1};

/// With this many jobs in flight, answers collect in the pipe for a moment, so
/// that one read and one message to the queue serve many of them.
constexpr std::size_t batching_threshold = 16;
constexpr std::chrono::microseconds batching_delay{200};

constexpr auto ready_advice = "its first line must be {\"ready\":true}";

process_loss loss_by_exit(const program_end& end) {
  return {.by = was_terminated(end) ? process_loss::cause::terminated
                                    : process_loss::cause::fault,
          .reason = "the program ended with " + to_string(end)
                    + (end.complaint.empty() ? "" : ": " + end.complaint)};
}

} // namespace

worker_supervisor::~worker_supervisor() {
  if (!process_)
    return;
  if (is_ready_ && jobs_.in_flight() == 0)
    process_->ask_to_exit(program_grace);
  process_->finish();
}

bool worker_supervisor::wait(const descriptor& wakeup) {
  if (std::exchange(has_answers_, false)
      && jobs_.in_flight() >= batching_threshold)
    std::this_thread::sleep_for(batching_delay);
  std::array<pollfd, 5> entries{};
  entries[0] = {.fd = wakeup.number(), .events = POLLIN, .revents = 0};
  if (process_)
    std::ranges::copy(process_->poll_entries(), entries.begin() + 1);
  poll(entries.data(), process_ ? entries.size() : 1,
       poll_timeout(std::min(deadline_, jobs_.next_deadline())));
  has_exited_ = entries[1].revents != 0;
  return entries[0].revents != 0;
}

void worker_supervisor::advance(bool is_stopping) {
  const auto now = std::chrono::steady_clock::now();
  if (process_)
    exchange_lines(now);
  else if (is_stopping)
    deadline_ = instant::max();
  else if (now >= deadline_)
    launch(now);
  if (is_stopping && !is_ready_)
    jobs_.release_waiting({inbox::errc::interrupted,
                           "the service stopped before the program started"});
  for (auto& [reply, answers] : jobs_.take_answers())
    (*reply)(std::move(answers));
}

void worker_supervisor::launch(instant now) {
  auto started = worker_process::start(
    settings_.executable, settings_.queue, *settings_.spawns,
    [this](std::string_view line) {
      settings_.log(
        {.level = log_level::info,
         .text = printable(line),
         .fields = {{"queue", settings_.queue}, {"stream", "stderr"}}});
    });
  if (!started)
    return on_failed_start(started.error().message());
  process_ = std::move(*started);
  deadline_ = now + start_timeout;
}

void worker_supervisor::exchange_lines(instant now) {
  if (const auto read = read_lines(); !read)
    return end_process(process_loss{.reason = read.error().message()});
  if (has_exited_)
    return end_process(std::nullopt);
  if (auto loss = check_deadlines(now))
    return end_process(std::move(loss));
  if (is_ready_)
    process_->write(jobs_.take_lines(now));
  if (process_->has_closed_pipe())
    deadline_ = std::min(deadline_, now + program_grace);
}

inbox::expected<void> worker_supervisor::read_lines() {
  const auto limit = settings_.executable.max_output_size;
  const auto too_long = [limit] {
    return inbox::refuse(inbox::errc::handler_failed,
                         "the program wrote a line longer than the limit of "
                           + size_text(limit)
                           + "; raise it with --max-output-size");
  };
  const auto text = process_->read();
  for (std::string_view rest{text}; !rest.empty();) {
    const auto line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(line.size() + 1);
    if (line.size() > limit)
      return too_long();
    if (line.find_first_not_of(" \t\r") == std::string_view::npos)
      continue;
    if (auto handled = on_line(line); !handled)
      return handled;
  }
  if (process_->partial_size() > limit)
    return too_long();
  return {};
}

inbox::expected<void> worker_supervisor::on_line(std::string_view line) {
  auto message = read_worker_line(line);
  if (!message)
    return std::unexpected{std::move(message.error())};
  if (std::holds_alternative<ready_message>(*message)) {
    if (!std::exchange(start_error_, {}).empty())
      log(log_level::info, "the program starts again");
    is_ready_ = true;
    deadline_ = instant::max();
    return {};
  }
  if (!is_ready_)
    return std::unexpected{invalid_line(line, ready_advice)};
  if (auto* report = std::get_if<progress_message>(&*message)) {
    const auto* job = jobs_.find(report->call);
    if (!report->progress && !std::exchange(has_bad_progress_, true))
      log(log_level::warning,
          "a progress report was ignored; it must be an object whose done and "
          "total are whole numbers, 0 or more");
    if (report->progress && job && job->of().on_progress)
      job->of().on_progress(*job, std::move(*report->progress));
    return {};
  }
  auto& [call, answer] = std::get<outcome_message>(*message);
  if (!jobs_.is_known(call))
    return std::unexpected{invalid_line(line, "no job has this call number")};
  jobs_.on_answer(call, std::move(answer), std::chrono::steady_clock::now());
  has_answers_ = true;
  restarts_ = 0;
  return {};
}

std::optional<process_loss> worker_supervisor::check_deadlines(instant now) {
  if (now < deadline_)
    return jobs_.check_deadlines(now);
  if (process_->has_closed_pipe())
    return process_loss{
      .reason = "the program closed its standard input or output"};
  return process_loss{.reason = std::format("the program was silent for {}; {}",
                                            inbox::in_words(start_timeout),
                                            ready_advice)};
}

void worker_supervisor::end_process(std::optional<process_loss> killed_for) {
  const auto process = std::move(process_);
  const auto end = process->finish();
  const auto loss = killed_for ? std::move(*killed_for) : loss_by_exit(end);
  if (!process->start_error().empty())
    return on_failed_start(std::format("cannot start {}: {}",
                                       settings_.executable.file,
                                       process->start_error()));
  if (!std::exchange(is_ready_, false))
    return on_failed_start("the program did not get ready: " + loss.reason);
  const auto delay = schedule_restart();
  settings_.log(
    {.level = log_level::warning,
     .text = loss.reason,
     .fields = {{"queue", settings_.queue},
                {"in_flight", std::to_string(jobs_.in_flight())},
                {"restart_in", std::format("{}ms", delay.count())}}});
  jobs_.on_loss(loss);
}

void worker_supervisor::on_failed_start(const std::string& reason) {
  if (std::exchange(start_error_, reason) != reason)
    log(log_level::error,
        reason + "; jobs keep their attempts and wait until it starts");
  jobs_.release_waiting({inbox::errc::not_started, reason});
  schedule_restart();
}

std::chrono::milliseconds worker_supervisor::schedule_restart() {
  const auto delay = restart_backoff.delay(++restarts_, 0);
  deadline_ = std::chrono::steady_clock::now() + delay;
  return std::chrono::duration_cast<std::chrono::milliseconds>(delay);
}

void worker_supervisor::log(log_level level, std::string text) const {
  settings_.log({.level = level,
                 .text = std::move(text),
                 .fields = {{"queue", settings_.queue}}});
}

} // namespace inboxctl
