#pragma once

// The include path of earlier releases.

#include "inbox/monitor/ui.hpp"
