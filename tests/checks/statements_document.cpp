// Writes dialects/STATEMENTS.md to standard output, with the writers that the
// drivers use. A test compares the two.

#include <array>
#include <iostream>

#include "inbox/mysql/claim.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/key_claim.hpp"
#include "inbox/mysql/turns.hpp"
#include "inbox/postgres/claim.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

#include "sql_layout.hpp"
#include "statements_prose.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr std::uint32_t jobs_per_claim = 10;

/// A MySQL connection finds these in the catalog.
const mysql::claim_indexes standard_indexes{.claim = "inbox_jobs_claim",
                                            .key = "inbox_jobs_key"};

const postgres::dialect postgres_sql;
const mysql::dialect mysql_sql{mysql::product::mysql};
const sqlite::dialect sqlite_sql;
const std::array<const dialect*, 3> all_dialects{&postgres_sql, &mysql_sql,
                                                 &sqlite_sql};

std::string name_of(placeholder param) {
  constexpr std::array turn{"turn key", "turn jobs", "turn priority",
                            "turn time", "turn id"};
  constexpr std::array start{"mark priorities", "mark times", "mark ids",
                             "old keys",        "old heads",  "floor",
                             "first gap"};
  constexpr std::array mark{"priority ", "time ", "id "};
  static_assert(start.size()
                == static_cast<std::size_t>(claim_start::part::priority));
  if (param.what == placeholder::meaning::turn)
    return turn.at(param.column);
  if (param.what != placeholder::meaning::mark)
    return std::string{to_string(param.what)};
  if (param.column < start.size())
    return start.at(param.column);
  const auto at = param.column - start.size();
  return mark.at(at % mark.size()) + std::to_string(1 + (at / mark.size()));
}

/// @param only unless it is empty, only the lines that contain it are printed.
void print(const dialect& speaks, std::string_view title, const statement& sql,
           std::string_view only = {}) {
  const auto* other = &speaks == &mysql_sql ? "MySQL" : "SQLite";
  std::cout << "\n**" << (&speaks == &postgres_sql ? "Postgres" : other) << ": "
            << title << "**\n```sql\n";
  const sql_layout layout{sql.text};
  std::size_t param = 0;
  for (const auto& line : layout.lines()) {
    auto shown = line;
    for (std::size_t at = 0; param < sql.params.size(); ++param) {
      const auto found = line.find(speaks.placeholder(param + 1), at);
      if (found == std::string::npos)
        break;
      shown += (at == 0 ? "  -- " : ", ") + name_of(sql.params[param]);
      at = found + 1;
    }
    if (shown.find(only) != std::string::npos)
      std::cout << shown << '\n';
  }
  std::cout << "```\n";
}

void print_events(const dialect& speaks, const subscription& queue,
                  std::initializer_list<event> events) {
  const auto set = speaks.build(queue).value();
  for (const auto what : events) {
    std::string title{to_string(what)};
    if (what == event::claim)
      print(speaks, title, set->claim(jobs_per_claim).text);
    for (const auto& sql : set->at(what)) {
      print(speaks, title, sql);
      if (what == event::guard)
        title += ", after the claim's transaction";
      else if (what == event::acquire
               && queue.description.kind() == form::lease)
        title += ", only if a trigger kept jobs from their lease";
      else
        title += ", continued";
    }
  }
}

void print_section(std::string_view text, const subscription& queue,
                   std::initializer_list<event> events) {
  std::cout << text;
  for (const auto* speaks : all_dialects)
    print_events(*speaks, queue, events);
}

subscription standard(subscription_settings settings = {}) {
  return standard_queue("emails", std::move(settings)).value();
}

subscription described(form kind, bool is_fifo = false) {
  table_spec spec;
  spec.name = "emails";
  spec.fifo = is_fifo;
  spec.columns = {{"id", column_role::id},
                  {"queue", column_role::group},
                  {"body", column_role::payload}};
  if (kind == form::lease)
    spec.columns.insert(spec.columns.end(),
                        {{"run_at", column_role::retry_after},
                         {"locked_until", column_role::locked_until}});
  if (kind == form::advisory)
    spec.lock_key = "emails-{id}";
  return {"emails", table::make(std::move(spec)).value(), {}};
}

void print_heads() {
  std::cout << prose::heads;
  const auto queue = standard({.ordered_by_key = true});
  print_events(postgres_sql, queue, {event::guard, event::claim});
  print_events(mysql_sql, queue, {event::guard});
  const auto claim
    = mysql::key_claims(mysql_sql, queue, standard_indexes).at(jobs_per_claim);
  print(mysql_sql, "claim from the window", claim.window);
  print(mysql_sql, "after a short claim, check for jobs behind the window",
        claim.is_full);
  print(mysql_sql, "if there are any, claim from all keys", claim.all);
  print_events(sqlite_sql, queue, {event::claim});
}

void print_turns(bool is_ordered) {
  std::cout << (is_ordered ? prose::turns_of_heads : prose::turns);
  const auto queue = standard(
    {.ordered_by_key = is_ordered, .fair_by_key = true});
  for (const auto* speaks : all_dialects) {
    auto turns = *speaks->build(queue).value()->turns();
    if (speaks == &mysql_sql)
      turns.claim = mysql::turns_of(
                      *speaks, queue,
                      {.claim = sql::turn_index_name(queue.description),
                       .key = standard_indexes.key,
                       .id = "PRIMARY"})
                      .claim;
    print(*speaks, "claim", turns.claim);
    if (is_ordered)
      continue;
    print(*speaks, "scan", turns.scans.back());
    print(*speaks, "preview", turns.preview);
  }
}

void print_outbox() {
  std::cout << prose::outbox;
  const subscription records{"orders", standard_outbox().value(), {}};
  print_events(postgres_sql, records, {event::claim});
  print_events(mysql_sql, records, {event::claim});
}

void print_from_due_time() {
  std::cout << prose::from_due_time;
  for (const auto* speaks : all_dialects) {
    const auto set = speaks->build(described(form::lease)).value();
    print(*speaks, "the condition that differs",
          set->claim(jobs_per_claim).marked.value(), "low mark");
  }
}

void print_after_id() {
  std::cout << prose::after_id;
  const auto jobs = described(form::row_lock).description;
  print(postgres_sql, "claim",
        postgres::resumed_claim(postgres_sql, jobs, jobs_per_claim));
  print(mysql_sql, "claim",
        mysql::resumed_claim(mysql_sql, jobs, jobs_per_claim,
                             mysql::claim_index_name(jobs)));
}

} // namespace

int main() {
  std::cout << prose::introduction;
  print_section(prose::by_priority, standard(), {event::claim, event::acquire});
  print_heads();
  print_turns(false);
  print_turns(true);
  print_outbox();
  print_section(prose::plain, described(form::lease), {event::claim});
  print_from_due_time();
  print_after_id();
  print_section(prose::fifo_head, described(form::lease, true),
                {event::guard, event::claim});
  print_section(prose::advisory, described(form::advisory),
                {event::claim, event::lock, event::acquire, event::unlock});
  std::cout << prose::settlements;
  print_events(postgres_sql, standard(),
               {event::ack, event::retry_after, event::release,
                event::dead_letter, event::extend});
  std::cout << prose::reference;
}
