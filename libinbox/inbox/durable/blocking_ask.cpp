#include "inbox/durable/blocking_ask.hpp"

#include <thread>

#include "inbox/admin/call.hpp"
#include "inbox/durable/message_scope.hpp"
#include "inbox/steps/ask.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signals.hpp"

namespace inbox {

namespace detail {

expected<std::string> ask_and_wait(const subscription& queue,
                                   const job_signal& request,
                                   const store::request_address& address,
                                   duration timeout, const ask_steps& steps) {
  if (!request.key)
    return refuse(errc::invalid_setting,
                  "a request needs the job's unique key, not its id, because "
                  "the reply is stored under that key");
  note_blocking_ask();
  const result_polls polls{steps.begun.value_or(steps.now()), timeout};
  const auto time_left = [&] {
    return std::max<duration>(
      std::chrono::ceil<duration>(polls.deadline() - steps.now()), 1s);
  };
  // Reads wait only for a lock on a whole table. They then hold no connection.
  const auto read = [&](const auto& query) {
    store::request_status status;
    const auto reader = [&](const store::executor& tables) {
      const store::lock_wait_limit limit{tables.database,
                                         store::brief_lock_wait};
      return query(tables, status);
    };
    return steps.read(reader, time_left()).transform([&] {
      return std::move(status);
    });
  };
  const auto stored_reply = [&](const store::executor& tables, auto& status) {
    return store::read_replies(tables, {&address, 1})
      .transform([&](auto found) {
        if (!found.empty())
          status.reply = std::move(found.front());
      });
  };
  const auto present_status = [&](const store::executor& tables, auto& status) {
    return store::read_statuses(tables, {&address, 1})
      .transform([&](auto found) { status = std::move(found.at(address)); });
  };
  // A repeat that has a reply is not sent, because it could start a new job.
  expected<store::request_status> status;
  while (!store::is_generated_key(address.request_key)) {
    status = read(stored_reply).transform_error(as_read_error);
    if (status || status.error().code() != errc::busy
        || steps.now() >= polls.deadline())
      break;
    steps.pause(polls);
  }
  const auto unsent = [&steps](const failure& why) {
    return steps.may_have_run ? store::unconfirmed_turn(why.message())
                              : store::as_unsent(why);
  };
  return status.transform_error(unsent)
    .and_then([&](const store::request_status known) -> expected<std::string> {
      if (known.reply)
        return store::reply_for(address, *known.reply);
      if (const auto sent = steps.send(request, time_left()); !sent)
        return std::unexpected(unsent(sent.error()));
      do {
        status = steps.pause(polls);
        if (!status->has_ended())
          status = read(present_status).transform_error(as_read_error);
      } while (!polls.is_final(status, steps.now()));
      return store::final_reply(status, address, timeout);
    })
    .transform_error(naming(queue));
}

} // namespace detail

expected<void> ask_target<admin>::read(admin& sender, const subscription& queue,
                                       const detail::table_reader& reader) {
  return sender.run(queue, [&reader](const detail::admin_call& call) {
    return reader(call.tables());
  });
}

expected<std::string> ask_target<admin>::ask(admin& sender,
                                             const subscription& queue,
                                             job_signal request,
                                             duration timeout) {
  const auto send = [&](const job_signal& message, duration time_left) {
    return sender.run(queue, [&](const detail::admin_call& call) {
      return commit_signal(
        call.link, call.sql, call.queue, message, host_now(),
        [&call] { call.wake(call.queue); }, time_left);
    });
  };
  const auto read = [&](const detail::table_reader& reader, duration) {
    return ask_target::read(sender, queue, reader);
  };
  const auto pause = [](const detail::result_polls& polls) {
    std::this_thread::sleep_for(polls.pause(instant::clock::now()));
    return store::request_status{};
  };
  const auto address = store::make_request(request);
  return detail::ask_and_wait(queue, request, address, timeout,
                              {.send = send, .read = read, .pause = pause});
}

} // namespace inbox
