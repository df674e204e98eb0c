#include "inbox/actors/outbox/records.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/outbox/message_id.hpp"
#include "inbox/actors/outbox/record_message.hpp"
#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/mend.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/table/header_column.hpp"
#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::actors {

namespace {

constexpr std::string_view octets_mark = "\\x";

constexpr std::size_t page_bytes = 4 << 20;

/// Whether the record holds that message, and not one of a sender whose records
/// have the same numbers. A column of JSON keeps its meaning and not its
/// octets.
bool is_same(const value_view& kept, std::string_view payload) {
  const auto octets = kept.as_octets().value_or("");
  if (kept.kind() != value_kind::json || octets == payload)
    return octets == payload;
  if (inbox::detail::is_json_too_deep(octets)
      || inbox::detail::is_json_too_deep(payload))
    return false;
  const auto first = nlohmann::json::parse(octets, nullptr, false);
  return first == nlohmann::json::parse(payload, nullptr, false);
}

} // namespace

expected<records> records::make(subscription of, shared_database in,
                                duration resend_after, std::string source,
                                bool waits_for_handler) {
  return in->speaks()
    .records(of.description)
    .transform([&](record_statements by) {
      records made{std::move(of), in, std::move(by), resend_after,
                   std::move(source)};
      made.waits_for_handler_ = waits_for_handler;
      return made;
    });
}

void records::add_check(outgoing& message) const {
  if (waits_for_handler_)
    add_record_check(message, of_.description);
}

std::string records::write_id(const value_view& id) {
  if (id.kind() == value_kind::bytes)
    return std::string{octets_mark} + to_hex(*id.as_octets());
  if (const auto number = id.as_integer())
    return std::to_string(*number);
  return std::string{id.as_text().value_or(id.to_display())};
}

std::optional<value> records::read_id(std::string_view header) const {
  const auto type = of_.description.id().type;
  if (const auto number = parse_number<std::int64_t>(header);
      number && type != column_type::text)
    return value{*number};
  if (type == column_type::integer || header.empty())
    return std::nullopt;
  if (type == column_type::text || !header.starts_with(octets_mark))
    return value{header};
  auto octets = from_hex(header.substr(octets_mark.size()));
  return octets ? std::optional{value::bytes(std::move(*octets))}
                : std::nullopt;
}

expected<execution> records::run(connection& on, const statement& s,
                                 std::span<const value> ids,
                                 time_point now) const {
  return execute(on, s, of_, ids, now).transform_error([this](failure why) {
    return std::move(why).on_table(of_.description.name().qualified());
  });
}

new_row records::row_for(const outgoing& message, time_point now) const {
  auto row = record_for(message, of_.description, now);
  if (of_.description.has(column_role::retry_after))
    row.delay = resend_after_;
  return row;
}

expected<value> records::id_from(std::vector<row_id> ids) const {
  if (ids.front().is_null() && of_.description.has_custom(event::insert))
    return refuse(errc::statement,
                  "the custom insert returned no id for the record; make "
                  "it add one row and return its id");
  return value{std::move(ids.front())};
}

expected<value> records::add(connection& on, const outgoing& message,
                             time_point now) const {
  const auto row = row_for(message, now);
  return insertions_of(in_->speaks(), of_.description,
                       rows_of(of_, {&row, 1}, now))
    .and_then([&](const std::vector<insertion>& made) {
      return inbox::run(on, made.front());
    })
    .and_then(std::bind_front(&records::id_from, this))
    .transform_error([this](failure why) {
      return of_insert(std::move(why), of_.description);
    });
}

expected<records::state> records::look(connection& on, const value& id,
                                       std::string_view payload,
                                       time_point now) const {
  if (has_custom(event::fetch))
    return read_custom(on, event::fetch, {&id, 1}, now)
      .transform([](const shared_rows& found) {
        return found->size() > 0 ? state::waiting : state::processed;
      });
  const bool marks = of_.description.has(column_role::processed_at);
  const auto found = run(on, by_.state, {&id, 1}, now);
  // The id comes from a message, and may be none of this table's.
  if (!found)
    return found.error().code() == errc::wrong_type
               || found.error().native().starts_with("22")
             ? expected<state>{state::unknown}
             : std::unexpected(found.error());
  if (found->rows->size() == 0)
    return marks ? state::unknown : state::processed;
  if (!is_same(found->rows->at(0, 1), payload))
    return state::unknown;
  return marks && !found->rows->at(0, 0).is_null() ? state::processed
                                                   : state::waiting;
}

expected<void> records::mark(connection& on, std::span<const value> ids,
                             event how, time_point now) const {
  if (has_custom(how)) {
    for (const auto& id : ids)
      if (auto done = run_custom(on, how, id, now); !done)
        return done;
    return {};
  }
  if (how == event::retry)
    return {}; // it waits as it is
  for (const auto& size : by_.mark)
    for (; ids.size() >= size.ids; ids = ids.subspan(size.ids))
      if (auto done = run(on, size.text, ids.first(size.ids), now); !done)
        return std::unexpected(std::move(done.error()));
  return {};
}

const custom_event* records::custom(event what) const {
  return find_custom(of_.description.custom(), what, in_->speaks().name())
    .value_or(nullptr);
}

expected<shared_rows> records::read_custom(connection& on, event what,
                                           std::span<const value> ids,
                                           time_point now) const {
  const auto* query = std::get_if<rows_query>(&custom(what)->query);
  if (!query)
    return run(on, by_.custom.at(what).front(), ids, now)
      .transform([](execution found) { return std::move(found.rows); });
  event_request request{.group = name(), .now = now, .ids = ids};
  return inbox::detail::call_in_transaction(on, *query, request);
}

expected<void> records::run_custom(connection& on, event how, const value& id,
                                   time_point now) const {
  if (const auto& call = custom(how)->call)
    return inbox::detail::call_in_transaction(
      on, call, settlement{.what = how, .id = id, .held = {}});
  return store::transact(on, [&]() -> expected<void> {
    for (const auto& s : by_.custom.at(how))
      if (auto done = run(on, s, {&id, 1}, now); !done)
        return std::unexpected(std::move(done.error()));
    return {};
  });
}

expected<outgoing> records::message_in(const row& record, const value_view& id,
                                       time_point now) const {
  const auto& t = of_.description;
  auto headers = parse_headers(
    cell_of(record, t, column_role::headers).as_text().value_or(""));
  if (!headers)
    return std::unexpected(headers.error());
  for (const auto& column : t.columns())
    if (column.is_header)
      if (auto text = header_text(column, cell_named(record, column.name)))
        headers->insert_or_assign(column.name, std::move(*text));
  auto message = message_from({.outbox = of_,
                               .columns = record,
                               .id = id,
                               .headers = std::move(*headers)},
                              source_, now);
  add_check(message);
  return message;
}

/// The database sets the creation time, and may reformat a JSON payload.
bool records::id_needs_stored_record(const outgoing& message) const {
  const auto start = message.payload.find_first_not_of(" \t\r\n");
  return of_.description.has(column_role::created_at)
         || (start != std::string::npos
             && (message.payload[start] == '{'
                 || message.payload[start] == '['));
}

std::string records::derive_id(const outgoing& message, const value& id) const {
  return derive_message_id({.source = source_,
                            .table = of_.description.name(),
                            .name = name(),
                            .id = id.view(),
                            .created_at = {},
                            .payload = message.payload});
}

expected<record_page> records::read_one(connection& on, const value& id,
                                        time_point now) const {
  const auto found = run(on, by_.read, {&id, 1}, now);
  record_page page;
  if (found && found->rows->size() > 0)
    page.records.push_back({id, message_in({found->rows, 0}, id, now)});
  else if (!found && found.error().code() == errc::too_large)
    page.records.push_back({id, std::unexpected(found.error())});
  else if (!found)
    return std::unexpected(found.error());
  return page;
}

/// One at a time, since each may be very large. It may have been processed
/// since its id was read.
expected<record_page> records::read_page(connection& on,
                                         const std::optional<value>& after,
                                         time_point now,
                                         std::size_t limit) const {
  if (has_custom(event::recover))
    return recover(on, now);
  const bool by_age = !of_.description.has(column_role::retry_after)
                      && of_.description.has(column_role::created_at);
  const auto due_by = by_age ? now - resend_after_ : now;
  const auto ids = after ? run(on, by_.next, {&*after, 1}, due_by)
                         : run(on, by_.first, {}, due_by);
  if (!ids)
    return std::unexpected(ids.error());
  record_page page;
  std::size_t read = 0;
  for (std::size_t bytes = 0;
       read < std::min(ids->rows->size(), limit) && bytes < page_bytes;
       ++read) {
    page.last_id = value::copy_of(ids->rows->at(read, 0));
    auto one = read_one(on, *page.last_id, now);
    if (!one)
      return one;
    for (auto& record : one->records) {
      bytes += record.message ? record.message->payload.size() : 0;
      page.records.push_back(std::move(record));
    }
  }
  if (read == ids->rows->size() && read < by_.page)
    page.last_id.reset();
  return page;
}

expected<record_page> records::recover(connection& on, time_point now) const {
  const auto found = read_custom(on, event::recover, {}, now);
  if (!found)
    return std::unexpected(found.error());
  const auto& t = of_.description;
  record_page page;
  for (std::size_t i = 0; i < (*found)->size(); ++i) {
    const row r{*found, i};
    const auto id = cell_named(r, t.id().name);
    if (id.is_null())
      return refuse(errc::schema, "the custom recover returns no column \""
                                    + t.id().name + "\"");
    page.records.push_back({value::copy_of(id), message_in(r, id, now)});
  }
  return page;
}

expected<std::uint64_t> records::prune(connection& on,
                                       time_point before) const {
  if (!of_.description.has(column_role::processed_at))
    return 0; // the mark deletes them
  const auto until = std::chrono::steady_clock::now() + longest_pruning;
  const auto done = mend(on, in_->speaks(), {of_, mending::rows::finished}, {},
                         {.now = before, .goes_on = [until](std::uint64_t) {
                            return std::chrono::steady_clock::now() < until;
                          }});
  if (!done || done->why)
    return std::unexpected(done ? *done->why : done.error());
  return done->rows;
}

} // namespace inbox::actors
