#pragma once

#include "inbox/sql/common_dialect.hpp"

namespace inbox::postgres {

/// The statements of Postgres. In the lease form a settlement takes an array of
/// ids that share a lease, and answers the ids of the rows that it changed. In
/// the row lock form it takes one id, in the transaction of the claim.
class dialect : public sql::common_dialect {
public:
  dialect() = default;
  /// @param for_citus avoids what Citus cannot run on a distributed schema. The
  ///        statements are also correct for other tables.
  explicit dialect(bool for_citus) : is_for_citus_{for_citus} {}

  bool is_for_citus() const noexcept override { return is_for_citus_; }
  std::string_view name() const noexcept override { return "postgres"; }
  std::string quote(std::string_view identifier) const override;
  std::string placeholder(std::size_t n) const override;

  /// @returns `errc::unsupported_fifo`, `errc::unsupported_form`,
  ///          `errc::unsupported_opening` or `errc::identifier_too_long`.
  expected<shared_statements> build(const subscription& s) const override;

  expected<unique_row_statements>
  insert_unique(const table& t,
                std::span<const std::uint16_t> columns) const override;

  /// The protocol and libpq bound the number of placeholders.
  std::size_t insert_limit(std::size_t columns) const noexcept override;

  expected<mending_statements> mend(const mending& what) const override;
  findings diagnose(inbox::connection& link,
                    const subscription& s) const override;

  /// A claim of the advisory form locks the keys that it sees for a moment, and
  /// keeps out whoever wants to lock one meanwhile. So does a claim of a FIFO
  /// group.
  bool claims_pass_over_free_rows(const table& t) const noexcept override {
    return t.kind() == form::advisory || t.is_fifo();
  }

  expected<std::string> ddl(const subscription& s) const override;
  /// The planner expects few rows from `= 0`, and would choose another plan.
  std::string_view skip_condition() const noexcept override {
    return "least(strpos(?, '|~|' || ltrim($::text, chr(92)) || '|~|'), 1) "
           "<> 1";
  }
  std::string table_lookup(const table_name& t) const override;
  std::optional<index_advice> claim_index(const table& t) const override;
  std::vector<index_advice> key_indexes(const subscription& s) const override;

  /// The table's name as it is described, without quotes.
  expected<std::string> channel(const table& t) const override;
  std::string announcement(std::size_t groups) const override;
  std::string announcing_trigger(const table& t) const override;
  std::string payload_for(std::string_view group) const override;

  /// The statement that opens a transaction of this table (C-091).
  /// @returns `errc::unsupported_opening` for what only others have.
  expected<std::string> begin(const table& t) const;

private:
  [[nodiscard]] sql::inspection inspect(const subscription& s) const override;

  bool is_for_citus_ = false;
};

} // namespace inbox::postgres
