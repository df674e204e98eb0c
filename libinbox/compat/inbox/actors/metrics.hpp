#pragma once

/// @file
/// @deprecated Include "inbox/monitor/metrics.hpp".

#include "inbox/monitor/metrics.hpp"
