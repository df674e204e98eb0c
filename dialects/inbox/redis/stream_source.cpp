#include <algorithm>
#include <utility>

#include "inbox/redis/stream_check.hpp"
#include "inbox/redis/stream_entry.hpp"
#include "inbox/redis/transport.hpp"
#include "inbox/transport/detail/batch_bytes.hpp"

namespace inbox::redis {

namespace {

/// Every process reads under this name, so each sees the entries that any of
/// them has not acknowledged. None has to be claimed from a dead consumer.
constexpr std::string_view shared_consumer = "inbox";

using reply_list = std::span<redisReply* const>;

reply_list elements_of(const redisReply* array) {
  return array != nullptr && array->type == REDIS_REPLY_ARRAY
           ? reply_list{array->element, array->elements}
           : reply_list{};
}

/// @returns null if there is no such element.
const redisReply* element_of(const redisReply* array, std::size_t position) {
  const auto all = elements_of(array);
  return position < all.size() ? all[position] : nullptr;
}

/// The id of an entry in the reply to XREADGROUP or XPENDING.
std::string_view id_of(const redisReply* entry) {
  const auto* id = element_of(entry, 0);
  return id != nullptr ? bytes_of(*id) : "";
}

/// Each batch starts at the oldest entry that is not acknowledged.
class stream_source final : public source {
public:
  stream_source(stream_url target, source_settings settings)
    : target_{std::move(target)}, settings_{std::move(settings)} {}

  expected<std::vector<outgoing>>
  receive(std::size_t limit, duration wait,
          const std::stop_token& stop) override {
    ids_.clear();
    if (limit == 0 || stop.stop_requested())
      return {};
    connection_.stop_on(stop);
    auto batch = (connection_.is_open() ? expected<void>{} : join_group(stop))
                   .and_then([this] { return adopt_pending(); })
                   .and_then([&] { return read_oldest(limit, wait); });
    if (batch)
      return batch;
    auto error = disconnect(batch.error());
    // The entries of a reply that was too long stay pending, and come next.
    if (batch.error().code() == errc::too_large) {
      max_entries_ = 1;
      return receive(limit, wait, stop);
    }
    return stop.stop_requested() ? expected<message_list>{} : std::move(error);
  }

  expected<void> acknowledge() override {
    if (ids_.empty())
      return {};
    // A stop that came after the batch must not end its acknowledgement.
    connection_.stop_on({});
    const auto answer = (connection_.is_open() ? expected<void>{}
                                               : reconnect({}))
                          .and_then([&] { return send_xack(); });
    ids_.clear();
    return answer ? expected<void>{} : disconnect(answer.error());
  }

  expected<void> check() override {
    link probe;
    return probe.open(target_.server, deadline()).and_then([&] {
      return check_topic(probe);
    });
  }

  std::vector<log_entry> take_notices() override {
    return std::exchange(notices_, {});
  }

  std::string description() const override {
    return target_.server.description;
  }

private:
  using message_list = std::vector<outgoing>;

  instant deadline() const {
    return std::chrono::steady_clock::now() + settings_.timeout;
  }

  std::unexpected<failure> disconnect(const failure& why) {
    connection_ = {};
    ids_.clear();
    if (why.code() == errc::login_refused || why.code() == errc::no_route
        || why.code() == errc::connect)
      return std::unexpected(why);
    return refuse(errc::connect, description() + ": " + why.message());
  }

  expected<void> reconnect(const std::stop_token& stop) {
    connection_ = {};
    return connection_.open(target_.server, deadline(), stop);
  }

  expected<void> check_topic(link& server) const {
    return check_stream(server, settings_.topic, target_.create_streams,
                        deadline());
  }

  expected<void> join_group(const std::stop_token& stop) {
    auto ready = reconnect(stop).and_then(
      [this] { return check_topic(connection_); });
    if (!ready)
      return ready;
    const auto created = connection_.ask(
      {"XGROUP", "CREATE", settings_.topic, settings_.group, "0", "MKSTREAM"},
      deadline());
    // If the server refuses, the group usually exists. Otherwise the next
    // command reports that it does not.
    if (created || !created.error().native().empty())
      return {};
    return std::unexpected(created.error());
  }

  /// Takes over what other consumers of the group have left unacknowledged for
  /// ten seconds.
  expected<void> adopt_pending() {
    if (instant::clock::now() < next_adoption_)
      return {};
    next_adoption_ = instant::clock::now() + 5s;
    for (std::string cursor = "0"; cursor != "0-0" && !cursor.empty();) {
      const auto claimed = connection_.ask(
        {"XAUTOCLAIM", settings_.topic, settings_.group, shared_consumer,
         "10000", cursor, "COUNT", "1000", "JUSTID"},
        deadline());
      if (!claimed && claimed.error().native().empty())
        return std::unexpected(claimed.error());
      if (!claimed && claimed.error().native() == "NOGROUP")
        break;        // The next command reports that.
      if (!claimed) { // before Redis 6.2, or without the permission
        next_adoption_ = instant::clock::now() + 24h;
        notices_.push_back({.level = log_level::info,
                            .text = "entries that other consumers of the group "
                                    "have left pending are not copied",
                            .fields = {{"error", claimed.error().message()}}});
        break;
      }
      cursor = id_of(claimed->get());
      note_deleted(elements_of(element_of(claimed->get(), 2)).size());
    }
    return {};
  }

  void note_deleted(std::size_t entries) {
    if (entries > 0)
      notices_.push_back(
        {.level = log_level::warning,
         .text = "unacknowledged entries were deleted from the stream, and may "
                 "not have become jobs; trim it less",
         .fields = {{"entries", std::to_string(entries)}}});
  }

  expected<message_list> read_oldest(std::size_t limit, duration wait) {
    auto batch = read_pending(limit);
    if (!batch || !batch->empty())
      return batch;
    batch = read(">", limit, wait);
    if (!batch || batch->empty())
      return batch;
    // Another process may have taken older entries in the meantime.
    const auto pending = connection_.ask({"XPENDING", settings_.topic,
                                          settings_.group, "-", "+", "1",
                                          shared_consumer},
                                         deadline());
    if (!pending)
      return std::unexpected(pending.error());
    if (id_of(element_of(pending->get(), 0)) == ids_.front())
      return batch;
    return read_pending(limit);
  }

  /// Acknowledges a batch whose entries have all been deleted from the stream.
  expected<message_list> read_pending(std::size_t limit) {
    for (;;) {
      auto batch = read("0", limit, {});
      if (!batch || !batch->empty() || ids_.empty())
        return batch;
      if (const auto answer = send_xack(); !answer)
        return std::unexpected(answer.error());
    }
  }

  expected<reply> send_xack() {
    std::vector<std::string_view> command{"XACK", settings_.topic,
                                          settings_.group};
    command.insert(command.end(), ids_.begin(), ids_.end());
    return connection_.ask(command, deadline());
  }

  /// @param from "0" for pending entries, or ">" for new ones.
  expected<message_list> read(std::string_view from, std::size_t limit,
                              duration wait) {
    const auto block = std::chrono::ceil<std::chrono::milliseconds>(
      std::clamp<duration>(wait, 0s, 24h));
    limit = std::min(limit, max_entries_);
    // Redis limits a read only by count, so a long reply is abandoned.
    const auto max_bytes = limit > 1 ? 4 * detail::max_batch_bytes : SIZE_MAX;
    const auto count = std::to_string(limit);
    const auto milliseconds = std::to_string(block.count());
    std::vector<std::string_view> command{
      "XREADGROUP", "GROUP", settings_.group, shared_consumer, "COUNT", count};
    if (block > 0ms) // BLOCK 0 would wait for ever.
      command.insert(command.end(), {"BLOCK", milliseconds});
    command.insert(command.end(), {"STREAMS", settings_.topic, from});
    return connection_.send(command, deadline())
      .and_then(
        [&] { return connection_.receive(deadline() + block, max_bytes); })
      .transform([this](const reply& streams) {
        return take(elements_of(element_of(element_of(streams.get(), 0), 1)));
      });
  }

  /// A pending entry that was deleted from the stream has no fields.
  message_list take(reply_list entries) {
    ids_.clear();
    message_list batch;
    std::vector<std::string_view> fields;
    for (const auto* entry : entries) {
      ids_.emplace_back(id_of(entry));
      fields.clear();
      for (const auto* field : elements_of(element_of(entry, 1)))
        fields.push_back(bytes_of(*field));
      if (!fields.empty())
        batch.push_back(
          read_entry(target_.server, settings_.topic, ids_.back(), fields));
    }
    note_deleted(ids_.size() - batch.size());
    if (!batch.empty())
      fit_next_read(batch);
    return batch;
  }

  void fit_next_read(const message_list& batch) {
    std::size_t bytes = 0;
    for (const auto& message : batch)
      bytes += detail::message_bytes(message) + sizeof message;
    max_entries_ = std::clamp<std::size_t>(
      detail::max_batch_bytes / (bytes / batch.size()), 1, 2 * max_entries_);
  }

  stream_url target_;
  source_settings settings_;
  link connection_;
  std::vector<std::string> ids_; ///< the entries of the last batch
  std::vector<log_entry> notices_;
  instant next_adoption_;
  std::size_t max_entries_ = 100'000; ///< of the next read
};

} // namespace

expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings) {
  if (settings.topic.empty() || settings.group.empty())
    return refuse(errc::invalid_setting,
                  "a Redis source needs a topic, which is the stream's key, "
                  "and a group");
  return read_stream_url(url).transform(
    [&](stream_url target) -> shared_source {
      return std::make_shared<stream_source>(std::move(target), settings);
    });
}

} // namespace inbox::redis
