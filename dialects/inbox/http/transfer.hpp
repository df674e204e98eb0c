#pragma once

#include <memory>
#include <string>
#include <vector>

#include <curl/curl.h>

#include "inbox/http/endpoint.hpp"

namespace inbox::http {

/// One request in libcurl. Callbacks point to it, so it does not move.
class transfer {
public:
  transfer(const endpoint& target, duration timeout);
  transfer(const transfer&) = delete;
  transfer& operator=(const transfer&) = delete;
  ~transfer();

  /// Makes it a POST and adds it to `multi`. The body must outlive it.
  /// @returns false if libcurl is out of memory.
  bool start(CURLM* multi, const std::vector<std::string>& header_lines,
             std::string_view body);

  /// Only connects, and blocks until that is done.
  CURLcode connect();

  /// What has arrived. `error` is reported if that includes no status.
  response finish(bool complete, std::string error);

  CURL* handle() const noexcept { return handle_; }

private:
  static std::size_t on_body(char* bytes, std::size_t, std::size_t size,
                             void* self);
  static int on_connected(void* self, char*, char*, int, int);

  std::optional<duration> retry_after() const;

  CURL* handle_ = curl_easy_init();
  CURLM* multi_ = nullptr;
  curl_slist* headers_ = nullptr;
  std::size_t max_body_;
  std::string body_;
  bool connected_ = false;
  bool is_too_long_ = false;
};

} // namespace inbox::http
