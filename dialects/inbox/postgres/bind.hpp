#pragma once

#include <memory_resource>

#include "inbox/postgres/prepared.hpp"
#include "inbox/postgres/wire.hpp"
#include "inbox/statements/bindings.hpp"

namespace inbox::postgres {

/// Binds the values of a statement in the order of its placeholders.
/// @param room holds the parameters, and outlives them.
/// @returns `errc::wrong_type` when a value does not fit the type that the
///          server wants, and `errc::statement` when there is no value for a
///          placeholder.
expected<arguments>
bind(const statement& s, const prepared& how, const bindings& what,
     std::pmr::memory_resource* room = std::pmr::get_default_resource());

/// Checks that the server's types can hold what the placeholders and the
/// columns mean.
/// @returns `errc::schema`, naming the column and what it must be.
expected<void> check_types(const statement& s, const prepared& how,
                           const table& of);

} // namespace inbox::postgres
