#pragma once

/// @file
/// @deprecated Include "inbox/table/lock_key.hpp".

#include "inbox/table/lock_key.hpp"
