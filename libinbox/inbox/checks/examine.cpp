#include "inbox/checks/examine.hpp"

#include <algorithm>
#include <cctype>
#include <optional>

#include "inbox/checks/key_order.hpp"
#include "inbox/checks/status_column.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

using level = finding::level;

constexpr auto columns_check = "columns";
constexpr auto dead_check = "dead letters";

finding missing(std::string check, const table_name& from,
                const table_column& c) {
  return {std::move(check), level::fault,
          from.qualified() + " has no column \"" + c.name
            + "\", which the description names as "
            + std::string{to_string(c.role)},
          "add the column, or take it out of the description"};
}

/// What a column may hold that a reader takes. A type that nobody knows may
/// hold anything.
bool may_read(const table_column& c, const stored_column& there) {
  return there.holds.empty()
         || std::ranges::any_of(
           there.holds, [&c](value_kind kind) { return fits(c, kind); });
}

constexpr std::string_view member_for(value_kind kind) noexcept {
  switch (kind) {
    case value_kind::boolean: return "bool";
    case value_kind::integer: return "std::int64_t";
    case value_kind::real: return "double";
    case value_kind::bytes: return "std::vector<std::byte>";
    case value_kind::time: return "inbox::time_point";
    default: return "std::string";
  }
}

finding unfit(const table& of, const table_column& c,
              const stored_column& there) {
  const auto seen = "column \"" + c.name + "\" of " + of.name().qualified()
                    + " is of type " + there.declared;
  auto role = c;
  role.type = column_type::unknown;
  if (!may_read(role, there))
    return {columns_check, level::fault,
            seen + " and cannot be " + std::string{to_string(c.role)}
              + ", which needs " + std::string{types_of(c.role)},
            "change the column's type, or its role in the description"};
  return {columns_check, level::fault,
          seen + ", and the description reads it as "
            + std::string{to_string(c.type)} + ", so no row could be decoded",
          "describe it with a " + std::string{member_for(there.holds.front())}
            + ", or change the column's type"};
}

/// A lease that could be written and never taken off would keep a row that is
/// to be tried again with whoever had it.
finding fixed_lease(const table& of, const table_column& c) {
  return {columns_check, level::fault,
          "column \"" + c.name + "\" of " + of.name().qualified()
            + " is NOT NULL, and has no default for a job without a lease",
          "allow NULL, or on a server give the column a default in the past"};
}

/// What a type's declaration says of its length; nothing for "text".
std::optional<std::size_t> length_of(std::string_view declared) {
  if (declared == "tinytext") // MySQL's
    return 255;
  const auto from = declared.find('(');
  if (from == declared.npos)
    return std::nullopt;
  return leading_number<std::size_t>(declared.substr(from + 1));
}

/// The characters that a failure may write to a column; none where it writes
/// no text.
std::size_t most_written(column_role role) {
  return role == column_role::last_error ? longest_error
         : role == column_role::history  ? longest_history
                                         : 0;
}

/// A reason that does not fit would keep its row from ending.
bool is_short(const table_column& c, const stored_column& there) {
  const auto most = most_written(c.role);
  return length_of(there.declared).value_or(most) < most;
}

finding too_short(const char* check, const table_name& of,
                  const table_column& c, const stored_column& there) {
  return {check, level::fault,
          "column \"" + c.name + "\" of " + of.qualified() + " is of type "
            + there.declared + " and must hold error messages of up to "
            + std::to_string(most_written(c.role)) + " characters",
          "make it a column of type text"};
}

/// Whether a name needs no quotes. Databases quote differently and these checks
/// know no dialect, so they describe the fix in words for any other name.
bool is_plain_sql_name(std::string_view name) {
  return std::ranges::all_of(name, [](unsigned char c) {
    return c >= 0x80 || std::islower(c) != 0 || std::isdigit(c) != 0 || c == '_'
           || c == '.';
  });
}

finding repeats(const table& of, const table_column& c) {
  const auto create = is_plain_sql_name(of.name().qualified() + c.name)
                        ? "CREATE UNIQUE INDEX " + of.name().name()
                            + "_unique ON " + of.name().qualified() + " ("
                            + c.name + ")"
                        : "create a unique index on that column";
  return {columns_check, level::fault,
          "column \"" + c.name + "\" of " + of.name().qualified()
            + " is the unique_key but has no unique index, so a job could be "
              "added twice",
          create + ", or take unique_key out of the description"};
}

/// Without partial indexes, the standard table has its unique index on a
/// generated copy of the key.
bool has_unique_active_key(const table& description,
                           std::span<const stored_column> columns) {
  const auto* key = find_named(columns, "active_key");
  return key && key->is_unique && is_standard_table(description);
}

/// The described column of that name, or one without a role.
table_column described_column(const table& t, const std::string& name) {
  const auto* c = find_named(t.columns(), name);
  return c ? *c : table_column{name};
}

finding lost(const table_name& to, const stored_column& c) {
  return {dead_check, level::advice,
          to.qualified() + " has no column \"" + c.name
            + "\", so a dead letter loses that value",
          is_plain_sql_name(to.qualified() + c.name)
            ? "ALTER TABLE " + to.qualified() + " ADD COLUMN " + c.name + " "
                + c.declared
            : "add that column to it"};
}

finding unfilled(const table_name& to, const stored_column& c) {
  return {dead_check, level::fault,
          "column \"" + c.name + "\" of " + to.qualified()
            + " is NOT NULL, has no default, and dead letters have no value "
              "for it, so every one would be rejected",
          "allow NULL, or give the column a default"};
}

finding taken_once(const table_name& to, const stored_column& c) {
  return {dead_check, level::advice,
          "column \"" + c.name + "\" of " + to.qualified()
            + " is unique: a dead letter cannot be stored while an older one "
              "has the same value there",
          "make it a non-unique index"};
}

/// Text and octets take what other columns hold, and so does a type that nobody
/// knows.
bool takes(const stored_column& there, const stored_column& from) {
  return there.type == column_type::text || there.type == column_type::bytes
         || may_read({.name = there.name, .type = there.type}, from);
}

finding misfit(const table_name& to, const stored_column& there,
               const stored_column& from) {
  return {dead_check, level::fault,
          "column \"" + there.name + "\" of " + to.qualified() + " is of type "
            + there.declared + " and cannot hold the " + from.declared
            + " of the queue's table",
          "give both columns the same type"};
}

/// Whether two rows may come with the same value there: not what the database
/// makes up, nor a UUID.
bool may_repeat(const table_column& c, const stored_column& from) {
  return !c.generated && !from.is_filled && from.declared != "uuid";
}

expected<table_facts> look_at(connection& on, const subscription& of,
                              const table_name& which, findings& found,
                              std::string_view check) {
  auto facts = on.examine(of, which);
  if (!facts && facts.error().code() == errc::schema) {
    found.push_back({std::string{check}, level::fault,
                     which.qualified() + ": " + facts.error().message(),
                     "inboxctl ddl prints a table to start from"});
    return table_facts{};
  }
  if (facts)
    std::ranges::copy(facts->found, std::back_inserter(found));
  return facts;
}

void append(findings& to, findings from) {
  std::ranges::move(from, std::back_inserter(to));
}

/// A custom statement decides where dead letters go, so their table may differ
/// from the queue's, or not exist.
findings check_custom_dead_letters(connection& on, const subscription& of,
                                   const table_name& to) {
  const auto facts = on.examine(of, to);
  if (facts || facts.error().code() != errc::schema)
    return {};
  return {{dead_check, level::advice,
           "dead_letter names the table " + to.qualified()
             + ", which does not exist: stats, list and show see no dead "
               "letters",
           "remove dead_letter unless the custom statement uses :destination; "
           "to list and redrive failed jobs in place, map a status column"}};
}

} // namespace

findings check_columns(const table& of, std::span<const stored_column> there) {
  findings wrong;
  const auto* lease = of.find(column_role::locked_until);
  for (const auto& c : of.stored())
    if (const auto* seen = find_named(there, c.name); !seen)
      wrong.push_back(missing(columns_check, of.name(), c));
    else if (&c == lease && !seen->may_be_null && !seen->is_filled)
      wrong.push_back(fixed_lease(of, c));
    else if (is_short(c, *seen))
      wrong.push_back(too_short(columns_check, of.name(), c, *seen));
    else if (c.role == column_role::unique_key && !seen->is_unique
             && !has_unique_active_key(of, there))
      wrong.push_back(repeats(of, c));
    else if (auto unfit_status = c.role == column_role::status
                                   ? check_status_column(of, *seen)
                                   : std::nullopt)
      wrong.push_back(std::move(*unfit_status));
  // What a fetch of the service's own reads may be converted by it.
  for (const auto& c : of.claimed())
    if (const auto* seen = find_named(there, c.name);
        seen && !may_read(c, *seen))
      wrong.push_back(unfit(of, c, *seen));
  if (!wrong.empty())
    return wrong;
  return {{columns_check, level::fine,
           std::to_string(of.columns().size())
             + (of.columns().size() == 1 ? " column is" : " columns are")
             + " present with suitable types"}};
}

findings check_dead_letters(subscription& of, const table_name& to,
                            std::span<const stored_column> from,
                            std::span<const stored_column> there) {
  const auto& t = of.description;
  findings found;
  const auto* id = find_named(there, t.id().name);
  of.moved = {{}, id && id->is_unique && id->type == column_type::integer};
  for (const auto& c : from) {
    const auto known = described_column(t, c.name);
    const auto* target = find_named(there, c.name);
    if (known.role == column_role::locked_until)
      continue; // a dead letter is nobody's (C-041)
    if (!target)
      found.push_back(known.role == column_role::data
                        ? lost(to, c)
                        : missing(dead_check, to, known));
    else if (!target->is_computed) {
      of.moved.columns.push_back(known.name);
      if (!takes(*target, c))
        found.push_back(misfit(to, *target, c));
      else if (is_short(known, *target))
        found.push_back(too_short(dead_check, to, known, *target));
      else if (target->is_unique && may_repeat(known, c)
               && !(target == id && of.moved.next_free_id))
        found.push_back(taken_once(to, c));
    }
  }
  for (const auto& c : there)
    if (!c.may_be_null && !c.is_filled && !c.is_computed
        && (!find_named(from, c.name)
            || described_column(t, c.name).role == column_role::locked_until))
      found.push_back(unfilled(to, c));
  if (found.empty())
    found.push_back(
      {dead_check, level::fine, to.qualified() + " accepts them"});
  return found;
}

expected<std::vector<table_column>> read_columns(connection& from,
                                                 const subscription& of) {
  return from.examine(of, of.description.name())
    .transform([](const table_facts& facts) {
      std::vector<table_column> columns;
      for (const auto& c : facts.columns)
        columns.push_back({c.name, column_role::data, c.is_computed, c.type});
      return columns;
    });
}

/// A custom statement may store the token in another way.
static duration find_lease_step(const table& jobs,
                                std::span<const stored_column> columns) {
  const auto* lease = jobs.find(column_role::locked_until);
  const auto* stored = lease ? find_named(columns, lease->name) : nullptr;
  return !stored || jobs.has_custom(event::claim)
             || jobs.has_custom(event::extend)
           ? 1s
           : stored->time_step;
}

static std::string
find_native_key_type(const table& jobs,
                     std::span<const stored_column> columns) {
  const auto* key = jobs.find(column_role::partition_key);
  const auto* stored = key ? find_named(columns, key->name) : nullptr;
  return stored && !stored->has_indexable_text ? stored->declared : "";
}

expected<examination> examine(connection& on, const subscription& of) {
  examination seen{{}, of};
  const auto& t = of.description;
  const auto queue = look_at(on, of, t.name(), seen.found, columns_check);
  if (!queue)
    return std::unexpected(queue.error());
  if (!queue->columns.empty())
    append(seen.found, check_columns(t, queue->columns));
  seen.columns = queue->columns;
  seen.of.lease_step = find_lease_step(t, queue->columns);
  seen.of.native_key_type = find_native_key_type(t, queue->columns);
  examine_key_order(seen);
  const auto to = of.dead_letter_table();
  if (to && t.has_custom(event::dead_letter))
    append(seen.found, check_custom_dead_letters(on, of, *to));
  if (!to || t.has_custom(event::dead_letter))
    return seen;
  const auto dead = look_at(on, of, *to, seen.found, dead_check);
  if (!dead)
    return std::unexpected(dead.error());
  if (!queue->columns.empty() && !dead->columns.empty())
    append(seen.found,
           check_dead_letters(seen.of, *to, queue->columns, dead->columns));
  return seen;
}

} // namespace inbox
