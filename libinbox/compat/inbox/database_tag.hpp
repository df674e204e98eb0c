#pragma once

/// @file
/// @deprecated Include "inbox/table/database_tag.hpp".

#include "inbox/table/database_tag.hpp"
