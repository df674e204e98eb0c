#include "inbox/replay/workflow_cancel.hpp"

#include <algorithm>

#include "inbox/steps/detail/operation.hpp"
#include "inbox/store/workflows/cancel_record.hpp"

namespace inbox {

/// A cancel must see the record, so it commits at once.
expected<next_move> workflow_cancel::handle(bool stops_steps) {
  const bool is_new = !records_.cancel;
  if (is_new) {
    records_.cancel = {.name = "cancel",
                       .kind = step_kind::cancel,
                       .started_at = environment_.clock()};
    journal_.pending().added.push_back(*records_.cancel);
    for (const auto& name : records_.read_signals())
      journal_.pending().added.push_back(
        replay::signal_marker(id_text(name), environment_.clock()));
  }
  has_handled_ = true;
  stop_steps(stops_steps);
  return is_new ? next_move::commit_and_resume() : next_move{};
}

void workflow_cancel::stop_steps(bool stops_steps) {
  stops_steps_ = stops_steps;
  job_.signal().accept_cleanup(stops_steps && records_.may_be_cancelled());
}

std::optional<expected<next_move>>
workflow_cancel::deliver(detail::operation& awaited,
                         const step_record& record) {
  if (!records_.cancel || is_cleaning_up_)
    return std::nullopt;
  if (records_.cancelled_at() == awaited.name)
    return hand_to(awaited);
  // After a restart, the call of an earlier round still counts.
  if ((!has_handled_ && records_.round() == 0)
      || !is_cancel_point(awaited, record))
    return std::nullopt;
  const auto has_come = is_requested();
  if (!has_come)
    return std::unexpected(attempt_failure(has_come.error(), awaited.name));
  if (!*has_come)
    return std::nullopt;
  return begin_cleanup(awaited, record);
}

/// A step that new code has put before recorded ones is no cancel point, since
/// the clean-up would not know of those.
bool workflow_cancel::is_cancel_point(const detail::operation& awaited,
                                      const step_record& record) const {
  if (record.state == step_state::retrying
      || record.state == step_state::rejected)
    return true;
  if (record.kind == step_kind::signal && record.state == step_state::done)
    return !records_.has_passed_signal(record.name);
  if (record.state != step_state::waiting)
    return false;
  if (record.kind != step_kind::step)
    return true;
  return (stops_steps_ || awaited.asks == detail::question::is_cancelled)
         && (is_delivered() || !records_.has_later_result());
}

expected<bool> workflow_cancel::is_requested() {
  if (!records_.may_be_cancelled())
    return true;
  return journal_
    .read([this](const store::executor& tables) {
      return store::read_cancel_stage(tables, journal_.run_id());
    })
    .transform([this](store::cancel_stage stage) {
      if (stage < store::cancel_stage::requested)
        return false;
      records_.cancel->state = step_state::cancelled;
      records_.cancel->ended_at = environment_.clock();
      stop_steps(stops_steps_);
      return true;
    });
}

bool workflow_cancel::has_interrupted_step() {
  return stops_steps_ && records_.may_be_cancelled() && is_requested() == true;
}

expected<next_move> workflow_cancel::begin_cleanup(detail::operation& awaited,
                                                   const step_record& record) {
  const auto open = journal_.read([this](const store::executor& tables) {
    return store::find_open_fan_out(tables, journal_.run_id());
  });
  if (!open)
    return std::unexpected(attempt_failure(open.error(), awaited.name));
  if (*open)
    return waits_.park({.name = **open, .kind = step_kind::children});
  records_.cancel->result = nlohmann::json(awaited.name).dump();
  waits_.close_race(awaited);
  journal_.pending().closed.push_back(record);
  journal_.pending().changed.push_back(*records_.cancel);
  return next_move{.what = next_move::kind::commit,
                   .then = [this, &awaited] { return hand_to(awaited); }};
}

expected<next_move> workflow_cancel::hand_to(detail::operation& awaited) {
  is_cleaning_up_ = true;
  if (awaited.asks == detail::question::is_cancelled)
    awaited.accept(true);
  else
    awaited.is_cancelled = true;
  return next_move{};
}

expected<next_move> workflow_cancel::answer(detail::operation& question,
                                            step_record record) {
  question.accept(is_cleaning_up_);
  record.state = step_state::done;
  record.ended_at = record.started_at;
  record.result = is_cleaning_up_ ? "true" : "false";
  journal_.pending().added.push_back(std::move(record));
  return next_move{};
}

/// Children that have all ended read the same in every replay, so this needs no
/// record.
expected<next_move> workflow_cancel::read_outcomes(detail::operation& awaited) {
  const step_record record{.name = awaited.name, .kind = step_kind::children};
  if (!records_.has_reached(record.name))
    return next_move{};
  const auto children = journal_.load_children(record.name);
  if (!children)
    return std::unexpected(attempt_failure(children.error(), record.name));
  if (std::ranges::count(*children, child_state::unfinished,
                         &child_status::state)
      > 0)
    return waits_.park(record);
  return decode_children(journal_, awaited, record, *children).transform([] {
    return next_move{};
  });
}

} // namespace inbox
