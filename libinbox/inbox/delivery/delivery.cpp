#include "inbox/delivery/delivery.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "inbox/delivery/detail/job_identity.hpp"
#include "inbox/table/header_column.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Octets of a value that a message shows; the rest may be private.
constexpr std::size_t sample_limit = 60;

failure unfit(const table_column& c, const value_view& seen) {
  const auto role = std::string{to_string(c.role)};
  if (seen.is_null())
    return {errc::null_in_role,
            "column " + c.name + " (" + role + ") is NULL; it needs a value"};
  return {errc::wrong_type,
          "column " + c.name + " (" + role + ") holds "
            + std::string{to_string(seen.kind())} + " \""
            + to_printable(seen.to_display(), sample_limit)
            + "\", which is not valid for its role or declared type"};
}

bool is_one_of(value_kind kind,
               std::initializer_list<value_kind> allowed) noexcept {
  return std::ranges::contains(allowed, kind);
}

/// Whether a value reads as the type its description declares (C-147).
bool fits(column_type type, value_kind kind) noexcept {
  using enum value_kind;
  switch (type) {
    case column_type::unknown: return true;
    case column_type::integer: return kind == integer;
    case column_type::real: return is_one_of(kind, {real, integer, decimal});
    case column_type::boolean: return is_one_of(kind, {boolean, integer});
    case column_type::text: return is_one_of(kind, {text, json, decimal});
    case column_type::bytes: return kind == bytes;
    case column_type::json: return is_one_of(kind, {json, text});
    case column_type::time: return kind == time;
  }
  return false;
}

/// Whether a value that is not NULL reads as its column's role.
bool fits(column_role role, value_kind kind) noexcept {
  using enum value_kind;
  switch (role) {
    case column_role::id:
      return is_one_of(kind, {integer, text, decimal, bytes, time});
    case column_role::group:
    case column_role::partition_key:
    case column_role::unique_key:
    case column_role::status:
      return is_one_of(kind, {integer, text, decimal, bytes});
    case column_role::retry_after:
    case column_role::locked_until:
    case column_role::processed_at:
    case column_role::created_at: return kind == time;
    case column_role::max_attempts:
    case column_role::max_retries:
    case column_role::attempt: return kind == integer;
    case column_role::run_id:
    case column_role::parent: return kind == text;
    case column_role::headers: return is_one_of(kind, {text, json});
    case column_role::last_error:
    case column_role::result:
    case column_role::progress:
    case column_role::history: return true; // written, and never needed
    case column_role::payload: return is_one_of(kind, {text, json, bytes});
    case column_role::priority:
    case column_role::data:
    case column_role::fetched: return true;
  }
  return false;
}

bool reads(const table_column& c, const value_view& seen) noexcept {
  if (seen.is_null())
    return c.role != column_role::id && c.role != column_role::attempt;
  return fits(c, seen.kind())
         && (c.role != column_role::attempt || *seen.as_integer() >= 0);
}

/// The first column that does not read; the attempt is looked at last, so
/// that a fault of the message itself is the one that is named (C-147).
std::optional<failure> find_fault(const table& of, const row& r) {
  const table_column* attempt = nullptr;
  const auto columns = of.columns();
  const auto seen_of = [&](const table_column& c) {
    const auto at = static_cast<std::size_t>(&c - columns.data());
    return at < r.size() ? r.at(at) : value_view{};
  };
  for (const auto& c : columns) {
    if (c.role == column_role::attempt)
      attempt = &c;
    else if (!reads(c, seen_of(c)))
      return unfit(c, seen_of(c));
  }
  if (attempt && !reads(*attempt, seen_of(*attempt)))
    return unfit(*attempt, seen_of(*attempt));
  return std::nullopt;
}

/// The attempt the row stores while it is held: one more than before.
std::optional<std::int64_t> counted(const value_view& before) noexcept {
  const auto n = before.as_integer();
  if (!n || *n == std::numeric_limits<std::int64_t>::max())
    return std::nullopt;
  return *n + 1;
}

} // namespace

bool fits(const table_column& c, value_kind kind) noexcept {
  // A text member takes a payload's octets as they are, whatever its column.
  const bool takes_octets = c.role == column_role::payload
                            && c.type == column_type::text;
  return fits(c.role, kind) && (takes_octets || fits(c.type, kind));
}

expected<delivery> delivery::from_row(shared_statements of,
                                      const claimed_rows& rows,
                                      std::size_t index,
                                      delivery_number number) {
  delivery d;
  d.row_ = row{rows.rows, index};
  d.of_ = std::move(of);
  d.number_ = number;
  d.claimed_at_ = rows.claimed_at;
  const auto& described = d.of_->description();
  const auto named = [&d, &described](failure why) {
    return std::move(why)
      .in_subscription(d.of().name)
      .on_table(described.name().qualified());
  };
  if (!reads(described.id(), d.id()))
    return std::unexpected(named(unfit(described.id(), d.id())));
  if (std::binary_search(rows.missing.begin(), rows.missing.end(), index))
    d.fault_ = named(
      {errc::undecodable, "the fetch returned no row for the id "
                            + to_printable(d.id().to_display(), sample_limit)});
  else if (auto fault = find_fault(described, d.row_))
    d.fault_ = named(std::move(*fault));
  const auto attempt = d.at(column_role::attempt);
  if (const auto n = attempt.as_integer(); n && *n >= 0)
    d.attempt_ = static_cast<std::uint64_t>(*n)
                 + (described.attempts_from() == 0 ? 1 : 0);
  if (index < rows.keys.size())
    d.lock_key_ = rows.keys[index];
  if (rows.locked_until)
    d.held_ = token{*rows.locked_until, counted(attempt)};
  return d;
}

std::string delivery::idempotency_key() const {
  return detail::job_identity::of(*this).idempotency_key();
}

std::optional<duration> delivery::age() const noexcept {
  const auto created = at(column_role::created_at).as_time();
  if (!created)
    return std::nullopt;
  // Postgres has the time -infinity.
  return claimed_at_ - std::max(*created, time_point{});
}

expected<header_map> delivery::headers() const {
  auto all = stored_headers();
  if (!all)
    return all;
  const auto columns = of_->description().columns();
  for (std::size_t i = 0; i < columns.size() && i < row_.size(); ++i)
    if (columns[i].is_header)
      if (auto text = header_text(columns[i], row_.at(i)))
        all->insert_or_assign(columns[i].name, std::move(*text));
  return all;
}

delivery delivery::with_trace(const header_map& trace) const {
  const auto column = of_->description().position(column_role::headers);
  auto headers = stored_headers();
  if (!column || !headers || find_trace(*headers) == trace)
    return *this;
  std::erase_if(*headers, [](auto& one) { return is_trace_header(one.first); });
  headers->insert(trace.begin(), trace.end());
  auto text = to_json(*headers);
  if (!text)
    return *this;
  return with_cell(*column, value_view::json(*text));
}

delivery delivery::with_payload(std::string_view payload) const {
  return with_cell(
    of_->description().position(column_role::payload).value_or(0),
    value_view::text(payload));
}

delivery delivery::with_cell(std::size_t column,
                             const value_view& changed) const {
  row_set::builder cells{row_.set()->columns()};
  for (std::size_t at = 0; at < row_.size(); ++at)
    cells.add(at == column ? changed : row_.at(at));
  auto copy = *this;
  copy.row_ = row{std::move(cells).finish(), 0};
  return copy;
}

expected<header_map> delivery::stored_headers() const {
  const auto stored = at(column_role::headers);
  if (stored.is_null())
    return header_map{};
  const auto text = stored.as_text();
  const auto* c = of_->description().find(column_role::headers);
  auto read = text ? parse_headers(*text) : std::unexpected(unfit(*c, stored));
  if (!read)
    return refuse(read.error().code(),
                  "column " + c->name + ": " + read.error().message());
  return read;
}

std::string_view delivery::payload() const noexcept {
  return at(column_role::payload).as_octets().value_or(std::string_view{});
}

std::vector<shared_delivery> share(std::vector<delivery> all) {
  const auto owner = std::make_shared<const std::vector<delivery>>(
    std::move(all));
  std::vector<shared_delivery> each;
  each.reserve(owner->size());
  for (const auto& d : *owner)
    each.emplace_back(owner, &d);
  return each;
}

} // namespace inbox
