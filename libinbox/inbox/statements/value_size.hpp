#pragma once

// Expressions that keep large values out of a query's result.

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

/// The size of a text in bytes.
std::string byte_size(const dialect& sql, const std::string& text);

/// A text, or NULL if it has more than `max_bytes`.
std::string if_at_most(const dialect& sql, const std::string& text,
                       std::size_t max_bytes);

/// The size of a job's payload in bytes. Postgres counts a binary payload twice
/// if the description does not give its type.
std::string payload_size(const dialect& sql, const table& jobs);

/// Whether claims leave out large payloads; see `table::defers_payloads`.
bool defers_payloads(const dialect& sql, const table& jobs);

/// Selects a column for a claim. A deferred payload is NULL.
fragment unless_deferred(const table& jobs, const table_column& column);

} // namespace inbox::sql
