#include "inbox/actors/result_reader.hpp"

#include "inbox/actors/client/client_actor.hpp"

namespace inbox {

namespace {

void start_result_wait(actors::client_actor& actor, await_result& wanted,
                       actors::client_actor::request pending) {
  const auto done = [&actor, pending](expected<job_result> job) {
    actor.reply(pending,
                caf::make_message(result_reply{.job = std::move(job)}));
  };
  if (wanted.is_remote)
    return actor.reply(pending,
                       caf::make_message(actors::remote_request_error()));
  if (!wanted.queue)
    return done(std::unexpected(wanted.queue.error()));
  actor.wait(pending,
             std::make_shared<const subscription>(std::move(*wanted.queue)),
             {.id = wanted.id, .timeout = wanted.timeout, .done = done});
}

} // namespace

result_reader spawn_result_reader(caf::actor_system& host, pool database) {
  const auto state = std::make_shared<actors::client_actor>(database);
  const auto on_request = [&actor = *state](await_result& wanted) {
    return actor.accept(
      [&](auto pending) { start_result_wait(actor, wanted, pending); });
  };
  return caf::actor_cast<result_reader>(
    state->spawn(host, {on_request}, /*has_thread=*/true));
}

} // namespace inbox
