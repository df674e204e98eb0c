#pragma once

/// @file
/// @deprecated Include "inbox/monitor/monitor.hpp".

#include "inbox/monitor/monitor.hpp"
