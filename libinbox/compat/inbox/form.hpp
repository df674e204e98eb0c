#pragma once

/// @file
/// @deprecated Include "inbox/table/form.hpp".

#include "inbox/table/deprecated.hpp"
#include "inbox/table/form.hpp"
