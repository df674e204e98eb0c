#include "inbox/transport/relay_settings.hpp"

#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/url.hpp"

namespace inbox {

std::string topic_for(std::string pattern, std::string_view name) {
  constexpr std::string_view placeholder = "{name}";
  if (pattern.empty())
    return std::string{name};
  for (auto at = pattern.find(placeholder); at != std::string::npos;
       at = pattern.find(placeholder, at + name.size()))
    pattern.replace(at, placeholder.size(), name);
  return pattern;
}

std::string cloudevents_prefix_for(std::string_view url) {
  const auto scheme = in_lower_case(url_scheme(url));
  if (scheme.starts_with("amqp"))
    return "cloudEvents_";
  return scheme.starts_with("kafka") || scheme.starts_with("redis") ? "ce_"
                                                                    : "ce-";
}

} // namespace inbox
