#include "inbox/statements/requests/request_key.hpp"

namespace inbox {

std::string node_key(time_point now, std::string_view unique_part) {
  return std::string{node_key_prefix}
    .append(std::to_string(now.time_since_epoch().count()))
    .append(unique_part);
}

bool is_node_key(std::string_view request_key) noexcept {
  return request_key.starts_with(node_key_prefix);
}

duration window_of_key(std::string_view request_key) noexcept {
  return is_node_key(request_key) ? node_reply_window : reply_window;
}

expected<void> check_key_age(std::string_view request_key, time_point now) {
  if (!is_node_key(request_key)
      || request_key >= node_key(now - node_key_lifetime, ""))
    return {};
  return refuse(errc::gave_up, "a front node has sent this request more than "
                                 + to_string(node_key_lifetime)
                                 + " ago, and another server may have run it");
}

} // namespace inbox
