#include "inbox/durable/direct_turn.hpp"

#include <set>

#include "inbox/decisions/job_history.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

void direct_turn::list_own_keys(
  std::vector<store::request_address>& requests) const {
  for (const auto& offer : offers_)
    for (const auto& request : offer->requests())
      if (!store::is_generated_key(request.key))
        requests.push_back(
          {.actor_key = actor_key(), .request_key = request.key});
}

void direct_turn::add_earlier_reply(store::stored_reply reply) {
  earlier_replies_[reply.to.request_key] = reply;
}

void direct_turn::set_records(store::actor_records records) {
  records_ = std::move(records);
}

void direct_turn::defer() {
  if (defer_ && defer_(offers_))
    on_end_ = nullptr;
  end();
}

/// A repeat, and what follows it, is left to the mailbox.
std::optional<stored_actor> direct_turn::load(const delivery& job) {
  const auto run_id = role_text(job, column_role::run_id);
  stored_actor actor{
    .run_id = std::string{run_id},
    .round = leading_number<std::int64_t>(records_.round).value_or(0),
    .state = std::string{job.payload()},
    .headers = job.headers().value_or(header_map{}),
    .progress = mail_progress::read(records_.progress),
    .saved_progress = records_.progress,
    .agenda = {run_id, records_.agenda},
    .last_ordinal = records_.last_ordinal,
    .is_direct = true};
  if (records_.has_old_records || actor.round == 0 || !actor.progress.is_plain()
      || actor.progress.last != actor.last_ordinal
      || actor.agenda.has_due(job.claimed_at())) {
    end();
    return std::nullopt;
  }
  if (records_.has_queued_mail) {
    end();
    return actor;
  }
  std::set<std::string, std::less<>> keys;
  for (const auto& open : actor.agenda.promises())
    keys.insert(open->target.request_key);
  for (const auto& offer : offers_)
    for (const auto& request : offer->requests().first(
           offer->start() ? offer->requests().size() : 0)) {
      if (!store::is_generated_key(request.key)
          && (!keys.insert(request.key).second || !check_key_age(request.key)))
        return actor;
      auto& message = actor.messages.emplace_back(request);
      message.ordinal = actor.last_ordinal + std::ssize(actor.messages);
      if (const auto earlier = earlier_replies_.find(request.key);
          earlier != earlier_replies_.end())
        message.earlier_reply = earlier->second;
    }
  return actor;
}

/// A reply is stored only if its request has a key of its own, or a copy in the
/// mailbox. The tries of a failed request wait for it under its key.
direct_turn::replies direct_turn::seal(const stored_actor& actor,
                                       turn_result& result) {
  std::set<std::string_view> late;
  for (const auto& offer : offers_)
    for (const auto& request :
         offer->requests().first(offer->seal() ? offer->requests().size() : 0))
      late.insert(request.key);
  const auto stored_key = [&late](const std::string& key) {
    return late.contains(key) ? store::late_key(key) : key;
  };
  const auto count = result.mail.read.size();
  std::set<std::string_view> handled;
  for (std::size_t at = 0; at < count; ++at)
    handled.insert(actor.messages[at].key);
  replies answers;
  std::vector<store::stored_reply> stored;
  for (auto& reply : result.mail.output.replies) {
    auto& key = reply.to.request_key;
    if (handled.contains(key)) {
      answers.emplace(key, reply);
      key = stored_key(key);
      if (store::is_generated_key(key))
        continue;
      result.mail.direct_keys.push_back(key);
    }
    stored.push_back(std::move(reply));
  }
  result.mail.output.replies = std::move(stored);
  result.mail.read.clear();
  const auto tries = result.progress.first.tries;
  result.progress = actor.progress;
  if (result.error && tries > 0)
    result.progress.first = {
      .tries = tries, .request_key = stored_key(actor.messages[count].key)};
  result.has_more = false;
  return answers;
}

void direct_turn::on_written() {
  const std::scoped_lock lock{mutex_};
  is_committing_ = true;
}

void direct_turn::on_committed(const expected<void>& outcome,
                               const replies& answers) {
  if (outcome)
    return finish(answers, true);
  const std::scoped_lock lock{mutex_};
  is_committing_ = false;
  if (outcome.error().is_outcome_unknown())
    unconfirmed_ = outcome.error();
}

void direct_turn::finish(const replies& answers, bool has_committed) {
  std::unique_lock lock{mutex_};
  const auto on_end = std::exchange(on_end_, nullptr);
  const bool is_unknown = !has_committed && (unconfirmed_ || is_committing_);
  const auto cause = unconfirmed_ ? unconfirmed_->message()
                                  : "the service stopped during its commit";
  lock.unlock();
  if (!on_end)
    return;
  for (const auto& offer : offers_) {
    request_offer::result outcome{.may_have_run = is_unknown};
    for (const auto& request : offer->requests()) {
      auto& reply = outcome.replies.emplace_back();
      const bool is_once = store::is_generated_key(request.key);
      const auto found = answers.find(request.key);
      if (is_unknown && is_once)
        reply = std::unexpected(store::unconfirmed_turn(cause));
      else if (found != answers.end() && is_once)
        reply = found->second.json;
      else if (found != answers.end())
        reply = store::reply_for({.message_tag = store::message_tag(
                                    store::actor_message{request.json}.name())},
                                 found->second);
    }
    offer->finish(std::move(outcome));
  }
  on_end();
}

expected<direct_claim> claim_directly(const store::executor& tables,
                                      std::span<const shared_turn> turns,
                                      time_point now) {
  std::map<std::string, shared_turn> unclaimed;
  std::vector<value> keys;
  std::vector<store::request_address> repeats;
  for (const auto& turn : turns) {
    unclaimed[turn->actor_key()] = turn;
    keys.emplace_back(turn->actor_key());
    turn->list_own_keys(repeats);
  }
  const auto read_earlier_replies = [&] {
    return store::read_replies(tables, repeats, store::max_repeated_reply)
      .transform([&unclaimed](std::vector<store::stored_reply> found) {
        for (auto& reply : found)
          if (const auto turn = unclaimed.find(reply.to.actor_key);
              turn != unclaimed.end())
            turn->second->add_earlier_reply(std::move(reply));
      });
  };
  const auto key_column
    = tables.of.jobs->position(column_role::unique_key).value_or(0);
  auto claim = store::lease_idle_actors(tables, keys, now, read_earlier_replies)
                 .transform([&](store::leased_actors leased) {
                   direct_claim found{.jobs = std::move(leased.jobs)};
                   for (std::size_t at = 0; at < leased.records.size(); ++at) {
                     auto turn = unclaimed.extract(
                       store::text_at({found.jobs.rows, at}, key_column));
                     found.turns.push_back(turn ? turn.mapped() : nullptr);
                     if (turn)
                       turn.mapped()->set_records(
                         std::move(leased.records[at]));
                   }
                   for (const auto& key : leased.busy_keys)
                     if (auto turn = unclaimed.extract(key))
                       turn.mapped()->defer();
                   return found;
                 });
  for (const auto& [key, turn] : unclaimed)
    turn->end();
  return claim;
}

} // namespace inbox
