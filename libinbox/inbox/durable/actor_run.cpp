#include "inbox/durable/actor_run.hpp"

#include <bit>

#include "inbox/commit/job_end.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/durable/code_waits.hpp"
#include "inbox/durable/turn_write.hpp"
#include "inbox/replay/workflow_run.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/mail/next_start.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// A busy actor then goes back into its queue, so that others get their turn.
constexpr duration longest_turn = 1s;

/// Loads a claimed actor, runs one turn, and makes a write and an outcome of
/// its result.
class actor_run final : public job_run {
public:
  actor_run(const workflow_environment& environment,
            const detail::actor_type& type, const context& job)
    : environment_{environment}, type_{type}, job_{job} {}

  pause advance() override {
    try {
      if (!committed())
        return fail(attempt_failure(committed().error(), "next"));
      return turn_ ? run_turn(*turn_) : begin();
    } catch (...) {
      return {.answer = detail::handler_threw()};
    }
  }

private:
  static pause fail(failure why) {
    return {.answer = handled{std::unexpected(std::move(why))}};
  }

  pause begin() {
    const auto& direct = job_.job().direct();
    auto idle = direct ? direct->load(job_.job()) : std::nullopt;
    auto loaded = idle ? std::move(*idle)
                       : load_actor(environment_, job_.job(),
                                    std::exchange(preloaded, std::nullopt));
    if (!loaded)
      return fail(attempt_failure(loaded.error(), ""));
    auto& turn = turn_.emplace(type_, job_, std::move(*loaded),
                               environment_.clock());
    const auto& actor = turn.actor();
    round_ = actor.round;
    if (const auto& obstacle = turn.obstacle())
      return leave_alone(actor, *obstacle);
    if (is_stopping())
      return fail({errc::interrupted, "the actor was asked to stop"});
    const auto suspect = turn.suspect();
    if (actor.has_old_records || suspect
        || (turn.is_retry() && turn.has_work()))
      return count_try(actor, suspect);
    return run_turn(turn);
  }

  /// After a failed attempt the try is stored first, so that a crash counts
  /// against the message that causes it, and an operator can read its name.
  pause count_try(const stored_actor& actor,
                  const std::optional<crash_suspect>& suspect) {
    auto write = new_write(actor);
    if (suspect)
      write->last_error = std::string{store::crash_prefix}
                          + std::to_string(suspect->number) + ", \""
                          + to_printable(suspect->name, 200) + '"';
    if (suspect && suspect->is_first)
      warn("an actor's process died or lost the lease, so its next message is "
           "tried alone; see inboxctl doctor",
           {"message_name", suspect->name});
    write->deletes_old_records = actor.has_old_records;
    if (actor.has_received)
      write->put_back = actor.messages.front();
    ++write->progress.emplace(actor.progress).first.tries;
    write->counts_round = true;
    ++round_;
    return {.write = std::move(write)};
  }

  pause run_turn(actor_turn& turn) {
    const auto& actor = turn.actor();
    const auto begun = environment_.clock();
    type_.note_turn();
    auto write = new_write(actor);
    auto& result = write->result;
    result = turn.run({environment_, job_.job()}, [&] {
      return !is_stopping() && environment_.clock() - begun < longest_turn;
    });
    report(result);
    if (!result.ended.empty()) {
      write->observer = environment_.observer;
      write->actor_key = actor_key();
    }
    if (actor.is_direct) {
      write->direct = job_.job().direct();
      write->direct_replies = write->direct->seal(actor, result);
    }
    auto answer = answer_for(result);
    if (actor.mail.is_held && result.handled.empty() && answer
        && answer->delay() < held_mail_pause)
      answer = snooze(held_mail_pause);
    if (!result.has_more)
      write->wakes_after = result.progress.last;
    if (actor.is_direct && answer && keeps_due_time(result))
      write->idle_delay = std::clamp(answer->delay(), duration::zero(),
                                     max_delay);
    if (result.state)
      write->headers = versioned_headers(actor);
    if (result.erases) {
      write->erasure = end_writes();
      result.progress.is_unstarted = true; // for a successor
    }
    const bool has_stored_try = round_ != actor.round;
    write->counts_round = round_ == 0 || has_stored_try
                          || !is_guarded_by_token(job_.job().of());
    if (write->counts_round || result.progress.save() != actor.saved_progress)
      write->progress = result.progress;
    write->raises_priority = has_default_priority();
    return {.write = std::move(write), .answer = std::move(answer)};
  }

  /// A timer that is put off leaves the job due at the old time. The turn at
  /// that time finds nothing to do, and sets the right one.
  [[nodiscard]] bool keeps_due_time(const turn_result& result) const {
    if (result.erases || has_default_priority())
      return false;
    if (!result.agenda)
      return true;
    const auto due = time_in(role_cell(job_.job(), column_role::retry_after));
    return due && due <= result.next_due
           && role_text(job_.job(), column_role::last_error).empty();
  }

  [[nodiscard]] handled answer_for(const turn_result& result) const {
    if (result.error)
      return std::unexpected(*result.error);
    const bool has_read = !result.mail.read.empty();
    if (result.wait)
      return wait_for_code(*result.wait, !has_read);
    // A message to a key of the wrong form has started this job.
    if (has_read
        && !store::is_actor_key(job_.job().of(), unique_key_of(job_.job())))
      return ack();
    if (result.has_more || result.erases)
      return snooze(duration::zero());
    const auto& failing = result.failing_timer;
    return snooze(
      result.next_due ? *result.next_due - environment_.clock() : max_delay,
      failing
        ? "the timer \"" + failing->name + "\" has failed: " + failing->error
        : "");
  }

  [[nodiscard]] std::shared_ptr<const job_writes> end_writes() const {
    settlement end;
    end.what = event::ack;
    add_end_writes(end, job_.job());
    return end.writes;
  }

  /// Each further message makes the actor due, for another process to try.
  pause leave_alone(const stored_actor& actor, const failure& why) {
    if (why.code() == errc::undecodable) {
      const auto is_replaced = actor.round == 0 ? take_next_start(actor)
                                                : false;
      if (!is_replaced)
        return fail(attempt_failure(is_replaced.error(), ""));
      if (*is_replaced)
        return {.answer = handled{snooze(duration::zero())}};
      if (job_.job().of().settings.on_decode_failure == fail_fast)
        return fail(why);
    }
    auto write = new_write(actor);
    write->wakes_after = actor.last_ordinal;
    return {.write = std::move(write),
            .answer = handled{wait_for_code({.reason = why.message()}, true)}};
  }

  /// Replaces a `start` that no code would have written as a state.
  [[nodiscard]] expected<bool>
  take_next_start(const stored_actor& actor) const {
    if (const auto first = actor.state.find_first_not_of(" \t\r\n");
        nlohmann::json::accept(actor.state)
        && (actor.state[first] == '{' || actor.state[first] == '['))
      return false;
    const auto& job = job_.job();
    return environment_.query(job.of(), [&](const store::executor& tables) {
      return store::take_next_start(tables, job.shared_id(), actor.state);
    });
  }

  [[nodiscard]] outcome wait_for_code(const code_wait& wait,
                                      bool may_continue) const {
    if (type_.is_news(wait.reason))
      warn("an actor waits for a process with other code; see inboxctl doctor",
           {"reason", wait.reason});
    return leave_to_other_code(
      wait, may_continue ? role_text(job_.job(), column_role::last_error) : "",
      type_, environment_.clock());
  }

  [[nodiscard]] std::shared_ptr<turn_write>
  new_write(const stored_actor& actor) const {
    auto write = std::make_shared<turn_write>();
    write->run_id = actor.run_id;
    write->stored_round = round_;
    write->stored_progress = actor.progress;
    return write;
  }

  [[nodiscard]] std::optional<std::string>
  versioned_headers(const stored_actor& actor) const {
    const auto version = type_.behavior().limits.version;
    if (version == actor.version())
      return std::nullopt;
    auto headers = actor.headers;
    headers.insert_or_assign(store::version_header, std::to_string(version));
    return detail::value_or_throw(to_json(headers));
  }

  void report(const turn_result& result) const {
    for (const auto& message : result.mail.output.set_aside)
      warn("setting a message aside; see inboxctl actor mail",
           {"error", message.reason});
    for (const auto& timer : result.failed_ticks)
      if (std::has_single_bit(timer.failures))
        warn("a tick of the timer \"" + timer.name
               + "\" has failed, and is tried again at "
               + to_rfc3339(timer.due),
             {"error", timer.error});
    const auto& field = result.dropped_field;
    if (!field.empty() && type_.is_news(field))
      warn("dropping a stored field that this code does not know; if it was "
           "renamed, read it in from_json, and if newer code has written it, "
           "give that a higher durable_options::version",
           {"field", field});
  }

  void warn(std::string text,
            const std::pair<const char*, std::string_view>& detail) const {
    if (const auto& log = environment_.log)
      log({.level = log_level::warning,
           .text = std::move(text),
           .fields = {{"queue", job_.job().of().name},
                      {"id", id_text(job_.id())},
                      {"actor", to_printable(actor_key(), 255)},
                      {detail.first, to_printable(detail.second, 1000)}}});
  }

  [[nodiscard]] std::string actor_key() const {
    return std::string{detail::actor_key_of(job_.job())};
  }

  /// A higher one puts actors that exist ahead of new ones, and lets queries
  /// find them by the claim index.
  [[nodiscard]] bool has_default_priority() const {
    return role_cell(job_.job(), column_role::priority).as_integer() == 0;
  }

  [[nodiscard]] bool is_stopping() const {
    return job_.why() != stop_reason::none
           || (environment_.is_draining && environment_.is_draining());
  }

  const workflow_environment& environment_;
  const detail::actor_type& type_;
  const context& job_;
  std::optional<actor_turn> turn_;
  std::int64_t round_ = 0; ///< that the database has
};

} // namespace

std::unique_ptr<job_run> start_run(const workflow_environment& environment,
                                   const context& job, bool is_repeated) {
  if (const auto* type = environment.function.actor_type())
    return std::make_unique<actor_run>(environment, *type, job);
  return std::make_unique<workflow_run>(environment, job, is_repeated);
}

} // namespace inbox
