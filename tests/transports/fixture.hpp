#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "broker.hpp"
#include "inbox/transports/by_url.hpp"

namespace inbox::test {

using outgoing_list = std::vector<outgoing>;
using text_list = std::vector<std::string>;

inline bool mentions(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

inline std::string with_options(std::string url, const std::string& options) {
  if (!options.empty())
    url.append(mentions(url, "?") ? "&" : "?").append(options);
  return url;
}

inline bool is_confirmed(const send_result& result) {
  return result.status == send_status::confirmed;
}

inline bool is_outage(const send_result& result) {
  return result.status == send_status::unavailable
         || result.status == send_status::unknown;
}

inline text_list ids_of(const outgoing_list& messages) {
  text_list ids;
  for (const auto& message : messages)
    ids.push_back(message.message_id);
  return ids;
}

inline void require_confirmed(sink& target, const outgoing_list& batch) {
  const auto results = target.send(batch, {});
  CAF_REQUIRE_EQUAL(results.size(), batch.size());
  for (const auto& result : results)
    if (!is_confirmed(result))
      CAF_FAIL("not confirmed: " << result.reason);
}

/// Waits for a batch that is not empty, and does not acknowledge it. An error
/// is retried, since the broker may just have restarted.
inline outgoing_list next_batch(source& reader, std::size_t limit) {
  const auto deadline = std::chrono::steady_clock::now() + 90s;
  for (;;) {
    auto batch = reader.receive(limit, 1s, {});
    if (batch && !batch->empty()) {
      CAF_REQUIRE(batch->size() <= limit);
      return std::move(*batch);
    }
    if (std::chrono::steady_clock::now() > deadline)
      CAF_FAIL("nothing arrived: " << (batch ? "" : batch.error().message()));
  }
}

/// Receives and acknowledges this many messages.
inline outgoing_list consume(source& reader, std::size_t count) {
  outgoing_list all;
  while (all.size() < count) {
    for (auto& message : next_batch(reader, count - all.size()))
      all.push_back(std::move(message));
    unbox(reader.acknowledge());
  }
  return all;
}

inline bool has_notice(source& reader, std::string_view part) {
  return std::ranges::any_of(reader.take_notices(), [part](const auto& notice) {
    return mentions(notice.text, part);
  });
}

/// A new topic on the plain broker, and a sink for it.
struct transport_fixture {
  /// Messages of one key, with the ids TOPIC-first, TOPIC-(first + 1), ...
  outgoing_list numbered(int first, int count) const {
    outgoing_list batch;
    for (int number = first; number < first + count; ++number)
      batch.push_back({.name = topic,
                       .payload = std::to_string(number),
                       .partition_key = "key",
                       .message_id = topic + "-" + std::to_string(number)});
    return batch;
  }

  static shared_sink sink_at(const std::string& url) {
    return unbox(make_sink(url, profile().settings));
  }

  shared_sink strict_sink() const {
    return sink_at(with_options(broker.url(), profile().strict_options));
  }

  shared_source new_source(const std::string& group = "inbox") const {
    if (profile().read_back)
      return profile().read_back(broker.directory(), topic);
    return unbox(make_source(broker.url(), {.topic = topic, .group = group}));
  }

  outgoing_list read_back(std::size_t count) const {
    return consume(*new_source(), count);
  }

  test_broker& broker = test_broker::plain();
  std::string topic = broker.new_topic();
  shared_sink output = sink_at(broker.url());
};

} // namespace inbox::test
