#include "inbox/admin/cancel.hpp"

#include <utility>

#include "inbox/decisions/settle.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/values/short_id.hpp"

namespace inbox {

namespace {

constexpr auto cancels = control_line::cancel;

/// A queue whose claims take that row, whatever its place in the order.
subscription queue_of(const subscription& queue, const value& id) {
  subscription one{queue.name, queue.description.with_row_alone(id), {}};
  one.settings.prefetch = 1;
  one.settings.group = queue.settings.group;
  return one;
}

std::string name_of(const subscription& queue, std::string_view id) {
  return control_table::name_of(queue) + " " + std::string{id};
}

/// How a row's statements run that has no other in its trip.
trip trip_of(const shared_statements& statements) {
  trip alone;
  alone.statements = statements;
  return alone;
}

} // namespace

row_cancel::row_cancel(connection& on, const dialect& speaks,
                       const subscription& queue, value id, std::string by)
  : on_{on},
    speaks_{speaks},
    of_{queue_of(queue, id)},
    id_{std::move(id)},
    by_{std::move(by)},
    line_{std::string{cancels}, name_of(queue, short_id(id_)), {}} {}

row_cancel::~row_cancel() {
  if (is_told_ && !on_.is_lost()) // A request that stays expires.
    (void)scope_->remove(on_, line_);
}

expected<cancel_state> row_cancel::end_unclaimed() {
  if (!control_table{speaks_, of_.description.name()}.is_possible())
    return refuse(errc::declaration,
                  std::string{speaks_.name()}
                    + " has no tables, so its jobs cannot be looked up");
  // The database's clock, since that of a laptop could end anybody's lease.
  const auto now = on_.clock();
  if (!now)
    return std::unexpected(now.error());
  auto is = end_if_free(*now);
  // On SQLite the process that serves a file may keep its lock keys to itself.
  if (!is && is.error().code() == errc::busy)
    is = find();
  return is;
}

expected<cancel_state> row_cancel::look() {
  auto is = end_unclaimed();
  if (is == cancel_state::not_found && is_told_)
    return cancel_state::cancelled; // by who held it
  if (is != cancel_state::in_work)
    return is;
  // The clock again: the claim may have waited for longer than a line lasts.
  return on_.clock()
    .and_then([this](time_point then) { return tell(then); })
    .transform([] { return cancel_state::in_work; });
}

expected<void> row_cancel::stop_step() {
  if (!is_told_)
    line_.name = name_of(of_, short_id(id_).append(cleanup_suffix));
  return on_.clock().and_then([this](time_point now) { return tell(now); });
}

expected<cancel_state> row_cancel::end_if_free(time_point now) {
  if (!statements_) {
    auto built = speaks_.build(of_);
    if (!built)
      return std::unexpected(built.error());
    statements_ = std::move(*built);
  }
  auto request = trip_of(statements_);
  request.claim = claim_order{1, 1};
  const auto came = on_.run(request, now);
  if (!*came.claim)
    return std::unexpected(came.claim->error());
  if ((*came.claim)->rows->size() > 0)
    return end(**came.claim, now);
  return find();
}

expected<cancel_state> row_cancel::end(const claimed_rows& taken,
                                       time_point now) {
  const auto row = delivery::from_row(statements_, taken, 0, 1);
  if (!row)
    return std::unexpected(row.error());
  // A dialect of the service's own may claim by rules that know of no id.
  const bool is_it = id_text(row->id()) == id_text(id_);
  auto request = trip_of(statements_);
  request.settlements.push_back(is_it ? cancel(*row).end : release(*row));
  const auto went = on_.run(request, now).settlements.front();
  if (went.went == settled::how::lost)
    return cancel_state::in_work;
  // Otherwise no worker could take the job until this claim's lease ends.
  if (went.why && went.why->is_refusal()
      && of_.description.kind() == form::lease) {
    request.settlements = {release(*row)};
    (void)on_.run(request, now);
  }
  if (went.why)
    return std::unexpected(*went.why);
  if (!is_it)
    return refuse(errc::declaration,
                  "the database's dialect cannot claim a job by its id");
  return cancel_state::cancelled;
}

/// A row that is there and not finished, and could not be taken, is in work.
expected<cancel_state> row_cancel::find() const {
  return store::is_unfinished({on_, speaks_, of_}, id_).transform([](bool is) {
    return is ? cancel_state::in_work : cancel_state::not_found;
  });
}

/// Writes the line, or renews it once a second.
expected<void> row_cancel::tell(time_point now) {
  const auto before = std::exchange(line_.value, signed_by(by_, now));
  if (is_told_
      && (before == line_.value
          || scope_->change(on_, line_, before).value_or(false)))
    return {};
  // Another command may have written one, or left it behind.
  return control_scope::find(on_, speaks_, of_.description.name())
    .and_then([&](control_scope found) {
      return scope_.emplace(std::move(found)).create_home(on_);
    })
    .and_then([&] { return scope_->remove(on_, line_); })
    .and_then([&](bool) { return scope_->add(on_, line_); })
    .transform([&](bool) { is_told_ = true; });
}

} // namespace inbox
