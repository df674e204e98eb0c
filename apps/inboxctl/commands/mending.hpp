#pragma once

#include "inbox/admin/mend.hpp"

#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

/// The rows that a line means.
struct rows_named {
  std::string queue;
  std::vector<std::string> ids{};
  bool dry_run = false;
};

/// Declares the options of `rows_named`.
void add_rows(CLI::App& to, rows_named& which);

/// What a command does to rows of a queue or an outbox, and its words for it.
struct row_change {
  inbox::mending what;
  std::string would;   ///< "redrive"
  std::string did;     ///< "redrove"
  std::string figure;  ///< "redriven", in JSON
  std::string row;     ///< "dead letter"; an s makes it the plural
  std::string where;   ///< "into letters"
  std::string other{}; ///< "is no dead letter of mails", said of an id
  /// Said of their number before any is changed.
  std::string warning{};
  /// Where rows are deleted, since when they are old.
  inbox::time_point now = inbox::host_now();
  std::string section = "queue";
};

/// Changes the rows, and tells what it does not change or cannot take along.
/// Long work shows its progress, and who listens hears of rows that are due.
inbox::expected<inbox::mended> change_rows(const row_change& how,
                                           const rows_named& which,
                                           const workspace& work,
                                           const reporter& tell);

/// "redrove 2 dead letters into letters".
std::string in_words(const row_change& how, const inbox::mended& done,
                     bool dry_run);
json to_json(const row_change& how, const inbox::mended& done, bool dry_run);

/// Success only when all rows that were meant did change.
exit_code code_of(const inbox::mended& done);

/// All of it for one queue.
inbox::expected<exit_code> mend(const row_change& how, const rows_named& which,
                                const workspace& work,
                                const surroundings& with);

} // namespace inboxctl
