#pragma once

/// @file
/// @deprecated Include "inbox/table/custom_rules.hpp".

#include "inbox/table/custom_rules.hpp"
#include "inbox/table/deprecated_rules.hpp"
