#include "inbox/replay/run_journal.hpp"

#include <algorithm>

#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/cancel_record.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/fault_point.hpp"

namespace inbox {

run_journal::run_journal(const workflow_environment& environment,
                         const context& job)
  : environment_(environment), job_(job) {
  const auto column = job.job().of().description.position(column_role::run_id);
  run_id_ = job.columns().at(*column).as_octets().value_or("");
  had_run_id_ = !run_id_.empty();
}

std::string_view run_journal::started_run() const noexcept {
  return had_run_id_ ? std::string_view{} : run_id_;
}

expected<void> run_journal::start_run() {
  if (!run_id_.empty())
    return {};
  const auto id = job_.job().shared_id();
  const value proposed{store::new_run_id()};
  return read([&](const store::executor& stored) {
    return store::start_runs(stored, {&id, 1}, {&proposed, 1})
      .and_then([this](std::vector<std::string> actual) -> expected<void> {
        run_id_ = std::move(actual.front());
        if (run_id_.empty())
          return refuse(errc::interrupted, "the job was deleted");
        return {};
      });
  });
}

expected<std::vector<step_record>> run_journal::load() const {
  if (run_id_.empty())
    return std::vector<step_record>{};
  return read(
    [this](const auto& stored) { return store::read_steps(stored, run_id_); });
}

expected<std::vector<store::stored_child>>
run_journal::load_children(const std::string& step) const {
  return read([&](const auto& stored) {
    return store::read_children(stored, run_id_, step);
  });
}

expected<std::string> run_journal::load_payload() const {
  return read([this](const auto& stored) {
    return store::read_payload(stored, job_.job().shared_id());
  });
}

void run_journal::begin_with(loaded_run& loaded) {
  last_ordinal_ = last_ordinal_of(loaded.records);
  if (auto reader = loaded.mail ? std::move(loaded.mail)
                                : topic_reader::resume(loaded.records))
    topics_[reader->topic] = std::move(*reader);
  const auto is_of_round = [](const step_record& record) {
    return record.kind != step_kind::mailbox
           && record.kind != step_kind::restart
           && record.kind != step_kind::cancel;
  };
  const auto first = std::ranges::find_if(loaded.records, is_of_round);
  if (std::ranges::count_if(loaded.records, is_of_round) == 1
      && first->kind == step_kind::message)
    only_wait_ = first->name;
}

expected<void> run_journal::read_page(const std::string& topic,
                                      bool takes_requests) {
  constexpr std::size_t page = 50;
  constexpr std::size_t max_bytes = 16384;
  auto& reader = topics_[topic];
  // The messages that were read ahead have not been checked for replies.
  if (takes_requests && !reader.takes_requests && !reader.next.empty()) {
    reader.next.clear();
    reader.has_more = true;
  }
  reader.takes_requests = takes_requests;
  if (!reader.next.empty() || !reader.has_more)
    return {};
  return read([&](const store::executor& stored) {
    return store::read_messages(stored, run_id_, topic, reader.last, page,
                                max_bytes)
      .and_then([&](std::vector<store::stored_message> loaded) {
        reader.has_more = loaded.size() == page;
        std::ranges::move(loaded, std::back_inserter(reader.next));
        return find_earlier_replies(stored,
                                    {{unique_key_of(job_.job()), &reader}});
      });
  });
}

/// A message that comes after the last read is found when the job parks.
expected<std::optional<store::stored_message>>
run_journal::take_message(const std::string& topic, bool takes_requests) {
  takes_requests = takes_requests && !unique_key_of(job_.job()).empty();
  auto& reader = topics_[topic];
  reader.topic = topic;
  // A busy actor parks, so that its position in the mailbox is stored.
  while (taken_ < messages_per_claim || round_ == stored_round_) {
    if (auto done = read_page(topic, takes_requests); !done)
      return std::unexpected(std::move(done).error());
    if (reader.next.empty()) {
      reader.last = std::max(reader.last, last_ordinal_);
      break;
    }
    const auto read_body = [&](const store::executor& stored) {
      return store::read_body(stored, run_id_, topic, reader.next.front());
    };
    // A page leaves out the JSON of long messages.
    if (reader.next.front().json.empty() && !reader.next.front().earlier_reply)
      if (auto done = read(read_body); !done)
        return std::unexpected(std::move(done).error());
    auto message = std::move(reader.next.front());
    reader.next.pop_front();
    reader.last = message.ordinal;
    ++taken_;
    auto& mail = pending().mail;
    mail.read.push_back({.topic = topic,
                         .ordinal = message.ordinal,
                         .kept_key = message.key,
                         .is_open_request = takes_requests});
    if (!message.earlier_reply)
      return message;
    if (store::is_left_out(*message.earlier_reply))
      mail.read.back().kept_key.clear();
    else
      mail.output.replies.push_back(std::move(*message.earlier_reply));
  }
  return std::nullopt;
}

void run_journal::reply(const std::string& request_key,
                        expected<std::string> json) {
  output_bytes_ += json ? json->size() : 0;
  auto actor_key = unique_key_of(job_.job());
  if (!actor_key.empty() && !request_key.empty())
    output_.replies.push_back(
      {.to = {.actor_key = std::move(actor_key), .request_key = request_key},
       .json = std::move(json)});
}

step_write& run_journal::pending() {
  if (!pending_)
    pending_ = std::make_shared<step_write>();
  return *pending_;
}

std::shared_ptr<step_write> run_journal::take_pending() {
  output_bytes_ = 0;
  pending().starts_run = run_id_.empty();
  pending_->run_id = run_id_.empty() ? store::new_run_id() : run_id_;
  pending_->stored_round = stored_round_;
  pending_->mail.output.append(std::exchange(output_, {}));
  const auto only_wait = std::exchange(only_wait_, std::nullopt);
  if (auto& restart = pending_->restart;
      restart && restart->ended.read_signals.empty())
    restart->overwrites_round = std::ranges::any_of(
      pending_->added, [&](const step_record& record) {
        return record.kind == step_kind::message && record.name == only_wait;
      });
  return std::exchange(pending_, nullptr);
}

void run_journal::on_committed(const step_write& write) {
  run_id_ = write.stored_run_id();
  stored_round_ = round_;
}

void run_journal::restart(step_write::restarted next, std::int64_t round) {
  auto& write = pending();
  if (write.restart) {
    std::ranges::move(write.restart->ended.read_signals,
                      std::back_inserter(next.ended.read_signals));
    next.ended.has_children |= write.restart->ended.has_children;
  }
  const auto now = environment_.clock();
  round_ = round;
  write.mail.output.append(std::exchange(output_, {}));
  write.restart = std::move(next);
  write.changed.clear();
  write.added = {{.name = "restart",
                  .kind = step_kind::restart,
                  .started_at = now,
                  .ended_at = now,
                  .result = std::to_string(round)}};
}

/// The job's row is locked last, so that its lease can be extended while the
/// step runs. The record's primary key lets only one attempt of a round commit.
expected<void> run_journal::write_in(connection& database, step_record record,
                                     bool awaits_cancel) {
  const auto id = job_.job().shared_id();
  write_batch batch{.database = database,
                    .sql = environment_.database->speaks(),
                    .queue = job_.job().of(),
                    .now = environment_.clock()};
  auto is_held = store::lock_if_held(batch.tables(), id, run_id_,
                                     *job_.job().held()->attempt, batch.now);
  if (is_held && *is_held)
    is_held = are_in_mailbox(batch.tables(), run_id_, pending().mail.read);
  // With a default of now(), a release looks like a lease that has just ended.
  if (is_held && *is_held && awaits_cancel
      && !is_standard_table(batch.queue.description))
    is_held = store::read_cancel_stage(batch.tables(), run_id_)
                .transform([](store::cancel_stage stage) {
                  return stage != store::cancel_stage::delivered;
                });
  if (!is_held)
    return std::unexpected(is_held.error());
  if (!*is_held || job_.why() == stop_reason::lease_lost)
    return refuse(errc::interrupted, "the job has lost its lease");
  pending().added.push_back(std::move(record));
  const auto write = take_pending();
  const pending_write one{.write = write.get(), .id = &id};
  return write->apply(batch, {&one, 1}).transform([&] {
    on_committed(*write); // or else the attempt ends
    fault_point("step_written");
  });
}

} // namespace inbox
