#include "inbox/statements/trip.hpp"

namespace inbox {

trip_result all_failed(const trip& request, const failure& why) {
  using how = settled::how;
  trip_result result;
  const auto went = why.is_outcome_unknown() ? how::unknown : how::failed;
  for (const auto& s : request.settlements)
    result.settlements.push_back({s.delivery, went, why, {}});
  for (const auto& e : request.extensions)
    result.extensions.push_back({e.delivery, went, why, {}});
  for (const auto& c : request.checkpoints)
    result.checkpoints.push_back({c.delivery, went, why, {}});
  // Another session can ask again after a loss. What the database refuses, it
  // would refuse there, too.
  const auto looked = why.is_session_lost() ? how::unknown : went;
  for (const auto& s : request.read_backs)
    result.read_backs.push_back({s.delivery, looked, why, {}});
  if (request.claim)
    result.claim = std::unexpected(why);
  if (why.is_session_lost())
    result.session_lost = why;
  return result;
}

} // namespace inbox
