#pragma once

#include "inbox/admin/call.hpp"

namespace inbox {

/// Names what holds vacuum back, if anything does. It is a warning once that
/// has lasted a while and the queue's table has dead rows.
void check_vacuum(const detail::admin_call& call, findings& into);

/// Warns if the primary key is far larger than its rows need. Vacuum frees only
/// empty pages, and each row that stays can keep one.
void check_primary_key(const detail::admin_call& call, findings& into);

} // namespace inbox
