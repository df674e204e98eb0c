#pragma once

#include <span>
#include <string>
#include <vector>

#include "inbox/statements/bindings.hpp"

namespace inbox::mysql {

/// The number of placeholders for a list of so many ids. There are few such
/// numbers, so that few statements are prepared.
std::size_t list_size(std::size_t ids) noexcept;

/// The values of a statement in the order of its placeholders. The last id of a
/// list is repeated until the list is long enough.
std::vector<value_view> bind(const statement& s, const bindings& what);

/// A value as an SQL literal, which means the same in every sql_mode.
std::string literal_of(const value_view& v);

/// The text with these literals in place of its placeholders.
std::string fill_in(std::string_view text,
                    std::span<const std::string> literals);

} // namespace inbox::mysql
