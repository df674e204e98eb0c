#include "inbox/store/mail/earlier_mail.hpp"

#include <algorithm>

#include "inbox/statements/value_size.hpp"
#include "inbox/store/claims/claimed_cells.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

/// A larger message waits for its own claim, which has a byte budget.
constexpr std::size_t max_moved_message = 4096;

enum mail_column : std::uint8_t {
  mail_id,
  mail_partition_key,
  mail_payload,
  mail_headers,
  mail_run_at,
  mail_created_at,
  mail_has_failed,
  mail_was_put_off
};

std::string mail_columns(const dialect& sql, bool has_large_mail) {
  return "id, partition_key, "
         + (has_large_mail ? "payload"
                           : sql::if_at_most(sql, "payload", max_moved_message))
         + ", headers, run_at, created_at, CASE WHEN errors IS NULL THEN 0 "
           "ELSE 1 END, CASE WHEN last_error = "
         + sql::quoted_text(waits_for_receiver) + " THEN 1 ELSE 0 END";
}

std::int64_t id_of_mail(const row& job) {
  return job.at(mail_id).as_integer().value_or(0);
}

/// The database's clock may be ahead. What has failed is left to the router,
/// and so fails no other sender.
bool may_move(const row& job, time_point now) {
  const auto due = time_in(job.at(mail_run_at));
  return job.at(mail_has_failed).as_integer() == 0
         && (due <= now || due <= time_in(job.at(mail_created_at))
             || job.at(mail_was_put_off).as_integer() == 1);
}

} // namespace

/// One transaction reads about 2,048 messages. There are three sizes, so that
/// few texts are prepared.
std::size_t earlier_mail::run_length(std::size_t runs) const {
  if (moves_large_mail_)
    return 4;
  if (runs <= 8)
    return 256;
  return runs <= 64 ? 32 : 8;
}

bool earlier_mail::is_for_typed_actor(const batched_signal& signal) const {
  return is_for_actor(*tables_.of.queue, *signal.signal);
}

expected<void> earlier_mail::look(signals own) {
  std::set<std::string> seen;
  std::vector<value> keys;
  for (const auto* signal : own)
    if (!signal->request && is_for_typed_actor(*signal)
        && seen.insert(signal->signal->key.value_or("")).second)
      keys.emplace_back(signal->signal->key.value_or(""));
  return check_.begin(tables_, keys);
}

expected<std::vector<batched_signal*>>
earlier_mail::merge(signals own, signal_receivers& receivers) {
  group(own, receivers);
  auto done = find_pairs()
                .and_then([&] { return read_partitions(receivers); })
                .and_then([this] { return lock_runs(); });
  std::vector<batched_signal*> order;
  for (auto* signal : own) {
    const auto found = by_signal_.find(signal);
    if (found == by_signal_.end())
      order.push_back(signal);
    else if (done && found->second->own.front() == signal)
      done = emit(*found->second, order);
  }
  return done.map([&order] { return std::move(order); });
}

void earlier_mail::group(signals own, signal_receivers& receivers) {
  std::map<std::string, receiver*> by_address;
  for (auto* signal : own) {
    const auto& message = *signal->signal;
    const auto* job = receivers.find(message);
    const auto key = message.key.value_or("");
    if (!message.is_message || signal->goes_alone
        || (job != nullptr ? !job->is_held : !message.start)
        || !(signal->request
             || (is_for_typed_actor(*signal) && check_.has_mail(key))))
      continue;
    auto& target = by_address[job != nullptr ? id_text(job->id) : "key " + key];
    if (target == nullptr)
      target = &receivers_.emplace_back(receiver{.job = job});
    target->own.push_back(signal);
    by_signal_[signal] = target;
    moves_large_mail_ |= signal->moves_large_mail;
    if (is_for_typed_actor(*signal))
      target->partitions.insert(mail_partition({}, key));
    if (signal->request && signal->request->partition_key)
      target->partitions.insert(*signal->request->partition_key);
  }
}

/// Whole partitions are read next, because 0.3.0 gives its mail no unique key.
expected<void> earlier_mail::find_pairs() {
  std::map<std::string, receiver*, std::less<>> by_name;
  auto query = mail_by_receiver_runs(tables_, "id, partition_key",
                                     run_length(receivers_.size()));
  for (const auto& [signal, target] : by_signal_)
    if (const auto key = signal->signal->key.value_or("");
        is_for_typed_actor(*signal)
        && by_name.emplace(receiver_in(mail_partition(no_sender, key)), target)
             .second)
      add_receiver(query, key);
  return select_runs(tables_, query).map([&](const std::vector<row>& found) {
    std::map<receiver*, std::pair<std::size_t, std::int64_t>> seen;
    for (const auto& job : found) {
      auto partition = text_at(job, mail_partition_key);
      const auto target = by_name.find(receiver_in(partition));
      if (target == by_name.end())
        continue;
      target->second->partitions.insert(std::move(partition));
      auto& [count, newest] = seen[target->second];
      newest = std::max(newest, id_of_mail(job));
      if (++count == query.limit)
        target->second->complete_through = newest;
    }
  });
}

expected<void> earlier_mail::read_partitions(signal_receivers& receivers) {
  std::map<std::string, std::vector<row>> by_partition;
  for (const auto& target : receivers_)
    for (const auto& partition : target.partitions)
      by_partition[partition];
  auto query = mail_by_partition_runs(
    tables_, mail_columns(tables_.sql, moves_large_mail_),
    run_length(by_partition.size()));
  for (const auto& [partition, jobs] : by_partition)
    add_partition(query, partition);
  return select_runs(tables_, query).map([&](std::vector<row> found) {
    for (auto& job : found)
      by_partition[text_at(job, mail_partition_key)].push_back(std::move(job));
    for (auto& [partition, jobs] : by_partition)
      std::ranges::sort(jobs, {}, id_of_mail);
    for (auto& target : receivers_) {
      for (const auto& partition : target.partitions) {
        const auto& jobs = by_partition[partition];
        take_run(target, jobs, jobs.size() == query.limit, receivers);
      }
      for (auto* own : target.own) {
        if (!own->request || !own->request->partition_key)
          continue;
        const auto& jobs = by_partition[*own->request->partition_key];
        own->was_routed = std::ranges::count(jobs, own->request->id, id_of_mail)
                            == 0
                          && (jobs.size() < query.limit
                              || own->request->id < id_of_mail(jobs.back()));
      }
    }
  });
}

/// A run ends at what its partition's later mail has to wait for. It passes
/// over what will never be delivered.
void earlier_mail::take_run(receiver& target, std::span<const row> jobs,
                            bool is_cut, signal_receivers& receivers) const {
  const auto& queue = *tables_.of.queue;
  const auto leave_from = [&target](std::int64_t id) {
    target.complete_through = std::min(target.complete_through, id - 1);
    target.has_left_mail = true;
  };
  for (const auto& job : jobs) {
    const auto id = id_of_mail(job);
    const auto own = std::ranges::find_if(target.own, [id](const auto* signal) {
      return signal->request && signal->request->id == id;
    });
    if (own != target.own.end()) {
      target.run[id].own = *own;
      continue;
    }
    if (!may_move(job, now_))
      return;
    if (job.at(mail_payload).is_null())
      return leave_from(id);
    auto request = parse_routed_request(text_at(job, mail_payload));
    if (!request || !check_signal(queue.description, request->signal))
      continue;
    const auto& message = request->signal;
    const bool is_same_receiver = target.job != nullptr
                                    ? receivers.find(message) == target.job
                                    : message.start
                                        && message.key
                                             == target.own.front()->signal->key;
    if (!is_same_receiver && ends_with_receiver(message)
        && !receiver_in(text_at(job, mail_partition_key)).empty())
      continue; // a reply to an actor that has had this key
    if (!is_same_receiver || !message.is_message
        || request->queue != queue.group())
      return;
    auto& moved = target.run[id];
    moved.message = std::move(request->signal);
    moved.sent = {
      .queue = &queue,
      .signal = &moved.message,
      .trace = find_trace(
        parse_headers(text_at(job, mail_headers)).value_or(header_map{})),
      .is_moved = true};
  }
  if (is_cut)
    leave_from(id_of_mail(jobs.back()) + 1);
}

/// A job that another transaction has locked ends the run.
expected<void> earlier_mail::lock_runs() {
  std::vector<value> ids;
  for (auto& target : receivers_) {
    target.run.erase(target.run.upper_bound(target.complete_through),
                     target.run.end());
    for (const auto& [id, next] : target.run)
      if (next.own == nullptr)
        ids.emplace_back(id);
  }
  std::set<std::int64_t> locked;
  const auto lock = [&](std::span<const value> some, std::size_t) {
    return tables_
      .rows("?SELECT id FROM {jobs}? WHERE id IN (?) AND result IS NULL AND "
            "{filter:unfinished}?",
            {allow_skip_locked(tables_.sql), by_primary_key(tables_.sql), some,
             for_update(tables_.sql, true)})
      .map([&locked](const std::vector<row>& found) {
        for (const auto& job : found)
          locked.insert(id_of_mail(job));
      });
  };
  return in_chunks(ids, lock).map([&] {
    for (auto& target : receivers_) {
      const auto first = std::ranges::find_if(target.run, [&](auto& next) {
        return next.second.own == nullptr && !locked.contains(next.first);
      });
      if (first == target.run.end())
        continue;
      target.complete_through = first->first - 1;
      target.has_left_mail = true;
      target.run.erase(first, target.run.end());
    }
  });
}

/// Mail that cannot move holds nothing back.
expected<void> earlier_mail::emit(receiver& target,
                                  std::vector<batched_signal*>& order) {
  // The rollback undoes the start of an actor whose mail was just erased.
  if (target.job != nullptr && target.job->is_new && target.run.empty()
      && std::ranges::all_of(target.own, &batched_signal::was_routed))
    return refuse(errc::interrupted, "the message has been sent or deleted");
  for (auto& [id, next] : target.run)
    order.push_back(next.own != nullptr ? next.own : &next.sent);
  const bool is_behind = target.has_left_mail
                         || (target.complete_through != INT64_MAX
                             && !target.run.empty());
  const auto transaction = signals_on(tables_.database, tables_.sql);
  for (auto* own : target.own) {
    const auto id = own->request ? own->request->id : INT64_MAX;
    if (own->was_routed || target.run.contains(id))
      continue;
    if (!is_behind || id <= target.complete_through) {
      order.push_back(own);
    } else if (own->request) {
      own->result = refuse(errc::busy, "earlier mail waits for the receiver");
    } else {
      const trace_scope trace{[own] { return own->trace; }};
      if (auto queued = queue_mail(
            {.transaction = transaction, .queue = *tables_.of.queue},
            *own->signal, now_);
          !queued)
        return queued;
    }
  }
  return {};
}

expected<void> earlier_mail::finish() {
  std::map<signal_result, std::vector<value>> jobs;
  for (auto& target : receivers_)
    for (const auto& [id, next] : target.run) {
      if (next.own != nullptr || !next.sent.result
          || *next.sent.result == signal_result::too_late)
        continue;
      jobs[*next.sent.result].emplace_back(id);
      target.own.front()->wakes |= next.sent.wakes;
    }
  for (const auto& [result, ids] : jobs)
    if (auto marked = mark_routed(tables_, ids, result, now_); !marked)
      return marked;
  return {};
}

} // namespace inbox::store
