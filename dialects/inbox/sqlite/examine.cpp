#include "inbox/sqlite/examine.hpp"

#include <filesystem>

#include <unistd.h>

#include "inbox/sql/key_order.hpp"
#include "inbox/sql/similar_groups.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/index_checks.hpp"
#include "inbox/sqlite/wal_check.hpp"

namespace inbox::sqlite {

using namespace sql;

namespace {

using level = finding::level;

/// Reads a step of a plan, as "SEARCH jobs USING INDEX jobs_claim (name=? AND
/// due<?)". Most rows come from the last walk, and so that one counts.
void read_step(std::string_view step, plan& into) {
  if (step.starts_with("SEARCH") || step.starts_with("SCAN"))
    into = {};
  if (step.find("TEMP B-TREE FOR ORDER BY") != step.npos)
    into.sorts = true;
  constexpr std::string_view before = "INDEX ";
  if (const auto at = step.find(before); at != step.npos) {
    const auto rest = step.substr(at + before.size());
    into.index = std::string{rest.substr(0, rest.find(' '))};
  }
}

finding check_claim(const check_context& p) {
  const auto set = p.speaks.build(without_key_order(p.of));
  if (!set)
    return not_told("plan", set.error());
  const auto& claim = (*set)->claim(1).text;
  const auto told = p.on.execute("EXPLAIN QUERY PLAN " + claim.text,
                                 sample_values(claim, p.of));
  if (!told)
    return not_told("plan", told.error());
  plan seen;
  for (std::size_t at = 0; at < told->rows->size(); ++at)
    read_step(told->rows->at(at, 3).as_octets().value_or(""), seen);
  if (seen.sorts || seen.index.empty())
    if (auto unusable = check_usable_index(p))
      return std::move(*unusable);
  return check_plan(seen);
}

/// A text that the date functions do not read is never due.
finding check_unreadable(const check_context& p, const statement& find) {
  const auto told = p.on.execute(find.text, sample_values(find, p.of));
  if (!told)
    return not_told("times", told.error());
  if (told->rows->size() == 0)
    return {"times", level::fine, "all due times are readable"};
  const auto id = told->rows->at(0, 0).to_display();
  return {"times", level::fault,
          "the due time of row " + id
            + " is not a valid time, so the job is never due",
          "write it as strftime('%Y-%m-%d %H:%M:%f', 'now') does"};
}

/// In this journal mode, each transaction creates a file beside the database.
std::optional<finding> check_folder(inbox::connection& link) {
  const auto file = sql::ask(
    link, "SELECT file FROM pragma_database_list, pragma_journal_mode "
          "WHERE name = 'main' AND file <> '' AND journal_mode = 'delete'");
  if (!file || !*file)
    return std::nullopt;
  const auto folder = std::filesystem::path{**file}.parent_path();
  if (::access(folder.c_str(), W_OK) == 0)
    return std::nullopt;
  return finding{
    .check = "writes",
    .how = finding::level::fault,
    .text
    = "the file's folder is read-only for this user, so no job can be claimed",
    .fix = "change the folder's owner or its mode"};
}

} // namespace

findings dialect::diagnose(inbox::connection& link,
                           const subscription& s) const {
  const check_context p{link, *this, s};
  findings all{check_claim(p)};
  if (const auto find = find_unreadable_time(s.description))
    all.push_back(check_unreadable(p, *find));
  for (const auto& found :
       {check_unique_index(p), check_wal(link), check_folder(link)})
    if (found)
      all.push_back(*found);
  std::ranges::move(check_similar_groups(p), std::back_inserter(all));
  return all;
}

} // namespace inbox::sqlite
