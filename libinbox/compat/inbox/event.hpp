#pragma once

/// @file
/// @deprecated Include "inbox/table/event.hpp".

#include "inbox/table/event.hpp"
