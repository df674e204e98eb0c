#pragma once

#include "json_text.hpp"
#include "workspace.hpp"

#include <format>

namespace inboxctl {

/// The rows that a line means.
struct rows_named {
  std::string queue;
  std::vector<std::string> ids{};
  bool dry_run = false;
};

/// Declares the options of `rows_named`.
void add_rows(CLI::App& to, rows_named& which);

/// Declares the flag that includes other queues' rows among the dead letters.
void add_with_others(CLI::App& to, bool& with_others);

/// Refuses a change of all dead letters that would meet such rows, too.
inbox::expected<void> check_dead_are_own(const workspace& work,
                                         const inbox::subscription& queue);

/// What a command does to rows of a queue or an outbox, and its words for it.
struct row_change {
  const inbox::subscription& of;
  /// Calls the admin API.
  std::function<inbox::expected<inbox::change_result>(
    inbox::admin&, const inbox::change_options&)>
    run;
  std::string would;   ///< "redrive"
  std::string did;     ///< "redrove"
  std::string figure;  ///< "redriven", in JSON
  std::string row;     ///< "dead letter"; an s makes it the plural
  std::string where;   ///< "into letters"
  std::string other{}; ///< "is no dead letter of mails", said of an id
  /// Said of their number before any is changed.
  std::string warning{};
  std::string destination{}; ///< the table that the rows go to
  bool deletes = false;
  std::string section = "queue";
  /// The number of jobs that a filter has selected, if there is a filter.
  std::optional<std::size_t> matches{};
  /// Follows the result if it includes actors; {} stands for their number.
  std::format_string<std::string> for_actors = ", with the state of {}";
};

/// Changes the rows, and tells what it does not change or cannot take along.
/// Long work shows its progress, and who listens hears of rows that are due.
inbox::expected<inbox::change_result> change_rows(const row_change& how,
                                                  const rows_named& which,
                                                  const workspace& work,
                                                  const reporter& tell);

/// "redrove 2 dead letters into letters".
std::string in_words(const row_change& how, const inbox::change_result& done,
                     bool dry_run);
json to_json(const row_change& how, const inbox::change_result& done,
             bool dry_run);

/// Success only when all rows that were meant did change.
exit_code code_of(const inbox::change_result& done);

/// All of it for one queue.
inbox::expected<exit_code> mend(const row_change& how, const rows_named& which,
                                const workspace& work,
                                const surroundings& with);

} // namespace inboxctl
