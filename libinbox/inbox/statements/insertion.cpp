#include "inbox/statements/insertion.hpp"

#include "inbox/statements/added_signal.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/detail/custom_insert.hpp"
#include "inbox/statements/requests/job_keys.hpp"
#include "inbox/statements/unique_row.hpp"

#include <algorithm>
#include <array>

namespace inbox {

namespace {

/// Rows an insert may have. Larger ones are no faster.
constexpr std::array<std::size_t, 10> steps{1,  2,   5,   10,  20,
                                            50, 100, 200, 500, 1000};

/// Octets of values in one insert; a larger row goes alone.
constexpr std::size_t most_octets = 8u << 20;

/// Position of the largest step of at most so many rows.
std::size_t step_within(std::size_t rows) {
  const auto above = std::ranges::upper_bound(steps, rows);
  return static_cast<std::size_t>(above - steps.begin()) - 1;
}

std::size_t size_of(std::span<const value> values) {
  std::size_t octets = 0;
  for (const auto& v : values)
    octets += v.view().as_octets().value_or("").size();
  return octets;
}

/// Makes the last row a ready job, whatever a struct's member or the column's
/// default holds: a job with another status would never run.
/// @param from where the row's values begin.
void put_ready_status(const table& of, std::size_t from, row_values& to) {
  const auto column = of.position(column_role::status);
  if (!column)
    return;
  const auto at = static_cast<std::size_t>(
    std::ranges::find(to.columns, *column) - to.columns.begin());
  if (at == to.columns.size()) {
    to.columns.push_back(static_cast<std::uint16_t>(*column));
    to.values.emplace_back();
  }
  to.values[from + at] = of.status_values().ready;
}

/// Unless ids are integers, created_at orders the jobs of a key. So each row of
/// a call gets a later time than the one before.
/// @param from where the last row's values begin.
void put_creation_order(const table& of, std::size_t from, time_point now,
                        std::size_t rows_before, row_values& to) {
  if (of.id().type == column_type::integer
      || !of.has(column_role::partition_key))
    return;
  const auto at = std::ranges::find(to.columns,
                                    of.position(column_role::created_at));
  if (at == to.columns.end())
    return;
  auto& created
    = to.values[from + static_cast<std::size_t>(at - to.columns.begin())];
  if (created.view().as_time() == now)
    created = value{now + std::chrono::microseconds{rows_before}};
}

/// All rows or one of them, without their request keys.
insertion part_of(const insertion& whole, std::size_t first,
                  std::size_t count) {
  const auto width = whole.values.size() / whole.rows;
  const auto values = std::span{whole.values}.subspan(first * width,
                                                      count * width);
  return {.insert = count == whole.rows ? whole.insert : whole.insert_one,
          .values = {values.begin(), values.end()},
          .rows = count,
          .unique = whole.unique,
          .now = whole.now,
          .debounce = whole.debounce};
}

} // namespace

insertions::insertions(const dialect& speaks, const table& to, consumer take)
  : speaks_{speaks}, to_{to}, take_{std::move(take)}, texts_(steps.size()) {}

expected<void> insertions::add(const new_rows& rows) {
  now_ = rows.now;
  std::shared_ptr<const statement> custom;
  if (to_.has_custom(event::insert)) {
    auto written = detail::custom_insert(speaks_, to_);
    if (!written)
      return std::unexpected(std::move(written.error()));
    custom = std::make_shared<const statement>(std::move(*written));
  }
  for (std::size_t at = 0; at < rows.count; ++at) {
    if (custom) // Each row goes alone.
      told_.values.clear();
    const auto from = told_.values.size();
    auto added = rows.at(at, told_).and_then([&] {
      put_ready_status(to_, from, told_);
      put_creation_order(to_, from, now_, at, told_);
      put_trace(to_, from, told_);
      return custom ? hand_over_custom(custom) : add_last(from);
    });
    if (!added)
      return added;
  }
  return finish();
}

expected<void>
insertions::hand_over_custom(std::shared_ptr<const statement> insert) {
  auto values = detail::custom_values(*insert, to_, told_, now_);
  insertion row{std::move(insert), std::move(values), 1, nullptr, now_};
  if (!has_unique_key(0))
    return take_(std::move(row));
  if (!unique_) { // only its queries for an existing row are used
    if (!detail::insert_uses(to_, *to_.position(column_role::unique_key)))
      return refuse(errc::missing_role,
                    "the row has a unique key, and the custom insert does not "
                    "use :unique_key; add it to the insert");
    auto made = speaks_.insert_unique(to_, told_.columns);
    if (!made)
      return std::unexpected(std::move(made.error()));
    unique_ = std::make_shared<const unique_row_statements>(std::move(*made));
  }
  row.unique = unique_;
  return take_(std::move(row));
}

/// @param from where the last row's values begin.
expected<void> insertions::add_last(std::size_t from) {
  auto& values = told_.values;
  const auto octets = size_of(std::span{values}.subspan(from));
  const bool is_other = told_.columns != columns_;
  const bool is_unique = has_unique_key(from);
  if (is_other || is_unique || octets_ + octets > most_octets
      || !fits_request_keys()) {
    const auto begin = values.begin() + static_cast<std::ptrdiff_t>(from);
    std::vector<value> row(std::move_iterator{begin},
                           std::move_iterator{values.end()});
    values.erase(begin, values.end());
    if (auto done = finish(); !done)
      return done;
    values = std::move(row);
  }
  if (is_other)
    start();
  octets_ += octets;
  ++rows_;
  if (told_.request_key) {
    request_keys_.push_back(*told_.request_key);
    request_group_ = told_.request_group;
  }
  if (is_unique)
    return hand_over_unique();
  return rows_ < most_ ? expected<void>{} : finish();
}

/// @param from where the last row's values begin.
bool insertions::has_unique_key(std::size_t from) const {
  const auto key = to_.position(column_role::unique_key);
  if (!key)
    return false;
  const auto& columns = told_.columns;
  const auto at = std::ranges::find(columns, *key);
  return at != columns.end()
         && !told_.values[from + static_cast<std::size_t>(at - columns.begin())]
               .is_null();
}

/// Whether the last row can share an insert with those under way.
bool insertions::fits_request_keys() const {
  if (!told_.request_key)
    return request_keys_.empty();
  return request_keys_.size() == rows_ && rows_ < job_keys::max_keys
         && told_.request_group == request_group_
         && std::ranges::count(request_keys_, *told_.request_key) == 0;
}

/// Rows that write other columns than those before.
void insertions::start() {
  columns_ = told_.columns;
  const auto limit = std::max<std::size_t>(
    speaks_.insert_limit(columns_.size()), 1);
  most_ = steps[step_within(limit)];
  std::ranges::fill(texts_, nullptr);
  unique_ = nullptr;
}

expected<void> insertions::finish() {
  while (rows_ > 0)
    if (auto done = hand_over(steps[step_within(std::min(rows_, most_))]);
        !done)
      return done;
  octets_ = 0;
  return {};
}

expected<void> insertions::hand_over(std::size_t rows) {
  auto insert = text(rows);
  if (!insert)
    return std::unexpected(std::move(insert.error()));
  insertion made{std::move(*insert), {}, rows, nullptr, now_};
  auto& values = told_.values;
  if (rows == rows_) {
    made.values.reserve(values.size()); // for the next rows
    made.values.swap(values);
  } else {
    const auto end = values.begin()
                     + static_cast<std::ptrdiff_t>(rows * columns_.size());
    made.values.assign(std::move_iterator{values.begin()},
                       std::move_iterator{end});
    values.erase(values.begin(), end);
  }
  rows_ -= rows;
  return hand_over_with_keys(std::move(made));
}

expected<void> insertions::hand_over_with_keys(insertion made) {
  if (request_keys_.empty())
    return take_(std::move(made));
  const auto end = request_keys_.begin()
                   + static_cast<std::ptrdiff_t>(made.rows);
  return (made.unique ? made.insert : text(1)).and_then([&](auto insert_one) {
    made.insert_one = std::move(insert_one);
    made.keyed = std::make_shared<const job_keys>(
      speaks_, to_, request_group_, std::vector(request_keys_.begin(), end),
      now_);
    request_keys_.erase(request_keys_.begin(), end);
    return take_(std::move(made));
  });
}

expected<void> insertions::hand_over_unique() {
  if (!unique_) {
    auto made = speaks_.insert_unique(to_, columns_);
    if (!made)
      return std::unexpected(std::move(made.error()));
    unique_ = std::make_shared<const unique_row_statements>(std::move(*made));
  }
  insertion row{
    {unique_, &unique_->insert}, {}, 1, unique_, now_, told_.debounce};
  row.values.swap(told_.values);
  rows_ = 0;
  octets_ = 0;
  return hand_over_with_keys(std::move(row));
}

expected<std::shared_ptr<const statement>> insertions::text(std::size_t rows) {
  auto& kept = texts_[step_within(rows)];
  if (kept)
    return kept;
  return speaks_.insert(to_, columns_, rows).transform([&kept](statement made) {
    kept = std::make_shared<const statement>(std::move(made));
    return kept;
  });
}

expected<std::vector<insertion>>
insertions_of(const dialect& speaks, const table& to, const new_rows& rows) {
  std::vector<insertion> all;
  insertions gathered{speaks, to, [&all](insertion made) {
                        all.push_back(std::move(made));
                        return expected<void>{};
                      }};
  return gathered.add(rows).transform([&all] { return std::move(all); });
}

expected<std::vector<row_id>> run(const insertion& what,
                                  const statement_runner& by) {
  if (what.keyed)
    return what.keyed->add_once(by, [&](std::size_t first, std::size_t count) {
      return run(part_of(what, first, count), by);
    });
  if (what.unique)
    return add_unique(what, by).transform(
      [](row_id id) { return std::vector{std::move(id)}; });
  return by(what.insert, what.values)
    .and_then([&](std::vector<value> answer) {
      return ids_of(std::move(answer), what.rows);
    })
    .transform([](std::vector<value> ids) {
      return std::vector<row_id>(std::move_iterator{ids.begin()},
                                 std::move_iterator{ids.end()});
    });
}

expected<std::vector<row_id>> insert_all(const dialect& speaks, const table& to,
                                         const new_rows& rows,
                                         const statement_runner& by) {
  std::vector<row_id> all;
  all.reserve(rows.count);
  const auto keep = [&all](std::vector<row_id> ids) {
    std::ranges::move(ids, std::back_inserter(all));
  };
  insertions gathered{speaks, to, [&](const insertion& made) {
                        return run(made, by).transform(keep);
                      }};
  written_groups groups{to};
  return gathered.add(groups.noting(rows)).transform([&] {
    expected_jobs().notify({.to = to.name(), .groups = groups.all()});
    return std::move(all);
  });
}

bool wants_transaction(const table& to) noexcept {
  const auto* key = to.find(column_role::unique_key);
  return key && key->replaces;
}

failure of_insert(failure why, const table& to) {
  return std::move(why).on_table(to.name().qualified()).at("insert");
}

std::vector<value> first_values(const row_set& answer) {
  std::vector<value> first;
  first.reserve(answer.size());
  for (std::size_t at = 0; at < answer.size(); ++at)
    first.push_back(value::copy_of(answer.at(at, 0)));
  return first;
}

expected<std::vector<value>> ids_of(std::vector<value> answer,
                                    std::size_t rows) {
  if (answer.size() != rows && !answer.empty())
    return refuse(
      errc::statement,
      "the insert of " + std::to_string(rows) + " rows returned "
        + std::to_string(answer.size())
        + " ids: a trigger or a rule of the table blocks some, so ids cannot "
          "be matched to rows; enqueue such rows one by one");
  if (std::ranges::any_of(answer,
                          [](const value& id) { return id.view().is_null(); }))
    return refuse(errc::null_in_role,
                  "the database gave a new row no id, so it could never be "
                  "settled; make the id column auto-increment: on SQLite it "
                  "must be declared exactly as INTEGER PRIMARY KEY");
  answer.resize(rows);
  return answer;
}

expected<std::vector<row_id>> run(connection& on, const insertion& what) {
  return run(what, [&on](const auto& s, std::span<const value> values) {
    return on.execute(s->text, values).transform([](const execution& done) {
      return first_values(*done.rows);
    });
  });
}

} // namespace inbox
