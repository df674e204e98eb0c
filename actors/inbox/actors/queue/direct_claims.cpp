#include "inbox/actors/queue/direct_claims.hpp"

namespace inbox::actors {

/// After an error the requests take the mailbox, whose statements report what
/// is wrong with the database.
void direct_claims::send(std::vector<shared_turn> turns,
                         const claimer& receiver) const {
  const auto job = [self = *this, turns = std::move(turns),
                    receiver](connection* link, const failure* why) {
    const auto& queue = self.statements->of();
    const auto since = instant::clock::now();
    auto claim = link != nullptr ? claim_directly(
                   {*link, self.database->speaks(), queue}, turns, self.clock())
                                 : std::unexpected(*why);
    const claimed done{
      .rows = claim ? static_cast<std::uint32_t>(claim->turns.size()) : 0,
      .is_direct = true};
    if (done.rows > 0)
      tell_anonymously(self.supervisor,
                       arrived{.rows = std::move(claim->jobs),
                               .since = since,
                               .direct = std::move(claim->turns)});
    tell_anonymously(receiver, done);
    if (claim)
      return;
    for (const auto& turn : turns)
      turn->end();
    if (self.log)
      self.log({.level = log_level::debug,
                .text = "cannot lease idle actors; using their mailboxes",
                .fields = {{"queue", queue.name},
                           {"error", claim.error().message()}}});
  };
  tell_anonymously(pool, do_job{.job = job, .purpose = loan_purpose::claim});
}

} // namespace inbox::actors
