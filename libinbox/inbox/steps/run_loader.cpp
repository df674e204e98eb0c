#include "inbox/steps/run_loader.hpp"

#include <algorithm>
#include <bit>

#include "inbox/store/actor_messages.hpp"
#include "inbox/store/payloads.hpp"

namespace inbox {

namespace {

using loaded_runs = std::map<delivery_number, loaded_run>;

/// On average. Workflows with a longer history load one at a time.
constexpr std::size_t max_records_of_actor = 8;

std::string role_text_of(const delivery& job, column_role role) {
  const auto at = job.of().description.position(role);
  if (!at || *at >= job.columns().size() || job.columns().at(*at).is_null())
    return {};
  return id_text(job.columns().at(*at));
}

/// A long message, and those after it, are read when their turn comes.
void fill_reader(topic_reader& reader, std::int64_t last_ordinal,
                 std::vector<store::stored_message>& messages) {
  const auto end = std::ranges::find(messages, std::string_view{},
                                     &store::stored_message::json);
  std::move(messages.begin(), end, std::back_inserter(reader.next));
  reader.has_more = end != messages.end()
                    || last_ordinal > reader.last + messages_per_claim;
}

expected<void> load_mail(const store::executor& tables,
                         std::span<const shared_delivery> jobs,
                         loaded_runs& runs) {
  std::vector<const delivery*> waiting;
  std::vector<value> ranges;
  std::int64_t unread = 0;
  for (const auto& job : jobs)
    if (const auto run = runs.find(job->number());
        run != runs.end() && run->second.mail) {
      const auto& mail = *run->second.mail;
      unread += std::clamp<std::int64_t>(
        last_ordinal_of(run->second.records) - mail.last, 0,
        messages_per_claim);
      waiting.push_back(job.get());
      ranges.insert(ranges.end(),
                    {role_text_of(*job, column_role::run_id), mail.topic,
                     mail.last + 1, mail.last + messages_per_claim});
    }
  // Either limit keeps the result within 12 MiB.
  return store::read_message_ranges(tables, ranges,
                                    unread <= 3072 ? 4096 : 1024)
    .and_then([&](auto messages) {
      std::vector<std::pair<std::string, topic_reader*>> readers;
      for (const auto* job : waiting) {
        auto& run = runs[job->number()];
        fill_reader(*run.mail, last_ordinal_of(run.records),
                    messages[role_text_of(*job, column_role::run_id)]);
        readers.emplace_back(unique_key_of(*job), &*run.mail);
      }
      return find_earlier_replies(tables, readers);
    });
}

/// A job may have lost its lease while it waited, and restarted elsewhere. Its
/// payload is then of an earlier round than the records that were just read.
expected<void> drop_outdated(const store::executor& tables,
                             std::span<const shared_delivery> jobs,
                             loaded_runs& runs) {
  std::vector<value> ids;
  for (const auto& job : jobs)
    ids.push_back(job->shared_id());
  return store::read_payloads(tables, ids)
    .map([&](const store::rows_by_id& stored) {
      for (const auto& job : jobs)
        if (const auto now = stored.find(id_text(job->id()));
            now == stored.end()
            || now->second.at(1).as_octets().value_or("") != job->payload())
          runs.erase(job->number());
    });
}

expected<void> load_runs(const store::executor& tables,
                         std::span<const shared_delivery> jobs,
                         loaded_runs& runs) {
  std::vector<value> run_ids;
  for (const auto& job : jobs)
    run_ids.emplace_back(role_text_of(*job, column_role::run_id));
  return store::read_runs(tables, run_ids,
                          max_records_of_actor * std::bit_ceil(jobs.size()))
    .and_then([&](auto records) {
      for (const auto& job : jobs)
        if (auto found = records.extract(
              role_text_of(*job, column_role::run_id))) {
          auto& run = runs[job->number()];
          run.records = std::move(found.mapped());
          run.mail = topic_reader::resume(run.records);
          if (!run.mail && job->of().holds_actors)
            run.mail = {.topic = store::actor_topic, .takes_requests = true};
        }
      return drop_outdated(tables, jobs, runs);
    })
    .and_then([&] { return load_mail(tables, jobs, runs); });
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
    .map([&](std::vector<store::stored_reply> replies) {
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
  loaded_runs runs;
  const auto& queue = jobs.front()->of();
  const auto load = [&](connection& database) {
    return load_runs({database, environment.database->speaks(), queue}, jobs,
                     runs);
  };
  if (!environment.with_connection(load, nullptr))
    return {};
  return runs;
}

} // namespace inbox
