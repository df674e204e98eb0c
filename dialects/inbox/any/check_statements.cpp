#include "inbox/any/check_statements.hpp"

#include <cstdlib>
#include <iostream>

#include "inbox/any/detail/detect_pooler.hpp"
#include "inbox/any/saved_tables.hpp"
#include "inbox/checks/examine.hpp"

namespace inbox::any {

namespace {

using lines = std::vector<std::string>;

/// A queue of the table that runs every statement there may be.
subscription queue_of(const table& t) {
  subscription queue{"check", t, {}};
  if (t.has(column_role::attempt) && t.has(column_role::group)
      && !t.has(column_role::status)) {
    queue.settings.max_attempts = 5;
    queue.settings.dead_letter = "dead";
  }
  return queue;
}

void add_faults(const std::string& by, const findings& found, lines& wrong) {
  for (const auto& f : found)
    if (f.how == finding::level::fault)
      wrong.push_back(by + ": " + f.text + "; " + f.fix);
}

/// Compares columns, and then prepares the statements.
expected<void> look(connection& on, const dialect& speaks,
                    const std::string& by, const table& t, lines& wrong,
                    saved_tables& seen) {
  const auto queue = queue_of(t);
  const auto facts = on.examine(queue, t.name());
  if (facts)
    seen.columns[t.name().qualified()] = facts->columns;
  const auto found = examine(on, queue);
  if (!found)
    return std::unexpected(found.error());
  add_faults(by, found->found, wrong);
  if (!is_healthy(found->found))
    return {}; // the statements would say the same
  const auto prepared = speaks.build(found->of).and_then(
    [&on](const shared_statements& set) { return on.prepare(set); });
  if (!prepared)
    wrong.push_back(by + ": " + prepared.error().to_string());
  return {};
}

expected<lines> check_there(std::span<const described_table> tables,
                            const check_source& from) {
  const auto settings = detect_pooler(from.url, from.password);
  if (!settings)
    return std::unexpected(settings.error());
  const auto over = pool(from.url, *settings);
  if (!over.to)
    return std::unexpected(over.to.error());
  const auto on = (*over.to)->connect();
  if (const auto opened = on->open(); !opened)
    return std::unexpected(opened.error());
  const auto& speaks = (*over.to)->speaks();
  lines wrong;
  saved_tables seen{std::string{speaks.name()}, {}};
  for (const auto& [by, of] : tables)
    if (!of)
      wrong.push_back(by + ": " + of.error().to_string());
    else if (auto went = look(*on, speaks, by, *of, wrong, seen); !went)
      return std::unexpected(went.error());
  if (!from.saved.empty() && wrong.empty())
    if (auto kept = save(seen, from.saved); !kept)
      return std::unexpected(kept.error());
  return wrong;
}

expected<lines> compare(std::span<const described_table> tables,
                        const std::string& file) {
  const auto saved = read_saved(file);
  if (!saved)
    return std::unexpected(saved.error());
  lines wrong;
  for (const auto& [by, of] : tables) {
    if (!of) {
      wrong.push_back(by + ": " + of.error().to_string());
      continue;
    }
    const auto known = saved->columns.find(of->name().qualified());
    if (known == saved->columns.end())
      wrong.push_back(by + ": the table " + of->name().qualified()
                      + " is not among those that were saved in " + file
                      + "; run the check once with a database");
    else
      add_faults(by, check_columns(*of, known->second), wrong);
  }
  return wrong;
}

} // namespace

expected<lines> check_statements(std::span<const described_table> tables,
                                 const check_source& from) {
  if (!from.url.empty())
    return check_there(tables, from);
  if (!from.saved.empty())
    return compare(tables, from.saved);
  return refuse(errc::invalid_setting,
                "there is nothing to check against; name a database, or a file "
                "of saved tables");
}

namespace detail {

int run_check(std::span<const described_table> tables, std::string saved) {
  const auto* url = std::getenv("INBOX_CHECK_URL");
  const auto wrong = check_statements(tables,
                                      {url ? url : "", std::move(saved)});
  if (!wrong) {
    std::cerr << "error: inbox: " << wrong.error().to_string() << '\n';
    return 2;
  }
  for (const auto& line : *wrong)
    std::cerr << "error: inbox: " << line << '\n';
  return wrong->empty() ? 0 : 1;
}

} // namespace detail

} // namespace inbox::any
