#pragma once

#include <memory>
#include <stop_token>

#include "program/worker_supervisor.hpp"

namespace inboxctl {

/// A handler that keeps one process of a program alive and exchanges JSON lines
/// with it. The program starts now, and ends with the handler.
/// @param stopping requested when this process is told to stop.
/// @returns `errc::not_started` if the system has no file descriptor left.
inbox::expected<std::shared_ptr<inbox::async_handler>>
long_running_handler(long_running_settings settings, std::stop_token stopping);

} // namespace inboxctl
