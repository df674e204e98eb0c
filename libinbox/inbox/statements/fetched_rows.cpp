#include "inbox/statements/fetched_rows.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <unordered_map>

namespace inbox {

namespace {

using position = std::optional<std::size_t>;

position find_in(std::span<const std::string> columns, std::string_view name) {
  const auto at = std::ranges::find(columns, name);
  if (at == columns.end())
    return std::nullopt;
  return static_cast<std::size_t>(at - columns.begin());
}

/// A row of one of the sets a fetch read.
struct place {
  const row_set* in;
  std::size_t row;
};

/// What puts the rows of one claim together.
class assembly {
public:
  assembly(const statement_set& of, const row_set& claimed,
           std::span<const shared_rows> read)
    : of_{of}, t_{of.description()}, claimed_{claimed}, read_{read} {}

  expected<fetched_rows> run() {
    if (auto found = find_columns(); !found)
      return std::unexpected(found.error());
    index();
    row_set::builder rows{names()};
    fetched_rows made;
    for (std::size_t i = 0; i < claimed_.size(); ++i) {
      const auto at = places_.find(key(claimed_.at(i, *id_)));
      if (at == places_.end())
        made.missing.push_back(i);
      for (std::size_t c = 0; c < t_.columns().size(); ++c)
        rows.add(value_of(i, c, at == places_.end() ? nullptr : &at->second));
    }
    made.rows = std::move(rows).finish();
    return made;
  }

private:
  expected<void> find_columns() {
    id_ = find_in(claimed_.columns(), t_.id().name);
    if (!id_)
      return refuse(errc::statement,
                    "the claim returned no column \"" + t_.id().name + "\"");
    if (const auto* attempt = t_.find(column_role::attempt))
      attempt_ = find_in(claimed_.columns(), attempt->name);
    // All of them come from one statement, so that the first stands for each.
    if (read_.empty())
      return {};
    if (auto good = check_returned(of_, event::fetch, read_[0]->columns());
        !good)
      return refuse(errc::statement, good.error().message());
    for (const auto& c : t_.columns())
      from_.push_back(find_in(read_[0]->columns(), c.name));
    return {};
  }

  void index() {
    if (read_.empty())
      return;
    const auto id = from_[*t_.position(column_role::id)];
    for (const auto& set : read_)
      for (std::size_t i = 0; i < set->size(); ++i)
        places_.try_emplace(key(set->at(i, *id)), place{set.get(), i});
  }

  static std::string key(const value_view& id) {
    return std::string{to_string(id.kind())} + ' ' + id.to_display();
  }

  std::vector<std::string> names() const {
    std::vector<std::string> all;
    for (const auto& c : t_.columns())
      all.push_back(c.name);
    return all;
  }

  value_view value_of(std::size_t row, std::size_t column,
                      const place* found) const {
    switch (t_.columns()[column].role) {
      case column_role::id: return claimed_.at(row, *id_);
      case column_role::locked_until: return {}; // free before the claim
      case column_role::attempt:
        if (attempt_)
          return before(claimed_.at(row, *attempt_), of_.claims_counted());
        return found ? before(read(*found, column), true) : value_view{};
      default: return found ? read(*found, column) : value_view{};
    }
  }

  value_view read(const place& at, std::size_t column) const {
    const auto from = from_[column];
    return from ? at.in->at(at.row, *from) : value_view{};
  }

  /// The attempt from before the claim; the lease form has counted it.
  value_view before(const value_view& seen, bool is_counted) const {
    if (t_.kind() == form::row_lock && seen.is_null())
      return value_view::of(t_.attempts_from());
    const auto n = seen.as_integer();
    if (!n || !is_counted || t_.kind() != form::lease)
      return seen;
    return value_view::of(*n - 1);
  }

  const statement_set& of_;
  const table& t_;
  const row_set& claimed_;
  std::span<const shared_rows> read_;
  position id_;
  position attempt_;
  std::vector<position> from_; ///< where the fetch has each column
  std::unordered_map<std::string, place> places_;
};

std::unexpected<failure> lacks(event what, const table_column& c) {
  return refuse(errc::schema, "the custom " + std::string{to_string(what)}
                                + " returns no column \"" + c.name + "\", the "
                                + std::string{to_string(c.role)}
                                + "; select it under that name");
}

} // namespace

expected<fetched_rows> put_together(const statement_set& of,
                                    const row_set& claimed,
                                    std::span<const shared_rows> read) {
  return assembly{of, claimed, read}.run();
}

expected<void> check_returned(const statement_set& of, event what,
                              std::span<const std::string> columns) {
  const auto& t = of.description();
  const auto is_needed = [&](const table_column& c) {
    if (what == event::fetch)
      return c.role != column_role::locked_until;
    // A claim function returns ids only; the fetch then reads the attempt.
    return c.role == column_role::id
           || (c.role == column_role::attempt && t.kind() == form::lease
               && !of.query_of<ids_query>(event::claim));
  };
  for (const auto& c : t.columns())
    if (is_needed(c) && !find_in(columns, c.name))
      return lacks(what, c);
  return {};
}

} // namespace inbox
