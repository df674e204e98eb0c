#include "inbox/durable/stored_actor.hpp"

#include <algorithm>

#include "inbox/decisions/job_history.hpp"
#include "inbox/store/claims/payloads.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

/// A page of messages leaves out the JSON of longer ones.
constexpr std::size_t short_message_size = 16384;
/// Those are read one by one, until a turn has so many bytes of them.
constexpr std::size_t long_message_bytes = std::size_t{1} << 20U;

class actor_reader {
public:
  actor_reader(const delivery& job, std::optional<loaded_run> preloaded)
    : job_{job}, run_{std::move(preloaded)} {
    actor_.run_id = role_text(job, column_role::run_id);
    actor_.state = job.payload();
    actor_.headers = job.headers().value_or(header_map{});
  }

  [[nodiscard]] bool needs_database() const {
    return !run_ || !run_->mail || run_->mail->topic != store::actor_topic
           || (run_->mail->next.empty() && run_->mail->has_more);
  }

  expected<void> read(const store::executor& tables, time_point now) {
    auto done = run_ ? expected<void>{} : read_run(tables).and_then([&] {
      return prepare_deadlines(tables, now);
    });
    return done.and_then([&] { return read_mail(tables); });
  }

  /// @pre `needs_database` is false, or `read` has succeeded.
  stored_actor take() && {
    auto run = std::move(run_).value_or(loaded_run{});
    auto mail = std::move(run.mail).value_or(topic_reader{});
    actor_.last_ordinal = last_ordinal_of(run.records);
    actor_.messages = std::move(mail.next);
    actor_.has_more = mail.has_more;
    actor_.agenda = std::move(run.agenda);
    actor_.mail = run.delivery;
    for (const auto& record : run.records)
      add(record);
    actor_.progress = mail_progress::read(actor_.saved_progress);
    if (actor_.has_received)
      put_back_received();
    if (auto& first = actor_.progress.first;
        !first.request_key.empty() && !actor_.messages.empty()
        && actor_.messages.front().key == first.request_key)
      first.ordinal = actor_.messages.front().ordinal;
    return std::move(actor_);
  }

private:
  expected<void> read_run(const store::executor& tables) {
    const auto id = job_.shared_id();
    if (actor_.run_id.empty()) { // It was enqueued, and not sent a message.
      const value proposed{store::new_run_id()};
      const auto started = store::start_runs(tables, {&id, 1}, {&proposed, 1});
      if (!started)
        return std::unexpected(started.error());
      actor_.run_id = started->front();
    }
    return store::read_steps(tables, actor_.run_id)
      .and_then([&](std::vector<step_record> records) {
        run_ = loaded_run{.records = std::move(records)};
        run_->agenda = agenda_in(run_->records, actor_.run_id);
        return is_guarded_by_token(job_.of()) ? expected<void>{}
                                              : read_state(tables, id);
      });
  }

  /// A round guards only a state that was read after it.
  expected<void> read_state(const store::executor& tables, const value& id) {
    return store::read_payloads(tables, {&id, 1})
      .and_then([this](const store::rows_by_id& found) -> expected<void> {
        if (found.empty())
          return refuse(errc::interrupted, "the job was deleted");
        const auto& job = found.begin()->second;
        actor_.state = store::text_at(job, 1);
        actor_.headers
          = parse_headers(store::text_at(job, 2)).value_or(header_map{});
        return {};
      });
  }

  expected<void> prepare_deadlines(const store::executor& tables,
                                   time_point now) {
    if (!run_ || !run_->agenda.has_due(now))
      return {};
    return deliver_before_deadlines(tables, std::array{&job_}, now)
      .and_then([&](const auto& delivered) {
        return read_run(tables).transform(
          [&] { run_->delivery = delivered.front(); });
      });
  }

  expected<void> read_mail(const store::executor& tables) {
    auto& run = run_.emplace(std::move(run_).value_or(loaded_run{}));
    const auto stored = topic_reader::resume(run.records);
    auto& mail = run.mail.emplace(topic_reader{
      .topic = store::actor_topic,
      .last = stored && stored->topic == store::actor_topic ? stored->last : 0,
      .takes_requests = true});
    auto page = store::read_messages(tables, actor_.run_id, mail.topic,
                                     mail.last, messages_per_claim,
                                     short_message_size);
    if (!page)
      return std::unexpected(page.error());
    std::size_t bytes = 0;
    for (auto& message : *page) {
      if (message.json.empty()) {
        if (bytes >= long_message_bytes)
          break;
        if (auto done = read_body(tables, actor_.run_id, mail.topic, message);
            !done)
          return done;
        bytes += message.json.size();
      }
      mail.next.push_back(std::move(message));
    }
    mail.has_more = mail.next.size() < page->size()
                    || std::ssize(*page) == messages_per_claim;
    return find_earlier_replies(tables, {{unique_key_of(job_), &mail}});
  }

  void add(const step_record& record) {
    const auto result = record.result.value_or("");
    const bool is_next = record.kind == step_kind::message
                         && record.name == "next";
    if (record.kind == step_kind::restart)
      actor_.round = leading_number<std::int64_t>(result).value_or(0);
    else if (is_next && record.state == step_state::waiting)
      actor_.saved_progress = result;
    else if (record.kind == step_kind::message
             || record.kind == step_kind::step)
      add_old(record, is_next);
  }

  void add_old(const step_record& record, bool is_message) {
    const auto result = record.result.value_or("");
    actor_.has_old_records = true;
    actor_.has_received |= is_message;
    if (is_message)
      received_.json = result;
    else if (const auto key = nlohmann::json::parse(result, nullptr, false);
             record.name == "next\tkey" && key.is_string())
      received_.key = key.get<std::string>();
    else if (record.name.starts_with("try "))
      tries_ = std::max(tries_,
                        leading_number<std::uint32_t>(result).value_or(0));
  }

  /// It came before all unread messages, so the ordinal below them is free.
  void put_back_received() {
    auto& all = actor_.messages;
    received_.ordinal = all.empty() ? actor_.last_ordinal
                                    : all.front().ordinal - 1;
    actor_.progress = {
      .last = received_.ordinal - 1,
      .first = {.ordinal = received_.ordinal, .tries = tries_}};
    all.push_front(std::move(received_));
  }

  const delivery& job_;
  std::optional<loaded_run> run_;
  stored_actor actor_;
  store::stored_message received_;
  std::uint32_t tries_ = 1;
};

/// Whether the lease that the claim gave may have ended, by any host's clock.
bool is_loaded_late(const delivery& job, time_point now) {
  return is_guarded_by_token(job.of()) && job.held()
         && job.held()->locked_until - now < job.of().lease() / 2;
}

/// A turn that has lost its lease cannot commit. But its handlers can have
/// other effects, so they must not get the claim's state with later mail.
expected<void> check_claimed_state(const store::executor& tables,
                                   const delivery& job) {
  const auto id = job.shared_id();
  const auto found = store::read_payloads(tables, {&id, 1});
  if (!found)
    return std::unexpected(found.error());
  if (found->empty()
      || store::text_at(found->begin()->second, 1) != job.payload())
    return refuse(errc::interrupted, "the job has lost its lease");
  return {};
}

} // namespace

std::uint32_t stored_actor::version() const {
  return store::state_version(headers);
}

expected<stored_actor> load_actor(const workflow_environment& environment,
                                  const delivery& job,
                                  std::optional<loaded_run> preloaded) {
  actor_reader reader{job, std::move(preloaded)};
  const auto read = [&](const store::executor& tables) {
    return reader.read(tables, environment.clock());
  };
  auto done = reader.needs_database() ? environment.query(job.of(), read)
                                      : expected<void>{};
  if (done && is_loaded_late(job, environment.clock()))
    done = environment.query(job.of(), [&job](const store::executor& tables) {
      return check_claimed_state(tables, job);
    });
  return done.transform([&reader] { return std::move(reader).take(); });
}

} // namespace inbox
