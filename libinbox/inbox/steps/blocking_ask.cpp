#include "inbox/steps/blocking_ask.hpp"

#include <thread>

#include "inbox/admin/call.hpp"
#include "inbox/steps/ask.hpp"
#include "inbox/store/signals.hpp"

namespace inbox {

namespace detail {

blocking_ask::blocking_ask(const subscription& queue, job_signal request,
                           duration timeout)
  : queue_(queue),
    request_{std::move(request)},
    address_{store::make_request(request_)},
    timeout_{timeout} {}

/// A repeat that has a reply is not sent, because it could start a new job.
expected<std::string> blocking_ask::run() {
  if (!request_.key)
    return refuse(errc::invalid_setting,
                  "a request needs the job's unique key, not its id, because "
                  "the reply is stored under that key");
  return stored_reply()
    .and_then([this](const store::request_status& known) {
      return known.reply ? *known.reply : send_and_wait();
    })
    .map_error(naming(queue_));
}

expected<std::string> blocking_ask::send_and_wait() {
  const result_polls polls{now(), timeout_};
  if (const auto sent = send(); !sent)
    return tl::make_unexpected(sent.error());
  expected<store::request_status> status;
  do {
    status = pause(polls);
    if (!status->has_ended())
      status = poll().map_error(as_read_error);
  } while (!polls.is_final(status, now()));
  return store::final_reply(status, address_, timeout_);
}

expected<store::request_status> blocking_ask::stored_reply() {
  store::request_status status;
  if (store::is_generated_key(address_.request_key))
    return status;
  const auto reader = [&](const store::executor& tables) {
    return store::read_replies(tables, {&address_, 1}).map([&](auto found) {
      if (!found.empty())
        status.reply.emplace(std::move(found.front().json));
    });
  };
  return read(reader).map([&status] { return std::move(status); });
}

expected<store::request_status> blocking_ask::poll() {
  store::request_status status;
  const auto reader = [&](const store::executor& tables) {
    return store::read_statuses(tables, {&address_, 1}).map([&](auto found) {
      status = std::move(found.at(address_));
    });
  };
  return read(reader).map([&status] { return std::move(status); });
}

} // namespace detail

expected<std::string> ask_target<admin>::ask(admin& sender,
                                             const subscription& queue,
                                             job_signal request,
                                             duration timeout) {
  struct admin_ask final : detail::blocking_ask {
    using blocking_ask::blocking_ask;

    expected<signal_result> send() override {
      return client->run(queue_, [this](const detail::admin_call& call) {
        return commit_signal(
          call.link, call.sql, call.queue, request_, host_now(),
          [&call] { call.wake(call.queue); }, timeout_);
      });
    }
    expected<void> read(const table_reader& reader) override {
      return client->run(queue_, [&reader](const detail::admin_call& call) {
        return reader(call.tables());
      });
    }
    store::request_status pause(const detail::result_polls& polls) override {
      std::this_thread::sleep_for(polls.pause(now()));
      return {};
    }

    admin* client = nullptr;
  } asking{queue, std::move(request), timeout};
  asking.client = &sender;
  return asking.run();
}

} // namespace inbox
