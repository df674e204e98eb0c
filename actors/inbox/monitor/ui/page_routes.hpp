#pragma once

#include "inbox/monitor/ui/page_server.hpp"
#include "inbox/monitor/ui/queue_plots.hpp"
#include "inbox/monitor/ui/queue_questions.hpp"

namespace inbox::actors {

/// The page's server and its routes under `/api/`, with the queues that they
/// are about.
class page_routes {
public:
  /// @param settings have a token.
  /// @param is_token_generated the user did not choose the token.
  /// @param host null unless the page shows a service.
  page_routes(const connection_source& source, pool database,
              std::vector<job_counter> queues, ui_settings settings,
              bool is_token_generated, const service* host);

  /// Interrupts the running request, and refuses later ones.
  ~page_routes() { questions_.stop(); }

  /// Has all routes and their timers. The caller lets it listen.
  page_server& server() noexcept { return server_; }

private:
  using queue_route = std::function<expected<page_json>(const subscription&,
                                                        const page_request&)>;

  void add_overviews();
  void add_job_views();
  void add_actions();
  void add_actor_views();
  void add_mail_actions();
  /// A route about the queue that the parameter `queue` names.
  page_server::route for_queue(queue_route respond) const;
  expected<const subscription*> find(const std::string& name) const;

  page_json overview(std::int64_t after) const;
  page_json schedules(admin& api) const;
  expected<page_json> processes(admin& api) const;
  expected<page_json> outbox(const std::string& name);
  /// `paused` in the result is the queue's new state.
  expected<page_json> change_pause(const subscription& queue, bool paused);

  const ui_settings settings_;
  const service* host_;
  const page_json features_; ///< of each queue that it was given
  queue_plots history_;
  queue_questions questions_;
  page_server server_; ///< Last: it uses the others.
};

} // namespace inbox::actors
