#include "commands/standstill.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "inbox/admin/pause.hpp"
#include "inbox/sql/conditions.hpp"
#include "inbox/values/in_words.hpp"

#include "inspector.hpp"
#include "octets.hpp"

namespace inboxctl {

using inbox::column_role;
using inbox::expected;
using inbox::finding;
using inbox::findings;
using inbox::subscription;

namespace {

constexpr auto long_wait = std::chrono::minutes{1};
constexpr auto long_work = std::chrono::minutes{10};
constexpr std::size_t most_shown = 5;

void find_pause(inbox::connection& on, const inbox::dialect& speaks,
                const subscription& queue, findings& into) {
  const auto since = inbox::paused_since(on, speaks, queue);
  if (since && *since)
    into.push_back({"paused", finding::level::advice,
                    "nobody claims its rows since " + **since,
                    "inboxctl resume " + queue.name});
}

/// Not `cancel`: no table tells a row that hangs from one that waits behind it.
constexpr auto end_hanging
  = "if handlers hang, give the queue a timeout and start its service again";

/// Rows that are in work long after they were due. Some of them may wait behind
/// handlers that hang.
void find_hanging(const std::vector<row_summary>& rows, findings& into) {
  inbox::duration longest{};
  for (const auto& r : rows)
    if (const auto due = r.retry_after.view().as_time();
        due && r.state == to_string(row_state::in_work))
      longest = std::max(longest, inbox::host_now() - *due);
  if (longest >= long_work)
    into.push_back({"in work", finding::level::advice,
                    "a row that was due " + inbox::in_words(longest)
                      + " ago is in work still: its handler takes long or "
                        "hangs, or it waits behind such a one",
                    end_hanging});
}

/// A row that has been due for long, and whether others are in work.
void find_waiting(inbox::connection& on, const inbox::dialect& speaks,
                  const subscription& queue, findings& into) {
  const auto by = inspector::make(speaks, queue);
  const auto first = by.and_then(
    [&](const inspector& in) { return in.list_first(on); });
  if (!first)
    return;
  const auto is = [](row_state state) {
    return
      [state](const row_summary& r) { return r.state == to_string(state); };
  };
  const auto ready = std::ranges::find_if(*first, is(row_state::ready));
  const auto due = ready == first->end() ? std::nullopt
                                         : ready->retry_after.view().as_time();
  const auto waited = due ? inbox::host_now() - *due : inbox::duration{};
  if (waited < long_wait)
    return find_hanging(*first, into);
  const auto text = "a row has been ready for " + inbox::in_words(waited);
  if (by->hides_work())
    into.push_back(
      {"waiting", finding::level::advice,
       "a row has been ready or in work for " + inbox::in_words(waited),
       "the log and the metrics of its service tell which"});
  else if (std::ranges::any_of(*first, is(row_state::in_work)))
    into.push_back({"waiting", finding::level::advice,
                    text + ": there are too few workers, or handlers hang",
                    end_hanging});
  else
    into.push_back({"waiting", finding::level::advice,
                    text + ", and none is seen in work",
                    "see whether a service runs for this queue"});
}

/// The first group after another one that has unfinished rows. A table of any
/// size answers at once, by the claims' index.
inbox::statement find_next_group(const inbox::dialect& speaks,
                                 const inbox::table& t) {
  using namespace inbox::sql;
  const auto* group = t.find(column_role::group);
  writer w{speaks};
  w.text("SELECT ").name(*group).text(" FROM ").name(t.name());
  w.where(
    {expression(group, "$ > ?", bound(inbox::placeholder::meaning::group)),
     not_processed(t)});
  return w.order_by({named(group)}).text(" LIMIT 1").finish();
}

/// Whether rows of this group are served or given up by some queue.
bool is_described(const workspace& work, const inbox::table& in,
                  const std::string& group) {
  return std::ranges::any_of(
    work.config.queues, [&](const inbox::queue_settings& q) {
      return q.queue.description.name() == in.name()
             && (q.queue.group() == group
                 || q.queue.dead_letter_group() == group);
    });
}

/// Whether no queue before this one has the same table.
bool is_first_of_table(const workspace& work, const subscription& queue) {
  const auto first = std::ranges::find_if(
    work.queues, [&](const inbox::queue_settings& q) {
      return q.queue.description.name() == queue.description.name();
    });
  return first == work.queues.end() || &first->queue == &queue;
}

/// Rows that wait for ever since their group is misspelt, say.
void find_strangers(inbox::connection& on, const workspace& work,
                    const subscription& queue, findings& into) {
  const auto& t = queue.description;
  if (!t.has(column_role::group) || !is_first_of_table(work, queue))
    return;
  const auto next = find_next_group(work.database().speaks(), t);
  std::vector<std::string> strange;
  for (std::string group; strange.size() <= most_shown;) {
    const auto found = on.execute(next.text, {{inbox::value{group}}});
    if (!found || found->rows->size() == 0)
      break;
    group = found->rows->at(0, 0).as_octets().value_or("");
    if (group.empty())
      break;
    if (!is_described(work, t, group))
      strange.push_back("\"" + printable(group) + "\"");
  }
  const auto first = strange.empty() ? "" : strange.front();
  if (strange.size() > most_shown)
    strange.back() = "and more";
  if (!strange.empty())
    into.push_back({"groups", finding::level::advice,
                    fmt::format("{} has rows that no queue described here "
                                "takes, of {}",
                                t.name().qualified(), fmt::join(strange, ", ")),
                    fmt::format("inboxctl move {} --group {} --to QUEUE gives "
                                "them to another one",
                                queue.name, first)});
}

} // namespace

findings find_standstill(const workspace& work, const subscription& queue) {
  findings found;
  const auto& speaks = work.database().speaks();
  if (const auto on = connect(work.database())) {
    find_pause(**on, speaks, queue, found);
    if (found.empty())
      find_waiting(**on, speaks, queue, found);
    find_strangers(**on, work, queue, found);
  }
  return found;
}

std::optional<finding> find_table_lock(const workspace& work,
                                       const subscription& queue,
                                       const surroundings& with) {
  using namespace std::chrono_literals;
  const auto hasty = find_database(
    work.config, with, {.statement_timeout = 4s, .busy_timeout = 3s});
  const auto on = hasty.and_then(
    [](const inbox::pool& over) { return connect(**over.to); });
  if (!on)
    return std::nullopt;
  const auto& name = queue.description.name();
  const auto seen = (*on)->execute(
    "SELECT 1 FROM " + work.database().speaks().quote_table(name)
      + " WHERE 1 = 0",
    {});
  // Behind a pooler it is the statement's time-out that ends the wait.
  if (seen
      || (seen.error().code() != inbox::errc::busy
          && seen.error().code() != inbox::errc::timed_out))
    return std::nullopt;
  return finding{"locked", finding::level::fault,
                 "somebody keeps " + name.qualified()
                   + " locked, as a migration does; no row is claimed or "
                     "settled meanwhile",
                 "let that session finish, or end it; then ask again"};
}

void warn_of_stranger(const workspace& work, const inbox::table& in,
                      const std::string& group, const reporter& tell) {
  if (!is_described(work, in, group))
    tell.log({inbox::log_level::warning,
              "no queue described here takes rows of this group",
              {{"group", group}}});
}

} // namespace inboxctl
