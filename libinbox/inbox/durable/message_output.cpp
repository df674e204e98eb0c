#include "inbox/durable/message_output.hpp"

#include "inbox/commit/durable/permanent_error.hpp"
#include "inbox/commit/follow_up_write.hpp"
#include "inbox/commit/publish_layers.hpp"
#include "inbox/replay/run_loader.hpp"
#include "inbox/statements/user_statement.hpp"
#include "inbox/store/user_sql.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

using detail::follow_up_codec;

/// An application's statement, in the commit of its actor.
class statement_write final : public outside_write {
public:
  statement_write(std::string text, std::vector<value> values)
    : text_{std::move(text)}, values_{std::move(values)} {}

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    std::vector<store::user_statement> statements;
    for (const auto& job : writes) {
      const auto& one = job.as<statement_write>();
      auto text = to_native_statement(batch.sql, one.text_, one.values_.size());
      if (!text)
        return std::unexpected(std::move(text).error());
      statements.push_back({.text = std::move(*text), .values = one.values_});
    }
    if (auto* server = dynamic_cast<store::server_settings*>(&batch.database))
      return server->execute_with_server_settings(statements);
    return store::execute_each(batch.database, statements);
  }

private:
  std::string text_;
  std::vector<value> values_;
};

} // namespace

/// The promise comes first, because the handler knows its id.
void message_output::add(std::vector<detail::pending_effect> effects,
                         std::optional<reply_target> promised_to,
                         std::int64_t promise) {
  promise_ = promise;
  const auto made = std::ranges::find(effects, effect::kind::promise,
                                      &effect::what);
  if (promised_to && made == effects.end())
    throw permanent_error<std::logic_error>{
      "a handler that returns a reply_promise must get it "
      "from make_promise in the same call"};
  if (promised_to)
    promise_ = agenda.add({.what = agenda_entry::kind::promise,
                           .due = after_delay(now_, made->delay),
                           .target = std::move(*promised_to)});
  else if (made != effects.end())
    agenda.skip_serial();
  for (auto& next : effects)
    add_one(next);
  if (!erases)
    return;
  for (const auto& open : agenda.promises())
    end(open_message{open}, std::unexpected(erased_receiver()));
  agenda.clear();
}

void message_output::add_one(detail::pending_effect& next) {
  using enum effect::kind;
  const auto& own = job_.job().of();
  switch (next.what) {
    case send:
      if (type_.find(failed_message::message_name) == nullptr)
        return this->send(next, nullptr);
      return this->send(next, {own.description.name().qualified(), own.group(),
                               id_text(job_.id()), unique_key_of(job_.job())});
    case send_later: return this->send_later(next);
    case ask: return this->send(next, open_call(next));
    case ask_job: return this->ask_job(next);
    case promise: return;
    case reply:
      if (const auto open = agenda.find(agenda_entry::kind::promise, next.name))
        end(open_message{open}, next.error
                                  ? std::unexpected(*next.error)
                                  : expected<std::string>{next.payload});
      return;
    case timer:
    case repeat_timer: return set_timer(next);
    case cancel_timer: return agenda.remove_timer(next.name);
    case enqueue:
    case publish:
      for (auto& item : valid_or_throw(follow_up_codec::read(next.follow_up)))
        follow_up_codec::add(follow_ups_, std::move(item));
      return;
    case execute:
      for (const auto& bound : next.values)
        bytes_ += bound.view().as_octets().value_or("").size();
      bytes_ += next.name.size();
      output_.effects.push_back(std::make_shared<statement_write>(
        std::move(next.name), std::move(next.values)));
      return;
    case erase: erases = true; return;
  }
}

void message_output::send(detail::pending_effect& mail, nlohmann::json sender) {
  if (!sender.is_null())
    mail.message[store::sender_field] = std::move(sender);
  const mail_address to{
    .table = mail.table, .queue = mail.name, .key = mail.name + "/" + mail.key};
  follow_up_codec::add(follow_ups_, valid_or_throw(actor_mail(
                                      to, mail.message, id_text(job_.id()))));
}

void message_output::send_later(detail::pending_effect& mail) {
  const auto self = mail_address::of(job_.job(), {});
  mail.message[store::sender_field] = store::delayed_sender(self.id);
  auto job = valid_or_throw(actor_mail(self, mail.message, self.id));
  job.row.run_at = std::min(after_delay(now_, mail.delay),
                            after_delay(job_.job().claimed_at(), max_delay));
  follow_up_codec::add(follow_ups_, std::move(job));
}

void message_output::ask_job(const detail::pending_effect& request) {
  auto job = std::get<follow_up_job>(
    valid_or_throw(follow_up_codec::read(request.follow_up)).front());
  if (job.row.unique_key || job.row.request_key)
    throw permanent_error<std::invalid_argument>{
      "a job that is asked cannot have a unique key or a request key, because "
      "it replies to one actor only; remove the key"};
  job.row.headers[store::reply_header]
    = nlohmann::json(open_call(request)).dump();
  follow_up_codec::add(follow_ups_, std::move(job));
}

void message_output::set_timer(detail::pending_effect& timer) {
  const auto due = after_delay(now_, timer.delay);
  const bool repeats = timer.what == effect::kind::repeat_timer;
  agenda.remove_timer(timer.name);
  agenda_entry entry{.due = due,
                     .message = std::move(timer.message),
                     .name = std::move(timer.name),
                     .period = repeats ? timer.delay : duration::zero(),
                     .tick = due,
                     .trace = trace_scope::copy()};
  check_is_handled(entry);
  agenda.add(std::move(entry));
}

mail_address message_output::open_call(const detail::pending_effect& request) {
  agenda_entry entry{.what = agenda_entry::kind::call,
                     .due = after_delay(now_, request.delay),
                     .message = request.then,
                     .promise = promise_,
                     .trace = trace_scope::copy()};
  check_is_handled(entry);
  return mail_address::of(job_.job(),
                          agenda.id_of(agenda.add(std::move(entry))));
}

void message_output::check_is_handled(const agenda_entry& entry) const {
  const bool is_call = entry.what == agenda_entry::kind::call;
  const auto* handler = type_.find(entry.message_name());
  if (handler == nullptr || handler->takes_result != is_call)
    throw permanent_error<std::logic_error>{
      "the actor takes no " + std::string{is_call ? "continuation" : "message"}
      + " named \"" + entry.message_name()
      + "\"; add its type to the state's internal_messages"};
}

bool message_output::end(const open_message& message,
                         const expected<std::string>& outcome, end_cause cause,
                         bool may_notify) {
  auto self = mail_address::of(job_.job(), {});
  self.key = unique_key_of(job_.job());
  auto ended = end_message(self, agenda, message, outcome, cause, may_notify);
  if (ended.reply) {
    bytes_ += outcome ? outcome->size() : 0;
    output_.replies.push_back(std::move(*ended.reply));
  }
  if (ended.notice)
    follow_up_codec::add(follow_ups_, std::move(*ended.notice));
  if (!ended.copy)
    return false;
  bytes_ += ended.copy->json.size();
  output_.set_aside.push_back(std::move(*ended.copy));
  return true;
}

void message_output::return_notice(const store::actor_message& message) {
  auto erased = mail_address::of(job_.job(), {});
  erased.id = message.failed_field("sender_job");
  if (auto mail = actor_mail(erased, message.value,
                             message.failed_field("job")))
    follow_up_codec::add(follow_ups_, std::move(*mail));
}

std::size_t message_output::move_to(mail_output& turn) {
  if (follow_ups_.has_follow_ups()) {
    bytes_ += follow_up_codec::size(follow_ups_);
    handled passed{std::move(follow_ups_)};
    pass_publish_layers(passed, job_.job().of());
    if (carries_follow_ups(passed))
      output_.effects.push_back(
        valid_or_throw(follow_up_write_for(job_.job(), *passed, false)));
  }
  turn.append(std::move(output_));
  return bytes_;
}

} // namespace inbox
