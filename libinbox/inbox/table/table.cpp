#include "inbox/table/table.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "inbox/table/detail/insert_values.hpp"
#include "inbox/table/detail/status_values.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

using result = expected<void>;

/// Not named "quoted", since the compiler might take std::quoted instead.
std::string in_quotes(std::string_view name) {
  return "\"" + std::string{name} + "\"";
}

auto refuse_description(std::string why) {
  return refuse(errc::invalid_description, std::move(why));
}

bool is_named(column_role role) {
  return role != column_role::data && role != column_role::fetched;
}

/// "the attempt column "tries"", "the column "subject"".
std::string words_for(const table_column& c) {
  std::string words = "the ";
  if (is_named(c.role))
    words.append(to_string(c.role)).append(" ");
  return words + "column " + in_quotes(c.name);
}

const table_column* find_in(const table_spec& spec, column_role role) {
  const auto at = std::ranges::find(spec.columns, role, &table_column::role);
  return at == spec.columns.end() ? nullptr : &*at;
}

result check_column_names(const table_spec& spec) {
  for (const auto& c : spec.columns) {
    if (c.name.empty())
      return refuse_description("the column with the role "
                                + std::string{to_string(c.role)}
                                + " has an empty name; give the column's name");
    if (c.name.find('\0') != std::string::npos)
      return refuse_description(
        "a column's name contains a NUL character, after "
        + in_quotes(c.name.c_str()) + "; remove it");
  }
  return {};
}

result check_roles(const table_spec& spec) {
  for (const auto role : named_roles) {
    const auto first = std::ranges::find(spec.columns, role,
                                         &table_column::role);
    if (first == spec.columns.end())
      continue;
    const auto second = std::ranges::find(std::next(first), spec.columns.end(),
                                          role, &table_column::role);
    if (second != spec.columns.end())
      return refuse_description(
        "the role " + std::string{to_string(role)} + " is given twice, to "
        + in_quotes(first->name) + " and " + in_quotes(second->name)
        + "; only one column can have a role");
  }
  if (!find_in(spec, column_role::id))
    return refuse_description("no column has the role id; name the column that "
                              "identifies a row");
  return {};
}

result check_uses(const table_spec& spec) {
  for (auto c = spec.columns.begin(); c != spec.columns.end(); ++c)
    for (auto other = spec.columns.begin(); other != c; ++other)
      if (other->name == c->name)
        return refuse_description("the column " + in_quotes(c->name)
                                  + " is named twice, as "
                                  + std::string{to_string(other->role)}
                                  + " and as " + std::string{to_string(c->role)}
                                  + "; a column can have only one role");
  return {};
}

result check_types(const table_spec& spec) {
  for (const auto& c : spec.columns)
    if (!can_play(c.type, c.role))
      return refuse_description(
        words_for(c) + " holds " + std::string{to_string(c.type)}
        + "; that role takes " + std::string{types_of(c.role)});
  return {};
}

result check_form(const table_spec& spec) {
  const auto* lease = find_in(spec, column_role::locked_until);
  const auto* group = find_in(spec, column_role::group);
  if (lease && spec.lock_key)
    return refuse_description(words_for(*lease)
                              + " makes the table a lease table and lock_key "
                                "an advisory one; keep one of the two");
  if (lease && spec.clock == clock_kind::database)
    return refuse(errc::lease_on_database_clock,
                  words_for(*lease)
                    + " makes the table a lease table, whose "
                      "clock is the host's; remove clock = \"database\"");
  if (spec.fifo && !group)
    return refuse_description("fifo is set and no column has the role group; "
                              "name the group column whose order is kept");
  if (spec.fifo && spec.lock_key)
    return refuse_description(
      "fifo does not go with lock_key; put {" + group->name
      + "} into the lock_key instead, so that a group's rows exclude each "
        "other");
  return {};
}

result check_replaced(const table_spec& spec) {
  const auto* key = find_in(spec, column_role::unique_key);
  if (!key || !key->replaces || !spec.lock_key)
    return {};
  return refuse_description(
    words_for(*key)
    + " replaces rows, but the advisory form cannot see from a row that it is "
      "running; leave replaces out, or use locked_until in place of lock_key");
}

result check_key(const table_spec& spec, const std::vector<key_part>& parts) {
  for (const auto& part : parts) {
    if (part.kind == key_part::kind_type::literal)
      continue;
    if (!std::ranges::contains(spec.columns, part.text, &table_column::name))
      return refuse_description("the lock_key " + in_quotes(*spec.lock_key)
                                + " names {" + part.text
                                + "}, which is not a column of this "
                                  "description; name one of its columns");
  }
  return {};
}

using table_rule = result (*)(const table_spec&);

constexpr table_rule table_rules[] = {check_column_names,
                                      check_roles,
                                      check_uses,
                                      check_types,
                                      check_form,
                                      check_replaced,
                                      detail::check_status_values};

/// Runs every rule that needs no further input.
result check_all(const table_spec& spec) {
  for (const auto check : table_rules)
    if (auto checked = check(spec); !checked)
      return checked;
  return {};
}

form form_of(const table_spec& spec) {
  if (find_in(spec, column_role::locked_until))
    return form::lease;
  return spec.lock_key ? form::advisory : form::row_lock;
}

/// Whether a claim leaves the column to a fetch of the service's own: it reads
/// what it orders and holds rows by.
bool is_left_to_fetch(const table_column& c) {
  using enum column_role;
  return c.role != id && c.role != priority && c.role != retry_after
         && c.role != attempt;
}

/// Whether a column is about how a row is held and ends.
bool ends_rows(column_role role) {
  using enum column_role;
  return role == id || role == group || role == attempt || role == locked_until
         || role == status || role == processed_at || role == last_error
         || role == history || role == run_id || role == parent
         || role == unique_key;
}

/// @param columns in the order of their roles.
std::array<std::size_t, role_count>
positions_in(const std::vector<table_column>& columns) {
  std::array<std::size_t, role_count> all;
  all.fill(columns.size());
  for (std::size_t at = columns.size(); at > 0; --at)
    all[static_cast<std::size_t>(columns[at - 1].role)] = at - 1;
  return all;
}

template <class Refused>
auto on_table(Refused&& refused, const table_name& name) {
  return std::unexpected(std::move(refused).error().on_table(name.qualified()));
}

} // namespace

expected<table> table::make(table_spec spec) {
  auto made = make_described(std::move(spec));
  if (made)
    made->find_layout();
  return made;
}

void table::find_layout() {
  layout_ = table_layout::described;
  const bool has_status = has(column_role::status);
  const auto standard = make_described(
    has_status ? standard_spec(name_) : standard_outbox_spec(name_));
  if (standard && *standard == *this)
    layout_ = has_status ? table_layout::standard_jobs
                         : table_layout::standard_outbox;
}

expected<table> table::make_described(table_spec spec) {
  auto name = table_name::make(spec.schema, spec.name);
  if (!name)
    return std::unexpected(std::move(name).error());
  if (auto checked = check_all(spec); !checked)
    return on_table(std::move(checked), *name);
  table made;
  if (spec.lock_key) {
    auto parts = parse_lock_key(*spec.lock_key);
    if (!parts)
      return on_table(std::move(parts), *name);
    if (auto checked = check_key(spec, *parts); !checked)
      return on_table(std::move(checked), *name);
    made.lock_key_ = std::move(*parts);
  }
  made.form_ = form_of(spec);
  if (auto checked = check_custom(spec.custom, made.form_); !checked)
    return on_table(std::move(checked), *name);
  made.custom_ = std::move(spec.custom);
  made.name_ = std::move(*name);
  made.fifo_ = spec.fifo;
  made.clock_ = spec.clock;
  made.opens_ = spec.opens;
  made.status_values_ = std::move(spec.status_values);
  made.attempts_from_ = spec.attempts_from;
  made.columns_ = std::move(spec.columns);
  for (auto& c : made.columns_)
    c.generated = c.generated || c.role == column_role::fetched;
  made.arrange();
  if (auto checked = detail::check_inserts(made); !checked)
    return on_table(std::move(checked), made.name_);
  return made;
}

void table::arrange() {
  // The roles' order is the columns' order (C-001); data keeps its own.
  std::ranges::stable_sort(columns_, {}, &table_column::role);
  positions_ = positions_in(columns_);
  choose_claimed();
}

void table::choose_claimed() {
  claimed_ = columns_;
  if (has_custom(event::fetch))
    std::erase_if(claimed_, is_left_to_fetch);
}

expected<table> table::with_custom(std::vector<custom_event> more) const {
  auto made = *this;
  std::ranges::move(more, std::back_inserter(made.custom_));
  if (auto checked = check_custom(made.custom_, form_); !checked)
    return on_table(std::move(checked), name_);
  if (auto checked = detail::check_inserts(made); !checked)
    return on_table(std::move(checked), name_);
  made.choose_claimed();
  made.find_layout();
  return made;
}

table table::with_row_alone(value id) const {
  auto made = *this;
  made.only_row_ = std::move(id);
  made.layout_ = table_layout::described;
  made.fifo_ = false;
  // The headers of a standard job name the actor that has asked it.
  std::erase_if(made.columns_, [this](const table_column& c) {
    return !ends_rows(c.role)
           && (c.role != column_role::headers
               || layout_ != table_layout::standard_jobs);
  });
  // What the service claims and reads by itself may know nothing of an id.
  std::erase_if(made.custom_, [](const custom_event& e) {
    return e.what == event::claim || e.what == event::fetch
           || e.what == event::insert;
  });
  made.arrange();
  return made;
}

table table::with_deferred_payloads() const {
  auto made = *this;
  made.defers_payloads_ = true;
  return made;
}

table table::with_skip_condition(std::string_view condition) const {
  auto made = *this;
  made.skip_condition_ = condition;
  return made;
}

bool table::defers_payloads() const noexcept {
  // SQLite may store a time in another spelling than the one that is bound.
  return defers_payloads_ && has(column_role::payload)
         && id().type != column_type::time && !has_custom(event::claim)
         && !has_custom(event::fetch);
}

// Out of line: a span from a vector is slow to compile in each source.
std::span<const table_column> table::columns() const noexcept {
  return columns_;
}

std::span<const table_column> table::claimed() const noexcept {
  return claimed_;
}

std::span<const key_part> table::lock_key() const noexcept {
  return lock_key_;
}

std::span<const table_column> table::stored() const noexcept {
  const auto all = columns();
  if (!has_custom(event::fetch))
    return all;
  // The role's columns are the last ones (C-001).
  const auto first = std::ranges::find(all, column_role::fetched,
                                       &table_column::role);
  return all.first(static_cast<std::size_t>(first - all.begin()));
}

bool table::has_custom(event what) const noexcept {
  return std::ranges::contains(custom_, what, &custom_event::what);
}

const table_column* table::find(column_role role) const noexcept {
  const auto at = position(role);
  return at ? &columns_[*at] : nullptr;
}

} // namespace inbox
