#pragma once

/// @file
/// @deprecated Include "inbox/table/table_name.hpp".

#include "inbox/table/table_name.hpp"
