#include "inbox/nats/connection.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "inbox/values/text/numbers.hpp"

namespace inbox::nats {

namespace {

/// Connecting cannot be interrupted. This is the default of libnats.
constexpr duration longest_connect = 2s;
constexpr duration ping_interval = 10s;

/// The text of the last error in this thread, without its "(file.c:12): ".
std::string error_text(natsStatus status) {
  natsStatus last = NATS_OK;
  const char* text = nats_GetLastError(&last);
  if (text == nullptr || last != status || status == NATS_NO_RESPONDERS)
    return natsStatus_GetText(status);
  const std::string_view all{text};
  const auto end = all.find("): ");
  return std::string{all.substr(end == std::string_view::npos ? 0 : end + 3)};
}

natsStatus set_login(natsOptions* options, const address& target) {
  if (!target.credentials_file.empty())
    return natsOptions_SetUserCredentialsFromFiles(
      options, target.credentials_file.c_str(), nullptr);
  if (!target.password.empty())
    return natsOptions_SetUserInfo(options, target.user.c_str(),
                                   target.password.c_str());
  return target.user.empty()
           ? NATS_OK
           : natsOptions_SetToken(options, target.user.c_str());
}

natsStatus set_tls(natsOptions* options, const address& target) {
  auto status = natsOptions_SetSecure(options, true);
  if (status == NATS_OK && !target.ca_file.empty())
    status = natsOptions_LoadCATrustedCertificates(options,
                                                   target.ca_file.c_str());
  if (status == NATS_OK && !target.cert_file.empty())
    status = natsOptions_LoadCertificatesChain(
      options, target.cert_file.c_str(), target.key_file.c_str());
  return status;
}

natsStatus configure(natsOptions* options, const address& target,
                     duration timeout) {
  natsOptions_SetAllowReconnect(options, false);
  natsOptions_SetTimeout(options,
                         to_milliseconds(std::min(timeout, longest_connect)));
  natsOptions_SetWriteDeadline(options, to_milliseconds(timeout));
  natsOptions_SetPingInterval(options, to_milliseconds(ping_interval));
  // Without a handler, libnats prints errors to stderr. See `last_error`.
  natsOptions_SetErrorHandler(
    options, [](natsConnection*, natsSubscription*, natsStatus, void*) {},
    nullptr);
  std::vector<const char*> servers;
  for (const auto& server : target.servers)
    servers.push_back(server.c_str());
  auto status = natsOptions_SetServers(options, servers.data(),
                                       static_cast<int>(servers.size()));
  if (status == NATS_OK)
    status = set_login(options, target);
  return status == NATS_OK && target.requires_tls ? set_tls(options, target)
                                                  : status;
}

} // namespace

std::int64_t to_milliseconds(duration span) {
  return std::max<std::int64_t>(
    std::chrono::ceil<std::chrono::milliseconds>(span).count(), 1);
}

std::string_view payload_of(const natsMsg& message) {
  return {natsMsg_GetData(&message),
          static_cast<std::size_t>(natsMsg_GetDataLength(&message))};
}

/// libnats 3.4 can crash if a message arrives for a subscription that is being
/// destroyed. Closing ends the thread that receives messages.
connection::~connection() {
  if (subscription_)
    natsConnection_Close(get());
}

expected<void> connection::open(const address& target, duration timeout) {
  description_ = target.description;
  timeout_ = timeout;
  handle<natsOptions> options;
  auto status = natsOptions_Create(std::out_ptr(options));
  if (status == NATS_OK)
    status = configure(options.get(), target, timeout);
  if (status == NATS_OK)
    status = natsConnection_Connect(std::out_ptr(handle_), options.get());
  if (status == NATS_OK)
    return {};
  if (status == NATS_CONNECTION_AUTH_FAILED)
    return refuse(errc::login_refused,
                  target.description
                    + " refused the login; check the credentials in the URL");
  return refuse(errc::connect, target.description
                                 + " cannot be reached: " + error_text(status));
}

bool connection::is_open() const {
  return natsConnection_Status(get()) == NATS_CONN_STATUS_CONNECTED;
}

connection::arrival connection::ask(const std::string& subject,
                                    const std::string& body) const {
  arrival reply;
  reply.status = natsConnection_RequestString(
    std::out_ptr(reply.message), get(), subject.c_str(), body.c_str(),
    to_milliseconds(timeout_));
  return reply;
}

expected<void> connection::subscribe() {
  natsInbox* name = nullptr;
  if (const auto status = natsInbox_Create(&name); status != NATS_OK)
    return error(status);
  prefix_ = std::string{name} + ".";
  natsInbox_Destroy(name);
  const auto status = natsConnection_SubscribeSync(
    std::out_ptr(subscription_), get(), (prefix_ + "*").c_str());
  if (status != NATS_OK)
    return error(status);
  // Beyond its default of 64 MB, libnats would drop part of a batch.
  natsSubscription_SetPendingLimits(subscription_.get(), -1, -1);
  return {};
}

std::optional<std::uint64_t>
connection::request_of(const natsMsg& reply) const {
  const std::string_view subject{natsMsg_GetSubject(&reply)};
  if (!subject.starts_with(prefix_))
    return std::nullopt;
  return leading_number<std::uint64_t>(subject.substr(prefix_.size()));
}

bool connection::has_messages() const {
  std::uint64_t count = 0;
  natsSubscription_QueuedMsgs(subscription_.get(), &count);
  return count > 0;
}

connection::arrival connection::next(duration wait) {
  arrival received;
  received.status = natsSubscription_NextMsg(
    std::out_ptr(received.message), subscription_.get(), to_milliseconds(wait));
  return received;
}

expected<std::string>
connection::find_stream(const std::string& subject) const {
  using json = nlohmann::json;
  const auto request = json{{"subject", subject}}.dump(
    -1, ' ', false, json::error_handler_t::replace);
  const auto [status, reply] = ask("$JS.API.STREAM.NAMES", request);
  if (status != NATS_OK && status != NATS_NO_RESPONDERS)
    return error(status);
  auto body = reply ? json::parse(payload_of(*reply), nullptr, false) : json{};
  if (!body.is_object() || body.contains("error"))
    return refuse(errc::connect,
                  description_ + ": JetStream is disabled or unavailable");
  const auto& streams = body["streams"];
  if (streams.is_array() && streams.size() == 1 && streams[0].is_string())
    return streams[0].get<std::string>();
  return refuse(errc::no_route,
                description_ + " has "
                  + (streams.empty() ? "no stream" : "several streams")
                  + " for the subject " + subject + "; it needs exactly one");
}

std::string connection::last_error() const {
  const char* text = nullptr;
  natsConnection_GetLastError(get(), &text);
  return text == nullptr ? "" : text;
}

std::unexpected<failure> connection::error(natsStatus status) const {
  auto text = description_ + ": " + error_text(status);
  if (const auto reported = last_error(); !reported.empty())
    text += " (" + reported + ")";
  return refuse(errc::connect, std::move(text));
}

std::vector<std::string>
connection::find_risks(const std::string& subject) const {
  const auto stream = find_stream(subject);
  const auto reply = stream ? ask("$JS.API.STREAM.INFO." + *stream, "").message
                            : nullptr;
  auto info = nlohmann::json::parse(reply ? payload_of(*reply) : "", nullptr,
                                    false);
  std::vector<std::string> risks;
  if (!info.is_object() || !info["config"].is_object()
      || !info["state"].is_object())
    return risks;
  auto& config = info["config"];
  const auto add_if = [&](bool applies, const char* text) {
    if (applies)
      risks.push_back("the stream " + *stream + " " + text);
  };
  add_if(config["retention"] == "interest"
           && info["state"]["consumer_count"] == 0,
         "has retention: interest and no consumer, so it keeps no message; "
         "start its consumers first");
  add_if(
    config["discard"] == "old"
      && (config["max_msgs"] > 0 || config["max_bytes"] > 0
          || config["max_msgs_per_subject"] > 0),
    "drops its oldest messages when it is full, read or not; set discard: new");
  add_if(config["storage"] == "memory" && config["num_replicas"] == 1,
         "loses its messages when the server restarts; set storage: file");
  return risks;
}

} // namespace inbox::nats
