#include "inbox/memory/session.hpp"

namespace inbox::memory {

namespace {

std::unexpected<failure> no_tables(std::string_view broker) {
  return refuse(
    errc::declaration,
    std::string{broker}
      + " has messages and no tables: send them with service::publish");
}

} // namespace

std::string dialect::quote(std::string_view identifier) const {
  return '"' + std::string{identifier} + '"';
}

expected<shared_statements> dialect::build(const subscription& s) const {
  if (s.description != messages())
    return no_tables(name_);
  auto set = std::make_shared<statement_set>(s);
  set->put_claim({0, {}, {}});
  return set;
}

expected<statement> dialect::insert(const table&,
                                    std::span<const std::uint16_t>,
                                    std::size_t) const {
  return no_tables(name_);
}

expected<std::string> dialect::ddl(const subscription&) const {
  return no_tables(name_);
}

expected<server_facts> session::open() {
  if (auto ready = ready_ ? ready_() : expected<void>{}; !ready)
    return std::unexpected(ready.error());
  return server_facts{product_, ""};
}

expected<execution> session::execute(std::string_view, std::span<const value>) {
  return no_tables(product_);
}

std::shared_ptr<void> subscribe(std::shared_ptr<store> to,
                                std::span<const shared_statements> queues,
                                const news& wake) {
  for (const auto& q : queues)
    to->join(q, wake);
  return {nullptr,
          [to, all = std::vector(queues.begin(), queues.end())](void*) {
            for (const auto& q : all)
              to->leave(q);
          }};
}

} // namespace inbox::memory
