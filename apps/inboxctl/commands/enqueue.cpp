#include <deque>
#include <format>

#include <CLI/CLI.hpp>

#include "inbox/values/json_limit.hpp"

#include "commands/actor_guard.hpp"
#include "commands/enqueued_jobs.hpp"
#include "commands/new_row.hpp"
#include "commands/waiting_enqueue.hpp"
#include "input/read_payloads.hpp"
#include "progress.hpp"
#include "size_option.hpp"
#include "whole_number.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

struct enqueue_options {
  std::string queue;
  row_options row;
  std::string file;
  bool lines = false;
  bool jsonl = false;
  bool binary = false;
  std::optional<std::string> encoding;
  std::uint32_t count = 1;
  std::uint64_t max_payload_size = default_max_payload_size;
  std::size_t max_depth = inbox::json_depth_limit();
  waiting_options waiting{};

  bool has_lines() const { return lines || jsonl; }
};

constexpr auto enqueue_example
  = "The whole input is checked first, and then written in one transaction.\n"
    "After a bad line no job is enqueued: fix the line and run it again.\n"
    "\n"
    "Example:\n"
    "  inboxctl enqueue emails --payload hello --header lang=en --delay 10s\n"
    "  inboxctl enqueue emails --jsonl --file emails.jsonl\n"
    "  inboxctl enqueue emails --lines < addresses.txt\n"
    "  inboxctl enqueue emails --lines --encoding UTF-16 < addresses.txt\n"
    "  inboxctl enqueue thumbnails --payload cat.png --wait\n"
    "  inboxctl enqueue pages --lines --then books --then-payload 7 < pages";

/// A table without a payload column takes rows of nothing but their roles, and
/// standard input stays unread.
payload_source source_of(const enqueue_options& how, const inbox::table& t) {
  return {.text = t.is_row_mode() ? std::string{} : how.row.payload,
          .file = how.file,
          .format = how.jsonl    ? input_format::jsonl
                    : how.binary ? input_format::binary_lines
                    : how.lines  ? input_format::lines
                                 : input_format::whole,
          .max_size = how.max_payload_size,
          .encoding = how.encoding};
}

inbox::failure with_note(const inbox::failure& error, const std::string& note) {
  return {error.code(), error.to_string() + ". " + note};
}

/// Says whether running the command again would enqueue jobs twice.
/// @param lines those of the jobs that were read and have no id yet.
std::string state_after(const inbox::failure& error,
                        const std::deque<std::uint64_t>& lines,
                        const enqueued_jobs& jobs, std::uint64_t total) {
  if (total > 0 && jobs.count() == total && error.is_session_lost())
    return "The commit was not confirmed, so either all jobs were enqueued or "
           "none"
           + (jobs.first_added().empty()
                ? ""
                : "; check for the job with id " + jobs.first_added()
                    + " before you run the command again");
  if (lines.empty() || !error.is_refusal() || error.code() == errc::schema)
    return "No job was enqueued";
  const auto [first, last] = std::ranges::minmax(lines);
  return first == last
           ? std::format("No job was enqueued; check line {}", first)
           : std::format("No job was enqueued; check lines {} to {}", first,
                         last);
}

/// Writes a row for each payload so many times: all, or none.
expected<void> write_rows(inbox::admin& admin, const inbox::subscription& queue,
                          const enqueue_options& how, spool& payloads,
                          enqueued_jobs& jobs, const reporter& tell) {
  const auto total = payloads.size() * how.count;
  progress shown{tell, "jobs", total};
  auto row = row_of(how.row);
  const auto now = inbox::host_now();
  std::deque<std::uint64_t> lines;
  const auto put = [&](std::size_t at, inbox::row_values& to) {
    shown.at(at);
    return payloads.read_next(row.payload).and_then([&](std::uint64_t line) {
      lines.push_back(line);
      return put_values(queue, row, now, to);
    });
  };
  const auto on_ids = [&](std::span<const inbox::row_id> ids) {
    lines.erase(lines.begin(), lines.begin() + std::ssize(ids));
    return jobs.add(ids);
  };
  const auto write_one = [&] { // which the library can repeat after a deadlock
    return payloads.read_next(row.payload)
      .and_then([&](std::uint64_t) {
        return admin.enqueue(queue, rows_of(queue, {&row, 1}, now));
      })
      .and_then(
        [&](std::span<const inbox::row_id> ids) { return jobs.add(ids); });
  };
  return (total == 1 && !how.has_lines()
            ? write_one()
            : admin.enqueue_streamed(queue, {total, put}, on_ids))
    .transform_error([&](const inbox::failure& why) {
      const auto error = explain(why, queue);
      return how.has_lines()
               ? with_note(error, state_after(why, lines, jobs, total))
               : error;
    });
}

expected<void> enqueue_payloads(const workspace& work,
                                const enqueue_options& how, spool& payloads,
                                const surroundings& with) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  const auto& queue = work.queues.front();
  enqueued_jobs jobs{{.queue = how.queue,
                      .as_json = with.options.json,
                      .has_unique_key = how.row.unique.has_value()}};
  if (auto valid = check_job_is_read(*admin, queue.queue, how.row.unique);
      !valid)
    return valid;
  return with_payload_type(*admin, queue)
    .transform_error(explaining(queue.queue))
    .and_then([&](const inbox::subscription& typed) {
      return write_rows(*admin, typed, how, payloads, jobs, with.tell);
    })
    .and_then([&] {
      return jobs.print().transform_error([](const inbox::failure& error) {
        return with_note(error, "All jobs were enqueued");
      });
    });
}

expected<exit_code> enqueue(const enqueue_options& how,
                            const surroundings& with) {
  auto work = open_workspace(with, how.waiting.queues_with(how.queue));
  if (!work)
    return std::unexpected{std::move(work.error())};
  const auto& queue = work->queues.front();
  const bool takes_payload = how.row.payload || how.has_lines()
                             || !how.file.empty();
  if (auto fits = check_roles(queue, how.row, takes_payload); !fits)
    return std::unexpected{std::move(fits.error())};
  warn_of_empty_key(*work, how.row.unique);
  inbox::set_json_depth_limit(how.max_depth);
  // No transaction is open yet, so slow input holds no locks.
  auto payloads = read_payloads(source_of(how, queue.queue.description),
                                with.tell);
  if (!payloads)
    return std::unexpected{with_note(payloads.error(), "No job was enqueued")};
  if (how.waiting.is_set())
    return enqueue_waiting(*work, how.waiting,
                           {.queue = how.queue,
                            .row = row_of(how.row),
                            .payloads = *payloads,
                            .count = payloads->size() * how.count},
                           with);
  if (auto done = enqueue_payloads(*work, how, *payloads, with); !done)
    return std::unexpected{std::move(done.error())};
  if (how.row.group)
    warn_of_stranger(*work, queue.queue.description, *how.row.group);
  return exit_code::success;
}

void add_payload_options(CLI::App& to, enqueue_options& how) {
  auto* payload = to.add_option("--payload", how.row.payload, "The payload")
                    ->type_name("TEXT");
  auto* file = to.add_option("--file", how.file, "Read the payload from a file")
                 ->type_name("F");
  auto* lines = to.add_flag("--lines", how.lines,
                            "Each line of text is a payload");
  auto* jsonl = to.add_flag(
    "--jsonl", how.jsonl,
    "Each line is a JSON payload; blank lines are skipped");
  auto* encoding = to.add_option("--encoding", how.encoding,
                                 "Convert the input from this encoding to "
                                 "UTF-8; `iconv --list` has the names")
                     ->type_name("NAME");
  to.add_flag("--binary", how.binary,
              "With --lines: split at LF, and keep every other byte")
    ->needs(lines)
    ->excludes(encoding);
  payload->excludes(file)->excludes(lines)->excludes(jsonl);
  lines->excludes(jsonl);
}

void add_limit_options(CLI::App& to, enqueue_options& how) {
  add_size(to, "--max-payload-size", how.max_payload_size,
           "Limit for a payload or a line")
    ->envname("INBOXCTL_MAX_PAYLOAD_SIZE");
  to.add_option(
      "--max-depth", how.max_depth,
      std::format("Nesting limit for --jsonl (default: {})", how.max_depth))
    ->type_name("N")
    ->transform(whole_number())
    ->envname("INBOXCTL_MAX_DEPTH");
}

} // namespace

void add_enqueue(CLI::App& to, action& chosen) {
  auto how = std::make_shared<enqueue_options>();
  auto* command = to.add_subcommand(
    "enqueue", "Add jobs; the payload is read from standard input by default");
  command->add_option("QUEUE", how->queue, "The queue")->required();
  add_payload_options(*command, *how);
  add_row_options(*command, how->row);
  command->add_option("--count", how->count, "Add the job this many times")
    ->type_name("N")
    ->transform(whole_number());
  add_waiting_options(*command, how->waiting);
  add_limit_options(*command, *how);
  command->footer(enqueue_example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return enqueue(*how, with); };
  });
}

} // namespace inboxctl
