#pragma once

#include "inbox/sql/records.hpp"

namespace inbox::sql {

struct inspection;

/// A base of dialects, with the statements that all databases write alike.
class common_dialect : public dialect {
public:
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
