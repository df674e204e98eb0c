#pragma once

#include "inbox/sql/lent_trip.hpp"

namespace inbox::sql {

/// Runs a trip whose settlements may be functions of the service's own. Each of
/// them has a transaction for itself, in which its row is seen to be held, and
/// the function writes; a row lock has such a transaction already. A function
/// that claims or extends also has a transaction for each call. The rest of the
/// trip goes as the table's form does it.
trip_result run_called(connection& on, const trip& request,
                       const lent_steps& how);

} // namespace inbox::sql
