#include "inbox/admin/admin.hpp"

#include "inbox/admin/call.hpp"
#include "inbox/statements/added_signal.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/store/notify/notifier.hpp"

namespace inbox {

admin::admin(pool database, admin_settings settings)
  : pool_{std::move(database)}, settings_{std::move(settings)} {}

admin::admin(pool database, connection& borrowed, admin_settings settings)
  : admin{std::move(database), std::move(settings)} {
  borrowed_ = &borrowed;
}

expected<void> admin::connect() {
  if (!pool_.to)
    return std::unexpected(pool_.to.error());
  // Reading the clock detects a connection that the server closed while idle.
  if (borrowed_ || (owned_ && !owned_->has_ended() && owned_->clock()))
    return {};
  owned_.reset();
  auto fresh = (*pool_.to)->connect();
  return fresh->open().transform(
    [&](const server_facts&) { owned_ = std::move(fresh); });
}

failure callback_failure() {
  std::string text = "a callback threw an exception";
  try {
    throw;
  } catch (const std::exception& thrown) {
    text.append(": ").append(thrown.what());
  } catch (...) {
    text.append(" of an unknown type");
  }
  return failure{errc::handler_failed, text}.caused_by(
    std::current_exception());
}

namespace detail {

expected<shared_rows> admin_call::read(const statement& what,
                                       const value& id) const {
  return execute(link, what, queue, {&id, 1})
    .transform([](const execution& result) { return result.rows; });
}

expected<shared_rows> admin_call::read(const admin_query& what,
                                       const value& id) const {
  return sql.administer(queue, what).and_then([&](const statement& text) {
    return read(text, id);
  });
}

expected<shared_rows>
admin_call::read_page(admin_query what,
                      const std::optional<value>& after) const {
  if (!after)
    return read(what);
  what.after_id = true;
  return read_ids({&*after, 1}, link, queue).and_then([&](const auto& ids) {
    return read(what, ids.front());
  });
}

void admin_call::wake(const subscription& target,
                      std::set<std::string> groups) const {
  const auto& described = target.description;
  if (groups.empty())
    groups = {described.has(column_role::group) ? target.group() : ""};
  expected_jobs().notify({.to = described.name(), .groups = groups});
  store::notifier{{.source = database, .log = settings.log}}.notify(
    link, target, std::move(groups));
}

} // namespace detail

} // namespace inbox
