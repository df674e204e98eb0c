#pragma once

#include <optional>

#include "inbox/sql/common_dialect.hpp"

namespace inbox::sqlite {

/// The statements of SQLite, which serve the lease form and the advisory form.
/// A claim is a SELECT and the `acquire` of its rows, in one BEGIN IMMEDIATE.
/// The placeholder in a list of ids stands for one id or for many.
class dialect : public sql::common_dialect {
public:
  std::string_view name() const noexcept override { return "sqlite"; }
  std::string quote(std::string_view identifier) const override;

  /// @returns `errc::unsupported_fifo`, `errc::unsupported_opening`, or
  ///          `errc::unsupported_form` for row locks, which SQLite does not
  ///          have (C-018).
  expected<shared_statements> build(const subscription& s) const override;

  expected<unique_row_statements>
  insert_unique(const table& t,
                std::span<const std::uint16_t> columns) const override;

  /// SQLite takes fewer rows at a time than a server: a statement costs no
  /// round trip.
  std::size_t insert_limit(std::size_t columns) const noexcept override;

  expected<mending_statements> mend(const mending& what) const override;
  findings diagnose(inbox::connection& link,
                    const subscription& s) const override;

  expected<std::string> ddl(const subscription& s) const override;
  std::string_view skip_condition() const noexcept override {
    return "instr(?, '|~|' || $ || '|~|') + "
           "instr(?, '|~|x' || lower(hex($)) || '|~|') = 0";
  }
  std::string table_lookup(const table_name& t) const override;
  std::optional<index_advice> claim_index(const table& t) const override;
  std::vector<index_advice> key_indexes(const subscription& s) const override;

  /// The statement that opens a transaction of this table for a handler
  /// (C-091). The library's own writes open by BEGIN IMMEDIATE.
  /// @returns `errc::unsupported_opening` for an isolation level, which SQLite
  ///          does not have.
  expected<std::string> begin(const table& t) const;

  /// Finds waiting rows whose due time SQLite's date functions do not read, so
  /// that they never become due. It answers id and value of ten rows at most.
  /// @returns nothing for a table without due times.
  std::optional<statement> find_unreadable_time(const table& t) const;

private:
  /// Goes by the date functions, and so is right for every form of time.
  [[nodiscard]] sql::inspection inspect(const subscription& s) const override;

  /// SQLite compares times of any form only as Julian days, and has no DEFAULT
  /// in an UPDATE.
  [[nodiscard]] sql::record_style record_spelling() const override {
    return {"julianday($)", "NULL"};
  }
};

} // namespace inbox::sqlite
