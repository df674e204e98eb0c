#include "commands/actor_keys.hpp"

#include "workspace.hpp"

namespace inboxctl {

inbox::expected<inbox::value> find_actor(inbox::admin& admin,
                                         const inbox::subscription& queue,
                                         const std::string& key) {
  auto found = admin.find_by_key(queue, key).map_error(explaining(queue));
  if (found ? admin.actor_state(queue, key).has_value()
            : found.error().code() != inbox::errc::no_such_job)
    return found;
  auto typed = admin.find_by_key(queue, queue.group() + "/" + key);
  return typed ? typed : found;
}

std::string to_unique_key(inbox::admin& admin, const inbox::subscription& queue,
                          const std::string& key) {
  if (key.empty() || !inbox::is_standard_table(queue.description)
      || admin.actor_state(queue, key))
    return key;
  const auto prefix = queue.group() + "/";
  if (const auto id = admin.find_by_key(queue, prefix + key);
      id && !read_actors(admin, queue, {&*id, 1}).empty())
    return prefix + key;
  if (key.starts_with(prefix) || admin.find_by_key(queue, key))
    return key;
  const auto any = admin.list_actors(queue, {.limit = 1});
  return any && !any->empty() ? prefix + key : key;
}

inbox::failure with_key_hint(inbox::failure why, const std::string& id,
                             bool is_by_key) {
  if (is_by_key || id.find_first_not_of("0123456789") == std::string::npos
      || why.message().find(id) == std::string::npos)
    return why;
  return {why.code(),
          why.message() + "; for an actor's key or a unique key, add --by-key"};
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
