#include "inbox/postgres/listener.hpp"

#include <algorithm>

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/set_up.hpp"
#include "inbox/sql/answers.hpp"

namespace inbox::postgres {

namespace {

/// How long the server may be silent. Together with the time between two
/// checks, a dead server is noticed within 15 s.
constexpr duration sign_of_life = 3s;

struct free_notify {
  void operator()(PGnotify* n) const noexcept { PQfreemem(n); }
};

} // namespace

listener::listener(address where, session_settings settings)
  : where_{std::move(where)} {
  settings.statement_timeout = std::min(settings.statement_timeout,
                                        sign_of_life);
  session_.settings = settings;
}

expected<void> listener::open(std::span<const std::string> channels) {
  // Ends a connection whose other end is dead and acknowledges nothing.
  const parameter_list defaults{{"tcp_user_timeout", "20000"}};
  if (auto in = session_.on.open(where_, session_.settings.connect_timeout,
                                 defaults);
      !in)
    return std::unexpected(sql::not_opened(in.error(), where_.description));
  if (auto ready = set_up(session_, false); !ready)
    return std::unexpected(ready.error());
  std::string listen = channels.empty() ? "SELECT 1" : "";
  for (const auto& channel : channels)
    listen += "LISTEN " + dialect{}.quote(channel) + ";";
  if (auto done = session_.on.ask(listen.c_str(), session_.until()); !done)
    return std::unexpected(std::move(done.error()).at(listen));
  return {};
}

expected<std::vector<notification>> listener::wait(duration at_most) {
  auto come = heard();
  if (!come.empty())
    return come;
  return session_.on.await_input(within(at_most)).transform([this](bool) {
    return heard();
  });
}

expected<std::vector<std::size_t>>
listener::probe(std::span<const probe_order> all, time_point now) {
  return session_.on.ask("SELECT 1", session_.until())
    .and_then([&](const auto&) { return prober::probe(all, now); });
}

std::vector<notification> listener::heard() {
  std::vector<notification> all;
  while (const auto one = std::unique_ptr<PGnotify, free_notify>{
           PQnotifies(session_.on.raw())})
    all.push_back({one->relname, one->extra});
  return all;
}

} // namespace inbox::postgres
