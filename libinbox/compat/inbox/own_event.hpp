#pragma once

/// @file
/// @deprecated Include "inbox/table/custom_event.hpp".

#include "inbox/table/custom_event.hpp"
#include "inbox/table/deprecated.hpp"
