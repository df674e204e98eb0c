#include "inbox/monitor/ui/page_server.hpp"

#include "inbox/monitor/ui/page.hpp"
#include "inbox/values/detail/json_depth.hpp"

namespace inbox::actors {

namespace {

/// Requests that are served at once.
constexpr std::size_t page_clients = 8;
constexpr std::size_t page_body_limit = 65'536;

/// Only the page's own scripts run, whatever a job contains, and no other page
/// can show it in a frame.
const httplib::Headers security_headers{
  {"Content-Security-Policy",
   "default-src 'none'; script-src 'self'; style-src 'self'; connect-src "
   "'self'; img-src data:; base-uri 'none'; form-action 'none'; "
   "frame-ancestors 'none'"},
  {"Cross-Origin-Resource-Policy", "same-origin"},
  {"X-Content-Type-Options", "nosniff"},
  {"Referrer-Policy", "no-referrer"},
  {"Cache-Control", "no-store"}};

const char* type_of(std::string_view file) {
  return file.ends_with(".js")    ? "text/javascript; charset=utf-8"
         : file.ends_with(".css") ? "text/css; charset=utf-8"
                                  : "text/html; charset=utf-8";
}

void send_json(httplib::Response& response, int status, const page_json& body) {
  response.status = status;
  // A database's text may be invalid UTF-8.
  response.set_content(
    body.dump(-1, ' ', false, page_json::error_handler_t::replace),
    "application/json; charset=utf-8");
}

int status_of(const failure& why) {
  switch (why.code()) {
    case errc::no_such_job:
    case errc::unknown_queue: return 404;
    case errc::missing_role:
    case errc::invalid_setting: return 400;
    default: return 503;
  }
}

bool is_forwarded(const httplib::Request& request) {
  return std::ranges::any_of(
    std::array{"Forwarded", "Via", "X-Forwarded-For", "X-Real-IP"},
    [&](const char* name) { return request.has_header(name); });
}

void add_files(httplib::Server& server) {
  for (const auto& file : page_files()) {
    const auto path = "/" + std::string{file.name};
    server.Get(path == "/index.html" ? "/" : path,
               [&file](const httplib::Request&, httplib::Response& response) {
                 response.set_content(file.text.data(), file.text.size(),
                                      type_of(file.name));
               });
  }
}

} // namespace

page_server::page_server(const ui_settings& settings, bool is_token_generated)
  : settings_{settings},
    is_token_generated_{is_token_generated},
    access_{settings.address, settings.token, !is_token_generated},
    server_{page_clients, page_body_limit} {
  auto& routes = server_.answers();
  routes.set_default_headers(security_headers);
  routes.set_exception_handler([](const auto&, auto& response, const auto&) {
    send_json(response, 500, {{"error", "the request failed"}});
  });
  add_files(routes);
}

void page_server::get(const std::string& path, route respond) {
  server_.answers().Get(path, guarded(false, std::move(respond)));
}

void page_server::post(const std::string& path, route respond) {
  server_.answers().Post(path, guarded(true, std::move(respond)));
}

void page_server::probe(const std::string& path,
                        std::function<bool()> is_well) {
  server_.answers().Get(
    path, [is_well = std::move(is_well)](const httplib::Request&,
                                         httplib::Response& response) {
      response.status = is_well() ? 200 : 503;
    });
}

std::string page_server::url() const {
  const auto& address = settings_.address;
  const bool is_v6 = address.find(':') != std::string::npos
                     && !address.starts_with('[');
  return "http://" + (is_v6 ? "[" + address + "]" : address) + ":"
         + std::to_string(server_.port()) + "/"
         + (is_token_generated_ ? "#token=" + settings_.token : "");
}

httplib::Server::Handler page_server::guarded(bool wants_change,
                                              route respond) const {
  return [this, wants_change, respond = std::move(respond)](
           const httplib::Request& request, httplib::Response& response) {
    const auto refused = access_.refuse(
      {.host = request.get_header_value("Host"),
       .origin = request.get_header_value("Origin"),
       .authorization = request.get_header_value("Authorization"),
       .wants_change = wants_change,
       .is_forwarded = is_forwarded(request)});
    if (refused)
      return send_json(response, refused->status, {{"error", refused->why}});
    if (wants_change && settings_.read_only)
      return send_json(response, 403, {{"error", "this page is read-only"}});
    const auto parameter = [&request](const char* name) {
      return request.get_param_value(name);
    };
    const auto result = respond(
      {.parameter = parameter,
       .body = request.body,
       .fields = inbox::detail::is_json_too_deep(request.body)
                   ? page_json{}
                   : page_json::parse(request.body, nullptr, false)});
    if (!result)
      return send_json(response, status_of(result.error()),
                       {{"error", result.error().to_string()}});
    send_json(response, 200, *result);
  };
}

} // namespace inbox::actors
