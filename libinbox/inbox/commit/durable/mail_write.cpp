#include "inbox/commit/durable/mail_write.hpp"

#include <algorithm>
#include <set>

namespace inbox {

namespace {

/// The statements that the actors of a transaction share.
struct shared_mail {
  std::vector<store::read_message> read;
  std::vector<store::stored_reply> replies;
  std::vector<pending_write> effects;
};

/// The key of an answered request is not kept, because its reply stands for it.
expected<void> add_mail(write_batch& batch, const pending_mail& actor,
                        shared_mail& shared) {
  const auto& [read, output, direct_keys] = *actor.write;
  std::set<std::string_view> answered;
  for (const auto& reply : output.replies)
    if (answered.insert(reply.to.request_key).second)
      shared.replies.push_back(reply);
  for (const auto& key : direct_keys)
    answered.erase(key);
  for (auto message : read) {
    message.run_id = actor.run_id;
    if (answered.erase(message.kept_key) > 0)
      message.kept_key.clear();
    shared.read.push_back(std::move(message));
  }
  for (const auto& effect : output.effects)
    shared.effects.push_back({.write = effect.get(), .id = actor.job_id});
  for (const auto key : answered)
    if (auto done = store::close_request(batch.tables(), actor.run_id, key);
        !done)
      return done;
  for (const auto& request : output.reopened)
    if (auto done = store::delete_failed_reply(batch.tables(), request); !done)
      return done;
  for (const auto& message : output.set_aside)
    if (auto done = store::set_aside(batch.tables(), *actor.job_id,
                                     output.unique_key, message, batch.now);
        !done)
      return done;
  return {};
}

} // namespace

void mail_output::append(mail_output later) {
  std::ranges::move(later.replies, std::back_inserter(replies));
  std::ranges::move(later.set_aside, std::back_inserter(set_aside));
  std::ranges::move(later.effects, std::back_inserter(effects));
  std::ranges::move(later.reopened, std::back_inserter(reopened));
}

expected<void> write_mail(write_batch& batch,
                          std::span<const pending_mail> actors) {
  shared_mail shared;
  for (const auto& actor : actors)
    if (auto done = add_mail(batch, actor, shared); !done)
      return done;
  return store::remove_messages(batch.tables(), shared.read)
    .and_then([&] {
      return store::insert_replies(batch.tables(), shared.replies, batch.now);
    })
    .and_then([&] {
      std::ranges::move(shared.replies, std::back_inserter(batch.replies));
      return apply_writes(batch, std::move(shared.effects));
    });
}

} // namespace inbox
