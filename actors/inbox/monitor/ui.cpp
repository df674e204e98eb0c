#include "inbox/monitor/ui.hpp"

#include "inbox/actors/service.hpp"
#include "inbox/monitor/ui/page_routes.hpp"

namespace inbox {

namespace {

/// One for the periodic counts and one for requests.
constexpr std::uint32_t pool_size = 2;

} // namespace

class ui::body : public actors::page_routes {
public:
  using page_routes::page_routes;
};

expected<ui> ui::open(pool over, std::vector<subscription> queues,
                      ui_settings how) {
  if (!over.to)
    return std::unexpected(over.to.error());
  const auto size = std::clamp(over.connection_limit.value_or(pool_size), 1U,
                               pool_size);
  return open_with({.database = *over.to, .size = size}, over,
                   std::move(queues), std::move(how), nullptr);
}

expected<ui> ui::open(const service& shown, ui_settings how) {
  const auto tables = shown.tables();
  if (tables.empty() || tables.front().has_records)
    return refuse(errc::unknown_queue,
                  "the service has no queue for the page to show; check its "
                  "database URL, and declare its queues first");
  if (!how.figures)
    how.figures = [&shown] { return shown.snapshot().queues; };
  const auto& first = tables.front();
  if (how.outboxes.empty())
    for (const auto& one : tables)
      if (one.has_records && one.in->description() == first.in->description())
        how.outboxes.push_back(one.of);
  return open_with({first.in, first.pool, pool_size},
                   {.to = first.in, .listen_notify = first.listen_notify},
                   shown.queues(), std::move(how), &shown);
}

expected<ui> ui::open_with(const actors::connection_source& source, pool over,
                           std::vector<subscription> queues, ui_settings how,
                           const service* host) {
  if (queues.empty() && how.outboxes.empty())
    return refuse(errc::unknown_queue,
                  "there is no queue for the page to show");
  for (const auto& schedule : how.schedules)
    if (std::ranges::count(queues, schedule.queue, &subscription::name) == 0)
      return refuse(errc::unknown_queue,
                    "the schedule \"" + schedule.name + "\" names the queue \""
                      + schedule.queue + "\", which the page does not show");
  const bool has_token = !how.token.empty();
  if (!has_token && !actors::is_local(how.address))
    return refuse(errc::invalid_setting,
                  "other hosts can reach " + how.address
                    + ", and the page shows the contents of jobs; set a token, "
                      "or listen on 127.0.0.1");
  if (!has_token)
    how.token = actors::make_token();
  if (how.token.empty())
    return refuse(errc::invalid_setting,
                  "cannot generate a random token on this system; set one");
  std::vector<job_counter> shown;
  for (auto& queue : queues) {
    auto one = job_counter::make(*source.database, std::move(queue));
    if (!one)
      return std::unexpected(std::move(one.error()));
    shown.push_back(std::move(*one));
  }
  auto made = std::make_unique<body>(source, std::move(over), std::move(shown),
                                     std::move(how), !has_token, host);
  return made->server().listen().transform([&] { return ui{std::move(made)}; });
}

ui::ui(std::unique_ptr<body> made) noexcept : body_{std::move(made)} {}
ui::ui(ui&&) noexcept = default;
ui& ui::operator=(ui&&) noexcept = default;
ui::~ui() = default;

std::string ui::url() const {
  return body_->server().url();
}

} // namespace inbox
