#pragma once

// What operators do, by a connection of their own. Included after a test's
// CAF_SUITE.

#include "inbox/admin/cancel.hpp"
#include "inbox/store/pause.hpp"
#include "inbox/test/conformance.hpp"

namespace inbox::test {

/// Somebody at another machine, for all that the services know.
class operator_beside {
public:
  explicit operator_beside(stand& of)
    : of_{of}, to_{unbox(of.make_pool().to)}, on_{to_->connect()} {
    unbox(on_->open());
  }

  connection& on() const { return *on_; }
  const dialect& speaks() const { return to_->speaks(); }

  bool pause(const subscription& queue) const {
    return unbox(inbox::pause(on(), speaks(), queue, "ada@host"));
  }
  bool resume(const subscription& queue) const {
    return unbox(inbox::resume(on(), speaks(), queue));
  }

  /// Until the row is not in work any more.
  cancel_state cancel(const subscription& queue, const value& id) const {
    row_cancel one{on(), speaks(), queue, id, "ada@host"};
    auto now = cancel_state::in_work;
    INBOX_UNTIL(of_, (now = unbox(one.look())) != cancel_state::in_work);
    return now;
  }

private:
  stand& of_;
  shared_database to_;
  std::unique_ptr<connection> on_;
};

} // namespace inbox::test
