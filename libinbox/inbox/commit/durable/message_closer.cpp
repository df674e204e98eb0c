#include "inbox/commit/durable/message_closer.hpp"

#include "inbox/commit/follow_up_write.hpp"
#include "inbox/store/durable/actor_view.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/mail/mailbox_end.hpp"

namespace inbox {

namespace {

failure unanswered_request(const settlement& end, const char* verb) {
  return {errc::job_failed, "job " + end.id.view().to_display()
                              + " ended before it " + verb + " the request"
                              + (end.error.empty() ? "" : ": " + end.error)};
}

} // namespace

message_closer::message_closer(write_batch& batch, store::mail_owner job)
  : batch_{&batch},
    job_{std::move(job)},
    address_{.table = batch.queue.description.name().qualified(),
             .queue = batch.queue.group(),
             .id = id_text(job_.id),
             .key = job_.unique_key.value_or("")} {}

expected<void> message_closer::run(write_batch& batch, store::mail_owner job,
                                   const work& use) {
  const auto saved = job.is_typed_actor
                       ? store::read_agenda(batch.tables(), job.run_id)
                       : "";
  if (!saved)
    return std::unexpected(saved.error());
  message_closer closer{batch, std::move(job)};
  closer.agenda = {closer.job_.run_id, *saved};
  return use(closer).and_then([&closer] { return closer.finish(); });
}

expected<void> message_closer::run(const store::executor& tables,
                                   store::mail_owner job, const work& use) {
  write_batch batch{.database = tables.database,
                    .sql = tables.sql,
                    .queue = *tables.of.queue,
                    .now = host_now()};
  return run(batch, std::move(job), use);
}

/// Only a typed actor's message names its sender.
expected<void> message_closer::end(const mail_item& message, const failure& why,
                                   end_cause cause) {
  const bool is_typed = job_.is_typed_actor
                        && message.topic == store::actor_topic;
  open_message open{is_typed ? std::string_view{message.json} : "null",
                    message.message_key.value_or(""), agenda};
  open.is_resent_with_key = job_.is_typed_actor;
  if (agenda.promise_for(open.request_key)) // A repeat ends with that promise.
    return take_out(message);
  if (open.entry && cause != end_cause::failure)
    return {}; // Its promise ends by itself.
  auto ended = end_message(address_, agenda, open, std::unexpected(why), cause);
  if (!ended.copy)
    return add(std::move(ended));
  if (!is_typed)
    ended.copy = {.topic = message.topic,
                  .json = message.json,
                  .reason = ended.copy->reason,
                  .request_key = job_.is_typed_actor ? open.request_key : ""};
  return take_out(message).and_then([&] { return add(std::move(ended)); });
}

/// A typed actor knows a repeat by its reply, for as long as that is kept.
expected<void> message_closer::take_out(mail_item message) const {
  if (job_.is_typed_actor && message.state == mail_state::unread)
    message.message_key.reset();
  return store::take_from_mailbox(batch_->tables(), job_.run_id, message);
}

expected<void> message_closer::end(actor_agenda::entry due, const failure& why,
                                   end_cause cause) {
  return add(end_message(address_, agenda, open_message{std::move(due)},
                         std::unexpected(why), cause));
}

expected<void> message_closer::discard(const mail_item& message,
                                       const failure& why) {
  actor_agenda none;
  const open_message open{message.json, message.message_key.value_or(""), none};
  return add(end_message(address_, none, open, std::unexpected(why),
                         end_cause::removal));
}

expected<void> message_closer::end_all(const failure& why, end_cause cause) {
  constexpr std::size_t page_size = 100;
  for (std::int64_t last = 0;;) {
    auto page = store::read_messages(batch_->tables(), job_.run_id,
                                     store::actor_topic, last, page_size,
                                     INT32_MAX);
    if (!page)
      return std::unexpected(std::move(page).error());
    for (auto& stored : *page) {
      last = stored.ordinal;
      mail_item message{.number = last,
                        .topic = store::actor_topic,
                        .json = std::move(stored.json)};
      if (!stored.key.empty())
        message.message_key = std::move(stored.key);
      if (auto ended = end(message, why, cause); !ended)
        return ended;
    }
    if (page->size() < page_size)
      break;
  }
  for (const auto& promise : agenda.promises())
    if (auto ended = end(promise, why, cause); !ended)
      return ended;
  return {};
}

expected<void> message_closer::add(message_end end) {
  if (end.reply && end.copy)
    if (auto closed = store::close_request(batch_->tables(), job_.run_id,
                                           end.reply->to.request_key);
        !closed)
      return closed;
  if (end.reply && is_erased)
    end.reply->to = store::erased_address(end.reply->to);
  if (end.reply && (end.is_awaited || !is_erased)
      && answered_.insert(end.reply->to.request_key).second)
    replies_.push_back(std::move(*end.reply));
  if (end.notice)
    notices_.push_back(std::move(*end.notice));
  return end.copy ? store::set_aside(batch_->tables(), job_.id, job_.unique_key,
                                     *end.copy, batch_->now)
                  : expected<void>{};
}

/// SQL may have named a table that does not exist.
expected<void> message_closer::write_notices() {
  std::map<std::string, follow_up_write> by_table;
  for (auto& notice : notices_) {
    auto& rows = by_table[notice.table].rows;
    if (auto row = route_job(std::move(notice)))
      rows.push_back(std::move(*row));
  }
  for (const auto& notices : by_table) {
    const auto insert = [&] {
      return apply_writes(*batch_,
                          {{.write = &notices.second, .id = &job_.id}});
    };
    const auto unless_missing = [](std::optional<failure> why) {
      return !why || why->code() == errc::schema
               ? expected<void>{}
               : std::unexpected(std::move(*why));
    };
    if (auto done = notices.first == address_.table
                      ? insert()
                      : store::in_savepoint(batch_->database, insert)
                          .and_then(unless_missing);
        !done)
      return done;
  }
  return {};
}

/// The replies are read back, because an unread repeat keeps its first reply.
expected<void> message_closer::finish() {
  const auto tables = batch_->tables();
  std::vector<store::request_address> requests;
  std::ranges::transform(replies_, std::back_inserter(requests),
                         &store::stored_reply::to);
  const auto saved = agenda.save();
  return (saved ? store::write_agenda(tables, job_.run_id, *saved)
                : expected<void>{})
    .and_then([this] { return write_notices(); })
    .and_then(
      [&] { return store::insert_replies(tables, replies_, batch_->now); })
    .and_then([&] {
      return store::read_replies(tables, requests, store::max_repeated_reply);
    })
    .transform([this](std::vector<store::stored_reply> stored) {
      std::erase_if(stored, store::is_left_out);
      std::ranges::move(stored, std::back_inserter(batch_->replies));
    });
}

/// The job ends also if the user lacks a grant for these writes.
expected<void> end_requests(write_batch& batch, const settlement& end,
                            const std::string& run_id,
                            const std::string& unique_key, bool has_successor) {
  const bool is_cancel = end.what == event::discard && !has_successor
                         && store::is_actor_key(batch.queue, unique_key);
  const store::mail_owner job{.id = end.id,
                              .run_id = run_id,
                              .unique_key = unique_key,
                              .is_typed_actor = is_cancel};
  const auto keyed = store::read_requests(batch.tables(), job.run_id,
                                          !has_successor);
  if (!keyed || (keyed->empty() && !is_cancel))
    return keyed.transform([](const auto&) {});
  const auto fail_all = [&](message_closer& closer) {
    auto done = is_cancel ? closer.end_all(unanswered_request(end, "answered"),
                                           end_cause::cancel)
                          : expected<void>{};
    for (auto next = keyed->begin(); done && next != keyed->end(); ++next)
      done = closer.discard(
        {.message_key = store::text_at(*next, 0)},
        unanswered_request(end, store::text_at(*next, 1).empty() ? "answered"
                                                                 : "read"));
    return done.and_then(
      [&] { return store::close_requests(batch.tables(), job.run_id); });
  };
  return store::write_optional(
           batch.database,
           [&] { return message_closer::run(batch, job, fail_all); })
    .transform([](const auto&) {});
}

} // namespace inbox
