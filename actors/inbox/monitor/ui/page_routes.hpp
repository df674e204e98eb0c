#pragma once

#include "inbox/monitor/ui/page_server.hpp"
#include "inbox/monitor/ui/queue_plots.hpp"
#include "inbox/monitor/ui/queue_questions.hpp"

namespace inbox::actors {

/// The routes under `/api/`, with the queues that they are about.
class page_routes {
public:
  /// @param settings outlive this.
  /// @param host null unless the page shows a service.
  page_routes(const connection_source& source, pool database,
              std::vector<job_counter> queues, const ui_settings& settings,
              const service* host);

  /// Adds the routes and their timers. @param server ends before this does.
  void add_to(page_server& server);

  /// Interrupts the running request, and refuses later ones.
  void stop() { questions_.stop(); }

private:
  using queue_route = std::function<expected<page_json>(const subscription&,
                                                        const page_request&)>;

  void add_overviews(page_server& server);
  void add_job_views(page_server& server);
  void add_actions(page_server& server);
  void add_actor_views(page_server& server);
  void add_mail_actions(page_server& server);
  /// A route about the queue that the parameter `queue` names.
  page_server::route for_queue(queue_route respond) const;
  expected<const subscription*> find(const std::string& name) const;

  page_json overview(std::int64_t after) const;
  page_json schedules(admin& api) const;
  expected<page_json> processes(admin& api) const;
  expected<page_json> outbox(const std::string& name);
  expected<page_json> change_pause(const subscription& queue, bool paused);

  const ui_settings& settings_;
  const service* host_;
  const page_json features_; ///< of each queue that it was given
  queue_plots history_;
  queue_questions questions_;
};

} // namespace inbox::actors
