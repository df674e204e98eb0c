#include "inbox/durable/code_waits.hpp"

#include <algorithm>

#include "inbox/store/control/processes.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::string_view signatures_label = "; tried by";
constexpr std::size_t longest_signatures = 200;

/// An actor is due this soon if it waits for the default `wait_for_code`.
constexpr duration near_range = 5min;
constexpr duration near_search_interval = 55s;

} // namespace

outcome leave_to_other_code(const code_wait& wait, std::string_view last_error,
                            const detail::actor_type& type, time_point now) {
  type.note_code_wait();
  auto since = now;
  std::string signatures;
  if (const auto label = last_error.rfind(signatures_label);
      last_error.starts_with(store::code_wait_prefix)
      && label != std::string_view::npos) {
    const auto rest = last_error.substr(store::code_wait_prefix.size());
    since = parse_time(rest.substr(0, rest.find(": "))).value_or(now);
    signatures = last_error.substr(label + signatures_label.size());
  }
  const auto& own = wait.follows_fingerprint ? type.fingerprint()
                                             : type.instance();
  if (signatures.find(own) == std::string::npos)
    signatures = " " + own + signatures.substr(0, longest_signatures);
  const auto delay = wait.until ? *wait.until - now
                                : std::max<duration>((now - since) / 2, 5s);
  return snooze(std::min(delay, store::longest_code_wait),
                std::string{store::code_wait_prefix}
                  + to_rfc3339(std::chrono::floor<std::chrono::seconds>(since))
                  + ": " + to_printable(wait.reason, 500)
                  + std::string{signatures_label} + signatures);
}

/// A mark takes up to 2 s to appear, so a wait is found within 10 s.
code_wait_searches::scope code_wait_searches::next(std::set<std::string> marks,
                                                   time_point now) {
  const bool has_just_found = pause_ < 1s;
  pause_ = std::min(2 * pause_,
                    std::clamp<duration>(((now - found_at_) / 4) - 2s, 1s, 8s));
  const auto own = std::erase_if(marks, [this](const std::string& mark) {
    return mark.starts_with(instance_);
  });
  // Without its own mark, the marks of others are likely to be missing too.
  const bool lacks_marks = own == 0 || marks.contains("");
  if (std::exchange(marks_, marks) != marks)
    needs_unsigned_ = needs_all_ = true;
  if ((needs_all_ || lacks_marks) && now >= wakes_all_at_)
    return scope::all_actors;
  if (needs_unsigned_ || lacks_marks || has_just_found)
    return scope::unsigned_actors;
  return now - searched_at_ >= near_search_interval ? scope::near_actors
                                                    : scope::none;
}

void code_wait_searches::on_searched(scope searched, bool has_found,
                                     time_point now) {
  needs_unsigned_ = false;
  searched_at_ = now;
  if (searched == scope::all_actors) {
    needs_all_ = false;
    wakes_all_at_ = now + std::max<duration>(2 * (now - started_at_), 10s);
  }
  if (has_found) {
    pause_ = 20ms;
    found_at_ = now;
  }
}

expected<bool> code_wait_waker::wake(const store::executor& tables,
                                     time_point now) {
  using enum code_wait_searches::scope;
  has_heartbeats_ = has_heartbeats_
                    || tables.exists("inbox_processes").value_or(false);
  std::set<std::string> marks;
  if (has_heartbeats_)
    marks = store::read_code_wait_marks(tables).value_or(marks);
  const auto scope = searches_.next(std::move(marks), now);
  if (scope == none)
    return false;
  store::code_wait_filter filter;
  if (scope != all_actors)
    filter.signatures = {type_.fingerprint(), type_.instance()};
  if (scope == near_actors)
    filter.range = near_range;
  const auto waiting = store::read_code_waits(tables, now, filter);
  if (!waiting)
    return std::unexpected(waiting.error());
  std::vector<value> ids;
  for (const auto& actor : *waiting)
    ids.push_back(value::copy_of(actor.at(0)));
  const auto wake_some = [&](std::span<const value> some, std::size_t) {
    return store::end_code_waits(tables, some, now);
  };
  return store::in_chunks(ids, wake_some).transform([&] {
    searches_.on_searched(scope, !ids.empty(), now);
    return !ids.empty();
  });
}

} // namespace inbox
