#include <atomic>
#include <csignal>
#include <cstdio>
#include <format>
#include <iostream>
#include <sstream>
#include <thread>

#include <CLI/CLI.hpp>
#include <unistd.h>

#include "commands/actor_text.hpp"
#include "duration_option.hpp"
#include "octets.hpp"
#include "text_table.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::job_state;
using namespace std::chrono_literals;

namespace {

constexpr auto top_example
  = "done/s is the number of jobs finished per second, if the table keeps "
    "finished jobs; for durable actors it counts messages. growth/s is the "
    "change in unfinished jobs per second; "
    "below 0 the queue is shrinking. A large table is counted less often, so "
    "that counting takes a tenth of the time at most.\n"
    "Example:\n"
    "  inboxctl top emails --interval 5s";

struct top_line {
  std::vector<std::string> names;
  inbox::duration interval = 2s;
};

/// A terminal's other screen, on which a table is drawn over and over. The
/// first one comes back with what it showed. Nothing is sent to a file.
class screen {
public:
  screen() {
    is_open_ = true;
    control("\x1b[?1049h\x1b[?25l");
  }
  ~screen() {
    std::cout << std::flush;
    close();
  }
  screen(const screen&) = delete;
  screen& operator=(const screen&) = delete;

  void draw(const std::string& text) const {
    std::istringstream lines{text};
    control("\x1b[H");
    for (std::string line; std::getline(lines, line);) {
      std::cout << line;
      control("\x1b[K\n");
    }
    control("\x1b[J");
    std::cout << std::flush;
  }

  /// May be called by whatever handles a signal.
  static void close() noexcept {
    constexpr std::string_view text = "\x1b[?25h\x1b[?1049l";
    if (is_open_.exchange(false)
        && ::write(STDOUT_FILENO, text.data(), text.size()) < 0)
      return; // the terminal has gone
  }

private:
  /// Bypasses std::cout, which escapes control characters. Both write to the
  /// same buffer, so the order is kept.
  static void control(const char* sequence) { std::fputs(sequence, stdout); }

  static inline std::atomic<bool> is_open_ = false;
};

/// Ends at once, also while the database counts.
void end(int) {
  screen::close();
  _exit(static_cast<int>(exit_code::success));
}

/// What the queues held, and when.
struct look {
  std::chrono::steady_clock::time_point at;
  std::vector<counted> queues;
  std::vector<inbox::failure> failures; ///< of queues that are missing above
};

/// Rows a second, since the last look.
struct pace {
  std::optional<double> done; ///< nothing where the table deletes them
  std::optional<double> growth;
};

std::uint64_t unfinished(const counted& c) {
  return c.counts.count(job_state::ready) + c.counts.count(job_state::delayed)
         + c.counts.count(job_state::in_work);
}

using paces = std::vector<pace>;

pace pace_of(const counted& now, const counted& before, double seconds,
             bool keeps_finished) {
  const auto a_second = [seconds](std::uint64_t rows, std::uint64_t had) {
    return (static_cast<double>(rows) - static_cast<double>(had)) / seconds;
  };
  pace all{{}, a_second(unfinished(now), unfinished(before))};
  const auto done = now.counts.count(job_state::processed)
                    - now.counts.discarded;
  const auto had = before.counts.count(job_state::processed)
                   - before.counts.discarded;
  if (keeps_finished && done >= had) // else they were pruned
    all.done = a_second(done, had);
  return all;
}

bool keeps_finished(const workspace& work, const std::string& queue) {
  return std::ranges::any_of(work.queues, [&](const auto& q) {
    return q.queue.name == queue
           && (q.queue.description.has(inbox::column_role::processed_at)
               || q.queue.description.has(inbox::column_role::status));
  });
}

paces paces_of(const look& now, const look& before, const workspace& work) {
  paces all(now.queues.size());
  const std::chrono::duration<double> passed = now.at - before.at;
  for (std::size_t at = 0; at < now.queues.size(); ++at) {
    const auto& queue = now.queues[at];
    const auto had = std::ranges::find(before.queues, queue.queue,
                                       &counted::queue);
    if (had != before.queues.end())
      all[at] = pace_of(queue, *had, passed.count(),
                        keeps_finished(work, queue.queue));
  }
  return all;
}

std::string shown(const std::optional<double>& number) {
  return number ? std::format("{:.1f}", *number) : "-";
}

std::string table_of(const look& now, const paces& all) {
  auto lines = queue_lines(now.queues);
  const auto add = [](auto& line, std::string done, std::string growth) {
    line.insert(line.begin() + 1, {std::move(done), std::move(growth)});
  };
  add(lines[0], "done/s", "growth/s");
  for (std::size_t at = 0; at < all.size(); ++at)
    add(lines[at + 1],
        shown(now.queues[at].actors ? now.queues[at].actors->messages_per_second
                                    : all[at].done),
        shown(all[at].growth));
  auto text = aligned(lines) + actor_reports_text(now.queues);
  for (const auto& why : now.failures)
    text += printable(why.to_string()) + '\n';
  return text;
}

std::string document_of(const look& now, const paces& all) {
  auto queues = queues_json(now.queues);
  for (std::size_t at = 0; at < all.size(); ++at) {
    queues[at]["done_per_second"] = seconds_json(all[at].done);
    queues[at]["growth_per_second"] = seconds_json(all[at].growth);
  }
  return document({{"queues", std::move(queues)}});
}

/// The warnings of unknown queues as text, because the screen hides the log.
std::string queue_warnings(workspace work) {
  auto admin = admin_of(work);
  std::string text;
  work.log = [&text](const inbox::log_entry& entry) {
    text += inbox::to_line(entry) + '\n';
  };
  warn_of_unknown_queues(work, admin);
  return text;
}

using display = std::function<void(const look& now, const paces& all)>;

display choose(const workspace& work, bool as_json) {
  if (as_json)
    return [](const look& now, const paces& all) {
      std::cout << document_of(now, all) << std::flush;
    };
  if (isatty(STDOUT_FILENO) != 1)
    return [](const look& now, const paces& all) {
      std::cout << table_of(now, all) << std::endl;
    };
  return [work, on = std::shared_ptr<screen>{}](const look& now,
                                                const paces& all) mutable {
    if (!on)
      on = std::make_shared<screen>();
    on->draw(table_of(now, all) + queue_warnings(work));
  };
}

expected<exit_code> top(const top_line& line, const surroundings& with) {
  auto work = open_workspace(with, line.names, sections::queues,
                             unnamed_queues::stored);
  if (!work)
    return std::unexpected{work.error()};
  std::signal(SIGINT, end);
  std::signal(SIGTERM, end);
  const auto show_it = choose(*work, with.options.json);
  std::chrono::nanoseconds pause = line.interval;
  for (look before; std::cout;) {
    look now{std::chrono::steady_clock::now(), {}, {}};
    auto all = count_all(*work);
    if (!all)
      return std::unexpected{std::move(all.error())};
    if (all->queues.empty() && !all->failures.empty())
      return std::unexpected{std::move(all->failures.front())};
    work->undeclared_names.clear(); // one warning is enough
    now.queues = std::move(all->queues);
    now.failures = std::move(all->failures);
    show_it(now, paces_of(now, before, *work));
    const auto took = std::chrono::steady_clock::now() - now.at;
    // The pause at most doubles, because a count may have waited for a lock.
    pause = std::min<std::chrono::nanoseconds>(
      {10 * took, 2 * pause, std::chrono::minutes{1}});
    pause = std::max<std::chrono::nanoseconds>(line.interval, pause);
    std::this_thread::sleep_for(pause);
    before = std::move(now);
    if (line.names.empty()) // the next count reports any error
      (void)add_stored_queues(*work);
  }
  return exit_code::success;
}

} // namespace

void add_top(CLI::App& to, action& chosen) {
  auto line = std::make_shared<top_line>();
  auto* command = to.add_subcommand("top",
                                    "Show live queue counts until Ctrl-C");
  command->add_option("QUEUE", line->names, "Queues (default: all)");
  add_duration(*command, "--interval", line->interval,
               "Minimum time between updates (default: 2s)");
  command->footer(top_example);
  command->callback([line, &chosen] {
    chosen = [line](const surroundings& with) { return top(*line, with); };
  });
}

} // namespace inboxctl
