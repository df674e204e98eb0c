#pragma once

#include "inbox/store/mend.hpp"

namespace inbox {

struct execution;

/// Runs the statements that change rows by hand, transaction by transaction.
/// Used once, by a thread that waits for the database.
class mender {
public:
  /// All of them outlive this.
  mender(connection& on, const dialect& sql, const mending_statements& by,
         const mending& what, const mending_options& how);

  /// Changes none.
  expected<mended> count();
  /// All that there are.
  expected<mended> all();
  /// Page by page: `first` with `from` as its id, then `next` after the last id
  /// of each page, for as long as the options go on.
  expected<mended> pages(const statement& first, const value& from = {});
  expected<mended> named(std::span<const value> rows);

private:
  using ids = std::span<const value>;

  /// Changes what `find` returns; in parts if the database refuses them.
  expected<void> change_page(const statement& find, ids by,
                             std::vector<value>& found);
  /// Changes rows whose shared transaction has failed.
  expected<void> change_apart(ids rows, const failure& why);
  expected<void> change_part(ids rows);
  /// @returns whether it is one of them.
  expected<bool> alone(const value& id);
  /// Finds rows, changes them while they are locked, and counts them once that
  /// is written.
  expected<void> change_found(const statement& find, ids by,
                              std::vector<value>& found);
  /// Takes the actors that are to be kept out of `rows`. Counts the actors, the
  /// remaining rows, and the unread messages that would be deleted with them.
  expected<void> count_rows(std::vector<value>& rows, mended& counted) const;
  expected<void> sort_out_actors(std::vector<value>& rows,
                                 mended& counted) const;
  /// Also tells the parents of these jobs, and deletes their runs.
  expected<void> change_with_links(ids rows, mended& counted);
  expected<std::uint64_t> change(ids rows);
  expected<std::uint64_t> write(const std::vector<statement>& texts, ids rows);
  expected<execution> run(const statement& what, ids rows);
  std::unexpected<failure> ended(failure why) const;

  connection& on_;
  const dialect& sql_;
  const mending& what_;
  const mending_statements& by_;
  const mending_options& how_;
  subscription bound_; ///< its group is the source, its dead letter the target
  const time_point now_;
  std::optional<duration> lock_wait_; ///< nothing for the connection's own
  mended sum_;
};

} // namespace inbox
