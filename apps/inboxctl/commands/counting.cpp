#include "commands/counting.hpp"

#include <cmath>
#include <format>

#include "inbox/values/in_words.hpp"

#include "commands/actor_text.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::job_state;

namespace {

json attempts_json(const inbox::queue_stats& counts) {
  auto object = json::object();
  for (const auto& [attempt, count] : counts.attempts)
    object[attempt] = count;
  return object;
}

json attempts_made_json(const inbox::queue_stats& counts) {
  auto object = json::object();
  for (const auto& [made, count] : counts.attempts_made)
    object[std::to_string(made)] = count;
  return object;
}

/// "0:20 1:3", the attempts made and how many jobs have made that many.
std::string histogram(const inbox::queue_stats& counts) {
  std::string text;
  for (const auto& [attempt, count] : counts.attempts_made)
    text += std::format("{}{}:{}", text.empty() ? "" : " ", attempt, count);
  return text.empty() ? "-" : text;
}

/// Adds a column after the other counts, unless it is zero for all queues.
void add_rare_column(std::vector<std::vector<std::string>>& lines,
                     const std::vector<counted>& all, const char* title,
                     std::uint64_t inbox::queue_stats::*count) {
  if (std::ranges::all_of(all, [=](auto& c) { return c.counts.*count == 0; }))
    return;
  lines[0].insert(lines[0].end() - 2, title);
  for (std::size_t at = 0; at < all.size(); ++at)
    lines[at + 1].insert(lines[at + 1].end() - 2,
                         std::to_string(all[at].counts.*count));
}

} // namespace

expected<all_counted> count_all(const workspace& work) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  all_counted all;
  for (const auto& q : work.queues) {
    auto counts = admin->stats(q.queue).transform_error(explaining(q.queue));
    if (!counts) {
      all.failures.push_back(std::move(counts.error()));
      continue;
    }
    // Who may count need not be allowed to read who paused.
    const auto paused = admin->paused_since(q.queue);
    all.queues.push_back(
      {q.queue.name, std::move(*counts), paused && paused->has_value()});
    if (auto keys = admin->top_keys(q.queue))
      all.queues.back().top_keys = std::move(*keys);
    else
      all.failures.push_back(std::move(keys.error()));
    if (auto actors = admin->actor_stats(q.queue))
      all.queues.back().actors = std::move(*actors);
    else
      all.failures.push_back(std::move(actors.error()));
  }
  for (const auto& o : work.outboxes) {
    const auto& of = o.records.queue;
    auto counts = admin->record_stats(of).transform_error(
      explaining(of, "outbox"));
    if (counts)
      all.outboxes.push_back({of.name, *counts});
    else
      all.failures.push_back(std::move(counts.error()));
  }
  return all;
}

exit_code all_counted::complain(const reporter& tell) const {
  auto ended = exit_code::success;
  for (const auto& why : failures) {
    tell.complain(why.to_string());
    ended = std::max(ended, to_exit_code(why.code()));
  }
  return ended;
}

json seconds_json(const std::optional<double>& seconds) {
  return seconds ? json(std::round(*seconds * 1000) / 1000) : json(nullptr);
}

std::string age_of(std::optional<double> seconds) {
  if (!seconds)
    return "-";
  return inbox::in_words(std::chrono::seconds{std::llround(*seconds)});
}

json queues_json(const std::vector<counted>& all) {
  auto queues = json::array();
  for (const auto& c : all) {
    queues.push_back(
      {{"queue", c.queue},
       {"ready", c.counts.count(job_state::ready)},
       {"delayed", c.counts.count(job_state::delayed)},
       {"in_work", c.counts.count(job_state::in_work)},
       {"processed", c.counts.count(job_state::processed)},
       {"dead", c.counts.count(job_state::dead)},
       {"oldest_ready_seconds", seconds_json(c.counts.oldest_ready_seconds)},
       {"attempts", attempts_json(c.counts)},
       {"attempts_made", attempts_made_json(c.counts)}});
    if (c.counts.discarded > 0)
      queues.back()["discarded"] = c.counts.discarded;
    if (c.counts.idle_actors > 0)
      queues.back()["idle_actors"] = c.counts.idle_actors;
    if (c.actors) {
      auto& actors = queues.back()["actors"] = actor_report_json(*c.actors);
      actors["set_aside"] = c.counts.mail ? c.counts.mail->set_aside : 0;
    }
    if (c.is_paused)
      queues.back()["paused"] = true;
    for (const auto& [key, ready, waited] : c.top_keys.keys) {
      queues.back()["top_keys"].push_back(
        {{"key", key ? json(*key) : json(nullptr)},
         {"ready", ready},
         {"oldest_ready_seconds", seconds_json(waited)}});
      queues.back()["top_keys_sampled"] = c.top_keys.is_sampled;
    }
  }
  return queues;
}

std::vector<std::vector<std::string>>
queue_lines(const std::vector<counted>& all) {
  std::vector<std::vector<std::string>> lines{
    {"queue", "ready", "delayed", "running", "done", "dead", "oldest ready",
     "attempts made"}};
  for (const auto& c : all)
    lines.push_back({c.queue + (c.is_paused ? " (paused)" : ""),
                     std::to_string(c.counts.count(job_state::ready)),
                     std::to_string(c.counts.count(job_state::delayed)),
                     std::to_string(c.counts.count(job_state::in_work)),
                     std::to_string(c.counts.count(job_state::processed)
                                    - c.counts.discarded),
                     std::to_string(c.counts.count(job_state::dead)),
                     age_of(c.counts.oldest_ready_seconds),
                     histogram(c.counts)});
  add_rare_column(lines, all, "discarded", &inbox::queue_stats::discarded);
  add_rare_column(lines, all, "idle actors", &inbox::queue_stats::idle_actors);
  return lines;
}

} // namespace inboxctl
