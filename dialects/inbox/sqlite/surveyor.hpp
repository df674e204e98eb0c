#pragma once

#include "inbox/admin/adopt/surveyor.hpp"

namespace inbox::sqlite {

/// What precedes the name of an object in the table's schema.
[[nodiscard]] std::string schema_prefix(const inbox::dialect& sql,
                                        const table_name& table);

/// The SQL for adopting a table on SQLite.
class surveyor : public adopt::surveyor {
public:
  adopt::catalog_queries catalog(const inbox::dialect& sql,
                                 const table_name& table) const override;
  adopt::survey_syntax syntax() const override;
  std::string text_literal(std::string_view text) const override;
  column_type intended_type(const stored_column& column) const override;
};

} // namespace inbox::sqlite
