#include "inbox/http/transfer.hpp"

#include <algorithm>

namespace inbox::http {

namespace {

constexpr curl_off_t longest_retry_after = curl_off_t{24} * 60 * 60;

void set_unless_empty(CURL* handle, CURLoption option,
                      const std::string& value) {
  if (!value.empty())
    curl_easy_setopt(handle, option, value.c_str());
}

} // namespace

transfer::transfer(const endpoint& target, duration timeout)
  : max_body_(target.settings.max_body) {
  const auto limit = std::chrono::ceil<std::chrono::milliseconds>(timeout);
  curl_easy_setopt(handle_, CURLOPT_URL, target.url.c_str());
  curl_easy_setopt(handle_, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(handle_, CURLOPT_FOLLOWLOCATION, 0L);
  curl_easy_setopt(handle_, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(handle_, CURLOPT_TCP_KEEPALIVE, 1L);
  curl_easy_setopt(handle_, CURLOPT_TIMEOUT_MS,
                   std::max<long>(limit.count(), 1));
  set_unless_empty(handle_, CURLOPT_CAINFO, target.ca_file);
  set_unless_empty(handle_, CURLOPT_SSLCERT, target.cert_file);
  set_unless_empty(handle_, CURLOPT_SSLKEY, target.key_file);
  if (!target.ca_file.empty()) // It replaces the system's authorities.
    curl_easy_setopt(handle_, CURLOPT_CAPATH, static_cast<char*>(nullptr));
}

transfer::~transfer() {
  if (multi_)
    curl_multi_remove_handle(multi_, handle_);
  curl_easy_cleanup(handle_);
  curl_slist_free_all(headers_);
}

bool transfer::start(CURLM* multi, const std::vector<std::string>& header_lines,
                     std::string_view body) {
  for (const auto& line : header_lines) {
    auto* longer = curl_slist_append(headers_, line.c_str());
    if (!longer)
      return false;
    headers_ = longer;
  }
  curl_easy_setopt(handle_, CURLOPT_HTTPHEADER, headers_);
  curl_easy_setopt(handle_, CURLOPT_POSTFIELDSIZE_LARGE,
                   static_cast<curl_off_t>(body.size()));
  // With a null pointer libcurl would read the body from standard input.
  curl_easy_setopt(handle_, CURLOPT_POSTFIELDS,
                   body.empty() ? "" : body.data());
  curl_easy_setopt(handle_, CURLOPT_WRITEFUNCTION, &on_body);
  curl_easy_setopt(handle_, CURLOPT_WRITEDATA, this);
  curl_easy_setopt(handle_, CURLOPT_PREREQFUNCTION, &on_connected);
  curl_easy_setopt(handle_, CURLOPT_PREREQDATA, this);
  if (curl_multi_add_handle(multi, handle_) == CURLM_OK)
    multi_ = multi;
  return multi_ != nullptr;
}

CURLcode transfer::connect() {
  curl_easy_setopt(handle_, CURLOPT_CONNECT_ONLY, 1L);
  return curl_easy_perform(handle_);
}

response transfer::finish(bool complete, std::string error) {
  long status = 0;
  curl_easy_getinfo(handle_, CURLINFO_RESPONSE_CODE, &status);
  if (status < 200)
    return {.state = connected_ ? request_state::unknown
                                : request_state::not_sent,
            .error = std::move(error)};
  // A server that streams its response sends the status before it has finished.
  if (status < 300 && !complete && !is_too_long_)
    return {.state = request_state::unknown,
            .error = "the response broke off after its status: " + error};
  return {.state = request_state::answered,
          .status = static_cast<int>(status),
          .body = std::move(body_),
          .truncated = !complete,
          .retry_after = retry_after()};
}

std::optional<duration> transfer::retry_after() const {
  curl_off_t seconds = 0; // libcurl converts a date to seconds from now.
  curl_easy_getinfo(handle_, CURLINFO_RETRY_AFTER, &seconds);
  if (seconds <= 0)
    return std::nullopt;
  return std::chrono::seconds{std::min(seconds, longest_retry_after)};
}

std::size_t transfer::on_body(char* bytes, std::size_t, std::size_t size,
                              void* self) {
  auto& active = *static_cast<transfer*>(self);
  const auto taken = std::min(size, active.max_body_ - active.body_.size());
  active.body_.append(bytes, taken);
  active.is_too_long_ = taken < size;
  return taken; // Less than `size` ends the transfer.
}

int transfer::on_connected(void* self, char*, char*, int, int) {
  static_cast<transfer*>(self)->connected_ = true;
  return CURL_PREREQFUNC_OK;
}

} // namespace inbox::http
