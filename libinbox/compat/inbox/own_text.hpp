#pragma once

/// @file
/// @deprecated Include "inbox/table/custom_text.hpp".

#include "inbox/table/custom_text.hpp"
#include "inbox/table/deprecated_rules.hpp"
