#include "inbox/admin/jobs/repair.hpp"

#include <algorithm>

#include "inbox/admin/workflows/family_cancel.hpp"
#include "inbox/admin/workflows/forgotten_steps.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::size_t most_checked_redrives = 1000;

const step_record* first_forgotten(std::span<const step_record> records,
                                   const redrive_options& which) {
  return which.skip_message
           ? find_last_message(records)
           : find_reached_step(records, which.from_step.value_or(""));
}

/// The names of the waits for children that a repair leaves alone. The workflow
/// has recorded something after them, and so has acted on their failures.
std::vector<std::string>
settled_fan_outs(const std::vector<step_record>& records,
                 const std::vector<step_record>& forgotten) {
  std::int64_t last = 0;
  for (const auto& record : records)
    if (record.kind != step_kind::mailbox
        && std::ranges::count(forgotten, record.name, &step_record::name) == 0)
      last = std::max<std::int64_t>(last, record.position);
  std::vector<std::string> names;
  for (const auto& record : records)
    if (record.kind == step_kind::children && record.position != last)
      names.push_back(record.name);
  return names;
}

/// Refuses a repair of children that would leave all dead ones alone.
expected<void>
check_has_effect(const std::vector<store::stored_child>& children,
                 const std::vector<std::string>& settled, const value& id) {
  std::optional<std::string> left;
  for (const auto& child : children) {
    if (child.state != child_state::dead
        && child.state != child_state::unfinished)
      continue;
    if (std::ranges::count(settled, child.fan_out) == 0)
      return {};
    if (child.state == child_state::dead)
      left = child.fan_out;
  }
  if (!left)
    return {};
  return refuse(errc::invalid_setting,
                "job " + id.view().to_display()
                  + " has already acted on the dead children of \""
                  + to_printable(*left, 60)
                  + "\"; also redrive it from the step after that one, "
                    "which inboxctl show lists");
}

/// Refuses to run the children of a job that could not return to its queue.
expected<void> check_key_is_free(const detail::admin_call& call,
                                 const row& dead, const value& id) {
  const auto key = cell_of(dead, call.queue.description,
                           column_role::unique_key);
  if (key.is_null())
    return {};
  return store::read_key_holder(call.tables(), value::copy_of(key))
    .and_then([&id](const std::vector<row>& holders) -> expected<void> {
      if (holders.empty())
        return {};
      return refuse(errc::constraint,
                    "job " + id.view().to_display()
                      + " stays dead, because job "
                      + holders.front().at(0).to_display()
                      + " has its unique key; cancel that job, or wait until "
                        "it ends");
    });
}

/// The request keys of redriven mail wait for the new answers from now on.
expected<void> reopen_undelivered(const store::executor& signals,
                                  std::span<const value> ids) {
  expected<void> done;
  for (const auto& id : ids)
    done = done.and_then([&] { return store::read_payload(signals, id); })
             .and_then([&](const std::string& payload) -> expected<void> {
               const auto request = parse_signal_request(payload);
               if (!request || !request->signal.key
                   || !request->signal.message_key)
                 return {};
               return store::delete_undelivered_reply(
                 signals,
                 {.actor_key = request->signal.key.value_or(""),
                  .request_key = request->signal.message_key.value_or("")});
             });
  return done;
}

} // namespace

expected<void> workflow_repair::prepare(bool dry_run) {
  if (!which_.children && !which_.from_step && !which_.skip_message)
    return {};
  if (which_.skip_message && (which_.children || which_.from_step))
    return refuse(errc::invalid_setting,
                  "skipping a message forgets the steps and children after it; "
                  "leave out the other repairs");
  if (which_.ids.empty() || which_.to)
    return refuse(errc::invalid_setting,
                  "children and steps are repaired for named jobs in their own "
                  "queue; give their ids, and no other group");
  if (!call_.queue.description.has(column_role::run_id))
    return refuse(errc::missing_role,
                  "the table has no column with the role run_id, so "
                  "its jobs have neither children nor steps");
  for (const auto& id : which_.ids)
    if (auto done = prepare_job(id, dry_run); !done)
      return done;
  return {};
}

/// The redrive itself reports an id that is no dead letter.
expected<void> workflow_repair::prepare_job(const value& id, bool dry_run) {
  const auto dead = api_.show(call_.queue, id, job_location::dead_letters);
  if (!dead || !*dead)
    return dead.transform([](const auto&) {});
  const std::string run_id{
    cell_of(**dead, call_.queue.description, column_role::run_id)
      .as_octets()
      .value_or("")};
  const auto records = store::read_steps(call_.tables(), run_id);
  if (!records)
    return std::unexpected(records.error());
  const auto* first = first_forgotten(*records, which_);
  if (which_.skip_message && !first)
    return refuse(errc::invalid_setting,
                  "job " + id.view().to_display()
                    + " has no received message; inboxctl mail lists its "
                      "unread ones, and sets one aside");
  const auto forgotten = records_from(*records, first);
  if (const auto& step = which_.from_step) {
    if (first && first->position == 0 && forgotten.empty())
      return refuse(errc::invalid_setting,
                    "the signal \"" + to_printable(*step, 60)
                      + "\" came early, so its place "
                        "in the workflow is unknown; name the step after it");
    if (!first)
      return refuse(errc::invalid_setting,
                    "job " + id.view().to_display()
                      + " has no record of a step \"" + to_printable(*step, 60)
                      + "\"; inboxctl show lists its steps, and a "
                        "plain redrive runs the first one that has no record");
  }
  if (!which_.children)
    return {};
  // The redrive itself reports a job that must stay dead, as a replaced one.
  if (const auto tried = api_.redrive(call_.queue, {.ids = {id}},
                                      {.dry_run = true});
      !tried || tried->kept > 0)
    return tried.transform([](const auto&) {});
  const auto settled = settled_fan_outs(*records, forgotten);
  return store::read_children(call_.tables(), run_id)
    .and_then([&](const auto& children) {
      return check_has_effect(children, settled, id);
    })
    .and_then([&] { return check_key_is_free(call_, **dead, id); })
    .and_then([&] {
      return dry_run ? expected<void>{} : repair_children(run_id, settled);
    });
}

/// Each part commits by itself. After an interruption the parent is still dead,
/// and the same call finishes the work.
expected<void>
workflow_repair::repair_children(const std::string& run_id,
                                 const std::vector<std::string>& settled) {
  const auto tables = call_.tables();
  return store::transact(
           call_.link,
           [&] { return store::reopen_dead_children(tables, run_id, settled); })
    .and_then([&] { return store::read_unfinished_children(tables, run_id); })
    .and_then([&](const std::vector<child_status>& children) {
      expected<void> first_error;
      for (const auto& child : children) {
        if (std::ranges::count(settled, child.fan_out) > 0)
          continue;
        auto done = repair_child(child);
        if (!done && !store::concerns_rows(tables, done.error()))
          return done;
        if (first_error)
          first_error = std::move(done);
      }
      return first_error;
    });
}

/// A child that runs reports its end itself. One that has ended since its first
/// end is reported here.
expected<void> workflow_repair::repair_child(const child_status& child) {
  const auto queue = queue_of_child(child, call_.queue, call_.settings.queues);
  if (!queue)
    return std::unexpected(queue.error());
  const auto ids = api_.parse_ids(*queue, std::array{value{child.id}});
  const auto redriven = ids.and_then([&](const std::vector<value>& id) {
    auto done = api_.redrive(
      *queue,
      {.ids = id, .children = queue->description.has(column_role::run_id)});
    // A child that has handled its own dead children has died of something
    // else.
    const bool is_refused = !done
                            && done.error().code() == errc::invalid_setting;
    return is_refused ? api_.redrive(*queue, {.ids = id}) : done;
  });
  if (!redriven || redriven->rows > 0)
    return redriven.transform([](const auto&) {});
  // An expired or replaced child stays dead, and is counted as dead again.
  const bool stays_dead = redriven->why.has_value();
  if (stays_dead && redriven->why->code() != errc::constraint)
    return std::unexpected(*redriven->why);
  // The lock waits for a settlement that has already passed over the child's
  // record.
  const auto is_running = store::transact(call_.link, [&] {
    return store::lock_unfinished({call_.link, call_.sql, *queue},
                                  ids->front());
  });
  if (!stays_dead && is_running != false)
    return is_running.transform([](bool) {});
  child_end end{
    .link = child.link, .state = child_state::dead, .text = child.error};
  const auto ended = api_.result(*queue, ids->front());
  if (ended && ended->state == result_state::done)
    end = {
      .link = child.link, .state = child_state::done, .text = ended->result};
  else if (!ended && ended.error().code() != errc::no_such_job
           && ended.error().code() != errc::missing_role)
    return std::unexpected(ended.error());
  auto batch = call_.batch();
  return store::transact(call_.link, [&] {
    return store::count_children(batch, {&end, 1});
  });
}

expected<void> workflow_repair::on_redriven(std::span<const value> ids,
                                            const change_result& so_far,
                                            change_result& counted) {
  if (call_.queue.group()
      == signals_queue) // Without a grant, the router does it.
    return store::write_optional(
             call_.link,
             [&] { return reopen_undelivered(call_.tables(), ids); })
      .transform([](const auto&) {});
  if (!call_.queue.description.has(column_role::run_id)
      || so_far.may_fail_again.size()
           >= most_checked_redrives + which_.ids.size())
    return {};
  return store::in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    return store::read_states(call_.tables(), some)
      .and_then([&](const std::vector<row>& jobs) {
        expected<void> done;
        for (const auto& job : jobs) {
          const auto id = value::copy_of(job.at(0));
          const auto run_id = store::text_at(job, 1);
          if (run_id.empty())
            continue;
          run_ids_[id_text(id)] = run_id;
          counted.may_fail_again.push_back(id);
          if (done && (which_.from_step || which_.skip_message))
            done = forget_steps(id, run_id, counted);
          if (done && which_.children)
            done = wait_for_children(id, run_id);
        }
        return done;
      });
  });
}

/// A rejected message is only deleted if the user may not use inbox_messages.
expected<void> workflow_repair::forget_steps(const value& id,
                                             const std::string& run_id,
                                             change_result& counted) {
  const auto tables = call_.tables();
  const auto records = store::read_steps(tables, run_id);
  if (!records)
    return std::unexpected(records.error());
  const auto* first = first_forgotten(*records, which_);
  if (!first)
    return {};
  const bool is_rejected = first->kind == step_kind::message
                           && first->state == step_state::rejected;
  if (!which_.skip_message && !(is_rejected && store::can_read_mail(tables)))
    return forget_records(tables, run_id, records_from(*records, first));
  const auto reason = is_rejected
                        ? "it does not decode in \"" + first->name + '"'
                        : "skipped by a redrive, in \"" + first->name + '"';
  return store::lock_mail_owner(tables, id)
    .and_then([&](const store::mail_owner& job) {
      return set_received_aside(tables, job, *records, *first, reason);
    })
    .transform([&counted] { ++counted.messages_set_aside; });
}

/// A workflow waits again by its replay. Any other parent is put back to wait
/// here, while its row is locked, so the last child wakes it afterwards.
expected<void> workflow_repair::wait_for_children(const value& id,
                                                  const value& run_id) const {
  const auto tables = call_.tables();
  const auto records = store::read_steps(tables, id_text(run_id));
  if (!records
      || std::ranges::count(*records, step_kind::children, &step_record::kind)
           > 0)
    return records.transform([](const auto&) {});
  return store::waits_for_children(tables, id_text(run_id))
    .and_then([&](bool waits) {
      return waits ? store::set_due_time(tables, id, host_now() + max_delay)
                   : expected<void>{};
    });
}

bool workflow_repair::may_fail_again(const value& id) const {
  return store::has_recorded_failure(call_.tables(), run_ids_.at(id_text(id)))
         == true;
}

} // namespace inbox
