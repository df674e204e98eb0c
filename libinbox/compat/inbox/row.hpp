#pragma once

/// @file
/// @deprecated Include "inbox/values/row.hpp".

#include "inbox/values/row.hpp"
