#pragma once

#include "inbox/sql/records.hpp"

namespace inbox::sql {

struct inspection;

/// A base of dialects, with the statements that most databases write alike.
class common_dialect : public dialect {
public:
  std::string placeholder(std::size_t) const override { return "?"; }
  expected<statement> insert(const table& t,
                             std::span<const std::uint16_t> columns,
                             std::size_t rows) const override;
  [[nodiscard]] expected<request_key_statements>
  request_keys(const table& jobs, std::size_t keys) const override;
  expected<look_statements> look(const subscription& s) const override;
  expected<statement> administer(const subscription& s,
                                 const admin_query& what) const override;
  expected<record_statements> records(const table& t) const override;

private:
  /// How the database tells the state of a queue's rows. The dialect and the
  /// subscription must outlive the result.
  [[nodiscard]] virtual inspection inspect(const subscription& s) const = 0;
  [[nodiscard]] virtual record_style record_spelling() const { return {}; }
};

} // namespace inbox::sql
