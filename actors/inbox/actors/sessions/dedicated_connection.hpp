#pragma once

#include "inbox/statements/driver.hpp"

namespace inbox::actors {

/// Base of a pooled connection that has a single purpose, such as holding
/// locks. The pool opens, replaces and closes it; it runs no queue statements.
class dedicated_connection : public connection {
public:
  expected<void> prepare(const shared_statements&) final { return refused(); }
  trip_result run(const trip&, time_point) final {
    trip_result result;
    result.session_lost = refused().error();
    return result;
  }
  expected<execution> execute(std::string_view, std::span<const value>) final {
    return refused();
  }
  expected<void> begin() final { return refused(); }
  expected<void> commit() final { return refused(); }
  void roll_back() noexcept final {}
  expected<time_point> clock() final { return refused(); }

private:
  static std::unexpected<failure> refused() {
    return refuse(errc::internal, "this connection runs no queue statements");
  }
};

} // namespace inbox::actors
