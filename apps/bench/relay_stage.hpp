#pragma once

#include "broker_client.hpp"
#include "options.hpp"
#include "scenario.hpp"

namespace bench {

inline constexpr std::string_view outbox_name = "inbox_bench_outbox";
inline constexpr std::size_t record_size = 200;

/// A database and a broker to relay between.
struct relay_route {
  std::string name; ///< of the broker, in scenario names
  std::string database_url;
  std::string broker_url;
  opened_client (*open)(const std::string& url) = nullptr;
};

/// What the outbox holds when a measurement begins.
enum class backlog : std::uint8_t { none, without_keys, with_1000_keys };

/// The standard outbox table, and an empty topic.
/// @param server reports the database's settings and CPU time.
std::shared_ptr<stage> outbox_stage(std::shared_ptr<stage> server,
                                    relay_route route, backlog records);

/// A text that no other measurement uses. Message ids begin with it, since a
/// broker that drops duplicates would otherwise have less work.
std::string unique_source();

/// Relays to each broker that the options name: a backlog, a backlog in order,
/// and single records from their commit on.
std::vector<scenario> relay_scenarios(const std::shared_ptr<stage>& server,
                                      const options& given);

} // namespace bench
