#pragma once

#include "inbox/mysql/claim_indexes.hpp"
#include "inbox/mysql/portable_sql.hpp"
#include "inbox/mysql/product.hpp"
#include "inbox/sql/common_dialect.hpp"

namespace inbox::mysql {

/// Ends a MySQL insert for which the server makes the ids. MySQL cannot return
/// them, and so the session asks for them afterwards.
inline constexpr std::string_view gives_last_ids = " /* LAST_INSERT_ID */";

/// The name that `ddl` gives the index of the claims. Empty when the claim
/// order is that of the ids.
std::string claim_index_name(const table& t);

/// The statements of MySQL and MariaDB. In the lease form a settlement takes a
/// list of ids that share a lease. In the row lock form it takes one id, in the
/// transaction of the claim.
class dialect : public sql::common_dialect {
public:
  explicit dialect(product of) noexcept : of_{of} {}

  /// A configuration names both products "mysql".
  std::string_view name() const noexcept override { return "mysql"; }
  std::string quote(std::string_view identifier) const override;

  /// @returns `errc::unsupported_fifo`, `errc::unsupported_form`,
  ///          `errc::unsupported_opening`, `errc::identifier_too_long` or, for
  ///          a claim of the service's own in the lease form,
  ///          `errc::declaration`.
  expected<shared_statements> build(const subscription& s) const override;

  /// Builds statements whose claims use these indexes of the table.
  expected<shared_statements> build(const subscription& s,
                                    const claim_indexes& indexes) const;

  expected<statement> insert(const table& t,
                             std::span<const std::uint16_t> columns,
                             std::size_t rows) const override;

  expected<unique_row_statements>
  insert_unique(const table& t,
                std::span<const std::uint16_t> columns) const override;

  statement returning_id(statement insert, const table& t) const override;

  /// The protocol bounds the number of placeholders.
  std::size_t insert_limit(std::size_t columns) const noexcept override;

  expected<mending_statements> mend(const mending& what) const override;
  findings diagnose(inbox::connection& link,
                    const subscription& s) const override;

  /// InnoDB also locks the index entry behind the rows that a short claim
  /// takes, until its transaction ends. It may be the first row of the next
  /// group.
  bool claims_pass_over_free_rows(const table&) const noexcept override {
    return true;
  }

  expected<std::string> ddl(const subscription& s) const override;
  std::string_view skip_condition() const noexcept override {
    return "LOCATE(CONCAT('|~|', $, '|~|'), ?) + "
           "LOCATE(CONCAT('|~|x', LOWER(HEX($)), '|~|'), ?) = 0";
  }
  std::string table_lookup(const table_name& t) const override;
  std::string name_type(std::size_t characters) const override {
    return inbox::dialect::name_type(characters) + " CHARACTER SET utf8mb4"
           + exact_collation;
  }
  std::optional<index_advice> claim_index(const table& t) const override;
  std::vector<index_advice> key_indexes(const subscription& s) const override;

  /// A query of the indexes that a claim could walk, the best one first. Empty
  /// when the claim order is that of the ids.
  std::string find_claim_index(const table& t) const;

  /// A query of the name of the key index, for a queue with `ordered_by_key`.
  std::string find_key_index(const table& t) const;

  /// A query of the name of an index on the id. Empty in the advisory form.
  std::string find_id_index(const table& t) const;

  /// A query of the table's time columns: the name, 1 where the server writes
  /// the time at every change of the row, and the digits behind the second of
  /// the due time. Empty when no role is played by a time.
  std::string find_times(const table& t) const;

  /// The isolation level of this table's transactions, as SET TRANSACTION takes
  /// it. Empty for the session's own level (C-091).
  /// @returns `errc::unsupported_opening` for what only others have.
  expected<std::string> level(const table& t) const;

private:
  [[nodiscard]] sql::inspection inspect(const subscription& s) const override;

  product of_;
};

} // namespace inbox::mysql
