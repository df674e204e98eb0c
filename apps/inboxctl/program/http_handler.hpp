#pragma once

#include "inbox/delivery/context.hpp"
#include "inbox/settings.hpp"
#include "inbox/statements/finding.hpp"
#include "inbox/values/log.hpp"

namespace inboxctl {

/// A handler that posts each job to a URL, and maps the status to an outcome.
/// @returns `errc::invalid_setting` for an invalid URL or secret, and in a
///          build without libcurl.
inbox::expected<inbox::handler> http_handler(const inbox::http_endpoint& to,
                                             const inbox::subscription& queue,
                                             inbox::log_sink log);

/// For `doctor`: whether the endpoint accepts a connection.
inbox::finding check_endpoint(const inbox::http_endpoint& to);

} // namespace inboxctl
