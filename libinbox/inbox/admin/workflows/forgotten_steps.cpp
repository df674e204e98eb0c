#include "inbox/admin/workflows/forgotten_steps.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "inbox/commit/durable/message_closer.hpp"
#include "inbox/commit/workflows/replay.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox {

namespace {

/// What a sender has sent is input, which a second run needs again.
bool holds_input(const step_record& record) {
  const bool has_come = record.state == step_state::done
                        || record.state == step_state::rejected;
  return record.kind != step_kind::step && record.kind != step_kind::sleep
         && record.kind != step_kind::children
         && (has_come || record.kind == step_kind::cancel);
}

bool holds_message(const step_record& record) {
  return record.kind == step_kind::message && !is_companion(record)
         && holds_input(record);
}

mail_item to_received(std::span<const step_record> records,
                      const step_record& receive) {
  mail_item message{.state = mail_state::received,
                    .step = receive.name,
                    .json = receive.result.value_or("null"),
                    .at = receive.ended_at};
  const auto companion = std::ranges::find(
    records, replay::request_marker(receive, {}).name, &step_record::name);
  if (companion == records.end())
    return message;
  const auto key = nlohmann::json::parse(companion->result.value_or(""),
                                         nullptr, false);
  if (key.is_string())
    message.message_key = key.get<std::string>();
  return message;
}

/// Idempotency keys contain the round. With the old ones, another service would
/// take the next message's steps for repeats.
expected<void> begin_next_round(const store::executor& tables,
                                const std::string& run_id) {
  const value run{run_id};
  return store::read_run_counts(tables, {&run, 1})
    .and_then([&](store::run_counts counts) {
      const auto now = host_now();
      const step_record next{
        .name = "restart",
        .kind = step_kind::restart,
        .started_at = now,
        .ended_at = now,
        .result = std::to_string(counts[run_id].round + 1)};
      std::vector<value> values;
      store::append_step(run_id, next, values);
      return store::delete_step(tables, run_id, next).and_then([&] {
        return store::insert_steps(tables, values);
      });
    });
}

} // namespace

bool is_companion(const step_record& record) {
  return record.name.find('\t') != std::string::npos;
}

const step_record* find_reached_step(std::span<const step_record> records,
                                     const std::string& name) {
  const auto found = std::ranges::find_if(records, [&name](const auto& record) {
    return record.name == name && record.kind != step_kind::mailbox
           && record.kind != step_kind::restart
           && record.kind != step_kind::cancel;
  });
  return found == records.end() ? nullptr : &*found;
}

const step_record* find_last_message(std::span<const step_record> records) {
  const step_record* last = nullptr;
  for (const auto& record : records)
    if (holds_message(record) && (!last || record.position > last->position))
      last = &record;
  return last;
}

std::vector<mail_item> received_messages(std::span<const step_record> records,
                                         std::size_t most) {
  std::vector<const step_record*> receives;
  for (const auto& record : records)
    if (holds_message(record))
      receives.push_back(&record);
  std::ranges::sort(receives, {}, &step_record::position);
  std::vector<mail_item> all;
  for (const auto* receive :
       std::span{receives}.last(std::min(most, receives.size())))
    all.push_back(to_received(records, *receive));
  return all;
}

/// Positions give the order, because an early signal has the time at which it
/// was sent. A `receive` that timed out stays if a later one has a message,
/// which it must not overtake.
std::vector<step_record> records_from(std::span<const step_record> records,
                                      const step_record* first) {
  if (!first)
    return {};
  const bool is_rejected = first->state == step_state::rejected;
  if (first->position == 0)
    return std::vector(is_rejected ? 1 : 0, *first);
  std::int64_t last_message = 0;
  for (const auto& record : records)
    if (holds_message(record) && record.state == step_state::done)
      last_message = std::max<std::int64_t>(last_message, record.position);
  std::vector<step_record> forgotten;
  std::ranges::copy_if(
    records, std::back_inserter(forgotten), [&](const step_record& record) {
      if (&record == first && is_rejected)
        return true;
      return record.position >= first->position && !holds_input(record)
             && record.kind != step_kind::mailbox
             && (record.kind != step_kind::message
                 || record.position > last_message);
    });
  return forgotten;
}

expected<void> forget_records(const store::executor& tables,
                              const std::string& run_id,
                              std::span<const step_record> forgotten) {
  for (const auto& record : forgotten)
    if (auto done = store::delete_step(tables, run_id, record); !done)
      return done;
  return {};
}

expected<void> set_received_aside(const store::executor& tables,
                                  const store::mail_owner& job,
                                  std::span<const step_record> records,
                                  const step_record& receive,
                                  const std::string& reason) {
  auto forgotten = records_from(records, &receive);
  forgotten.insert(forgotten.end(),
                   {receive, replay::request_marker(receive, {})});
  const auto set_aside = [&](message_closer& closer) {
    return closer.end(to_received(records, receive),
                      {errc::handler_failed, reason}, end_cause::failure);
  };
  return message_closer::run(tables, job, set_aside)
    .and_then([&] { return forget_records(tables, job.run_id, forgotten); })
    .and_then([&] { return begin_next_round(tables, job.run_id); });
}

} // namespace inbox
