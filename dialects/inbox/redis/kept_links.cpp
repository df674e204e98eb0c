#include "inbox/redis/kept_links.hpp"

#include <algorithm>

#include "inbox/redis/envelope.hpp"
#include "inbox/redis/message_limit.hpp"

namespace inbox::redis {

namespace {

expected<std::size_t> publish_by(link& by, const outgoing& message,
                                 std::string_view octets, instant until) {
  if (auto sent = by.send({"PUBLISH", message.name, octets}, until); !sent)
    return tl::make_unexpected(sent.error());
  const auto answer = by.receive(until);
  if (answer)
    return static_cast<std::size_t>((*answer)->integer);
  const auto& why = answer.error();
  // A refusal, such as BUSY, is an outage unless it is about this channel.
  if (why.code() == errc::statement && why.native() != "NOPERM")
    return tl::make_unexpected(
      failure{errc::connect, why.message()}.with_native(why.native()));
  if (why.code() != errc::connection_lost && why.code() != errc::timed_out)
    return tl::make_unexpected(why);
  return refuse(
    errc::outcome_unknown,
    "the message may or may not have been published: " + why.message());
}

} // namespace

kept_links::kept_links(address to, const broker_settings& settings)
  : to_{std::move(to)},
    most_{std::max<std::size_t>(settings.connections, 1)},
    timeout_{settings.timeout},
    max_message_bytes_{settings.max_message_bytes} {}

expected<std::size_t> kept_links::publish(const outgoing& message) {
  const auto octets = wrap(message);
  if (!octets)
    return tl::make_unexpected(octets.error());
  const auto until = std::chrono::steady_clock::now() + timeout_;
  if (!begin(until))
    return refuse(errc::timed_out, "no Redis connection became free in time; "
                                   "allow the broker more connections");
  auto by = find(until);
  auto done = by ? check_message_size(*by, octets->size(), max_message_bytes_,
                                      until)
                     .and_then(
                       [&] { return publish_by(*by, message, *octets, until); })
                 : tl::make_unexpected(by.error());
  end(std::move(by));
  return done;
}

/// By a connection of its own, since a login may have changed.
expected<void> kept_links::check() {
  return link::open(to_, std::chrono::steady_clock::now() + timeout_)
    .map([](const link&) {});
}

bool kept_links::begin(instant until) {
  std::unique_lock lock{mutex_};
  const bool is_free = ended_.wait_until(lock, until,
                                         [this] { return sending_ < most_; });
  sending_ += is_free;
  return is_free;
}

/// One that still stands, or a new one.
expected<link> kept_links::find(instant until) {
  std::unique_lock lock{mutex_};
  while (!idle_.empty()) {
    auto last = std::move(idle_.back());
    idle_.pop_back();
    if (!last.has_ended())
      return last;
  }
  lock.unlock();
  return link::open(to_, until);
}

void kept_links::end(expected<link> used) {
  {
    const std::lock_guard lock{mutex_};
    --sending_;
    if (used && !used->has_ended())
      idle_.push_back(std::move(*used));
  }
  ended_.notify_one();
}

} // namespace inbox::redis
