#include "inbox/delivery/argument.hpp"

#include <utility>

namespace inbox {

namespace {

thread_local handler_scope* scope = nullptr;

} // namespace

handler_scope::handler_scope(const database* in, const lent_client* writes_by,
                             std::shared_ptr<client_lender> lends,
                             const publisher* publishes) noexcept
  : in_{in},
    writes_by_{writes_by},
    lends_{std::move(lends)},
    publishes_{publishes},
    before_{std::exchange(scope, this)} {}

handler_scope::~handler_scope() {
  scope = before_;
}

const handler_scope* handler_scope::here() noexcept {
  return scope;
}

void handler_scope::leave(after_call later) {
  if (scope)
    scope->left_.push_back(std::move(later));
}

expected<publisher> argument_of<publisher>::from(const context& about) {
  return from(about.signal());
}

expected<publisher> argument_of<publisher>::from(const stop_signal&) {
  if (!scope || !scope->publishes())
    return refuse(errc::handler_failed,
                  "no message can be sent here: the service has no route (see "
                  "service::route)");
  return *scope->publishes();
}

expected<client_base> client_base::take(const stop_signal& asked) {
  if (!scope || !scope->lends())
    return refuse(errc::handler_failed,
                  "only a service can give connections to handlers");
  const auto& from = scope->lends();
  return from->lend(asked.token(), scope->writes_by())
    .transform([&from](handler_client* on) {
      return client_base{from, on};
    });
}

client_base::~client_base() {
  if (from_)
    from_->take_back(*on_);
}

void client_base::end(handled& answer) {
  const auto from = std::exchange(from_, nullptr);
  auto fault = from ? from->take_back(*on_) : std::nullopt;
  if (!fault)
    return;
  // The one explains a failure, the other must not be acknowledged.
  const bool explains = fault->code() == errc::would_block_itself;
  if (explains != answer.has_value())
    answer = std::unexpected(std::move(*fault));
}

} // namespace inbox
