#pragma once

#include "inbox/statements/bindings.hpp"

namespace inbox::sql {

using inbox::bindings;
using inbox::column_bounds;
using inbox::step_of;
using inbox::value_of;

} // namespace inbox::sql
