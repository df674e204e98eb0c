#include <algorithm>
#include <functional>
#include <numeric>

#include "inbox/actors/service/body.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"

namespace inbox {

namespace {

bool has_unique_keys(const std::vector<insertion>& rows) {
  return std::ranges::any_of(
    rows, [](const insertion& i) { return i.unique != nullptr; });
}

/// Writes the rows in one transaction; one insert commits by itself.
/// @param first what has to go well before them, in the same transaction.
expected<std::vector<row_id>>
insert_once(connection& on, const std::vector<insertion>& rows,
            const std::function<expected<void>(connection&)>& first) {
  if (rows.size() == 1 && !first && !has_unique_keys(rows))
    return run(on, rows.front());
  if (auto begun = on.begin(); !begun)
    return tl::make_unexpected(begun.error());
  std::vector<row_id> ids;
  ids.reserve(std::transform_reduce(rows.begin(), rows.end(), std::size_t{0},
                                    std::plus{},
                                    std::mem_fn(&insertion::rows)));
  auto done = first ? first(on) : expected<void>{};
  for (auto r = rows.begin(); done && r != rows.end(); ++r)
    done = run(on, *r).map([&ids](std::vector<row_id> fresh) {
      std::ranges::move(fresh, std::back_inserter(ids));
    });
  if (!done) {
    on.roll_back();
    return tl::make_unexpected(std::move(done.error()));
  }
  if (auto committed = on.commit(); !committed)
    return tl::make_unexpected(committed.error());
  return ids;
}

/// Who adds rows of the same keys as others may deadlock with them, above all
/// on MySQL. The database ends one of the transactions, which then begins anew.
expected<std::vector<row_id>>
insert_all(connection& on, const std::vector<insertion>& rows,
           const std::function<expected<void>(connection&)>& first) {
  int tries = has_unique_keys(rows) ? 10 : 1;
  auto ids = insert_once(on, rows, first);
  while (!ids && ids.error().code() == errc::conflict && --tries > 0)
    ids = insert_once(on, rows, first);
  return ids;
}

tl::unexpected<failure> another_table(const subscription& queue,
                                      const table& of) {
  return tl::make_unexpected(
    failure{errc::unknown_queue,
            "the rows are of the table " + of.name().qualified()
              + ", which this queue is not served from; enqueue them in a "
                "queue of that table"}
      .in_subscription(queue.name)
      .on_table(queue.description.name().qualified()));
}

} // namespace

expected<const subscription*>
service::body::find(std::string_view queue) const {
  const auto found = std::ranges::find_if(
    declared_, [&](const declared& d) { return d.queue.name == queue; });
  if (found == declared_.end())
    return refuse(errc::unknown_queue,
                  "the service serves no queue \"" + std::string{queue} + "\"");
  return &found->queue;
}

expected<std::vector<row_id>>
service::body::enqueue(std::string_view queue, std::span<const new_row> rows) {
  return find(queue).and_then([&](const subscription* to) {
    return write(*to, to->description, rows_of(*to, rows, settings_.clock()));
  });
}

expected<std::vector<row_id>> service::body::enqueue(std::string_view queue,
                                                     const table& to,
                                                     const new_rows& rows) {
  return find(queue).and_then(
    [&](const subscription* served) -> expected<std::vector<row_id>> {
      if (to.name() != served->description.name())
        return another_table(*served, to);
      return write(*served, to, rows);
    });
}

expected<void> service::body::may_write() const {
  const auto* mine = handler_scope::here();
  if (!mine || mine->in() != over_.to->get() || !mine->writes_by()
      || !mine->writes_by()->minds_other_writes())
    return {};
  return refuse(
    errc::would_block_itself,
    "the handler's transaction has begun, and the service's write would wait "
    "for its end, or keep it from its commit; use the handler's transaction");
}

expected<std::vector<row_id>>
service::body::write(const subscription& queue, const table& to,
                     const new_rows& rows,
                     const std::function<expected<void>(connection&)>& first) {
  if (rows.count == 0)
    return std::vector<row_id>{};
  if (auto free = may_write(); !free)
    return tl::make_unexpected(std::move(free.error())
                                 .in_subscription(queue.name)
                                 .on_table(to.name().qualified()));
  written_groups groups{to};
  auto noted = groups.noting(rows);
  noted.now = settings_.clock();
  auto made = insertions_of((*over_.to)->speaks(), to, noted);
  if (!made)
    return tl::make_unexpected(std::move(made.error()));
  auto ids = ask([&](connection& on) {
    return insert_all(on, *made, first).map([&](std::vector<row_id> fresh) {
      if (announcer_)
        announcer_->announce(on, queue, groups.all(), open_sessions());
      return fresh;
    });
  });
  if (!ids)
    return tl::make_unexpected(std::move(ids.error())
                                 .in_subscription(queue.name)
                                 .on_table(to.name().qualified())
                                 .at("insert"));
  (*added_)({to.name(), groups.all()});
  return ids;
}

} // namespace inbox
