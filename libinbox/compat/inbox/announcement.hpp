#pragma once

/// @file
/// @deprecated Include "inbox/statements/announcement.hpp".

#include "inbox/statements/announcement.hpp"
