#pragma once

// Workflows that an operator cancels, redrives or repairs. A job's name ends
// with its operation. The operator is a job too, so that a command is repeated
// when a fault has interrupted it.

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "handlers.hpp"

namespace workload {

/// Makes a dead letter at once.
struct defect : std::runtime_error {
  defect() : std::runtime_error{"as planned"} {}
};

inline bool needs_fix(const std::string& job, std::string_view operation) {
  return job.ends_with(operation) && !std::filesystem::exists("marks/" + job);
}

inline bool is_for_cancel(const std::string& job) {
  return job.ends_with("cancel") || job.ends_with("clean_up");
}

template <class Db>
inbox::workflow<> book_step(std::string step, std::string job,
                            inbox::steps& s) {
  co_await s.step(step, [&](inbox::transaction<Db>& transaction) {
    book(transaction, "operated", job, step);
  });
}

/// The child of a workflow that is cancelled. Half of them never end by
/// themselves.
inline inbox::outcome keep_busy(const std::string& job) {
  const auto begun = monotonic_seconds();
  spend(100ms);
  record("child", {{"job", job}, {"begun", begun}});
  return is_one_in(2, job) ? inbox::snooze(200ms) : inbox::ack();
}

/// The signal is sent after the cancel, so the workflow must never ship.
template <class Db>
inbox::workflow<> await_cancel(std::string job, inbox::steps& s) {
  const text_queue children{"busy"};
  bool is_cancelled = false;
  try {
    // The workflow goes on to its signal, however the child ends.
    std::ignore = co_await s.child<void>("child", children, job);
    co_await s.signal("go");
  } catch (const inbox::workflow_cancelled&) {
    is_cancelled = true;
  }
  const bool is_early = co_await s.step("check children", [&] {
    const auto all = or_throw(make_admin().children(queue_named("operated"),
                                                    s.job().job().shared_id()));
    return std::ranges::count(all, inbox::child_state::unfinished,
                              &inbox::child_status::state)
           > 0;
  });
  const auto* undo = is_early ? "undo too early" : "undo";
  co_await book_step<Db>(is_cancelled ? undo : "ship", job, s);
}

/// The child of a workflow that is repaired. The payload is its role, a space
/// and the workflow's name.
template <class Db>
void make_piece(const std::string& payload,
                inbox::transaction<Db>& transaction) {
  const auto role = payload.substr(0, payload.find(' '));
  const auto job = payload.substr(role.size() + 1);
  book(transaction, "operated", job, role);
  if (role == "second" && needs_fix(job, "children"))
    throw defect{};
}

/// Dies of a recorded value, of a dead child, or by itself.
template <class Db>
inbox::workflow<> await_repair(std::string job, inbox::steps& s) {
  const text_queue children{"pieces"};
  const std::vector payloads{"first " + job, "second " + job};
  const auto quote = [&](inbox::transaction<Db>& transaction) {
    book(transaction, "operated", job, "quote");
    return needs_fix(job, "from_step");
  };
  const bool is_wrong = co_await s.step("quote", quote);
  const auto pieces = co_await s.all<void>("pieces", children, payloads);
  if (is_wrong || !pieces[0] || !pieces[1] || needs_fix(job, "redrive"))
    throw defect{};
  co_await book_step<Db>("ship", job, s);
}

template <class Db>
inbox::workflow<> await_operator(std::string job, inbox::steps& s) {
  if (job.ends_with("clean_up"))
    co_await s.handle_cancel();
  co_await s.step("begin", [&](inbox::transaction<Db>& transaction) {
    book(transaction, "operated", job, "begin");
    or_throw(text_queue{"commands"}.enqueue(
      transaction, job + " " + inbox::id_text(s.job().id()),
      {.delay = is_one_in(3, job) ? 0ms : 700ms}));
  });
  if (is_for_cancel(job))
    co_await await_cancel<Db>(job, s);
  else
    co_await await_repair<Db>(job, s);
}

inline void cancel_job(const std::string& job, const inbox::value& id) {
  auto admin = make_admin();
  const auto state
    = or_throw(admin.cancel(queue_named("operated"), {id}, {.wait = 5s})).at(0);
  if (state == inbox::cancel_state::in_work
      || state == inbox::cancel_state::requested)
    throw std::runtime_error{"the job is still running"};
  record("cancelled", {{"job", job}});
  or_throw(inbox::send_signal(admin, text_queue{"operated"}, id, "go", true));
}

/// A repeated command finds the job done, and must not change it.
inline void repair_job(const std::string& job, const inbox::value& id) {
  auto admin = make_admin();
  or_throw(admin.wait_for_result(queue_named("operated"), id, 2s));
  std::filesystem::create_directories("marks/" + job);
  inbox::redrive_options options{.ids = {id},
                                 .children = job.ends_with("children")};
  if (job.ends_with("from_step"))
    options.from_step = "quote";
  if (or_throw(admin.redrive(queue_named("operated"), options)).kept > 0)
    throw std::runtime_error{"the database has refused the redrive"};
}

/// The payload has a workflow's name and its id.
inline inbox::outcome run_command(const std::string& payload,
                                  inbox::context& context) {
  const auto job = payload.substr(0, payload.find(' '));
  const inbox::value id{std::int64_t{std::stoll(payload.substr(job.size()))}};
  return run_job("commands", job, context, [&] {
    (is_for_cancel(job) ? cancel_job : repair_job)(job, id);
  });
}

/// @returns false if the queue belongs to another part of the workload.
template <class Db>
bool serve_operations(inbox::service& service, inbox::subscription queue) {
  queue.settings.on_error = {inbox::on<defect>(inbox::keep_row)};
  if (queue.name == "operated")
    service.serve(queue, inbox::workflow_handler{await_operator<Db>});
  else if (queue.name == "busy")
    service.serve(queue, inbox::adapt(keep_busy));
  else if (queue.name == "pieces")
    service.serve(queue, inbox::adapt(make_piece<Db>));
  else if (queue.name == "commands")
    service.serve(queue, inbox::adapt(run_command));
  else
    return false;
  return true;
}

} // namespace workload
