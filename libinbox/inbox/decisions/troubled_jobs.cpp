#include "inbox/decisions/troubled_jobs.hpp"

#include <set>

#include "inbox/store/control/processes.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::size_t most_troubled_jobs = 10'000;

bool is_finished_write(const settled& result) {
  return result.went == settled::how::done || result.went == settled::how::lost
         || (result.why && result.why->code() == errc::interrupted);
}

/// A lock fails a whole batch, so it counts only for a job that is alone.
bool is_own_trouble(const settled& result, bool is_alone) {
  return result.was_skipped
         || (result.why
             && (result.why->is_refusal()
                 || (is_alone && result.why->code() == errc::busy)));
}

} // namespace

std::vector<value> troubled_jobs::on_trip(const trip& request,
                                          const trip_result& result,
                                          instant now) {
  std::vector<value> rejected;
  for (std::size_t at = 0; at < result.settlements.size(); ++at) {
    const auto& job = request.settlements[at];
    const auto& went = result.settlements[at];
    if (is_finished_write(went)) {
      forget(part::outcome, job.id);
      forget(part::lease, job.id);
    } else if (is_own_trouble(went, request.settlements.size() == 1)) {
      note(part::outcome, job.id, job.what, went.why, now);
      if (went.why && went.why->is_refusal()
          && (request.locks != lock_rule::skip || !content(job.id)))
        rejected.push_back(job.id);
    }
  }
  for (std::size_t at = 0; at < result.checkpoints.size(); ++at) {
    const auto& job = request.checkpoints[at];
    const auto& went = result.checkpoints[at];
    if (is_finished_write(went) || (went.why && went.why->is_refusal()))
      forget(part::outcome, job.id);
    else if (went.went == settled::how::held
             || is_own_trouble(went, request.checkpoints.size() == 1))
      note(part::outcome, job.id, event::held, went.why, now);
  }
  for (std::size_t at = 0; at < result.extensions.size(); ++at) {
    const auto& job = request.extensions[at];
    const auto& went = result.extensions[at];
    if (is_finished_write(went))
      forget(part::lease, job.id);
    else if (went.went == settled::how::held)
      note(part::lease, job.id, event::extend, went.why, now);
  }
  return rejected;
}

bool troubled_jobs::note(part which, const value& id, event write,
                         const std::optional<failure>& why, instant now) {
  const key name{which, store::skip_key(id)};
  if (entries_.size() >= most_troubled_jobs && !entries_.contains(name))
    return false;
  const auto [found, is_new] = entries_.try_emplace(
    name, entry{.id = id, .report = {}, .since = now, .last_seen = now});
  found->second.last_seen = now;
  found->second.report = {
    .id = id_text(id),
    .write = write == event::held ? "step" : std::string{to_string(write)},
    .is_locked = !why || why->code() == errc::busy,
    .error = why ? to_printable(why->message(), 200) : "",
    .skip_key = which == part::lease ? name.second : ""};
  return is_new;
}

void troubled_jobs::forget(part which, const value& id) {
  if (entries_.empty())
    return;
  if (const auto gone = entries_.extract({which, store::skip_key(id)});
      gone && gone.mapped().counts)
    on_change();
}

bool troubled_jobs::add_unclaimable(
  std::span<const store::unclaimable_job> jobs, instant now) {
  bool has_new = false;
  for (const auto& [id, why] : jobs)
    has_new = note(part::claim, id, event::claim, why, now) || has_new;
  return has_new;
}

void troubled_jobs::keep_unclaimable(
  std::span<const store::unclaimable_job> jobs) {
  std::set<std::string> kept;
  for (const auto& job : jobs)
    kept.insert(store::skip_key(job.id));
  for (const auto& id : unclaimable())
    if (!kept.contains(store::skip_key(id)))
      forget(part::claim, id);
}

std::vector<value> troubled_jobs::unclaimable() const {
  std::vector<value> ids;
  for (auto at = entries_.lower_bound({part::claim, ""}); at != entries_.end();
       ++at)
    ids.push_back(at->second.id);
  return ids;
}

void troubled_jobs::set_content(const value& id, std::size_t hash) {
  if (const auto found = entries_.find({part::outcome, store::skip_key(id)});
      found != entries_.end())
    found->second.content = hash;
}

std::optional<std::size_t> troubled_jobs::content(const value& id) const {
  const auto found = entries_.find({part::outcome, store::skip_key(id)});
  return found == entries_.end() ? std::nullopt : found->second.content;
}

void troubled_jobs::set_held_elsewhere(std::vector<std::string> keys) {
  held_elsewhere_ = std::move(keys);
  skip_list_.reset();
}

/// A failed extension counts at once: half of the lease is left then, and other
/// processes read the report within a fifth.
std::vector<store::troubled_job> troubled_jobs::take_new(instant now) {
  const auto moment = std::min<duration>(lease_ / 10, 1s);
  std::vector<store::troubled_job> logged;
  for (auto at = entries_.begin(); at != entries_.end();) {
    const auto which = at->first.first;
    auto& job = at->second;
    const auto lifetime = which == part::lease ? lease_
                                               : store::heartbeat_lifetime;
    if (which != part::claim && now - job.last_seen > lifetime) {
      on_change();
      at = entries_.erase(at);
      continue;
    }
    const bool is_lasting = which == part::claim || !job.report.is_locked
                            || job.last_seen - job.since >= moment;
    if ((is_lasting || which == part::lease)
        && !std::exchange(job.counts, true))
      on_change();
    // The queue logs a rejected outcome, on custom databases too.
    if (is_lasting && !std::exchange(job.is_lasting, true)
        && (which != part::outcome || job.report.is_locked)) {
      const auto other = entries_.find(
        {which == part::lease ? part::outcome : part::lease, at->first.second});
      if (other == entries_.end() || !other->second.is_lasting)
        logged.push_back(job.report);
    }
    ++at;
  }
  return logged;
}

std::optional<std::vector<store::troubled_job>>
troubled_jobs::take_report(instant now) {
  if (now < next_report_)
    return std::nullopt;
  std::vector<store::troubled_job> jobs;
  for (const auto& [name, job] : entries_)
    if (job.counts)
      jobs.push_back(job.report);
  next_report_ = jobs.empty()
                   ? instant::max()
                   : now + std::min(lease_ / 4, store::heartbeat_interval);
  return jobs;
}

std::shared_ptr<const std::string> troubled_jobs::skip_list() {
  if (skip_list_)
    return *skip_list_;
  auto keys = held_elsewhere_;
  for (const auto& [name, job] : entries_)
    if (job.counts && name.first != part::outcome)
      keys.push_back(name.second);
  return skip_list_.emplace(
    keys.empty() ? nullptr
                 : std::make_shared<const std::string>(store::skip_list(keys)));
}

void troubled_jobs::on_change() noexcept {
  skip_list_.reset();
  next_report_ = {};
}

} // namespace inbox
