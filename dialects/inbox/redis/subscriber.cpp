#include "inbox/redis/subscriber.hpp"

#include "inbox/redis/envelope.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox::redis {

namespace {

constexpr std::chrono::milliseconds first_delay = 100ms;
constexpr std::chrono::milliseconds last_delay = 5s;
/// Between two looks for room in a full queue.
constexpr std::chrono::milliseconds crowded_delay = 10ms;

/// A server tells of each thing by an array: what it is, the name, the rest.
bool tells(const redisReply& said, std::string_view what) {
  return said.type == REDIS_REPLY_ARRAY && said.elements == 3
         && bytes_of(*said.element[0]) == what;
}

} // namespace

subscriber::subscriber(address to, const broker_settings& settings,
                       std::shared_ptr<memory::store> into,
                       std::span<const shared_statements> queues,
                       const memory::news& wake)
  : to_{std::move(to)},
    timeout_{settings.timeout},
    log_{settings.log},
    into_{std::move(into)},
    joined_{memory::subscribe(into_, queues, wake)} {
  for (const auto& q : queues)
    queues_.emplace(q->of().group(), q);
}

expected<void> subscriber::start() {
  return subscribe().and_then([this](link by) -> expected<void> {
    try {
      thread_ = std::jthread{&subscriber::run, this, std::move(by)};
    } catch (const std::system_error& e) {
      return refuse(
        errc::invalid_setting,
        std::string{"cannot start the listening thread: "} + e.what());
    }
    return {};
  });
}

/// By one command, so that no message comes between the server's answers, which
/// are one for each name.
expected<link> subscriber::subscribe() const {
  const auto until = std::chrono::steady_clock::now() + timeout_;
  std::vector<std::string_view> words{"SUBSCRIBE"};
  for (const auto& each : queues_)
    words.push_back(each.first);
  link by;
  if (auto opened = by.open(to_, until, stop_.get_token()); !opened)
    return std::unexpected(opened.error());
  if (auto sent = by.send(words, until); !sent)
    return std::unexpected(sent.error());
  for (std::size_t i = 0; i < queues_.size(); ++i)
    if (auto confirmed = by.receive(until); !confirmed)
      return std::unexpected(confirmed.error());
  return by;
}

void subscriber::run(link by) {
  for (;;) {
    const auto why = listen(by);
    if (why.code() == errc::closed)
      return;
    tell(log_level::warning,
         "the connection to Redis is lost; no messages arrive until it is back",
         why.to_string());
    auto again = subscribe_again();
    if (!again)
      return;
    tell(log_level::info, "the connection to Redis is back");
    by = std::move(*again);
  }
}

/// @returns why it has ended: `errc::closed` when nobody needs it any more.
failure subscriber::listen(link& by) {
  for (;;) {
    const auto said = by.receive(instant::max());
    if (!said)
      return said.error();
    if (!take(**said))
      return {errc::closed, "the service has stopped"};
  }
}

/// @returns nothing when nobody needs it any more.
std::optional<link> subscriber::subscribe_again() const {
  for (auto delay = first_delay; pass_time(delay, stop_.get_token());
       delay = std::min(2 * delay, last_delay))
    if (auto by = subscribe())
      return std::move(*by);
  return std::nullopt;
}

/// Waits for room in the message's queue.
/// @returns false when nobody needs it any more.
bool subscriber::take(const redisReply& said) {
  if (!tells(said, "message"))
    return true;
  const auto to = queues_.find(bytes_of(*said.element[1]));
  if (to == queues_.end())
    return true;
  const auto message = std::make_shared<const outgoing>(
    unwrap(to->first, bytes_of(*said.element[2])));
  for (;;) {
    const auto given = into_->deliver_to(to->second, message);
    if (given || given.error().code() != errc::full)
      return true;
    if (full_.begins(std::chrono::steady_clock::now()))
      tell(log_level::warning,
           "nothing more is read from Redis until a full queue has room",
           given.error().to_string());
    if (!pass_time(crowded_delay, stop_.get_token()))
      return false;
  }
}

void subscriber::tell(log_level level, std::string text,
                      std::string why) const {
  log_entry entry{level, std::move(text), {{"database", to_.description}}};
  if (!why.empty())
    entry.fields.emplace_back("why", std::move(why));
  log_(entry);
}

} // namespace inbox::redis
