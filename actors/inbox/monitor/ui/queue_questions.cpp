#include "inbox/monitor/ui/queue_questions.hpp"

#include "inbox/admin/ids.hpp"
#include "inbox/admin/mend.hpp"
#include "inbox/monitor/ui/row_history.hpp"
#include "inbox/monitor/ui/time_limit.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr auto to_look = 3s;
constexpr auto to_change = 30s;

/// What is shown of a column.
constexpr std::size_t longest_text = 16'384;
constexpr std::size_t longest_octets = 512;

/// Whole characters, where the octets are text; each has up to four.
std::string_view cut(std::string_view octets) {
  if (octets.size() <= longest_text)
    return octets;
  auto end = longest_text;
  while (end > longest_text - 3 && (octets[end] & 0xC0) == 0x80)
    --end;
  return octets.substr(0, end);
}

/// SQLite keeps times as text, in whatever form they came.
page_json brief(const value_view& v) {
  if (v.is_null())
    return nullptr;
  if (const auto text = v.as_text())
    if (const auto time = parse_time(*text))
      return to_rfc3339(*time);
  return id_text(v);
}

page_json summary_of(const row_set& rows, std::size_t at) {
  page_json row{{"id", id_text(rows.at(at, 0))},
                {"state", id_text(rows.at(at, 2))}};
  constexpr const char* names[] = {"attempt", "retry_after", "locked_until",
                                   "processed_at", "last_error"};
  for (std::size_t i = 0; i < std::size(names); ++i)
    row[names[i]] = brief(rows.at(at, i + 3));
  return row;
}

/// Text as it is, other octets as digits, and how many there are where they are
/// cut.
page_json column_of(const table_column& c, const value_view& v) {
  page_json column{{"name", c.name}, {"role", to_string(c.role)}};
  const auto octets = v.as_octets();
  if (!octets || c.role == column_role::id) {
    column["text"] = v.is_null() ? page_json{} : page_json(id_text(v));
    return column;
  }
  auto shown = cut(*octets);
  if (is_utf8(shown)) {
    column["text"] = shown;
  } else {
    shown = shown.substr(0, longest_octets);
    column["octets"] = id_text(value_view::bytes(shown));
  }
  if (shown.size() < octets->size())
    column["size"] = octets->size();
  return column;
}

/// The described columns. Without any beside the roles a queue in row mode
/// hands all of them to its handler, and so all are shown.
page_json columns_of(const table& t, const row& seen) {
  const bool shows_all = t.is_row_mode()
                         && std::ranges::none_of(
                           t.columns(), [](const table_column& c) {
                             return c.role == column_role::data;
                           });
  auto columns = page_json::array();
  for (std::size_t at = 0; at < seen.size(); ++at) {
    const auto* described = find_named(t.columns(), seen.name(at));
    if (described || shows_all)
      columns.push_back(column_of(
        described ? *described : table_column{seen.name(at)}, seen.at(at)));
  }
  return columns;
}

/// The statement that lists a state's rows; null where there are none.
expected<const statement*> find_list(const look_statements& by,
                                     std::string_view state) {
  const auto or_none = [](const auto& list) { return list ? &*list : nullptr; };
  if (state == "ready" || state == "in-work")
    return &by.list_first;
  if (state == "delayed")
    return or_none(by.list_delayed);
  if (state == "processed")
    return or_none(by.list_processed);
  if (state == "dead")
    return or_none(by.list_dead);
  return refuse(
    errc::invalid_setting,
    "no row has the state \"" + std::string{state}
      + "\"; there are ready, in-work, delayed, processed and dead");
}

/// Those of this state among the first unfinished ones, or all of a list that
/// has no others.
page_json pick(const row_set& rows, std::string_view state) {
  auto picked = page_json::array();
  const bool is_mixed = state == "ready" || state == "in-work";
  for (std::size_t at = 0;
       at < rows.size() && picked.size() < look_statements::page; ++at)
    if (!is_mixed || rows.at(at, 2).as_text() == state)
      picked.push_back(summary_of(rows, at));
  return picked;
}

} // namespace

expected<page_json> queue_questions::answer(const question& by,
                                            duration at_most) {
  const std::unique_lock turn{turn_, to_look};
  if (!turn)
    return refuse(errc::busy,
                  "the page still answers somebody else; ask again");
  const auto& where = **over_.to;
  const auto on = where.connect();
  const time_limit limit{*on, at_most, stop_.get_token()};
  auto told = on->open().and_then([&](const server_facts&) { return by(*on); });
  if (!told && limit.has_passed())
    return refuse(errc::timed_out, "the database took longer than "
                                     + in_words(at_most)
                                     + ", and was asked no further");
  return told;
}

expected<page_json> queue_questions::rows(const shown_queue& queue,
                                          std::string_view state) {
  return find_list(queue.by, state)
    .and_then([&](const statement* list) -> expected<page_json> {
      if (!list)
        return page_json{{"rows", page_json::array()}};
      return answer(
        [&](connection& on) {
          return ask(on, queue, *list).map([&](const shared_rows& found) {
            return page_json{{"rows", pick(*found, state)}};
          });
        },
        to_look);
    });
}

expected<page_json> queue_questions::row(const shown_queue& queue,
                                         const std::string& id, bool is_dead) {
  const auto gone = refuse(errc::invalid_setting,
                           "there is no such row any more");
  if (is_dead && !queue.by.find_dead)
    return gone;
  const auto& find = is_dead ? *queue.by.find_dead : queue.by.find_row;
  return answer(
    [&](connection& on) {
      return read_ids({id}, on, queue.of)
        .and_then([&](const std::vector<value>& ids) {
          return ask(on, queue, find, ids.front());
        })
        .and_then([&](const shared_rows& found) -> expected<page_json> {
          if (found->size() == 0)
            return gone;
          return page_json{
            {"columns", columns_of(queue.of.description, {found, 0})},
            {"history", history_of(queue.of.description, {found, 0})}};
        });
    },
    to_look);
}

expected<page_json>
queue_questions::redrive(const shown_queue& queue,
                         const std::vector<std::string>& ids) {
  if (ids.empty()) // none would mean all of them
    return refuse(errc::invalid_setting, "name the dead letters in \"ids\"");
  const auto& speaks = (*over_.to)->speaks();
  return answer(
    [&](connection& on) {
      return read_ids(ids, on, queue.of)
        .and_then([&](std::vector<value> which) {
          return inbox::redrive(on, speaks, queue.of, {std::move(which)});
        })
        .map([&](const mended& done) {
          // Without an announcement the poll finds them.
          if (over_.listen_notify && done.rows > 0)
            (void)announce(on, speaks, queue.of.description,
                           {queue.of.description.has(column_role::group)
                              ? queue.of.group()
                              : ""});
          return page_json{{"redriven", done.rows},
                           {"kept", done.kept},
                           {"why", done.why ? done.why->to_string() : ""}};
        });
    },
    to_change);
}

} // namespace inbox::actors
