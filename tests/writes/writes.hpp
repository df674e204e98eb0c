#pragma once

// The rows of the table. A new write is one more entry in `all_writes`.

#include "writer.hpp"

namespace inbox::test {

/// The job that a write is for, and the text that it carries.
struct write_input {
  std::string key;
  value id{};
  std::string text;
};

using write_call
  = std::function<std::string(const writer&, const write_input&)>;

struct write_case {
  std::string name;
  write_call write;
  std::string answer;
  /// The payload of a job that has the key beforehand; see `echo_workflow`.
  std::string job{};
  std::string job_state{}; ///< assignments to that job's columns
  bool is_repeat = false;  ///< The same write has committed before.

  bool is_enqueue() const {
    return answer == "added" || answer == "kept" || answer == "replaced";
  }

  bool debounces() const {
    return name.starts_with("debounce") || name == "throttle";
  }

  bool is_stored() const {
    return answer != "kept" && answer != "duplicate" && answer != "too_late";
  }
};

/// Its result is the text that it was sent, or else its payload.
inline workflow<std::string> echo_workflow(std::string payload, steps& flow) {
  if (payload == "signal")
    co_return co_await flow.signal<std::string>("go");
  if (payload == "message")
    co_return co_await flow.receive<std::string>("read", "go");
  co_return payload;
}

inline write_call enqueue_with(std::optional<duplicate> rule) {
  return [rule](const writer& calls, const write_input& input) {
    job_options options{.delay = 1h};
    if (rule) {
      options.unique_key = input.key;
      options.on_duplicate = *rule;
    }
    return calls.enqueue(input.text, options);
  };
}

struct send_form {
  bool by_id = false;
  bool is_message = false;
  std::optional<std::string> message_key{};
  std::optional<std::string> start{};
};

inline write_call send_with(const send_form& form) {
  return [form](const writer& calls, const write_input& input) {
    return calls.send(
      {.job = form.by_id ? input.id : value{},
       .name = "go",
       .json = '"' + input.text + '"',
       .key = form.by_id ? std::nullopt : std::optional{input.key},
       .is_message = form.is_message,
       .message_key = form.message_key,
       .start = form.start});
  };
}

inline constexpr auto running_job
  = "status = 'running', locked_until = '2999-01-01 00:00:00'";
inline constexpr auto finished_job
  = "status = 'done', finished_at = created_at";

inline std::vector<write_case> all_writes() {
  const auto keep = enqueue_with(duplicate::keep);
  const auto replace = enqueue_with(duplicate::replace);
  const auto signal = send_with({});
  const auto keyed = send_with({.is_message = true, .message_key = "once"});
  const auto start = send_with({.is_message = true, .start = "message"});
  const auto record = [](const writer& calls, const write_input& input) {
    return calls.record(input.text);
  };
  std::vector<write_case> all;
  const auto add = [&all](const char* name, write_call write,
                          const char* answer, const char* job = "",
                          const char* job_state = "") -> write_case& {
    all.push_back({.name = name,
                   .write = std::move(write),
                   .answer = answer,
                   .job = job,
                   .job_state = job_state});
    return all.back();
  };
  add("enqueue", enqueue_with(std::nullopt), "added");
  add("free key", keep, "added");
  add("taken key", keep, "kept", "old");
  add("taken key, running", keep, "kept", "old", running_job);
  add("freed key", keep, "added", "old", finished_job);
  add("debounce, free key", replace, "added");
  add("debounce", replace, "replaced", "old");
  add("debounce, running", replace, "added", "old", running_job);
  add("throttle", enqueue_with(duplicate::throttle), "replaced", "old");
  add("signal by id", send_with({.by_id = true}), "stored", "signal");
  add("signal by key", signal, "stored", "signal");
  add("signal again", signal, "duplicate", "signal").is_repeat = true;
  add("signal, finished", signal, "too_late", "signal", finished_job);
  add("message by id", send_with({.by_id = true, .is_message = true}), "stored",
      "message");
  add("message key", keyed, "stored", "message");
  add("message key again", keyed, "duplicate", "message").is_repeat = true;
  add("start", start, "delivered");
  add("start, has a job", start, "stored", "message");
  add("start, finished", start, "delivered", "message", finished_job);
  add("outbox record", record, "recorded");
  return all;
}

inline std::int64_t rows_with(write_shop& shop, const std::string& table,
                              const std::string& column,
                              const std::string& text) {
  return shop.db->count("SELECT count(*) FROM " + table + " WHERE " + column
                        + " LIKE '%" + text + "%'");
}

inline std::int64_t stored_copies(write_shop& shop, const std::string& text) {
  return rows_with(shop, "inbox_jobs", "payload", text)
         + rows_with(shop, "inbox_steps", "result", text)
         + rows_with(shop, "inbox_messages", "body", text)
         + rows_with(shop, "inbox_outbox", "payload", text);
}

/// Commits what the write expects to find. Its job is not due yet.
inline write_input prepare(write_shop& shop, const write_case& row) {
  write_input input{.key = shop.next_key(), .text = "first"};
  if (!row.job.empty())
    input.id = unbox(shop.jobs.enqueue(shop.operators, row.job,
                                       {.delay = 1h, .unique_key = input.key}));
  if (!row.job_state.empty())
    shop.db->run("UPDATE inbox_jobs SET " + row.job_state
                 + " WHERE id = " + id_text(input.id));
  if (row.is_repeat)
    CAF_CHECK_EQUAL(row.write(writer_for(shop, shop.operators), input),
                    "stored");
  input.text = "text for " + input.key;
  return input;
}

} // namespace inbox::test
