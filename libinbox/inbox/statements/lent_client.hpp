#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "inbox/table/table_name.hpp"
#include "inbox/values/error.hpp"

namespace inbox {

/// Rows that a handler has put into a table, which nobody sees before the
/// commit.
struct added_rows {
  table_name to;
  std::set<std::string> groups; ///< as `written_groups::all` tells them
};

/// A session that is lent to a handler, seen as its client library sees it. The
/// handler's thread uses it.
class lent_client {
public:
  virtual ~lent_client() = default;

  /// The client library's own object.
  virtual void* native() noexcept = 0;

  /// The handler has returned, and the client library lets go of the session.
  /// @returns why the transaction must not be committed, if it must not.
  virtual std::optional<failure> let_go() = 0;

  /// Whether what another session writes now would wait for this transaction's
  /// end, or keep it from its commit (SQLite).
  virtual bool minds_other_writes() const noexcept { return false; }

  /// Calls `wait`, which needs a write of another connection. A transaction
  /// that has begun with the database's only write lock (SQLite) ends before,
  /// and begins again afterwards. @pre the handler has not run.
  /// @returns why the lock could not be taken again.
  virtual expected<void> without_write_lock(const std::function<void()>& wait) {
    wait();
    return {};
  }

  /// Whoever serves these rows is woken after the commit.
  void note(added_rows rows) { added_.push_back(std::move(rows)); }
  const std::vector<added_rows>& added() const noexcept { return added_; }

  /// The transaction is to tell the services that listen of rows it adds.
  bool announces = false;

private:
  std::vector<added_rows> added_;
};

} // namespace inbox
