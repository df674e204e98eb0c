#include "inbox/replay/run_loader.hpp"

#include <algorithm>
#include <bit>

#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/store/claims/payloads.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/signal_batch.hpp"

namespace inbox {

namespace {

using loaded_runs = std::map<delivery_number, loaded_run>;

/// On average. Workflows with a longer history load one at a time.
constexpr std::size_t max_records_of_actor = 8;

/// These keep a batch's mail within 12 MiB.
constexpr std::int64_t most_loaded_messages = 3072;
constexpr std::size_t max_loaded_message = 4096;

std::string role_text_of(const delivery& job, column_role role) {
  const auto cell = role_cell(job, role);
  return cell.is_null() ? "" : id_text(cell);
}

/// Reads the records, states and mail of claimed jobs. For typed actors on
/// Postgres that takes one round trip, and a second if requests have keys.
class batch_loader {
public:
  batch_loader(const store::executor& tables,
               std::span<const shared_delivery> jobs)
    : tables_(tables),
      jobs_{jobs},
      most_messages_{
        std::min(messages_per_claim, most_loaded_messages / std::ssize(jobs))} {
    for (const auto& job : jobs) {
      ids_.push_back(job->shared_id());
      run_ids_.emplace_back(role_text_of(*job, column_role::run_id));
    }
  }

  expected<loaded_runs> load() && {
    const bool is_one_trip = is_guarded_by_token(*tables_.of.queue)
                             && tables_.traits().pipelines_reads;
    const auto read_all = [this] {
      return read_records().and_then([this] {
        return store::read_next_messages(tables_, run_ids_, most_messages_,
                                         max_loaded_message, messages_);
      });
    };
    return (is_one_trip ? store::transact_pipelined(tables_.database, read_all)
                        : read_records())
      .and_then([this] { return read_states(); })
      .and_then([&] {
        find_runs();
        return is_one_trip ? expected<void>{} : read_mail();
      })
      .and_then([this] { return fill_readers(); })
      .transform([this] { return std::move(runs_); });
  }

private:
  expected<void> read_records() {
    return records_.read(tables_, run_ids_,
                         max_records_of_actor * std::bit_ceil(ids_.size()));
  }

  expected<void> read_states() {
    if (is_guarded_by_token(*tables_.of.queue))
      return {};
    return store::read_payloads(tables_, ids_).transform([this](auto found) {
      states_ = std::move(found);
    });
  }

  /// A job may have lost its lease while it waited, and restarted elsewhere.
  /// Its payload is then of an earlier round than the records.
  [[nodiscard]] bool is_outdated(const delivery& job) const {
    const auto stored = states_.find(id_text(job.id()));
    return stored == states_.end()
           || stored->second.at(1).as_octets().value_or("") != job.payload();
  }

  void find_runs() {
    auto records = records_.records();
    for (const auto& job : jobs_) {
      auto found = records.extract(role_text_of(*job, column_role::run_id));
      if (!found || (!is_guarded_by_token(job->of()) && is_outdated(*job)))
        continue;
      auto& run = runs_[job->number()];
      run.records = std::move(found.mapped());
      run.mail = topic_reader::resume(run.records);
      if (!job->of().holds_actors)
        continue;
      run.agenda = agenda_in(run.records, found.key());
      if (!run.mail)
        run.mail = {.topic = store::actor_topic, .takes_requests = true};
    }
  }

  /// Null unless the job waits for mail.
  topic_reader* reader_of(const delivery& job) {
    const auto run = runs_.find(job.number());
    return run != runs_.end() && run->second.mail ? &*run->second.mail
                                                  : nullptr;
  }

  expected<void> read_mail() {
    std::vector<value> ranges;
    for (const auto& job : jobs_)
      if (const auto* mail = reader_of(*job))
        ranges.insert(ranges.end(),
                      {role_text_of(*job, column_role::run_id), mail->topic,
                       mail->last + 1, mail->last + most_messages_});
    return store::read_message_ranges(tables_, ranges, max_loaded_message)
      .transform([this](auto found) { messages_ = std::move(found); });
  }

  /// A long message, and those after it, are read when their turn comes.
  expected<void> fill_readers() {
    std::vector<std::pair<std::string, topic_reader*>> readers;
    for (const auto& job : jobs_) {
      auto* mail = reader_of(*job);
      if (mail == nullptr)
        continue;
      auto& messages = messages_[role_text_of(*job, column_role::run_id)];
      std::ranges::sort(messages, {}, &store::stored_message::ordinal);
      const auto end = std::ranges::find(messages, std::string_view{},
                                         &store::stored_message::json);
      std::move(messages.begin(), end, std::back_inserter(mail->next));
      mail->has_more = end != messages.end()
                       || last_ordinal_of(runs_[job->number()].records)
                            > mail->last + most_messages_;
      readers.emplace_back(unique_key_of(*job), mail);
    }
    return find_earlier_replies(tables_, readers);
  }

  const store::executor& tables_;
  std::span<const shared_delivery> jobs_;
  std::int64_t most_messages_; ///< of each job
  std::vector<value> ids_;
  std::vector<value> run_ids_;
  store::batch_of_runs records_;
  store::rows_by_id states_;
  store::messages_by_run messages_;
  loaded_runs runs_;
};

/// Gives typed actors with a due deadline their earlier mail.
/// @returns the jobs whose mailboxes have changed since they were read.
expected<std::vector<shared_delivery>>
prepare_deadlines(const store::executor& tables,
                  std::span<const shared_delivery> jobs, loaded_runs& runs,
                  time_point now) {
  std::vector<shared_delivery> due;
  std::vector<const delivery*> receivers;
  std::vector<value> run_ids;
  for (const auto& job : jobs)
    if (const auto run = runs.find(job->number());
        run != runs.end() && run->second.agenda.has_due(now)) {
      receivers.push_back(due.emplace_back(job).get());
      run_ids.emplace_back(role_text_of(*job, column_role::run_id));
    }
  if (due.empty())
    return due;
  const auto delivered = deliver_before_deadlines(tables, receivers, now);
  auto counts = delivered.and_then(
    [&](const auto&) { return store::read_run_counts(tables, run_ids); });
  return counts.transform([&](store::run_counts& by_run) {
    std::vector<shared_delivery> changed;
    for (std::size_t at = 0; at < due.size(); ++at) {
      auto& run = runs[due[at]->number()];
      run.delivery = (*delivered)[at];
      if (by_run[id_text(run_ids[at])].last_ordinal
          != last_ordinal_of(run.records))
        changed.push_back(due[at]);
    }
    return changed;
  });
}

/// A job that the second read leaves out loads itself.
expected<loaded_runs> load_batch(const store::executor& tables,
                                 std::span<const shared_delivery> jobs,
                                 const clock_source& clock) {
  auto runs = batch_loader{tables, jobs}.load();
  const auto changed = runs.and_then([&](loaded_runs& all) {
    return prepare_deadlines(tables, jobs, all, clock());
  });
  if (!changed)
    return std::unexpected(changed.error());
  if (changed->empty())
    return runs;
  return batch_loader{tables, *changed}.load().transform(
    [&](loaded_runs again) {
      for (const auto& job : *changed)
        if (const auto old = runs->extract(job->number());
            again.contains(old.key()))
          again[old.key()].delivery = old.mapped().delivery;
      runs->merge(again);
      return std::move(*runs);
    });
}

} // namespace

std::string topic_reader::save() const {
  return nlohmann::json::array({topic, last, takes_requests}).dump();
}

std::optional<topic_reader>
topic_reader::resume(std::span<const step_record> records) {
  for (const auto& record : records) {
    if (record.kind != step_kind::message || record.state != step_state::waiting
        || !record.result)
      continue;
    const auto saved = nlohmann::json::parse(*record.result, nullptr, false);
    if (saved.is_array() && saved.size() >= 3 && saved[0].is_string()
        && saved[1].is_number_integer())
      return topic_reader{.topic = saved[0].get<std::string>(),
                          .last = saved[1].get<std::int64_t>(),
                          .takes_requests = saved[2] == true};
  }
  return std::nullopt;
}

actor_agenda agenda_in(std::span<const step_record> records,
                       std::string_view run_id) {
  const auto stored = std::ranges::find_if(records, [](const auto& record) {
    return record.kind == step_kind::signal
           && record.name == store::agenda_record;
  });
  return {run_id, stored != records.end() ? stored->result.value_or("") : ""};
}

/// Mail for a typed actor is queued under its key, also if it goes by its id.
expected<std::vector<mail_delivery>>
deliver_before_deadlines(const store::executor& tables,
                         std::span<const delivery* const> jobs,
                         time_point now) {
  std::vector<job_signal> receivers;
  for (const auto* job : jobs) {
    const auto key = unique_key_of(*job);
    receivers.push_back(
      {.job = job->of().holds_actors && !key.empty() ? value{}
                                                     : job->shared_id(),
       .name = {},
       .key = key.empty() ? std::nullopt : std::optional{key}});
  }
  return store::move_queued_mail(tables, receivers, now)
    .transform([now](const auto& held) {
      std::vector<mail_delivery> all;
      for (const auto& since : held)
        all.push_back(
          {.complete_until = since ? std::min(now, *since - 1us) : now,
           .is_held = since.has_value()});
      return all;
    });
}

bool is_guarded_by_token(const subscription& queue) noexcept {
  return queue.holds_actors && queue.lease_step <= 1ms;
}

std::string unique_key_of(const delivery& job) {
  return role_text_of(job, column_role::unique_key);
}

std::int64_t last_ordinal_of(std::span<const step_record> records) {
  const auto box = std::ranges::find(records, step_kind::mailbox,
                                     &step_record::kind);
  if (box == records.end())
    return 0;
  return box->position
         + box->due_at.value_or(time_point{}).time_since_epoch().count();
}

expected<void> find_earlier_replies(
  const store::executor& tables,
  const std::vector<std::pair<std::string, topic_reader*>>& readers) {
  std::vector<store::request_address> requests;
  std::map<store::request_address, store::stored_message*> messages;
  for (const auto& [actor_key, reader] : readers)
    for (auto& message : reader->next)
      if (reader->takes_requests && !message.key.empty()
          && !store::is_generated_key(message.key)) {
        requests.push_back(
          {.actor_key = actor_key, .request_key = message.key});
        messages[requests.back()] = &message;
      }
  return store::read_replies(tables, requests, store::max_repeated_reply)
    .transform([&](std::vector<store::stored_reply> replies) {
      for (auto& reply : replies)
        if (auto* message = messages[reply.to])
          message->earlier_reply = std::move(reply);
    });
}

bool may_be_actor(const delivery& job) {
  return !role_text_of(job, column_role::run_id).empty()
         && !unique_key_of(job).empty();
}

loaded_runs load_actors(const workflow_environment& environment,
                        std::span<const shared_delivery> jobs) {
  std::vector<shared_delivery> stored;
  std::ranges::copy_if(jobs, std::back_inserter(stored),
                       [](const auto& job) { return !job->direct(); });
  if (stored.empty())
    return {};
  const auto load = [&](const store::executor& tables) {
    return load_batch(tables, stored, environment.clock);
  };
  return environment.query(jobs.front()->of(), load).value_or(loaded_runs{});
}

} // namespace inbox
