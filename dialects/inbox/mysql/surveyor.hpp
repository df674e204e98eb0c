#pragma once

#include "inbox/admin/adopt/surveyor.hpp"

namespace inbox::mysql {

/// The table's schema as an SQL value, to compare with the catalog's.
[[nodiscard]] std::string schema_value(const table_name& table);

/// ` FROM` a view of information_schema, and ` WHERE` it is about this table.
[[nodiscard]] std::string from_catalog(const std::string& view,
                                       const table_name& table);

/// The SQL for adopting a table on MySQL and MariaDB.
class surveyor : public adopt::surveyor {
public:
  adopt::catalog_queries catalog(const inbox::dialect& sql,
                                 const table_name& table) const override;
  adopt::survey_syntax syntax() const override;
  std::string text_literal(std::string_view text) const override;
  bool is_indexable(const stored_column& column) const override;
};

} // namespace inbox::mysql
