#pragma once

#include "inbox/statements/dialect.hpp"

namespace inbox::sql {

/// See `dialect::request_keys`.
request_key_statements request_keys(const dialect& speaks, const table& jobs,
                                    std::size_t keys);

} // namespace inbox::sql
