#pragma once

/// @file
/// @deprecated Include "inbox/monitor/ui.hpp".

#include "inbox/monitor/ui.hpp"
