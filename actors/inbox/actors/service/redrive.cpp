#include "inbox/actors/service/body.hpp"
#include "inbox/admin/dead_letters.hpp"
#include "inbox/admin/mend.hpp"

namespace inbox {

namespace {

/// As an announcement names it; empty for a table without groups.
std::string group_of(const subscription& queue, const redrive_options& which) {
  return queue.description.has(column_role::group)
           ? which.to.value_or(queue.group())
           : "";
}

} // namespace

expected<std::uint64_t> service::body::redrive(std::string_view queue,
                                               const redrive_options& which) {
  const auto found = find(queue);
  if (!found)
    return tl::make_unexpected(found.error());
  if (auto free = may_write(); !free)
    return tl::make_unexpected(std::move(free.error()));
  const auto& of = **found;
  if (which.ids.empty() && !which.with_others)
    if (auto own = check_dead_are_own(of, subscriptions(), "set with_others");
        !own)
      return tl::make_unexpected(std::move(own.error()));
  const auto done = ask([&](connection& on) {
    return inbox::redrive(on, (*over_.to)->speaks(), of, which,
                          {.now = settings_.clock()})
      .map([&](mended all) {
        if (all.rows > 0 && announcer_)
          announcer_->announce(on, of, {group_of(of, which)}, open_sessions());
        return all;
      });
  });
  if (!done)
    return tl::make_unexpected(done.error());
  if (done->why)
    settings_.log(
      {log_level::warning,
       "dead letters stay where they are: the database refuses them",
       {{"queue", of.name},
        {"rows", std::to_string(done->kept)},
        {"error", done->why->to_string()}}});
  wake(of.name);
  return done->rows;
}

} // namespace inbox
