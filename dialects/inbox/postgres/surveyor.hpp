#pragma once

#include "inbox/admin/adopt/surveyor.hpp"

namespace inbox::postgres {

/// The SQL for adopting a table on PostgreSQL.
class surveyor : public adopt::surveyor {
public:
  adopt::catalog_queries catalog(const inbox::dialect& sql,
                                 const table_name& table) const override;
  adopt::survey_syntax syntax() const override;
  std::string text_literal(std::string_view text) const override;
};

} // namespace inbox::postgres
