#include "inbox/durable/request_line.hpp"

#include <algorithm>

namespace inbox {

namespace {

/// An actor that is still busy then has a slow handler, or never lets up.
constexpr int most_deferrals = 5;

} // namespace

request_line::request_line(workflow_handler handler,
                           const detail::actor_type& type)
  : handler_{std::move(handler)},
    type_{type},
    has_promises_{std::ranges::any_of(
      type.behavior().handlers, &detail::named_handler::returns_promise)} {}

void request_line::open(std::function<void()> notify) {
  const std::scoped_lock lock{mutex_};
  notify_ = std::move(notify);
}

void request_line::close() {
  std::unique_lock lock{mutex_};
  const auto notify = std::exchange(notify_, nullptr);
  std::vector<shared_offer> waiting;
  for (auto& [key, line] : lines_)
    for (auto& requests : std::exchange(line.offers, {}))
      waiting.push_back(std::move(requests));
  for (const auto& key : std::exchange(ready_, {}))
    lines_.erase(key);
  for (const auto& [key, ticks] : std::exchange(deferred_, {}))
    lines_.erase(key);
  lock.unlock();
  for (const auto& requests : waiting)
    requests->finish({});
}

/// A promise is kept later, so its request has to be stored.
bool request_line::needs_mailbox(const request_offer& requests) const {
  if (!has_promises_)
    return false;
  const auto* handler = type_.find(
    store::actor_message{requests.requests().front().json}.name());
  return handler == nullptr || handler->returns_promise;
}

bool request_line::offer(const shared_offer& requests) {
  if (needs_mailbox(*requests))
    return false;
  const std::scoped_lock lock{mutex_};
  if (!notify_)
    return false;
  const auto [line, is_new] = lines_.try_emplace(requests->actor_key());
  auto& offers = line->second.offers;
  while (!offers.empty() && offers.front()->is_withdrawn())
    offers.pop_front();
  offers.push_back(requests);
  if (is_new)
    make_ready(line->first);
  return true;
}

void request_line::make_ready(const std::string& actor_key) {
  ready_.push_back(actor_key);
  if (ready_.size() == 1 && notify_)
    notify_();
}

std::size_t request_line::ready() const {
  const std::scoped_lock lock{mutex_};
  return ready_.size();
}

std::vector<shared_turn> request_line::take(std::size_t most) {
  std::vector<shared_turn> turns;
  const std::scoped_lock lock{mutex_};
  for (; turns.size() < most && !ready_.empty(); ready_.pop_front()) {
    auto& line = lines_[ready_.front()].offers;
    std::vector<shared_offer> offers;
    for (std::int64_t count = 0; count < messages_per_claim && !line.empty();
         line.pop_front()) {
      count += std::ssize(line.front()->requests());
      offers.push_back(std::move(line.front()));
    }
    turns.push_back(std::make_shared<direct_turn>(
      std::move(offers),
      [self = shared_from_this(), key = ready_.front()] {
        self->on_turn_end(key);
      },
      std::bind_front(&request_line::defer, shared_from_this())));
  }
  return turns;
}

void request_line::give_back() {
  for (const auto& turn : take(SIZE_MAX))
    turn->end();
}

/// The offers go ahead of those that have come since.
bool request_line::defer(const std::vector<shared_offer>& offers) {
  const std::scoped_lock lock{mutex_};
  auto& [key, line] = *lines_.find(offers.front()->actor_key());
  if (!notify_ || line.deferrals == most_deferrals)
    return false;
  line.offers.insert(line.offers.begin(), offers.begin(), offers.end());
  deferred_[key] = 1 << line.deferrals++;
  return true;
}

bool request_line::tick() {
  const std::scoped_lock lock{mutex_};
  for (auto& [key, ticks] : deferred_)
    if (--ticks < 0)
      ready_.push_back(key);
  std::erase_if(deferred_, [](const auto& actor) { return actor.second < 0; });
  return !deferred_.empty();
}

void request_line::on_turn_end(const std::string& actor_key) {
  const std::scoped_lock lock{mutex_};
  const auto line = lines_.find(actor_key);
  line->second.deferrals = 0;
  if (line->second.offers.empty())
    lines_.erase(line);
  else
    make_ready(actor_key);
}

} // namespace inbox
