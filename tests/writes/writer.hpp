#pragma once

// The calls that write, behind one type for all targets.

#include <functional>

#include "inbox/actors/outbox.hpp"
#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/c_api.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/c_api.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/test/workflow_fixture.hpp"

namespace inbox::test {

/// Each call returns its result or its error as text.
struct writer {
  std::function<std::string(const std::string&, const job_options&)> enqueue;
  std::function<std::string(const job_signal&)> send;
  std::function<std::string(const std::string&)> record;
  /// Set for a caller's transaction only.
  std::function<std::string(const std::string&)> remember{};
  /// Adds rows to any queue. Set for a `faulty_client` only.
  std::function<std::string(const subscription&, std::span<const new_row>)>
    add_rows{};
};

using write_body = std::function<void(const writer&)>;

/// The standard tables in a database of the test's own.
struct write_shop : workflow_shop {
  explicit write_shop(cell database)
    : workflow_shop{database}, where{database} {
    unbox(create_outbox(make_pool(), name_of("inbox_outbox")));
    records.track("events", standard_outbox(name_of("inbox_outbox")));
    db->run("CREATE TABLE seen_messages (message_id varchar(255) PRIMARY KEY, "
            "seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP)");
  }
  ~write_shop() { server.reset(); }

  /// The tests wake the queues, so frequent polls would only cost time.
  static subscription_settings settings() {
    return {.workers = 1, .poll_interval = 200ms, .max_attempts = 1};
  }

  /// Each key is lower than all before it. InnoDB locks the gap before a key,
  /// and in an ascending index, jobs without a key go before the lowest one.
  std::string next_key() { return "key-" + std::to_string(--keys); }

  cell where;
  outbox records{make_pool(), {.enabled = true, .resend_after = 1h}};
  job_queue<std::string> steppers{"steppers", table};
  /// What the next handler or step runs.
  std::atomic<const write_body*> body{nullptr};
  int keys = 9999;
};

inline std::string result_text(const row_id& id) {
  if (id.is_new())
    return "added";
  return id.became == row_id::fate::kept ? "kept" : "replaced";
}

inline std::string result_text(signal_result result) {
  return std::string{to_string(result)};
}

inline std::string result_text(bool was_seen) {
  return was_seen ? "seen" : "new";
}

inline std::string error_text(const failure& error) {
  return std::string{to_string(error.code())} + ": " + error.to_string();
}

template <class T>
std::string result_text(const expected<T>& result) {
  if (!result)
    return error_text(result.error());
  if constexpr (std::is_void_v<T> || std::is_same_v<T, value>)
    return "recorded";
  else
    return result_text(*result);
}

template <class Target>
writer writer_for(write_shop& shop, Target& target) {
  return {
    .enqueue =
      [&](const std::string& payload, const job_options& options) {
        return result_text(shop.jobs.enqueue(target, payload, options));
      },
    .send =
      [&](const job_signal& signal) {
        return result_text(inbox::send_signal(target, shop.queue, signal));
      },
    .record =
      [&](const std::string& payload) {
        const outgoing message{.name = "events", .payload = payload};
        if constexpr (std::is_same_v<Target, service>)
          return result_text(target.publish(message));
        else
          return result_text(shop.records.record(target, message));
      }};
}

} // namespace inbox::test
