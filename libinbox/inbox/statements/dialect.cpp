#include "inbox/statements/dialect.hpp"

#include "inbox/statements/driver.hpp"
#include "inbox/statements/mending.hpp"

namespace inbox {

std::string dialect::quote_table(const table_name& t) const {
  return t.schema().empty() ? quote(t.name())
                            : quote(t.schema()) + "." + quote(t.name());
}

expected<std::string> dialect::channel(const table& t) const {
  return std::unexpected(
    failure{errc::declaration,
            "listen_notify is a Postgres setting; " + std::string{name()}
              + " has no notifications. Leave it out: queues are polled, and "
                "jobs that this process enqueues wake them at once"}
      .on_table(t.name().qualified()));
}

expected<request_key_statements> dialect::request_keys(const table&,
                                                       std::size_t) const {
  return refuse(errc::declaration,
                "this database has no request keys; use a unique key");
}

expected<unique_row_statements>
dialect::insert_unique(const table& t, std::span<const std::uint16_t>) const {
  return std::unexpected(failure{
    errc::declaration, std::string{name()} + " does not support unique keys"}
                           .on_table(t.name().qualified()));
}

expected<record_statements> dialect::records(const table& t) const {
  return std::unexpected(failure{
    errc::declaration, std::string{name()} + " does not support outbox records"}
                           .on_table(t.name().qualified()));
}

expected<mending_statements> dialect::mend(const mending& what) const {
  return std::unexpected(failure{
    errc::declaration, std::string{name()} + " does not support changing jobs"}
                           .in_subscription(what.of.name));
}

expected<look_statements> dialect::look(const subscription& s) const {
  return std::unexpected(
    failure{errc::declaration,
            std::string{name()} + " does not report the state of its jobs"}
      .in_subscription(s.name));
}

expected<statement> dialect::administer(const subscription&,
                                        const admin_query&) const {
  return refuse(errc::declaration,
                std::string{name()} + " has no tables to inspect or change");
}

findings dialect::diagnose(connection&, const subscription&) const {
  return {};
}

expected<std::unique_ptr<number_locks>> database::locks() const {
  return refuse(errc::unsupported_form,
                description() + " has no locks that other processes can see");
}

expected<void> database::send(const outgoing& message) const {
  return refuse(errc::no_route, description()
                                  + " is not a broker, so the message \""
                                  + message.name + "\" needs a route");
}

expected<std::shared_ptr<void>>
database::subscribe(std::span<const shared_statements>,
                    const std::function<void(const std::string&)>&) const {
  return nullptr;
}

} // namespace inbox
