#include "inbox/checks/key_order.hpp"

#include "inbox/statements/key_turn.hpp"

namespace inbox {

namespace {

std::optional<std::string> lock_key_pattern(const table& jobs) {
  if (jobs.kind() != form::advisory)
    return std::nullopt;
  std::string pattern;
  for (const auto& part : jobs.lock_key())
    pattern += part.kind == key_part::kind_type::column ? "{" + part.text + "}"
                                                        : part.text;
  return pattern;
}

expected<table> with_id_type(const table& jobs, column_type type) {
  table_spec spec{.schema = jobs.name().schema(),
                  .name = jobs.name().name(),
                  .columns = {jobs.columns().begin(), jobs.columns().end()},
                  .fifo = jobs.is_fifo(),
                  .lock_key = lock_key_pattern(jobs),
                  .clock = jobs.clock(),
                  .opens = jobs.opens(),
                  .custom = jobs.custom(),
                  .status_values = jobs.status_values(),
                  .attempts_from = jobs.attempts_from()};
  for (auto& column : spec.columns)
    if (column.role == column_role::id)
      column.type = type;
  return table::make(std::move(spec));
}

bool holds_text_or_bytes(const stored_column& column) {
  return column.type == column_type::text || column.type == column_type::bytes;
}

finding unsorted_id_warning(const table& jobs, const stored_column& id) {
  return {.check = "key order",
          .how = finding::level::advice,
          .text = "the jobs of a key run in the order of "
                  + jobs.name().qualified() + "." + id.name + " (" + id.declared
                  + "), which is their age only if new ids always sort last, "
                    "as those of UUID version 7 do",
          .fix = "for random ids, add a column with the time of the insert and "
                 "give it the role created_at"};
}

/// Without it the queue works, but only until its backlog is large.
void check_turn_index(connection& link, const dialect& speaks,
                      const subscription& queue, findings& found) {
  const auto built = speaks.build(queue);
  const auto* turns = built ? (*built)->turns() : nullptr;
  if (turns == nullptr || has_turn_index(link, *turns) != false)
    return;
  found.push_back(
    {.check = "key index",
     .how = finding::level::advice,
     .text = "the table " + queue.description.name().qualified()
             + " lacks the index for fair turns and limits, so with a large "
               "backlog one key delays the others; inboxctl migrate and "
               "admin::create_tables add it; on MySQL, prefer them to this "
               "SQL, which can block writers",
     .fix = turns->index.create});
}

} // namespace

void examine_key_order(examination& seen) {
  auto& jobs = seen.of.description;
  const auto* id = find_named(std::span{seen.columns}, jobs.id().name);
  if (!seen.of.settings.ordered_by_key || id == nullptr
      || !holds_text_or_bytes(*id))
    return;
  if (!jobs.has(column_role::created_at))
    return seen.found.push_back(unsorted_id_warning(jobs, *id));
  if (jobs.id().type != column_type::unknown)
    return;
  if (auto typed = with_id_type(jobs, id->type))
    jobs = std::move(*typed);
}

findings check_key_indexes(connection& link, const dialect& speaks,
                           const subscription& queue) {
  findings all;
  if (takes_turns(queue))
    check_turn_index(link, speaks, queue, all);
  for (const auto& index : speaks.key_indexes(queue)) {
    const auto found = link.execute(index.find, {});
    if (!found)
      all.push_back(
        {.check = "key index",
         .how = finding::level::advice,
         .text = "the indexes could not be read: " + found.error().message()});
    else if (found->rows->at(0, 0).as_integer() != 0)
      all.push_back({.check = "key index",
                     .how = finding::level::fine,
                     .text = "an index begins with " + index.columns});
    else
      all.push_back({.check = "key index",
                     .how = finding::level::fault,
                     .text = "the table " + queue.description.name().qualified()
                             + " has no index that begins with " + index.columns
                             + ", so with ordered_by_key each claim reads all "
                               "waiting jobs",
                     .fix = index.create});
  }
  return all;
}

} // namespace inbox
