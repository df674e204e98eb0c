#pragma once

// Durable workflows: `inbox::workflow<T>`, `inbox::steps` and `send_signal`.

#include "inbox/steps/send_signal.hpp"
#include "inbox/steps/steps.hpp"
