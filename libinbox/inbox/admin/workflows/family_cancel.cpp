#include "inbox/admin/workflows/family_cancel.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "inbox/admin/ids.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_owner.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mailbox_end.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

/// Cancels those of the children that wait in the parent's standard table, many
/// in each transaction.
/// @returns the children that have to be cancelled one by one.
expected<std::vector<child_status>>
cancel_in_bulk(write_batch batch, const std::stop_token& stop,
               const std::string& run_id, std::vector<child_status> children) {
  const auto& queue = batch.queue;
  if (children.empty() || !is_standard_table(queue.description))
    return children;
  std::vector<value> ids;
  // Workers begin at the first child, and would lock the rows of every batch.
  for (const auto& child : std::views::reverse(children))
    if (const auto id = parse_number<std::int64_t>(child.id);
        id && child.table == queue.description.name().qualified())
      ids.emplace_back(*id);
  // The children of a transaction that fails are cancelled one by one.
  (void)store::in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    if (stop.stop_requested())
      return expected<void>{};
    auto done = store::transact(
      batch.database, [&] { return store::cancel_unclaimed(batch, some); });
    return done || store::concerns_rows(batch.tables(), done.error())
             ? expected<void>{}
             : done;
  });
  // A clean-up may have begun by now, and its own children stay.
  std::set<std::string> fan_outs;
  for (const auto& child : children)
    fan_outs.insert(child.fan_out);
  auto left = store::read_unfinished_children(batch.tables(), run_id);
  if (left)
    std::erase_if(*left, [&fan_outs](const child_status& child) {
      return !fan_outs.contains(child.fan_out);
    });
  return left;
}

} // namespace

family_cancel::family_cancel(const detail::admin_call& call,
                             const cancel_options& options,
                             const subscription& queue, value id,
                             bool skips_running)
  : call_{call},
    options_{options},
    queue_{queue},
    id_{std::move(id)},
    skips_running_{skips_running} {
  renew_parent();
}

void family_cancel::renew_parent() {
  parent_.emplace(call_.link, call_.sql, queue_, id_, options_.by);
}

expected<cancel_state> family_cancel::look() {
  const bool follows = state_ == cancel_state::requested
                       || state_ == cancel_state::cleaning_up;
  auto done = state_ == cancel_state::in_work ? cancel_parent()
                                              : expected<void>{};
  return done.and_then([this] { return cancel_children(); })
    .and_then([&] { return follows ? follow_cleanup() : expected<void>{}; })
    .transform(
      [this] { return has_open_children() ? cancel_state::in_work : state_; });
}

cancel_report family_cancel::report(std::size_t index) const noexcept {
  if (state_ == cancel_state::not_found)
    return {.index = index};
  return {.index = index,
          .unread_messages = unread_ + unread_by_children_,
          .has_completed = state_ == cancel_state::cancelled
                           && ending_ == ending::other};
}

/// Is called before the job ends, which may delete its row, and after, because
/// a running job may just have added children.
expected<void> family_cancel::read_job() {
  ending_ = ending::unknown;
  const auto& jobs = queue_.description;
  if (!jobs.has(column_role::run_id) && (parent_ || !options_.report))
    return {};
  const auto found = store::read_job(tables(), id_);
  if (!found || found->empty())
    return found.transform([](const auto&) {});
  run_id_ = store::text_at(found->front(), 0);
  if (store::text_at(found->front(), 1) == cancelled_reason)
    ending_ = ending::cancelled;
  else if (jobs.has(column_role::last_error)
           && !jobs.has_custom(event::discard))
    ending_ = ending::other;
  if (options_.report && !run_id_.empty())
    unread_ = store::count_left_mail(tables(), run_id_).value_or(unread_);
  return store::read_cancel_stage(tables(), run_id_)
    .transform([this](store::cancel_stage stage) { stage_ = stage; });
}

expected<void> family_cancel::cancel_parent() {
  return read_job().and_then([this] {
    if (stage_ == store::cancel_stage::unhandled)
      return end_parent();
    if (!options_.force)
      return ask_to_clean_up();
    return store::set_cancel_forced(tables(), run_id_, true, host_now())
      .and_then([this] { return end_parent(); });
  });
}

/// A typed actor is taken from its worker. A request to stop could reach a
/// hanging handler, and remove the state after this command has given up.
expected<cancel_state> family_cancel::stop_parent() {
  const auto actors = run_id_.empty() ? store::actor_keys{}
                                      : store::find_actors(tables(), {&id_, 1});
  if (!actors || actors->empty())
    return actors.and_then([this](const auto&) { return parent_->look(); });
  if (auto state = parent_->end_unclaimed(); state != cancel_state::in_work)
    return state;
  const auto evict = [this](const store::mail_owner& actor) {
    // No worker claims it again before this command does.
    return store::exclude_workers(tables(), actor, host_now() + 2s)
      .transform([](bool) {});
  };
  const auto taken = store::transact_without_waiting(
    call_.link,
    [&] { return store::lock_mail_owner(tables(), id_).and_then(evict); },
    store::brief_lock_wait);
  if (!taken && !taken.error().is_retryable()
      && taken.error().code() != errc::no_such_job)
    return std::unexpected(taken.error());
  return parent_->end_unclaimed();
}

expected<void> family_cancel::end_parent() {
  const bool skips = skips_running_ && stage_ == store::cancel_stage::unhandled;
  const auto state = skips ? parent_->end_unclaimed() : stop_parent();
  if (skips && state == cancel_state::in_work) {
    parent_.reset();
    state_ = cancel_state::not_found;
  }
  if (!state || *state == cancel_state::in_work)
    return state.transform([](auto) {});
  parent_.reset();
  // The job was released instead, if it has just begun to handle cancels.
  const auto goes_on = read_job().and_then([this] {
    return stage_ == store::cancel_stage::unhandled
             ? false
             : store::is_unfinished(tables(), id_);
  });
  if (goes_on != false)
    return goes_on.transform([this](bool) { renew_parent(); });
  state_ = *state;
  if (run_id_.empty()
      || (state_ == cancel_state::not_found && ending_ != ending::cancelled))
    return {};
  return store::read_unfinished_children(tables(), run_id_)
    .and_then([this](std::vector<child_status> children) {
      if (!children.empty())
        state_ = cancel_state::cancelled;
      return take_children(std::move(children));
    });
}

/// The children are read before the commit, so that those of the clean-up are
/// not among them.
expected<void> family_cancel::ask_to_clean_up() {
  expected<std::vector<child_status>> children;
  const auto state = store::transact(call_.link, [&] {
    return record_request().and_then([&](cancel_state recorded) {
      if (stage_ != store::cancel_stage::delivered)
        children = store::read_unfinished_children(tables(), run_id_);
      return children.transform([recorded](const auto&) { return recorded; });
    });
  });
  if (!state)
    return std::unexpected(state.error());
  if (*state == cancel_state::not_found)
    return end_parent();
  state_ = *state;
  parent_.reset();
  if (state_ == cancel_state::requested)
    renew_parent();
  return take_children(std::move(*children));
}

/// Only a parked workflow is sure to receive the cancel. Any other may return
/// before its next wait.
expected<cancel_state> family_cancel::record_request() {
  if (const auto locked = store::lock_unfinished(tables(), id_); locked != true)
    return locked.transform([](bool) { return cancel_state::not_found; });
  const auto now = call_.link.clock().value_or(host_now());
  return store::set_cancel_forced(tables(), run_id_, false, now)
    .and_then([&] { return store::read_cancel_stage(tables(), run_id_); })
    .and_then([&](store::cancel_stage stage) -> expected<bool> {
      stage_ = stage;
      if (stage == store::cancel_stage::delivered)
        return true;
      return store::request_cleanup(tables(), id_, run_id_, now)
        .and_then(
          [&](bool) { return store::is_parked(tables(), id_, run_id_, now); });
    })
    .transform([](bool is_sure) {
      return is_sure ? cancel_state::cleaning_up : cancel_state::requested;
    });
}

expected<void> family_cancel::follow_cleanup() {
  const auto goes_on = store::is_unfinished(tables(), id_);
  if (auto read = goes_on.and_then([this](bool) { return read_job(); }); !read)
    return read;
  if (stage_ == store::cancel_stage::delivered)
    state_ = cancel_state::cleaning_up;
  if (*goes_on && state_ == cancel_state::requested && parent_)
    return parent_->stop_step();
  parent_.reset();
  if (*goes_on)
    return {};
  if (ending_ == ending::other)
    state_ = cancel_state::too_late;
  else if (ending_ == ending::cancelled || state_ == cancel_state::cleaning_up)
    state_ = cancel_state::cancelled;
  return {};
}

expected<void>
family_cancel::take_children(std::vector<child_status> children) {
  return cancel_in_bulk({.database = call_.link,
                         .sql = call_.sql,
                         .queue = queue_,
                         .now = host_now()},
                        options_.stop, run_id_, std::move(children))
    .transform([this](const std::vector<child_status>& left) {
      untried_.assign(left.begin(), left.end());
    });
}

expected<void> family_cancel::cancel_children() {
  for (auto child = running_.begin(); child != running_.end();)
    if (auto done = look_at(child++); !done)
      return done;
  for (; !untried_.empty() && !options_.stop.stop_requested();
       untried_.pop_front())
    if (auto started = start(untried_.front()); !started)
      return started;
  if (child_error_ && !has_open_children())
    return std::unexpected(*child_error_);
  return {};
}

expected<void> family_cancel::start(const child_status& child) {
  const value text{child.id};
  return queue_of_child(child, queue_, call_.settings.queues)
    .and_then([&](const subscription& queue) {
      return read_ids({&text, 1}, call_.link, queue)
        .and_then([&](const std::vector<value>& ids) {
          return look_at(running_.emplace(running_.end(), call_, options_,
                                          queue, ids.front()));
        });
    });
}

expected<void>
family_cancel::look_at(std::list<family_cancel>::iterator child) {
  const auto state = child->look();
  if (state && child->is_open())
    return {};
  if (!state && !store::concerns_rows(child->tables(), state.error()))
    return std::unexpected(state.error());
  if (!state && !child_error_)
    child_error_ = failure{state.error().code(),
                           "the child " + id_text(child->id_)
                             + " is not cancelled: " + state.error().message()}
                     .with_native(state.error().native());
  unread_by_children_ += child->report(0).unread_messages;
  running_.erase(child);
  return {};
}

expected<subscription> queue_of_child(const child_status& child,
                                      const subscription& parent,
                                      std::span<const subscription> known) {
  const auto has_table = [&child](const subscription& queue) {
    return queue.description.name().qualified() == child.table;
  };
  auto found = std::ranges::find_if(known, [&](const subscription& queue) {
    return has_table(queue) && queue.group() == child.queue;
  });
  if (found == known.end())
    found = std::ranges::find_if(known, has_table);
  if (found == known.end() && !has_table(parent))
    return standard_queue(child.queue, {}, child.table);
  auto queue = found != known.end() ? *found : parent;
  queue.name = child.queue;
  queue.settings.group.reset();
  return queue;
}

} // namespace inbox
