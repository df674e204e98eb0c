#include "inbox/store/mail/mail_of_pairs.hpp"

#include <algorithm>
#include <map>

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/mail/mail_way.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

/// One receiver's mail, which takes one way as a whole.
struct mail_bundle {
  std::vector<signal_request> requests{};
  std::vector<batched_signal> sent{};
  std::set<std::string> partitions{};
  bool is_plain = true; ///< All are messages to one key, without request keys.
  bool is_delivered = false;
};

void add_to_bundle(mail_bundle& bundle, const new_row& job) {
  auto request = parse_routed_request(job.payload);
  bundle.partitions.insert(job.partition_key.value_or(""));
  bundle.is_plain &= request && request->signal.key
                     && !request->signal.message_key
                     && (bundle.requests.empty()
                         || (request->signal.key
                               == bundle.requests[0].signal.key
                             && request->queue == bundle.requests[0].queue));
  if (!bundle.is_plain)
    return;
  bundle.requests.push_back(std::move(*request));
  bundle.sent.push_back({.trace = find_trace(job.headers)});
}

/// A running actor may be settled by this transaction, which has read its
/// mailbox's counter already.
/// @returns whether the queue has to be woken.
expected<bool> deliver_bundles(const executor& tables,
                               std::span<mail_bundle* const> bundles,
                               time_point now) {
  std::vector<value> keys;
  mail_check waiting;
  for (const auto* bundle : bundles) {
    const auto key = bundle->requests.front().signal.key.value_or("");
    keys.emplace_back(key);
    waiting.add(key);
    for (const auto& pair : bundle->partitions)
      waiting.add_pair(pair);
  }
  signal_receivers receivers{tables, now, false};
  if (auto locked = waiting.begin(tables, now).and_then([&] {
        return receivers.lock_free(keys);
      });
      !locked)
    return std::unexpected(std::move(locked).error());
  mail_by_receiver mail;
  bool wakes = false;
  for (auto* bundle : bundles) {
    const auto& first = bundle->requests.front().signal;
    auto* job = receivers.find(first);
    if (choose_way(
          {.holds_receiver = job != nullptr && job->is_held && !job->is_running,
           .has_earlier_mail = waiting.has_mail(first.key.value_or("")),
           .sees_present = true})
        == mail_way::queue)
      continue;
    for (auto request = bundle->requests.begin();
         auto& message : bundle->sent) {
      message.queue = tables.of.queue;
      message.signal = &request++->signal;
      mail[job].push_back(&message);
    }
    bundle->is_delivered = wakes = true;
  }
  const auto transaction = signals_on(tables.database, tables.sql);
  return add_messages({.transaction = transaction, .queue = *tables.of.queue},
                      mail, now)
    .transform([wakes] { return wakes; });
}

} // namespace

expected<std::set<std::string>>
deliver_at_once(const executor& tables, std::vector<const new_row*>& mail,
                time_point now) {
  std::map<std::string_view, mail_bundle> bundles;
  const auto bundle_of = [&bundles](const new_row* job) -> mail_bundle& {
    return bundles[job->partition_key ? receiver_in(*job->partition_key) : ""];
  };
  for (const auto* job : mail)
    if (!job->run_at)
      add_to_bundle(bundle_of(job), *job);
  std::map<std::string, std::vector<mail_bundle*>> by_queue;
  for (auto& [receiver, bundle] : bundles)
    if (bundle.is_plain)
      by_queue[bundle.requests.front().queue].push_back(&bundle);
  std::set<std::string> woken;
  for (auto& [name, some] : by_queue) {
    const auto queue = standard_queue(name, {}, tables.of.name->qualified());
    std::erase_if(some, [&queue](const mail_bundle* bundle) {
      return !queue || !std::ranges::all_of(bundle->requests, [&](auto& next) {
        return is_for_actor(*queue, next.signal);
      });
    });
    if (some.empty())
      continue;
    const auto wakes = deliver_bundles({tables.database, tables.sql, *queue},
                                       some, now);
    if (!wakes)
      return std::unexpected(wakes.error());
    if (*wakes)
      woken.insert(name);
  }
  std::erase_if(mail, [&](const new_row* job) {
    return !job->run_at && bundle_of(job).is_delivered;
  });
  return woken;
}

} // namespace inbox::store
