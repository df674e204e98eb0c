#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/sqlite/open_file.hpp"
#include "inbox/statements/bindings.hpp"

namespace inbox::sqlite {

/// A prepared statement. Its file outlives it. It has to be `reset` before it
/// runs again.
class prepared {
public:
  /// Prepares the first statement of `text`.
  /// @param rest receives what follows that statement, if it is given.
  /// @returns the refusal. A text without a statement gives one that
  ///          `is_empty`.
  static expected<prepared> make(open_file& in, std::string_view text,
                                 std::string_view* rest = nullptr);

  /// Prepares a statement for one call on a connection of the caller.
  static expected<prepared> make(sqlite3* handle, std::string_view text);

  bool is_empty() const noexcept { return statement_ == nullptr; }
  bool is_read_only() const noexcept;
  int placeholders() const noexcept;
  int column_count() const noexcept;
  /// The names of the columns of its rows.
  std::vector<std::string> columns() const;

  /// Gives the `n`-th placeholder, counted from 1, its value. More than a few
  /// hundred octets are not copied: they have to live until `reset`.
  expected<void> bind(int n, const value_view& v);
  /// The same for all placeholders; no octets are copied.
  expected<void> bind(std::span<const value> values);

  /// @returns whether there is another row. After a failure the statement is
  ///          reset.
  expected<bool> step();

  /// A value of the row. Its octets live until the next `step` or `reset`.
  value_view at(int column) const noexcept;
  /// The same as text, as SQLite writes a number.
  value_view text_at(int column) const noexcept;

  void reset() noexcept;

  /// Runs to the end and resets. `on_row` is called when there is a row to
  /// read.
  template <class OnRow>
  expected<void> each_row(OnRow on_row) {
    auto more = step();
    for (; more && *more; more = step())
      on_row();
    if (!more)
      return std::unexpected(more.error());
    reset();
    return {};
  }

  /// Runs to the end and resets.
  /// @returns the number of rows that it changed.
  expected<std::uint64_t> run();

private:
  struct finalizer {
    void operator()(sqlite3_stmt* s) const noexcept { sqlite3_finalize(s); }
  };

  prepared(sqlite3* handle, open_file* in, sqlite3_stmt* s) noexcept
    : handle_{handle}, in_{in}, statement_{s} {}

  failure failure_of(int code) const;

  sqlite3* handle_;
  open_file* in_; ///< null on a connection of the caller
  std::unique_ptr<sqlite3_stmt, finalizer> statement_;
};

/// A prepared statement, and what its placeholders mean. Placeholders keep
/// their values from run to run. The rows of a trip differ in little but their
/// ids, and so instants and names are bound only when they change.
class ready_statement {
public:
  /// @param meaning outlives this.
  ready_statement(prepared text, const statement& meaning);

  expected<void> bind(const bindings& with);

  prepared text;

private:
  expected<void> bind_one(std::size_t at, int n, const bindings& with);
  expected<void> bind_time(std::size_t at, int n, time_point t);

  const statement* meaning_;
  /// The instant that each placeholder has now. One that has a name counts as
  /// having an instant.
  std::vector<std::optional<time_point>> bound_;
  std::optional<time_point> written_;
  std::string instant_; ///< `written_` as text
};

} // namespace inbox::sqlite
