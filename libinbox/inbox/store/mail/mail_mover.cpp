#include "inbox/store/mail/mail_mover.hpp"

#include <algorithm>

#include "inbox/statements/value_size.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mail_way.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

/// One transaction reads only a few larger payloads, each by itself.
constexpr std::size_t max_listed_payload = 4096;
constexpr int most_large_payloads = 4;

enum mail_column : std::uint8_t {
  mail_id,
  mail_partition_key,
  mail_unique_key,
  mail_payload,
  mail_headers,
  mail_created_at,
  mail_run_at,
  mail_has_failed,
};

/// A router that has tried a job has changed its due time.
std::string mail_columns(const dialect& sql) {
  return "id, partition_key, unique_key, "
         + sql::if_at_most(sql, "payload", max_listed_payload)
         + ", headers, created_at, CASE WHEN errors IS NULL AND last_error IS "
           "NULL THEN run_at END, CASE WHEN errors IS NOT NULL THEN 1 END";
}

/// One statement reads about 2,048 messages. There are three sizes, so that few
/// texts are prepared.
std::size_t run_length(std::size_t ranges) {
  if (ranges <= 8)
    return 256;
  return ranges <= 64 ? 32 : 8;
}

mail_place place_of(const row& job, time_point now) {
  const auto due = due_time_in(text_at(job, mail_unique_key));
  const auto sent = std::max(time_in(job.at(mail_created_at)),
                             time_in(job.at(mail_run_at)));
  return {.id = job.at(mail_id).as_integer().value_or(0),
          .time = due.value_or(sent.value_or(now)),
          .is_delayed = due.has_value()};
}

/// The database's clock may be ahead of this host's.
bool is_put_off_by_sender(const row& job, time_point now) {
  const auto due = time_in(job.at(mail_run_at));
  return due > now && due > time_in(job.at(mail_created_at));
}

} // namespace

std::set<std::string>
mail_mover::addresses_of(const batched_signal& own,
                         const signal_receiver* job) const {
  const auto& signal = *own.signal;
  const auto key = job != nullptr ? job->unique_key : signal.key.value_or("");
  std::set<std::string> addresses;
  if (own.only_moves ? !key.empty()
                     : is_for_actor(*tables_.of.queue, signal, key))
    addresses.insert(key);
  if (own.only_moves && !signal.job.is_null())
    addresses.insert(id_text(signal.job));
  return addresses;
}

expected<void> mail_mover::look(signals own) {
  for (const auto* next : own)
    if (!next->request && !next->only_moves
        && is_for_actor(*tables_.of.queue, *next->signal))
      check_.add(next->signal->key.value_or(""));
  return check_.begin(tables_, now_);
}

expected<std::vector<batched_signal*>>
mail_mover::merge(signals own, signal_receivers& receivers) {
  receivers_ = &receivers;
  for (auto* next : own)
    add(*next);
  auto done = read_keys().and_then([this] { return read_partitions(); });
  done = done.and_then([&] { return lock(own); });
  std::vector<batched_signal*> order;
  for (auto* next : own) {
    const auto found = line_of_.find(next);
    if (found == line_of_.end() && !next->was_routed)
      order.push_back(next);
    else if (done && found != line_of_.end()
             && found->second->own.front() == next)
      done = emit(*found->second, order);
  }
  return done.transform([&order] { return std::move(order); });
}

/// The usual request finds no mail, and needs no line.
void mail_mover::add(batched_signal& own) {
  const auto& signal = *own.signal;
  const auto* job = receivers_->find(signal);
  const auto key = signal.key.value_or("");
  if (job != nullptr ? !job->is_held : key.empty())
    return;
  if (!own.only_moves
      && (!signal.is_message
          || (!own.request && signal.key && !check_.has_mail(key))))
    return;
  auto addresses = addresses_of(own, job);
  if (addresses.empty() && !own.request)
    return;
  auto& mail = lines_[job != nullptr ? id_text(job->id) : "key " + key];
  mail.job = job;
  mail.own.push_back(&own);
  for (const auto& address : addresses)
    mail.partitions.merge(insert_partitions(address));
  mail.addresses.merge(addresses);
  line_of_[&own] = &mail;
  if (!own.request)
    return;
  mail.places.push_back(own.request->place);
  mail.by_id[own.request->place.id] = &own;
  if (own.request->partition_key)
    mail.partitions.insert(*own.request->partition_key);
}

/// Finds the partition keys of the library's own mail. Those are read whole,
/// because 0.3.0 gives its mail no unique key.
expected<void> mail_mover::read_keys() {
  std::set<std::string> prefixes;
  for (const auto& [name, mail] : lines_)
    for (const auto& address : mail.addresses)
      prefixes.insert(mail_key_prefix(address));
  auto query = mail_by_key(
    tables_.sql, "id, partition_key, unique_key, NULL, NULL, created_at, NULL",
    run_length(prefixes.size()));
  for (const auto& prefix : prefixes)
    query.values.insert(query.values.end(),
                        {prefix + ":", last_due_key(prefix, now_)});
  return read(query, mail_unique_key).and_then([&](rows_by_range found) {
    std::multimap<std::string, line*> delayed;
    for (auto& [name, mail] : lines_)
      for (const auto& address : mail.addresses) {
        const auto prefix = mail_key_prefix(address);
        if (note_keys(mail, found[prefix], query.limit))
          delayed.emplace(prefix, &mail);
      }
    return read_delayed(delayed);
  });
}

/// @returns whether the range may have delayed mail that is due.
bool mail_mover::note_keys(line& mail, std::span<const row> jobs,
                           std::size_t limit) const {
  mail_place newest;
  for (const auto& job : jobs) {
    const auto place = place_of(job, now_);
    if (place.is_delayed)
      return true;
    mail.partitions.insert(text_at(job, mail_partition_key));
    newest = place.id > newest.id ? place : newest;
  }
  if (jobs.size() == limit)
    mail.places.emplace_back(newest).is_blocked = true;
  return jobs.size() == limit;
}

expected<void>
mail_mover::read_delayed(const std::multimap<std::string, line*>& by_prefix) {
  auto query = mail_by_key(tables_.sql, mail_columns(tables_.sql),
                           run_length(by_prefix.size()));
  for (auto next = by_prefix.begin(); next != by_prefix.end();
       next = by_prefix.upper_bound(next->first))
    query.values.insert(query.values.end(),
                        {next->first + ";", last_due_key(next->first, now_)});
  return read(query, mail_unique_key).and_then([&](rows_by_range found) {
    expected<void> done;
    for (auto next = by_prefix.begin(); done && next != by_prefix.end(); ++next)
      done = take(*next->second, found[next->first], query.limit, true);
    return done;
  });
}

expected<mail_mover::rows_by_range> mail_mover::read(const run_query& query,
                                                     std::size_t column) const {
  static const auto prefix_size = mail_key_prefix("").size();
  const auto size = column == mail_unique_key ? prefix_size : std::string::npos;
  return select_runs(tables_, query).transform([&](std::vector<row> found) {
    rows_by_range ranges;
    for (auto& job : found)
      ranges[text_at(job, column).substr(0, size)].push_back(std::move(job));
    return ranges;
  });
}

expected<void> mail_mover::read_partitions() {
  std::set<std::string> partitions;
  for (const auto& [name, mail] : lines_)
    partitions.insert(mail.partitions.begin(), mail.partitions.end());
  const auto query = mail_by_partition(
    tables_.sql, *tables_.of.jobs, mail_columns(tables_.sql),
    run_length(partitions.size()), partitions);
  auto found = read(query, mail_partition_key);
  if (!found)
    return std::unexpected(std::move(found).error());
  expected<void> done;
  for (auto& [name, mail] : lines_)
    for (const auto& key : mail.partitions) {
      const bool is_addressed
        = !receiver_in(key).empty()
          || std::ranges::any_of(mail.addresses, [&key](const auto& address) {
               return insert_partitions(address).contains(key);
             });
      if (done)
        done = take(mail, (*found)[key], query.limit, is_addressed);
    }
  return done;
}

/// It passes over what will never be delivered. Mail that has failed keeps its
/// place, and moves as any other.
/// @param is_addressed the range is named after its receiver. Any other keeps
///        its order also between receivers.
expected<void> mail_mover::take(line& mail, std::span<const row> jobs,
                                std::size_t limit, bool is_addressed) {
  const auto& queue = *tables_.of.queue;
  const auto block = [&](const row& job) -> expected<void> {
    mail.places.emplace_back(place_of(job, now_)).is_blocked = true;
    return {};
  };
  for (const auto& job : jobs) {
    const auto place = place_of(job, now_);
    if (mail.by_id.contains(place.id))
      continue;
    if (!place.is_delayed && is_put_off_by_sender(job, now_))
      return {};
    const auto payload = payload_of(job);
    if (!payload || !*payload)
      return payload.and_then([&](const auto&) { return block(job); });
    auto request = parse_routed_request(**payload);
    if (!request || !check_signal(queue.description, request->signal))
      continue;
    const auto& signal = request->signal;
    const auto& own = *mail.own.front();
    const bool is_for_line = request->queue == queue.group()
                             && (mail.job == nullptr
                                   ? signal.key == own.signal->key
                                 : signal.key
                                   ? signal.key == mail.job->unique_key
                                   : signal.job == mail.job->id);
    if (!is_for_line && !is_addressed)
      return {};
    if (!is_for_line)
      continue;
    if (own.goes_alone)
      return block(job);
    auto& moved = moved_.emplace_back(
      moved_mail{.signal = std::move(request->signal)});
    moved.sent = {
      .queue = &queue,
      .signal = &moved.signal,
      .trace = find_trace(
        parse_headers(text_at(job, mail_headers)).value_or(header_map{})),
      .request = routed_job{.place = place,
                            .has_failed = !job.at(mail_has_failed).is_null()}};
    mail.places.push_back(place);
    mail.by_id[place.id] = &moved.sent;
  }
  return jobs.size() == limit ? block(jobs.back()) : expected<void>{};
}

/// @returns nothing if it has to wait for the next transaction.
expected<std::optional<std::string>> mail_mover::payload_of(const row& job) {
  if (!job.at(mail_payload).is_null())
    return text_at(job, mail_payload);
  if (++large_payloads_ > most_large_payloads)
    return std::nullopt;
  return tables_.first_text("SELECT payload FROM {jobs} WHERE id = ?",
                            {value::copy_of(job.at(mail_id))});
}

/// A job that another transaction has locked or deleted blocks its line.
expected<void> mail_mover::lock(signals own) {
  std::vector<value> ids;
  for (const auto* next : own)
    if (next->request && !line_of_.contains(next))
      ids.emplace_back(next->request->place.id);
  for (const auto& [name, mail] : lines_)
    for (const auto id : order_mail(mail.places).ids)
      ids.emplace_back(id);
  std::map<std::int64_t, bool> was_routed;
  const auto lock_some = [&](std::span<const value> some, std::size_t) {
    return tables_
      .rows("?SELECT id, result FROM {jobs}? WHERE id IN (?) AND "
            "({filter:unfinished} OR result IS NOT NULL)?",
            {allow_skip_locked(tables_.sql), by_primary_key(tables_.sql), some,
             for_update(tables_.sql, true)})
      .transform([&was_routed](const std::vector<row>& found) {
        for (const auto& job : found)
          was_routed[job.at(0).as_integer().value_or(0)] = !job.at(1).is_null();
      });
  };
  return in_chunks(ids, lock_some).transform([&] {
    for (auto* next : own)
      next->was_routed = next->request
                         && was_routed.contains(next->request->place.id)
                         && was_routed[next->request->place.id];
    for (auto& [name, mail] : lines_)
      for (auto& place : mail.places)
        if (const auto job = was_routed.find(place.id); job == was_routed.end())
          place.is_blocked = true;
        else if (!place.is_blocked)
          mail.by_id.at(place.id)->was_routed = job->second;
  });
}

expected<void> mail_mover::emit(line& mail,
                                std::vector<batched_signal*>& order) {
  const auto [ids, held_since] = order_mail(std::move(mail.places));
  const auto before = order.size();
  for (auto* own : mail.own)
    if (own->request && !own->was_routed
        && std::ranges::count(ids, own->request->place.id) == 0)
      own->result = refuse(errc::busy, "earlier mail waits for the receiver");
  for (const auto id : ids)
    if (auto* next = mail.by_id.at(id); !next->was_routed) {
      next->is_moved = !line_of_.contains(next);
      order.push_back(next);
    }
  const auto way = choose_way({.holds_receiver = true,
                               .has_earlier_mail = held_since.has_value(),
                               .sees_present = true});
  for (auto* own : mail.own) {
    own->held_since = held_since;
    if (own->request || own->only_moves)
      continue;
    if (way == mail_way::mailbox) {
      order.push_back(own);
      continue;
    }
    const trace_scope trace{[own] { return own->trace; }};
    if (auto queued = queue_mail(
          {.transaction = signals_on(tables_.database, tables_.sql),
           .queue = *tables_.of.queue},
          *own->signal, *mail.addresses.begin(), now_);
        !queued)
      return queued;
  }
  // The rollback undoes the start of an actor whose mail was just erased.
  if (mail.job != nullptr && mail.job->is_new && order.size() == before
      && mail.own.front()->request)
    return refuse(errc::busy, "the message is locked, sent or deleted");
  return {};
}

expected<void> mail_mover::finish() {
  std::map<signal_result, std::vector<value>> jobs;
  for (auto& [name, mail] : lines_)
    for (const auto& [id, next] : mail.by_id) {
      if (!next->is_moved || !next->result
          || (next->signal->is_message
              && *next->result == signal_result::too_late))
        continue;
      jobs[*next->result].emplace_back(id);
      mail.own.front()->wakes |= next->wakes;
    }
  for (const auto& [result, ids] : jobs)
    if (auto marked = mark_routed(tables_, ids, result, now_); !marked)
      return marked;
  return {};
}

} // namespace inbox::store
