#pragma once

/// @file
/// @deprecated Include "inbox/table/policy.hpp".

#include "inbox/table/policy.hpp"
