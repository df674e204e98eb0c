#include "inbox/http/client.hpp"

#include "inbox/http/parallel_post.hpp"
#include "inbox/transport/detail/idle_connections.hpp"

namespace inbox::http {

/// A multi handle owns its open connections and serves one thread at a time, so
/// each call borrows one.
struct client::state {
  struct multi_handle {
    expected<void> open(std::size_t connections) {
      curl_multi_setopt(handle.get(), CURLMOPT_MAXCONNECTS,
                        static_cast<long>(connections));
      return {};
    }

    bool is_open() const { return handle != nullptr; }

    std::unique_ptr<CURLM, decltype(&curl_multi_cleanup)> handle{
      curl_multi_init(), curl_multi_cleanup};
  };

  endpoint target;
  detail::idle_connections<multi_handle> idle;
};

expected<client> client::make(std::string_view url,
                              const client_settings& settings) {
  static const auto initialized = curl_global_init(CURL_GLOBAL_DEFAULT);
  if (initialized != CURLE_OK)
    return refuse(errc::internal, std::string{"libcurl did not start: "}
                                    + curl_easy_strerror(initialized));
  return endpoint::parse(url, settings).transform([](endpoint target) {
    auto shared = std::make_shared<state>();
    shared->target = std::move(target);
    return client{std::move(shared)};
  });
}

response client::post(const request& one, const std::stop_token& stop) const {
  return std::move(post(std::span{&one, 1}, stop).front());
}

std::vector<response> client::post(std::span<const request> requests,
                                   const std::stop_token& stop) const {
  std::vector<response> responses(requests.size());
  post_each(requests, stop, [&responses](std::size_t index, response result) {
    responses[index] = std::move(result);
  });
  return responses;
}

void client::post_each(std::span<const request> requests,
                       const std::stop_token& stop,
                       const response_callback& on_response) const {
  auto& [target, idle] = *state_;
  auto multi = *idle.borrow(target.settings.max_parallel); // cannot fail
  parallel_post{target, multi->handle.get(), requests, on_response}.run(stop);
  idle.put_back(std::move(multi));
}

expected<void> client::check() const {
  const auto& target = state_->target;
  const auto code = transfer{target, target.settings.timeout}.connect();
  if (code != CURLE_OK)
    return refuse(errc::connect, "cannot connect to " + origin() + ": "
                                   + curl_easy_strerror(code));
  return {};
}

const std::string& client::origin() const noexcept {
  return state_->target.origin;
}

} // namespace inbox::http
