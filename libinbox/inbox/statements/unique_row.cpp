#include "inbox/statements/unique_row.hpp"

#include <algorithm>

namespace inbox {

namespace {

/// How often a row of the key may end between a refused insert and the look for
/// it. Then a finished row is taken for the one that keeps the key.
constexpr int most_tries = 3;

/// How often all that is repeated while no row has the key at all. Under
/// contention, several rows in a row can end that quickly.
constexpr int most_rounds = 7;

/// What a statement answered for one row.
using found_id = expected<std::optional<value>>;

class unique_addition {
public:
  unique_addition(const insertion& row, const statement_runner& by) noexcept
    : row_{row}, by_{by} {}

  expected<row_id> run() const {
    std::optional<failure> refused;
    for (int round = 0; round < most_rounds; ++round)
      if (auto answer = row_.debounce.on_duplicate == duplicate::keep
                          ? add_or_find(refused)
                          : add_or_replace(refused))
        return std::move(*answer);
    if (refused) // by something else than the key
      return std::unexpected(*refused);
    return refuse(errc::conflict, "other jobs with this unique key kept being "
                                  "added and removed; add it again");
  }

private:
  /// Nothing if the database has refused the row, perhaps for its key.
  std::optional<expected<row_id>> add(std::optional<failure>& refused) const {
    auto added = by_(row_.insert, row_.values);
    if (added && !added->empty())
      return ids_of(std::move(*added), 1).transform([](std::vector<value> ids) {
        return row_id{std::move(ids.front())};
      });
    if (!added && added.error().code() != errc::constraint)
      return std::unexpected(std::move(added.error()));
    if (!added)
      refused = std::move(added.error());
    return std::nullopt;
  }

  /// Nothing if the key is free by now. The insert comes second, because on
  /// MySQL a refused one takes a shared lock, and two producers would deadlock.
  std::optional<expected<row_id>>
  add_or_replace(std::optional<failure>& refused) const {
    auto holder = ask(row_.unique->debounce.peek);
    if (holder && *holder)
      if (auto answer = replace(**holder))
        return answer;
    if (!holder)
      return std::unexpected(holder.error());
    if (auto added = add(refused))
      return added;
    holder = ask(row_.unique->find);
    if (holder && !*holder)
      holder = ask(row_.unique->find_any);
    if (!holder)
      return std::unexpected(refused.value_or(holder.error()));
    return *holder ? replace(**holder) : std::nullopt;
  }

  /// Nothing if the job has ended, or has begun and so gives up its key.
  std::optional<expected<row_id>> replace(const value& id) const {
    const auto& sql = row_.unique->debounce;
    const auto locked = ask(sql.lock, id).and_then([&](auto found) -> found_id {
      return found ? check_queue(id).transform([&found] { return found; })
                   : found;
    });
    if (locked && !*locked)
      return std::nullopt;
    auto found = locked ? ask(sql.is_waiting, id) : locked;
    if (found && !*found) {
      found = ask(sql.free_key, id).and_then([&](const auto&) {
        return ask(sql.lock, id);
      });
      if (found && *found)
        return refuse(
          errc::invalid_setting,
          "the job with this unique key is a workflow with a mailbox, "
          "which cannot be replaced; send it a message instead");
      if (found)
        return std::nullopt;
    }
    return found
      .and_then([&](const auto&) -> found_id {
        if (row_.debounce.on_duplicate == duplicate::throttle)
          return id;
        return row_.debounce.overdue_before ? ask(sql.is_overdue, id)
                                            : found_id{};
      })
      .and_then([&](const auto& keeps_due_time) {
        return ask(keeps_due_time ? sql.throttle : sql.replace, id);
      })
      .transform([&id](const auto&) {
        return row_id{id, row_id::fate::replaced};
      });
  }

  /// Nothing if the row was not added, and no row has its key.
  std::optional<expected<row_id>>
  add_or_find(std::optional<failure>& refused) const {
    const auto holder = find_before_insert();
    if (holder && *holder)
      return meet(**holder);
    // A producer that may not read the table can still add a free key.
    if (!holder && holder.error().code() != errc::statement)
      return std::unexpected(holder.error());
    for (int tries = 0; tries < most_tries; ++tries) {
      if (auto added = add(refused))
        return added;
      const auto there = ask(row_.unique->find);
      if (there && *there)
        return meet(**there);
      // Where a refusal ends the transaction, it says more than what follows.
      if (!there)
        return std::unexpected(refused.value_or(there.error()));
    }
    return find_finished(refused);
  }

  found_id find_before_insert() const {
    found_id holder;
    for (const auto& query : row_.unique->before_insert) {
      holder = ask(query);
      if (!holder || !*holder)
        break;
    }
    return holder;
  }

  /// A finished row keeps its key unless the index has the others alone.
  std::optional<expected<row_id>>
  find_finished(const std::optional<failure>& refused) const {
    const auto there = ask(row_.unique->find_any);
    if (there && *there)
      return check_queue(**there).transform([&there] {
        return row_id{**there, row_id::fate::kept};
      });
    if (!there)
      return std::unexpected(refused.value_or(there.error()));
    return std::nullopt;
  }

  /// Returns a value if the job is in another queue, as far as the producer may
  /// read that.
  found_id find_in_other_queue(const value& id) const {
    const auto& queries = row_.unique->other_queue;
    if (!queries)
      return std::nullopt;
    if (queries->is_allowed)
      if (auto allowed = ask(*queries->is_allowed); !allowed || !*allowed)
        return allowed;
    auto same = ask(queries->is_same, id);
    if (const auto& dead = row_.debounce.dead_group; dead && same && !*same)
      same = ask_with(queries->is_same, {id, value{*dead}});
    if (!same && same.error().code() != errc::statement)
      return same;
    return same && !*same ? ask(queries->is_other, id) : std::nullopt;
  }

  expected<void> check_queue(const value& id) const {
    const auto other = find_in_other_queue(id);
    if (!other || !*other)
      return other.transform([](const auto&) {});
    return refuse(
      errc::constraint,
      "job " + id.view().to_display()
        + " of another queue has this unique key; queues in one table "
          "share its keys, so prefix each key with the queue's name");
  }

  /// What becomes of the row that has the key.
  expected<row_id> meet(const value& id) const {
    if (const auto ours = check_queue(id); !ours)
      return std::unexpected(ours.error());
    if (!row_.unique->hold)
      return row_id{id, row_id::fate::kept};
    const auto held = ask(*row_.unique->hold, id);
    if (!held)
      return std::unexpected(held.error());
    if (!*held)
      return row_id{id, row_id::fate::kept};
    return ask(row_.unique->rewrite, id).transform([&id](const auto&) {
      return row_id{id, row_id::fate::replaced};
    });
  }

  found_id ask(const statement& what, const value& id = {}) const {
    return ask_with(what, values_for(what, id));
  }

  found_id ask_with(const statement& what,
                    const std::vector<value>& values) const {
    return by_({row_.unique, &what}, values)
      .transform([](std::vector<value> answer) {
        return answer.empty() ? std::nullopt
                              : std::optional{std::move(answer.front())};
      });
  }

  std::vector<value> values_for(const statement& what, const value& id) const {
    std::vector<value> values;
    values.reserve(what.params.size());
    for (const auto& p : what.params)
      switch (p.what) {
        case placeholder::meaning::id: values.push_back(id); break;
        case placeholder::meaning::now: values.emplace_back(row_.now); break;
        case placeholder::meaning::due_horizon:
          values.emplace_back(*row_.debounce.overdue_before);
          break;
        default: values.push_back(written(p.column));
      }
    return values;
  }

  /// What the row writes into that column.
  const value& written(std::uint16_t column) const {
    const auto& columns = row_.insert->params;
    const auto at = std::ranges::find(columns, column, &placeholder::column);
    return row_.values[static_cast<std::size_t>(at - columns.begin())];
  }

  const insertion& row_;
  const statement_runner& by_;
};

} // namespace

expected<row_id> add_unique(const insertion& row, const statement_runner& by) {
  return unique_addition{row, by}.run();
}

} // namespace inbox
