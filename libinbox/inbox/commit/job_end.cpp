#include "inbox/commit/job_end.hpp"

#include <map>

#include "inbox/commit/column_write.hpp"
#include "inbox/commit/durable/job_reply.hpp"
#include "inbox/commit/durable/message_closer.hpp"
#include "inbox/commit/durable/undelivered.hpp"
#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mailbox_end.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Why a result cannot be stored; empty if it can.
std::string result_problem(std::string_view result) {
  if (result.starts_with(detail::lost_result_mark))
    return std::string{result_not_stored}
           + to_printable(result.substr(detail::lost_result_mark.size()),
                          max_refusal_text);
  if (result.size() > max_result_size)
    return std::string{result_not_stored} + "it is too long: the limit is "
           + std::to_string(max_result_size)
           + " bytes; store large data elsewhere and return its location";
  if (!is_utf8(result) || result.find('\0') != std::string_view::npos)
    return std::string{result_not_stored}
           + "it is not UTF-8 text without NUL characters; encode binary data, "
             "for example as base64";
  return {};
}

/// Tells a child's parent how the child has ended.
class child_end_write final : public job_write {
public:
  child_end_write(std::string link, std::optional<std::string> result)
    : link_{std::move(link)}, result_{std::move(result)} {}

  /// Before any decision to wait. A parent that parks in the same transaction
  /// must see this count, since its snooze overwrites the wake-up.
  write_stage stage() const noexcept override { return write_stage::job_row; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    std::vector<child_end> ends;
    ends.reserve(writes.size());
    for (const auto& write : writes)
      if (!comes_back(write.end->what))
        ends.push_back(write.as<child_end_write>().end_by(*write.end));
    const auto count = [&] { return store::count_children(batch, ends); };
    if (!batch.is_last_try || ends.empty())
      return count();
    return store::write_optional(batch.database, count)
      .and_then([&](const std::optional<failure>& refusal) -> expected<void> {
        if (!refusal)
          return {};
        for (auto& end : ends)
          replace_refused_text(end);
        return count();
      });
  }

private:
  static void replace_refused_text(child_end& end) {
    if (!end.text)
      return;
    if (end.state == child_state::done)
      end.text = std::string{result_not_stored} + "the database refused it";
    else
      end.text = to_ascii(to_printable(*end.text, max_refusal_text));
  }

  child_end end_by(const settlement& end) const {
    if (end.what == event::ack)
      return {.link = link_, .state = child_state::done, .text = result_};
    if (end.what == event::dead_letter)
      return {.link = link_, .state = child_state::dead, .text = end.error};
    return {.link = link_,
            .state = end.error == cancelled_reason ? child_state::cancelled
                                                   : child_state::dropped,
            .text = end.error};
  }

  std::string link_;
  std::optional<std::string> result_;
};

class run_end_write final : public job_write {
public:
  explicit run_end_write(std::string run_id) : run_id_{std::move(run_id)} {}

  write_stage stage() const noexcept override { return write_stage::clean_up; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    std::vector<value> done;
    std::vector<value> dropped;
    for (const auto& write : writes) {
      const auto what = write.end ? write.end->what : event::extend;
      if (deletes_job(batch.queue, what))
        (what == event::ack ? done : dropped)
          .emplace_back(write.as<run_end_write>().run_id_);
    }
    return store::delete_runs(batch.tables(), done).and_then([&] {
      return store::delete_runs(batch.tables(), dropped, true);
    });
  }

private:
  std::string run_id_;
};

/// The row is read again, because a message may have given the job its run id
/// since the claim.
class mailbox_end_write final : public job_write {
public:
  explicit mailbox_end_write(bool is_own_drop = false)
    : is_own_drop_{is_own_drop} {}

  write_stage stage() const noexcept override { return write_stage::hand_over; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    std::map<settlement*, bool> hands_over;
    for (const auto& write : writes)
      if (write.end->what == event::ack)
        hands_over[write.end] = true;
      else if (write.end->what == event::discard)
        hands_over[write.end] |= write.as<mailbox_end_write>().is_own_drop_
                                 && write.end->error != cancelled_reason;
    std::vector<settlement*> chosen;
    std::vector<settlement*> imposed;
    for (const auto& [end, is_chosen] : hands_over)
      (is_chosen ? chosen : imposed).push_back(end);
    return store::end_mailboxes(batch, chosen, true, end_requests)
      .and_then([&] {
        return store::end_mailboxes(batch, imposed, false, end_requests);
      });
  }

private:
  bool is_own_drop_;
};

void add_result(settlement& end, const table& jobs, std::string_view result,
                const std::string& problem) {
  if (!jobs.has(column_role::result))
    return;
  if (problem.empty())
    add_write(end, result_write(std::string{result}));
  else if (jobs.has(column_role::last_error))
    add_write(end, last_error_write(problem));
}

void add_reply(settlement& end, const delivery& job, std::string_view result) {
  if (role_text(job, column_role::headers).find(store::reply_header)
      == std::string_view::npos)
    return;
  const auto problem = result_problem(result);
  if (auto write = job_reply_write(job, problem.empty()
                                          ? expected<std::string>{result}
                                          : refuse(errc::job_failed, problem)))
    add_write(end, std::move(write));
}

} // namespace

bool may_have_run(const delivery& job) {
  return job.of().runs_workflows
         || !role_text(job, column_role::run_id).empty();
}

bool deletes_job(const subscription& queue, event settled_by) noexcept {
  const auto& jobs = queue.description;
  if (jobs.has(column_role::status) || jobs.has(column_role::processed_at))
    return settled_by == event::ack && queue.settings.delete_when_done
           && !jobs.has_custom(event::ack);
  return settled_by == event::ack || settled_by == event::discard;
}

void add_end_writes(settlement& end, const delivery& job,
                    std::string_view result) {
  std::optional<std::string> for_parent;
  const auto link = role_text(job, column_role::parent);
  if (!result.empty()) {
    const auto problem = result_problem(result);
    add_result(end, job.of().description, result, problem);
    if (!link.empty())
      for_parent = problem.empty() ? std::string{result} : problem;
  } else if (end.what == event::ack
             && !job.of().description.has(column_role::status)
             && !role_text(job, column_role::last_error).empty()) {
    // An empty result tells this job from one that was dropped with the error.
    add_result(end, job.of().description, result, {});
  }
  if (!link.empty())
    add_write(end, std::make_shared<child_end_write>(std::string{link},
                                                     std::move(for_parent)));
  add_reply(end, job, result);
  if (end.what != event::ack && job.of().group() == signals_queue
      && job.of().description.has(column_role::run_id))
    add_write(end, undelivered_write());
  const auto run_id = role_text(job, column_role::run_id);
  if (may_have_run(job) && end.what != event::dead_letter
      && (!role_cell(job, column_role::unique_key).is_null()
          || (end.what == event::discard && job.of().runs_workflows)))
    add_write(end, std::make_shared<mailbox_end_write>());
  if (!run_id.empty() && end.what != event::dead_letter
      && deletes_job(job.of(), event::ack))
    add_write(end, end_of_run(std::string{run_id}));
}

shared_write own_drop_write() {
  return std::make_shared<mailbox_end_write>(true);
}

shared_write end_of_run(std::string run_id) {
  return std::make_shared<run_end_write>(std::move(run_id));
}

} // namespace inbox
