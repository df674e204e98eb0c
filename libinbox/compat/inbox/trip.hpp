#pragma once

/// @file
/// @deprecated Include "inbox/statements/trip.hpp".

#include "inbox/statements/trip.hpp"
