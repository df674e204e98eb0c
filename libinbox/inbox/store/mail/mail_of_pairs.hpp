#pragma once

#include <set>

#include "inbox/store/executor.hpp"
#include "inbox/table/new_row.hpp"

namespace inbox::store {

/// Puts the mail that jobs have sent into the mailboxes of those actors that
/// can take it at once: they exist, do not run, are not locked, and have no
/// earlier mail in `inbox.signals`. It waits for none of them.
/// @param mail for which `is_mail_of_pair` holds; keeps what has to be queued.
/// @returns the queues to wake after the commit.
expected<std::set<std::string>>
deliver_at_once(const executor& tables, std::vector<const new_row*>& mail,
                time_point now);

} // namespace inbox::store
