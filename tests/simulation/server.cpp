#include "server.hpp"

#include <algorithm>
#include <charconv>

namespace inbox::simulation {

namespace {

using how = settled::how;

int row_of(const value_view& id) {
  int row = 0;
  const auto text = *id.as_text();
  std::from_chars(text.data(), text.data() + text.size(), row);
  return row;
}

settled busy(delivery_number d) {
  return {d, how::failed, failure{errc::busy, "a commit has the row"}, {}};
}

} // namespace

failure refusal() {
  return {errc::constraint, "another table refers to the row"};
}

void server::insert(time_point due) {
  const auto id = ++last_;
  rows_[id] = {.account = std::string{"abc"[any_.below(3)]}, .due = due};
  judge_.on_insert(id);
}

std::vector<exclusive_key> server::keys_of(const value_view& id) const {
  const auto row = row_of(id);
  const auto at = rows_.find(row);
  std::vector<exclusive_key> keys{{"row " + std::to_string(row)}};
  if (at == rows_.end())
    return keys;
  const auto& t = of_->description();
  if (t.kind() == form::advisory)
    keys.push_back({"lock key " + at->second.account});
  if (of_->of().settings.workers_by_key)
    keys.push_back({"partition key " + at->second.account, true});
  if (t.is_fifo())
    keys.push_back({"the group", true});
  return keys;
}

// -- what goes wrong ----------------------------------------------------------

void server::end_any_session() {
  if (sessions_.empty())
    return;
  const auto on
    = sessions_[any_.below(static_cast<std::uint32_t>(sessions_.size()))];
  judge_.note(on->process, "loses a session");
  end(*on);
}

void server::go_down(duration time) {
  if (std::exchange(down_, true))
    return;
  judge_.note(0, "the server goes down");
  while (!sessions_.empty())
    end(*shared_backend{sessions_.back()});
  after_(time, [this] {
    judge_.note(0, "the server is back");
    down_ = false;
  });
}

void server::refuse_any_row() {
  if (last_ == 0)
    return;
  const auto at = rows_.find(
    1 + static_cast<int>(any_.below(static_cast<std::uint32_t>(last_))));
  if (at != rows_.end())
    at->second.refusals = 1 + static_cast<int>(any_.below(2));
}

void server::calm() {
  judge_.note(0, "nothing goes wrong any more");
  calm_ = true;
  trouble_ = 0;
  for (auto& [id, r] : rows_)
    r.refusals = 0;
}

fate server::next_fate() {
  return any_.comes(trouble_) ? static_cast<fate>(1 + any_.below(5))
                              : fate::good;
}

// -- sessions -----------------------------------------------------------------

shared_backend server::open(int process) {
  if (down_)
    return nullptr;
  sessions_.push_back(std::make_shared<backend>());
  sessions_.back()->process = process;
  return sessions_.back();
}

void server::hang_up(const shared_backend& on) {
  if (on->ended || std::exchange(on->leaving, true))
    return;
  if (on->rows.empty() || any_.comes(50))
    end(*on);
  else
    after_(any_.within(2s), [this, on] { end(*on); });
}

void server::end(backend& on) {
  if (std::exchange(on.ended, true))
    return;
  free(on);
  std::erase_if(sessions_, [&on](const auto& s) { return s.get() == &on; });
}

void server::free(backend& on) {
  for (const auto& r : std::exchange(on.rows, {})) {
    judge_.on_free(r.by);
    if (const auto at = rows_.find(r.id); at != rows_.end())
      at->second.kept_by = nullptr;
  }
}

void server::stall(shared_backend on, std::vector<int> rows,
                   std::function<void()> write) {
  const auto lock = [this, rows = std::move(rows)](int change) {
    for (const auto id : rows)
      if (const auto at = rows_.find(id); at != rows_.end())
        at->second.stalled_commits += change;
  };
  lock(1);
  on->leaving = true;
  after_(any_.within(3s), [this, on, lock, write = std::move(write)] {
    lock(-1);
    if (!on->ended) // or the commit was undone
      write();
    end(*on);
  });
}

// -- ends ---------------------------------------------------------------------

server::place server::find(const value& id) {
  return rows_.find(row_of(id));
}

bool server::is_held(const stored_row& r, const token& by) const {
  if (plays(mistake::no_token))
    return true;
  return r.locked_until == by.locked_until
         && (plays(mistake::no_attempt) || r.attempt == by.attempt);
}

void server::tell_lost(const settlement& end) {
  judge_.on_told_lost(by(end.id));
}

bool server::refuses(const settlement& end) {
  const auto at = find(end.id);
  return at != rows_.end() && at->second.refusals > 0
         && at->second.refusals-- > 0;
}

settled server::settle(const settlement& end, time_point now) {
  const auto at = find(end.id);
  if (at != rows_.end() && at->second.stalled_commits > 0)
    return busy(end.delivery);
  if (at == rows_.end() || !is_held(at->second, *end.held))
    return {end.delivery, how::lost, {}, {}};
  if (refuses(end))
    return {end.delivery, how::failed, refusal(), {}};
  write(at, end, now);
  return {end.delivery, how::done, {}, {}};
}

bool server::keeps(const backend& on, const settlement& end) const {
  return std::ranges::count(on.rows, row_of(end.id), &kept_row::id) > 0;
}

settled server::settle_kept(const settlement& end, time_point now) {
  const auto at = find(end.id);
  if (at == rows_.end())
    return {end.delivery, how::lost, {}, {}};
  write(at, end, now);
  return {end.delivery, how::done, {}, {}};
}

void server::write(place at, const settlement& end, time_point now) {
  judge_.on_written(by(end.id), end.what);
  auto& r = at->second;
  const bool was_counted = of_->description().kind() != form::row_lock;
  r.locked_until.reset();
  switch (end.what) {
    case event::release: r.attempt -= was_counted ? 1 : 0; break;
    case event::retry_after:
      r.due = after_delay(now, end.delay);
      [[fallthrough]];
    case event::retry: r.attempt += was_counted ? 0 : 1; break;
    default: rows_.erase(at);
  }
}

settled server::extend(const extension& e, time_point now) {
  const auto at = find(e.id);
  if (at != rows_.end() && at->second.stalled_commits > 0)
    return busy(e.delivery);
  if (at == rows_.end() || !is_held(at->second, e.held))
    return {e.delivery, how::lost, {}, {}};
  auto& r = at->second;
  judge_.on_extended(by(e.id));
  r.locked_until = lease_end(now, of_->of().lease());
  return {e.delivery, how::done, {}, token{*r.locked_until, r.attempt}};
}

settled server::read_back(const settlement& end) {
  const auto at = find(end.id);
  if (at != rows_.end() && at->second.stalled_commits > 0)
    return busy(end.delivery);
  const bool held = at != rows_.end() && is_held(at->second, *end.held);
  return {end.delivery,
          held || plays(mistake::blind_resend) ? how::held : how::done,
          {},
          {}};
}

void server::send_again(std::vector<settlement> ends, time_point now) {
  after_(100ms, [this, ends = std::move(ends), now] {
    for (const auto& end : ends)
      if (const auto at = find(end.id); at != rows_.end())
        write(at, end, now);
  });
}

} // namespace inbox::simulation
