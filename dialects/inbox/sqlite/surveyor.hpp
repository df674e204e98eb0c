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
  std::string text_prefix(const std::string& column,
                          std::size_t characters) const override;
  std::string now() const override;
  std::string text_literal(std::string_view text) const override;
  std::string time_definition(column_role role) const override;
  column_type intended_type(const stored_column& column) const override;
  std::string has_passed(const std::string& column) const override;
  std::string id_index(const inbox::dialect& sql, const table_name& table,
                       const std::string& id) const override;
};

} // namespace inbox::sqlite
