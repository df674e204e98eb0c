#include "inbox/store/mend.hpp"

#include "inbox/statements/driver.hpp"
#include "inbox/store/copied_columns.hpp"
#include "inbox/store/mender.hpp"

namespace inbox {

namespace {

std::string_view name_of(const mending& what) {
  if (what.which == mending::rows::in_work)
    return "release";
  if (what.deletes())
    return "prune";
  return what.which == mending::rows::dead ? "redrive" : "move";
}

/// Dead letters go to their own queue, or to another group beside it.
expected<void> check_redrive(const mending& what) {
  if (what.of.description.has(column_role::group)
      || what.to->group() == what.of.group())
    return {};
  return refuse(errc::missing_role,
                "the table has no group column, so dead letters can only "
                "return to their queue; leave the group out");
}

/// SQLite's locks are keys of one process, which this one cannot have while
/// another serves them.
expected<void> check_move(connection& on, const dialect& speaks,
                          const mending& what) {
  const auto& from = what.of.description;
  const bool has_groups = from.has(column_role::group)
                          && what.to->description.has(column_role::group);
  if (!what.changes_table()
      && (!has_groups || what.of.group() == what.to->group()))
    return refuse(errc::declaration, "both queues read the same rows");
  if (from.kind() != form::advisory)
    return {};
  return speaks.build(what.of).and_then(
    [&](const shared_statements& all) { return on.prepare(all); });
}

/// Finds out what goes along, and what is lost.
expected<std::vector<std::string>>
prepare(connection& on, const dialect& speaks, mending& what) {
  if (!what.to)
    return {};
  const bool is_dead = what.which == mending::rows::dead;
  if (is_dead && what.of.description.has_custom(event::dead_letter)
      && what.changes_table())
    return {}; // the table may not exist, and the dialect refuses the redrive
  return (is_dead ? check_redrive(what) : check_move(on, speaks, what))
    .and_then([&] {
      return what.changes_table() ? copy_columns(on, what)
                                  : expected<std::vector<std::string>>{};
    });
}

} // namespace

expected<mended> mend(connection& on, const dialect& speaks, mending what,
                      std::span<const value> ids, const mending_options& how) {
  auto lost = prepare(on, speaks, what);
  return lost.and_then([&](const auto&) { return speaks.mend(what); })
    .and_then([&](const mending_statements& by) {
      mender rows{on, speaks, by, what, how};
      if (!ids.empty())
        return rows.named(ids);
      const bool counts_mail = what.which == mending::rows::dead
                               && what.deletes()
                               && what.of.description.has(column_role::run_id);
      const bool finds_actors = how.actors
                                != mending_options::for_actors::change;
      return how.dry_run && !counts_mail && !finds_actors ? rows.count()
                                                          : rows.all();
    })
    .transform([&](mended done) {
      done.lost = std::move(*lost);
      return done;
    })
    .transform_error([&](failure why) {
      return std::move(why)
        .in_subscription(what.of.name)
        .on_table(what.of.description.name().qualified())
        .at(name_of(what));
    });
}

} // namespace inbox
