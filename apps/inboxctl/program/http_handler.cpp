#include "program/http_handler.hpp"

#ifdef INBOXCTL_WITH_HTTP
#include <algorithm>
#include <cctype>

#include "inbox/delivery/detail/job_identity.hpp"
#include "inbox/http/client.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/utf8.hpp"

#include "json_text.hpp"
#include "program/input.hpp"
#include "program/outage.hpp"
#include "secrets.hpp"
#endif

namespace inboxctl {

using inbox::errc;
using inbox::expected;

#ifdef INBOXCTL_WITH_HTTP

using inbox::handled;
using inbox::http::request_state;

namespace {

/// One byte more than a result may have, so that the queue refuses a longer
/// one.
constexpr std::size_t largest_response = (std::size_t{1} << 20) + 1;
constexpr inbox::duration default_busy_wait = std::chrono::seconds{5};

std::string as_header_value(std::string_view text) {
  std::string escaped;
  for (const char c : text)
    if (c > ' ' && c <= '~' && c != '%')
      escaped += c;
    else
      escaped.append("%").append(inbox::to_hex({&c, 1}));
  return escaped;
}

/// A job's own headers cannot pose as those that describe it.
bool is_job_header(const std::string& name) {
  std::string start = name.substr(0, 6);
  for (auto& c : start)
    c = c == '_'
          ? '-'
          : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return start == "inbox-";
}

inbox::header_map request_headers(inbox::header_map headers,
                                  const inbox::context& job) {
  std::erase_if(headers,
                [](const auto& header) { return is_job_header(header.first); });
  headers["inbox-queue"] = as_header_value(job.job().of().name);
  headers["inbox-id"] = as_header_value(id_text(job.id()));
  headers["inbox-idempotency-key"] = job.idempotency_key();
  headers["inbox-attempt"] = std::to_string(job.attempt());
  if (!job.partition_key().is_null())
    headers["inbox-key"] = as_header_value(id_text(job.partition_key()));
  return headers;
}

/// "HTTP 500: " and the first line of the body.
std::string describe_status(const inbox::http::response& answer) {
  auto text = "HTTP " + std::to_string(answer.status);
  if (answer.status < 400)
    return text + "; redirects are not followed, so configure the new URL";
  const auto line = answer.body.substr(0, answer.body.find_first_of("\r\n"));
  return line.empty()
           ? text
           : text + ": " + inbox::to_printable(without_passwords(line), 300);
}

handled outcome_of_status(inbox::http::response answer) {
  const int status = answer.status;
  if (status / 100 == 2)
    return inbox::ack_with(std::move(answer.body));
  auto reason = describe_status(answer);
  if (status == 422)
    return inbox::drop(std::move(reason));
  if (status == 429 || status == 503)
    return inbox::snooze(
      std::max<inbox::duration>(answer.retry_after.value_or(default_busy_wait),
                                std::chrono::seconds{1}),
      std::move(reason));
  if (answer.retry_after)
    return inbox::retry_after(*answer.retry_after, std::move(reason));
  return inbox::refuse(errc::handler_failed, std::move(reason));
}

class job_poster {
public:
  job_poster(inbox::http::client client, inbox::log_sink log)
    : client_{std::move(client)},
      outage_{std::make_shared<outage>(
        std::move(log),
        outage::wording{.until = "it is reachable",
                        .over = "the URL is reachable again"})} {}

  handled operator()(const inbox::delivery& job, inbox::context& about) const {
    const auto headers = call_headers(job);
    if (!headers)
      return std::unexpected{headers.error()};
    if (!outage_->may_start(about.stopping())
        || job.has_expired(inbox::host_now()))
      return inbox::refuse(errc::not_started, "the URL is not reachable");
    const bool is_row = job.of().description.is_row_mode();
    const auto row = is_row ? row_json(job.columns()) : std::string{};
    const auto id = inbox::detail::job_identity::of(job).webhook_id();
    return outcome_of(
      client_.post({.id = id,
                    .body = is_row ? std::string_view{row} : job.payload(),
                    .headers = request_headers(*headers, about)},
                   about.stopping()),
      about);
  }

private:
  handled outcome_of(inbox::http::response answer,
                     const inbox::context& about) const {
    const auto& queue = about.job().of().name;
    if (answer.state == request_state::answered) {
      outage_->end(queue);
      return outcome_of_status(std::move(answer));
    }
    auto why = client_.origin() + ": " + answer.error;
    if (answer.state == request_state::invalid)
      return inbox::refuse(errc::undecodable, std::move(why));
    if (about.why() == inbox::stop_reason::draining)
      return inbox::refuse(errc::interrupted, std::move(why));
    if (answer.state == request_state::unknown)
      return inbox::refuse(errc::handler_failed,
                           about.why() == inbox::stop_reason::timed_out
                             ? client_.origin() + ": no response in time"
                             : why);
    if (about.why() == inbox::stop_reason::cancelled
        || about.why() == inbox::stop_reason::lease_lost)
      return inbox::refuse(errc::interrupted, std::move(why));
    outage_->begin(queue, why);
    return inbox::refuse(errc::not_started, std::move(why));
  }

  inbox::http::client client_;
  std::shared_ptr<outage> outage_;
};

} // namespace

expected<inbox::handler> http_handler(const inbox::http_endpoint& to,
                                      const inbox::subscription& queue,
                                      inbox::log_sink log) {
  if (queue.settings.batch > 1)
    return std::unexpected{
      inbox::failure{errc::invalid_setting,
                     "url takes one job in each request; remove batch, and set "
                     "workers to the number of requests in flight"}
        .in_subscription(queue.name)};
  // The queue's time-out ends a request through the job's stop token.
  return inbox::http::client::make(to.url, {.timeout = std::chrono::days{7},
                                            .secrets = to.secrets,
                                            .max_body = largest_response})
    .transform([&log](inbox::http::client client) {
      return inbox::handler{job_poster{std::move(client), std::move(log)}};
    })
    .transform_error([&queue](inbox::failure why) {
      return std::move(why).in_subscription(queue.name);
    });
}

inbox::finding check_endpoint(const inbox::http_endpoint& to) {
  using level = inbox::finding::level;
  const auto client = inbox::http::client::make(
    to.url, {.timeout = std::chrono::seconds{5}, .secrets = to.secrets});
  const auto reached = client.and_then(&inbox::http::client::check);
  if (reached)
    return {.check = "url",
            .how = level::fine,
            .text = client->origin() + " accepts connections"};
  return {.check = "url",
          .how = level::fault,
          .text = reached.error().message(),
          .fix = "fix url in the configuration, or start the server"};
}

#else

namespace {

constexpr auto needs_libcurl
  = "url is not part of this build; rebuild with libcurl installed";

} // namespace

expected<inbox::handler> http_handler(const inbox::http_endpoint&,
                                      const inbox::subscription&,
                                      inbox::log_sink) {
  return inbox::refuse(errc::invalid_setting, needs_libcurl);
}

inbox::finding check_endpoint(const inbox::http_endpoint&) {
  return {
    .check = "url", .how = inbox::finding::level::fault, .text = needs_libcurl};
}

#endif

} // namespace inboxctl
