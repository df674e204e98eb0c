#include "commands/actor_keys.hpp"

#include "inbox/steps/detail/typed_actor.hpp"

#include "workspace.hpp"

namespace inboxctl {

bool has_actor_topic(const inbox::job_signal& mail) {
  return mail.is_message && mail.name == "call";
}

bool is_actor_key(const inbox::subscription& queue,
                  std::string_view unique_key) {
  return unique_key.starts_with(inbox::detail::actor_key(queue, ""));
}

std::string bare_key(const inbox::subscription& queue, std::string unique_key) {
  if (is_actor_key(queue, unique_key))
    unique_key.erase(0, inbox::detail::actor_key(queue, "").size());
  return unique_key;
}

inbox::expected<inbox::value> find_actor(inbox::admin& admin,
                                         const inbox::subscription& queue,
                                         const std::string& key) {
  auto found = admin.find_by_key(queue, key).transform_error(explaining(queue));
  if (found ? admin.actor_state(queue, key).has_value()
            : found.error().code() != inbox::errc::no_such_job)
    return found;
  auto typed = admin.find_by_key(queue, inbox::detail::actor_key(queue, key));
  return typed ? typed : found;
}

inbox::expected<inbox::value> find_typed_actor(inbox::admin& admin,
                                               const inbox::subscription& queue,
                                               const std::string& key) {
  return admin.show_actor(queue, key, {.limit = 1})
    .transform([](const inbox::actor_details& actor) { return actor.id; })
    .transform_error(explaining(queue));
}

bool holds_actors(inbox::admin& admin, const inbox::subscription& queue) {
  return admin.holds_actors(queue).value_or(false);
}

bool may_hold_actors(inbox::admin& admin, const inbox::subscription& queue) {
  const auto first = admin.list_actors(queue, {.limit = 1});
  return (first && !first->empty()) || holds_actors(admin, queue);
}

std::string to_unique_key(inbox::admin& admin, const inbox::subscription& queue,
                          const std::string& key) {
  if (key.empty() || !inbox::is_standard_table(queue.description)
      || admin.actor_state(queue, key))
    return key;
  const auto prefix = inbox::detail::actor_key(queue, "");
  if (const auto id = admin.find_by_key(queue, prefix + key);
      id && !read_actors(admin, queue, {&*id, 1}).empty())
    return prefix + key;
  if (key.starts_with(prefix) || admin.find_by_key(queue, key))
    return key;
  return may_hold_actors(admin, queue) ? prefix + key : key;
}

inbox::failure with_key_hint(inbox::failure why, const std::string& id,
                             bool is_by_key) {
  if (is_by_key || id.find_first_not_of("0123456789") == std::string::npos
      || why.message().find(id) == std::string::npos)
    return why;
  return {why.code(), why.message()
                        + "; for a unique key, add --by-key; for a durable "
                          "actor, see inboxctl actor"};
}

actors_by_id read_actors(inbox::admin& admin, const inbox::subscription& queue,
                         std::span<const inbox::value> ids) {
  actors_by_id all;
  if (!inbox::is_standard_table(queue.description))
    return all;
  if (auto found = admin.describe_actors(queue, ids))
    for (auto& actor : *found) {
      auto id = inbox::id_text(actor.id);
      all.emplace(std::move(id), std::move(actor));
    }
  return all;
}

} // namespace inboxctl
