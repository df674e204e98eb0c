#pragma once

// Inspects and changes queues and outboxes, as inboxctl does.

#include "inbox/admin/admin.hpp"
