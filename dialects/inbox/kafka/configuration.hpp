#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include <librdkafka/rdkafka.h>

#include "inbox/values/error.hpp"

namespace inbox::kafka {

/// Owns an object of librdkafka.
template <auto Destroy>
struct destroy_with {
  void operator()(auto* object) const { Destroy(object); }
};

template <class T, auto Destroy>
using owned = std::unique_ptr<T, destroy_with<Destroy>>;

using conf_ptr = owned<rd_kafka_conf_t, rd_kafka_conf_destroy>;
using property_map = std::map<std::string, std::string>;

/// The librdkafka properties that a URL stands for.
class configuration {
public:
  static expected<configuration> parse(std::string_view url);

  /// The URL's properties, and `defaults` for those that it does not set.
  expected<conf_ptr> make_conf(const property_map& defaults) const;

  /// Removes auto.offset.reset=latest, with which a partition without an offset
  /// would jump to its end at every start. @returns whether it was set.
  bool take_start_at_end();

  bool has(const std::string& property) const {
    return properties_.contains(property);
  }

  /// "kafka at a:9092,b:9092".
  std::string description() const;

private:
  property_map properties_;
};

/// True if Kafka allows a topic of that name.
bool is_topic_name(std::string_view name);

inline constexpr std::string_view topic_name_rule
  = "a Kafka topic's name must be 1 to 249 letters, digits, dots, hyphens or "
    "underscores";

} // namespace inbox::kafka
