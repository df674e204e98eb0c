#pragma once

// The handlers of the fault run. Each records its start and its end. A
// transactional one also writes a row of the table "ledger".

#include "inbox/workflow.hpp"

#include "history.hpp"

namespace workload {

/// Chooses one job in `count`, the same in every process.
inline bool is_one_in(std::size_t count, const std::string& job) {
  return std::hash<std::string>{}(job) % count == 0;
}

/// A limited job is long enough to meet others. A few jobs outlive half a
/// lease, which must then be extended.
inline inbox::duration work_time(const std::string& queue,
                                 const std::string& job) {
  if (queue == "plain" && is_one_in(401, job))
    return queue_named(queue).lease() / 2 + 500ms;
  if (queue == "debounced")
    return 150ms;
  return queue == "limited" || queue == "advisory" || queue == "fair" ? 30ms
                                                                      : 2ms;
}

/// Does the work of a job. One job in 20 then fails, at its first attempt.
template <class Work>
inbox::outcome run_job(const std::string& queue, const std::string& job,
                       const inbox::context& context, Work work) {
  json line{{"queue", queue}, {"job", job}, {"succeeded", false}};
  record("start", line);
  try {
    work();
  } catch (...) {
    record("end", line);
    throw;
  }
  const bool succeeds = context.attempt() > 1 || !is_one_in(20, job);
  line["succeeded"] = succeeds;
  record("end", line);
  return succeeds ? inbox::ack_with(job) : inbox::retry("as planned");
}

template <class Db>
void book(inbox::transaction<Db>& transaction, const std::string& queue,
          const std::string& job, const std::string& detail = "") {
  execute(*transaction, "INSERT INTO ledger VALUES ('" + queue + "', '" + job
                          + "', '" + detail + "')");
}

inline auto plain_handler(const std::string& queue) {
  return [queue](const std::string& job, inbox::context& context) {
    return run_job(queue, job, context, [&] { spend(work_time(queue, job)); });
  };
}

template <class Db>
auto booking_handler(const std::string& queue) {
  return [queue](std::string job, inbox::context& context,
                 inbox::transaction<Db>& transaction) {
    if (queue == "ticks")
      job += " " + or_throw(context.headers()).at("x-schedule-slot");
    return run_job(queue, job, context, [&] {
      book(transaction, queue, job, std::to_string(monotonic_seconds()));
    });
  };
}

/// The payload has a workflow's name and its id.
template <class Db>
inbox::outcome send_approval(const std::string& payload,
                             inbox::context& context,
                             inbox::transaction<Db>& transaction) {
  const auto job = payload.substr(0, payload.find(' '));
  const inbox::value id{std::int64_t{std::stoll(payload.substr(job.size()))}};
  return run_job("signals", job, context, [&] {
    const auto result = or_throw(
      inbox::send_signal(transaction, text_queue{"orders"}, id, "go", job));
    book(transaction, "signals", job, std::string{to_string(result)});
  });
}

inline void record_step(const char* step, const std::string& job) {
  for (const auto* event : {"start", "end"})
    record(event, {{"queue", step}, {"job", job}, {"succeeded", true}});
}

/// Half of the workflows let a time-out race their signal.
template <class Db>
inbox::workflow<> fulfil(std::string job, inbox::steps& s) {
  const text_queue parts{"parts"};
  const std::vector names{job + "a", job + "b"};
  co_await s.step("reserve", [&] { record_step("reserve", job); });
  co_await s.step("charge", [&](inbox::transaction<Db>& transaction) {
    book(transaction, "charge", job);
    record_step("charge", job);
  });
  const auto results = co_await s.all<std::string>("parts", parts, names);
  std::optional<std::string> approval;
  if (is_one_in(2, job))
    approval = co_await s.signal<std::string>("go", 300ms);
  else
    approval = co_await s.signal<std::string>("go");
  co_await s.sleep("rest", 100ms);
  auto detail = approval.value_or("timed_out");
  for (const auto& result : results)
    detail += " " + result.value_or("failed");
  co_await s.step("close", [&](inbox::transaction<Db>& transaction) {
    book(transaction, "close", job, detail);
    record_step("close", job);
  });
}

} // namespace workload
