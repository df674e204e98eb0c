#pragma once

#include "inbox/monitor/ui.hpp"
#include "inbox/monitor/ui/page_access.hpp"
#include "inbox/monitor/ui/page_api.hpp"
#include "inbox/monitor/web_server.hpp"

namespace inbox::actors {

/// What a route gets of an HTTP request.
struct page_request {
  query_parameter parameter;
  std::string_view body;
  /// The parsed body; no object if it is not valid JSON.
  page_json fields;
};

/// Whether the field is there and true.
inline bool is_set(const page_json& fields, const char* name) {
  return fields.contains(name) && fields.at(name) == true;
}

/// The HTTP side of the page. It serves the page's files, checks access to each
/// route, and sends a route's result or failure as JSON.
class page_server {
public:
  using route = std::function<expected<page_json>(const page_request&)>;

  /// @param settings outlive this, and have a token.
  /// @param is_token_generated the user did not choose the token.
  page_server(const ui_settings& settings, bool is_token_generated);

  /// Adds a route that only reads. @pre it does not listen yet.
  void get(const std::string& path, route respond);
  /// Adds a route that changes something. It needs the token, and a read-only
  /// page refuses it. @pre it does not listen yet.
  void post(const std::string& path, route respond);

  /// Adds a route without a token that returns only 200 or 503.
  void probe(const std::string& path, std::function<bool()> is_well);
  /// Runs `job` about that often. @pre it does not listen yet.
  void repeat(duration period, std::function<void()> job) {
    server_.repeat(period, std::move(job));
  }

  expected<void> listen() {
    return server_.listen("the page", settings_.address, settings_.port);
  }

  /// The URL to open. It includes the token only if that was generated.
  std::string url() const;

private:
  httplib::Server::Handler guarded(bool wants_change, route respond) const;

  const ui_settings& settings_;
  const bool is_token_generated_;
  const page_access access_;
  web_server server_; ///< Last: its threads use the others.
};

} // namespace inbox::actors
