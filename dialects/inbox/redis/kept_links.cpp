#include "inbox/redis/kept_links.hpp"

#include <algorithm>

#include "inbox/redis/envelope.hpp"
#include "inbox/redis/message_limit.hpp"

namespace inbox::redis {

namespace {

expected<std::size_t> publish_by(link& by, const outgoing& message,
                                 std::string_view octets, instant until) {
  if (auto sent = by.send({"PUBLISH", message.name, octets}, until); !sent)
    return std::unexpected(sent.error());
  const auto answer = by.receive(until);
  if (answer)
    return static_cast<std::size_t>((*answer)->integer);
  const auto& why = answer.error();
  // A refusal, such as BUSY, is an outage unless it is about this channel.
  if (why.code() == errc::statement && why.native() != "NOPERM")
    return std::unexpected(
      failure{errc::connect, why.message()}.with_native(why.native()));
  if (why.code() != errc::connection_lost && why.code() != errc::timed_out)
    return std::unexpected(why);
  return refuse(
    errc::outcome_unknown,
    "the message may or may not have been published: " + why.message());
}

} // namespace

kept_links::kept_links(address to, const broker_settings& settings)
  : to_{std::move(to)},
    timeout_{settings.timeout},
    max_message_bytes_{settings.max_message_bytes},
    free_{static_cast<std::ptrdiff_t>(std::clamp<std::size_t>(
      settings.connections, 1, decltype(free_)::max()))} {}

expected<std::size_t> kept_links::publish(const outgoing& message) {
  const auto octets = wrap(message);
  if (!octets)
    return std::unexpected(octets.error());
  const auto until = std::chrono::steady_clock::now() + timeout_;
  if (!free_.try_acquire_until(until))
    return refuse(errc::timed_out, "no Redis connection became free in time; "
                                   "allow the broker more connections");
  auto done = send(message, *octets, until);
  free_.release();
  return done;
}

/// By a connection of its own, since a login may have changed.
expected<void> kept_links::check() {
  return link{}.open(to_, std::chrono::steady_clock::now() + timeout_);
}

expected<std::size_t> kept_links::send(const outgoing& message,
                                       std::string_view octets, instant until) {
  return idle_.borrow(to_, until).and_then([&](std::unique_ptr<link> by) {
    auto done = check_message_size(*by, octets.size(), max_message_bytes_,
                                   until)
                  .and_then(
                    [&] { return publish_by(*by, message, octets, until); });
    if (by->is_open())
      idle_.put_back(std::move(by));
    return done;
  });
}

} // namespace inbox::redis
