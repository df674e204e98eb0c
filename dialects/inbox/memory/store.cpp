#include "inbox/memory/store.hpp"

#include <algorithm>
#include <ranges>

#include "inbox/memory/receivers.hpp"

namespace inbox::memory {

expected<void> check_no_job_options(const outgoing& message) {
  // A record's key orders the relay, and the broker need not keep it.
  if ((!message.partition_key || is_recorded(message)) && !message.priority
      && !message.unique_key && message.delay <= duration::zero())
    return {};
  return refuse(errc::missing_role,
                "the message \"" + message.name
                  + "\" has a partition key, delay, priority or unique key, "
                    "which a broker cannot keep; route it into a table, or "
                    "leave them out");
}

void store::join(const shared_statements& queue, news wake) {
  const std::lock_guard lock{mutex_};
  const auto [at, is_new] = all_.try_emplace(
    queue.get(), subscriber{queue, std::move(wake), {}});
  if (!is_new)
    return;
  const auto& name = queue->of().group();
  by_name_.emplace(name, &at->second);
  if (const auto kept = retained_.find(name); kept != retained_.end())
    for (const auto& l : kept->second)
      give(at->second, l);
}

void store::leave(const shared_statements& queue) {
  const std::lock_guard lock{mutex_};
  const auto gone = all_.find(queue.get());
  if (gone == all_.end())
    return;
  std::erase_if(by_name_,
                [&](const auto& each) { return each.second == &gone->second; });
  all_.erase(gone);
}

expected<void> store::deliver(outgoing message) {
  const std::lock_guard lock{mutex_};
  return put(std::move(message));
}

expected<void> store::publish(const outgoing& message) {
  const std::lock_guard lock{mutex_};
  return put(message).and_then([&] {
    return settings_.retained > 0
             ? expected<void>{}
             : check_received(message, by_name_.count(message.name));
  });
}

expected<void>
store::deliver_to(const shared_statements& queue,
                  const std::shared_ptr<const outgoing>& message) {
  const auto l = write(message);
  if (!l)
    return std::unexpected(l.error());
  const std::lock_guard lock{mutex_};
  const auto to = all_.find(queue.get());
  if (to == all_.end())
    return {};
  if (is_full(to->second))
    return no_room(message->name);
  give(to->second, *l);
  return {};
}

expected<store::letter> store::write(std::shared_ptr<const outgoing> message) {
  return to_json(message->headers).transform([&message](std::string headers) {
    return letter{std::move(message),
                  std::make_shared<const std::string>(std::move(headers))};
  });
}

std::unexpected<failure> store::no_room(const std::string& name) const {
  return refuse(
    errc::full,
    "a queue of \"" + name + "\" has " + std::to_string(settings_.capacity)
      + " messages waiting; give it more workers, or a larger capacity");
}

/// @pre the mutex is locked.
expected<void> store::put(outgoing message) {
  const auto written = write(
    std::make_shared<const outgoing>(std::move(message)));
  if (!written)
    return std::unexpected(written.error());
  const auto& l = *written;
  const auto [first, last] = by_name_.equal_range(l.what->name);
  const std::ranges::subrange to{first, last};
  if (std::ranges::any_of(
        to, [this](const auto& each) { return is_full(*each.second); }))
    return no_room(l.what->name);
  for (const auto& each : to)
    give(*each.second, l);
  if (settings_.retained == 0)
    return {};
  auto& kept = retained_[l.what->name];
  kept.push_back(l);
  if (kept.size() > settings_.retained)
    kept.pop_front();
  return {};
}

void store::give(subscriber& to, const letter& l) {
  to.box.add(++last_, l.what, l.headers, settings_.clock());
  if (to.wake)
    to.wake(l.what->name);
}

/// The capacity does not apply: a publisher may have taken its place meanwhile.
void store::take_back(const shared_statements& queue, outgoing message) {
  message.name = queue->of().group();
  // This cannot fail, since these headers were JSON when the message came.
  const auto written = write(
    std::make_shared<const outgoing>(std::move(message)));
  const std::lock_guard lock{mutex_};
  if (const auto to = all_.find(queue.get()); written && to != all_.end())
    give(to->second, *written);
}

trip_result store::run(const trip& request, time_point now) {
  std::vector<outgoing> returned;
  auto result = run(request, now, returned);
  for (auto& message : returned) {
    const auto sent = returns_ ? returns_(message) : deliver(message);
    if (!sent)
      take_back(request.statements, std::move(message));
  }
  return result;
}

trip_result store::run(const trip& request, time_point now,
                       std::vector<outgoing>& returned) {
  const std::lock_guard lock{mutex_};
  const auto at = all_.find(request.statements.get());
  mailbox gone;
  return (at == all_.end() ? gone : at->second.box).run(request, now, returned);
}

} // namespace inbox::memory
