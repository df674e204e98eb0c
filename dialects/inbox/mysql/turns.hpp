#pragma once

#include "inbox/mysql/claim_indexes.hpp"
#include "inbox/sql/turns.hpp"

namespace inbox::mysql {

/// The statements of a queue whose keys take turns. A claim is for one turn.
/// @param indexes `claim` is the index of turns, if the table has it.
turn_statements turns_of(const inbox::dialect& speaks,
                         const subscription& queue,
                         const claim_indexes& indexes);

} // namespace inbox::mysql
