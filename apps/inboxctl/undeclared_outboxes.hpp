#pragma once

#include "workspace.hpp"

namespace inboxctl {

/// The name of the standard outbox, which lies in the schema of the job table.
std::string outbox_beside(const std::string& job_table);

/// Adds the names that wait in the standard outbox and have no section, such as
/// those that only a C++ service uses.
/// @pre the configuration has a standard table.
void add_undeclared_outboxes(workspace& work);

/// Whether `add_undeclared_outboxes` added the outbox.
bool is_undeclared(const inbox::record_settings& outbox);

/// The doctor's warning about such an outbox, with the section to add.
inbox::finding undeclared_outbox_warning(const inbox::record_settings& outbox);

/// Warns of records that wait beside the job table, while the section of their
/// name reads a table in another schema.
std::optional<inbox::finding>
check_outbox_schema(const workspace& work, inbox::admin& admin,
                    const inbox::subscription& outbox);

} // namespace inboxctl
