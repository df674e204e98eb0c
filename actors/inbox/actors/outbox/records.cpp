#include "inbox/actors/outbox/records.hpp"

#include <algorithm>
#include <charconv>

#include <nlohmann/json.hpp>

#include "inbox/actors/outbox.hpp"
#include "inbox/admin/mend.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/values/hex.hpp"

namespace inbox::actors {

namespace {

constexpr std::string_view octets_mark = "\\x";

/// @param headers may be NULL, or of a table without any.
expected<outgoing> message_of(const std::string& name,
                              const value_view& payload,
                              const value_view& headers, const value_view& id) {
  auto read = parse_headers(headers.as_text().value_or(""));
  if (!read)
    return tl::make_unexpected(read.error());
  outgoing message{name, std::string{payload.as_octets().value_or("")},
                   std::move(*read)};
  message.headers.insert_or_assign(std::string{outbox_id_header},
                                   records::write_id(id));
  return message;
}

/// Whether the record holds that message, and not one of a sender whose records
/// have the same numbers. A column of JSON keeps its meaning and not its
/// octets.
bool is_same(const value_view& kept, std::string_view payload) {
  const auto octets = kept.as_octets().value_or("");
  if (kept.kind() != value_kind::json || octets == payload)
    return octets == payload;
  const auto first = nlohmann::json::parse(octets, nullptr, false);
  return first == nlohmann::json::parse(payload, nullptr, false);
}

value_view named_in(const row& r, const table_column* c) {
  const auto at = c ? r.find(c->name) : std::nullopt;
  return at ? r.at(*at) : value_view{};
}

} // namespace

expected<records> records::make(subscription of, shared_database in,
                                duration resend_after) {
  return in->speaks().records(of.description).map([&](record_statements by) {
    return records{std::move(of), in, std::move(by), resend_after};
  });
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
  std::int64_t number = 0;
  const auto* const end = header.data() + header.size();
  const auto [at, fault] = std::from_chars(header.data(), end, number);
  if (fault == std::errc{} && at == end && type != column_type::text)
    return value{number};
  if (type == column_type::integer || header.empty())
    return std::nullopt;
  if (type == column_type::text || !header.starts_with(octets_mark))
    return value{header};
  auto octets = from_hex(header.substr(octets_mark.size()));
  return octets ? std::optional{value::bytes(std::move(*octets))}
                : std::nullopt;
}

std::vector<value> records::values_of(const statement& s,
                                      const bound_values& with) const {
  std::vector<value> values;
  auto next = with.ids.begin();
  for (const auto& p : s.params)
    switch (p.what) {
      case placeholder::meaning::now: values.emplace_back(with.now); break;
      case placeholder::meaning::group: values.emplace_back(name()); break;
      case placeholder::meaning::id: values.push_back(with.id); break;
      case placeholder::meaning::ids: values.push_back(*next++); break;
      default: values.emplace_back(); // an outbox says no reasons
    }
  return values;
}

expected<execution> records::run(connection& on, const statement& s,
                                 const bound_values& with) const {
  return on.execute(s.text, values_of(s, with)).map_error([this](failure why) {
    return std::move(why).on_table(of_.description.name().qualified());
  });
}

expected<value> records::add(connection& on, const outgoing& message,
                             time_point now) const {
  new_row row{.payload = message.payload, .headers = message.headers};
  if (of_.description.has(column_role::retry_after))
    row.delay = resend_after_;
  return insertions_of(in_->speaks(), of_.description,
                       rows_of(of_, {&row, 1}, now))
    .and_then([&](const std::vector<insertion>& made) {
      return inbox::run(on, made.front());
    })
    .map([](std::vector<row_id> ids) { return std::move(ids.front()); })
    .map_error([this](failure why) {
      return of_insert(std::move(why), of_.description);
    });
}

expected<records::state> records::look(connection& on, const value& id,
                                       std::string_view payload,
                                       time_point now) const {
  if (const auto own = by_.custom.find(event::fetch); own != by_.custom.end())
    return run(on, own->second.front(), {now, id})
      .map([](const execution& found) {
        return found.rows->size() > 0 ? state::waiting : state::processed;
      });
  const bool marks = of_.description.has(column_role::processed_at);
  const auto found = run(on, by_.state, {now, id});
  // The id comes from a message, and may be none of this table's.
  if (!found)
    return found.error().code() == errc::wrong_type
               || found.error().native().starts_with("22")
             ? expected<state>{state::unknown}
             : tl::make_unexpected(found.error());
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
      if (auto done = run_custom(on, how, {now, id}); !done)
        return done;
    return {};
  }
  if (how == event::retry)
    return {}; // it waits as it is
  for (const auto& size : by_.mark)
    for (; ids.size() >= size.ids; ids = ids.subspan(size.ids))
      if (auto done = run(on, size.text, {now, {}, ids.first(size.ids)}); !done)
        return tl::make_unexpected(std::move(done.error()));
  return {};
}

expected<void> records::run_custom(connection& on, event how,
                                   const bound_values& with) const {
  auto done = on.begin();
  for (const auto& s : by_.custom.at(how))
    done = done.and_then(
      [&] { return run(on, s, with).map([](const auto&) {}); });
  if (done)
    return on.commit();
  on.roll_back();
  return done;
}

/// One at a time, since each may be very large. It may have been processed
/// since its id was read.
expected<std::optional<outgoing>> records::read(connection& on,
                                                const value& id) const {
  const auto found = run(on, by_.read, {{}, id});
  if (!found)
    return tl::make_unexpected(found.error());
  if (found->rows->size() == 0)
    return std::nullopt;
  const row r{found->rows, 0};
  return message_of(name(), r.at(0), r.size() > 1 ? r.at(1) : value_view{}, id)
    .map([](outgoing m) { return std::optional{std::move(m)}; });
}

expected<void> records::each_waiting(connection& on, time_point now,
                                     const sink& send) const {
  if (has_custom(event::recover))
    return each_recovered(on, now, send);
  const bool by_age = !of_.description.has(column_role::retry_after)
                      && of_.description.has(column_role::created_at);
  bound_values with{by_age ? now - resend_after_ : now};
  for (const auto* s = &by_.first;; s = &by_.next) {
    const auto page = run(on, *s, with);
    if (!page)
      return tl::make_unexpected(page.error());
    for (std::size_t i = 0; i < page->rows->size(); ++i) {
      with.id = value::copy_of(page->rows->at(i, 0));
      auto message = read(on, with.id);
      if (message && !*message)
        continue;
      if (!send(with.id, std::move(message).map(
                           [](std::optional<outgoing> m) { return *m; })))
        return {};
    }
    if (page->rows->size() < by_.page)
      return {};
  }
}

expected<void> records::each_recovered(connection& on, time_point now,
                                       const sink& send) const {
  const auto found = run(on, by_.custom.at(event::recover).front(), {now});
  if (!found)
    return tl::make_unexpected(found.error());
  const auto& t = of_.description;
  for (std::size_t i = 0; i < found->rows->size(); ++i) {
    const row r{found->rows, i};
    const auto id = named_in(r, &t.id());
    if (id.is_null())
      return refuse(errc::schema, "the custom recover answers no column \""
                                    + t.id().name + "\"");
    if (!send(value::copy_of(id),
              message_of(name(), named_in(r, t.find(column_role::payload)),
                         named_in(r, t.find(column_role::headers)), id)))
      return {};
  }
  return {};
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
    return tl::make_unexpected(done ? *done->why : done.error());
  return done->rows;
}

} // namespace inbox::actors
