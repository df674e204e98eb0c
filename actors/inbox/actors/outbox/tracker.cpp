#include "inbox/actors/outbox/tracker.hpp"

#include "inbox/actors/outbox/record_message.hpp"
#include "inbox/delivery/client.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox::actors {

namespace {

/// How long a worker waits before it returns a job whose record it cannot read.
constexpr duration outage_pause = 500ms;

/// A delivery's hold on its record. It lives until the job is settled, because
/// only then is it certain whether the record was processed.
class record_hold {
public:
  record_hold(std::shared_ptr<const outbox_client::link> actor,
              shared_records table, value id, std::uint64_t ticket)
    : actor_{std::move(actor)},
      table_{std::move(table)},
      id_{std::move(id)},
      ticket_{ticket} {}

  ~record_hold() {
    if (!is_processed_)
      actor_->send(release_record{
        .record = {.name = table_->name(), .id = records::write_id(id_)},
        .ticket = ticket_});
  }

  record_hold(const record_hold&) = delete;
  record_hold& operator=(const record_hold&) = delete;

  void mark(event kind) {
    actor_->send(mark_records{{.table = table_, .kind = kind, .ids = {id_}}});
    is_processed_ = kind != event::retry;
  }

private:
  std::shared_ptr<const outbox_client::link> actor_;
  shared_records table_;
  value id_;
  std::uint64_t ticket_;
  bool is_processed_ = false;
};

void mark_when_settled(const delivery& job, const records& table,
                       const std::shared_ptr<record_hold>& hold) {
  const auto mark_after = [&](outcome::kind end, event kind) {
    handler_scope::leave({.delivery = job.number(),
                          .end = end,
                          .run = [hold, kind] { hold->mark(kind); }});
  };
  mark_after(outcome::kind::ack, event::ack);
  mark_after(outcome::kind::drop, event::discard);
  if (table.has_custom(event::retry))
    mark_after(outcome::kind::retry, event::retry);
}

} // namespace

expected<staged_message>
tracker::stage(const outgoing& message,
               const std::shared_ptr<const message_path>& next) const {
  const auto* tracked = names_->find(message.name);
  if (!tracked)
    return next->stage(message);
  const auto table = tracked->table.load();
  const auto client = client_.load();
  if (!table || !client)
    return no_outbox_database(message.name);
  return client->stage(table, message, next);
}

handler_call tracker::wrap(const tracked_name& name, handler_call inner) const {
  const auto self = shared_from_this();
  if (auto* batch = std::get_if<batch_handler>(&inner)) {
    batch->call = [self, &name, call = *batch](auto jobs, const auto& signal) {
      return self->run_batch(name, call, jobs, signal);
    };
    return inner;
  }
  const auto& single = std::get<handler>(inner);
  return handler{[self, &name, single](const delivery& job, context& about) {
                   auto answer = self->admit(name, job, about.signal());
                   return answer ? std::move(*answer) : single(job, about);
                 },
                 single.needs(), single.types()};
}

/// @returns the job's result when its handler must not run.
std::optional<handled> tracker::admit(const tracked_name& name,
                                      const delivery& job,
                                      const stop_signal& signal) const {
  const auto headers = job.headers();
  if (!headers || !headers->contains(outbox_id_header))
    return std::nullopt;
  const auto& id = headers->find(outbox_id_header)->second;
  const auto state = claim_record(name, id, job);
  if (!state) {
    if (!has_logged_outage_.exchange(true))
      log_(
        {.level = log_level::warning,
         .text = "deliveries are waiting because their records cannot be read",
         .fields = {{"name", name.queue.name},
                    {"error", state.error().to_string()}}});
    pass_time(outage_pause, signal.token());
    return handled{refuse(errc::not_started, state.error().to_string())};
  }
  has_logged_outage_ = false;
  if (*state == records::state::processed)
    return handled{ack()};
  if (*state == records::state::unknown
      && !has_logged_unknown_record_.exchange(true))
    log_(
      {.level = log_level::warning,
       .text = "a message refers to a record that the outbox does not have (\""
               + id
               + "\"), and is handled as untracked; check whether its sender "
                 "records it in another database",
       .fields = {{"name", name.queue.name}}});
  return std::nullopt;
}

expected<records::state> tracker::claim_record(const tracked_name& name,
                                               const std::string& header,
                                               const delivery& job) const {
  const auto table = name.table.load();
  const auto client = client_.load();
  if (!table || !client)
    return no_outbox_database(name.queue.name);
  const auto id = table->read_id(header);
  if (!id)
    return records::state::unknown;
  const auto ticket = ++last_ticket_;
  auto state = client->check(table, *id, job, ticket);
  if (state == records::state::processed
      && !table->of().description.has(column_role::processed_at)
      && !may_be_of_deleted_record(*job.headers(), job.payload(),
                                   table->of().description))
    return records::state::unknown;
  if (state == records::state::waiting)
    mark_when_settled(
      job, *table,
      std::make_shared<record_hold>(client->actor(), table, *id, ticket));
  return state;
}

std::vector<handled>
tracker::run_batch(const tracked_name& name, const batch_handler& inner,
                   std::span<const shared_delivery> jobs,
                   const std::shared_ptr<const stop_signal>& signal) const {
  std::vector<handled> results;
  std::vector<shared_delivery> admitted;
  std::vector<std::size_t> places;
  for (const auto& job : jobs) {
    // After one record could not be read, the others are not tried.
    const bool is_outage = !results.empty() && !results.back();
    auto result = is_outage ? results.back() : admit(name, *job, *signal);
    if (!result) {
      admitted.push_back(job);
      places.push_back(results.size());
    }
    results.push_back(result.value_or(handled{ack()}));
  }
  if (admitted.empty())
    return results;
  auto ran = inner(admitted, signal);
  for (std::size_t i = 0; i < places.size(); ++i)
    results[places[i]] = std::move(ran[i]);
  return results;
}

} // namespace inbox::actors
