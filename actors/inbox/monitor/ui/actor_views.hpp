#pragma once

// What the page shows of durable actors.

#include "inbox/monitor/ui/page_api.hpp"

namespace inbox::actors {

/// The load and the trouble of a queue's actors.
page_json actor_report_json(const subscription& queue,
                            const actor_report& report,
                            const mail_counts& mail);

/// One page of `actors`. `next` continues it, and is empty on the last page.
[[nodiscard]] expected<page_json>
actor_page_json(admin& api, const subscription& queue, actor_filter filter);

/// The reasons for which messages were set aside.
[[nodiscard]] expected<page_json>
message_failures_json(admin& api, const subscription& queue);

/// Adds `actor` to the actors in a result of `previews_json`. They stay jobs if
/// their mail cannot be read.
page_json with_actors(page_json jobs, admin& api, const subscription& queue);

/// Adds `timers`, `timer_count` and `state_version` to the view of an actor.
[[nodiscard]] expected<page_json> with_timers(page_json view, admin& api,
                                              const subscription& queue);

} // namespace inbox::actors
