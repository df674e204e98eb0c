#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include <libpq-fe.h>

#include "inbox/postgres/address.hpp"
#include "inbox/postgres/endpoints.hpp"
#include "inbox/postgres/errors.hpp"
#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox::postgres {

struct clear_result {
  void operator()(PGresult* r) const noexcept { PQclear(r); }
};
using result_ptr = std::unique_ptr<PGresult, clear_result>;

/// The moment when a wait gives up. A steady clock is not moved by anybody.
using deadline = std::chrono::steady_clock::time_point;

deadline within(duration span) noexcept;

/// A connection of libpq's whose every wait ends: with the answer, at a
/// deadline, or by `interrupt` from another thread. It knows nothing of
/// statements. One thread uses it; `interrupt`, `is_lost` and `has_ended` may
/// be called from any.
///
/// Invariant: once an answer has failed to come, the link is lost for ever. It
/// never connects a second time, since its user relies on what the session
/// holds (B73).
class link {
public:
  link();
  ~link();
  link(const link&) = delete;
  link& operator=(const link&) = delete;

  /// Connects and logs in. Of several hosts or addresses it prefers one that
  /// accepts writes, unless the parameters choose a `target_session_attrs`.
  /// @param parameters "dbname" may be a whole URL.
  /// @param timeout for each address, unless the parameters have a
  ///        `connect_timeout`. It does not bound the resolver of host names.
  expected<void> open(const parameter_list& parameters, duration timeout);

  /// Connects to a server with its current password.
  /// @param defaults parameters that the URL may override.
  expected<void> open(const address& server, duration timeout,
                      parameter_list defaults = {});

  /// The connection for calls of libpq; null before `open`.
  PGconn* raw() const noexcept { return conn_.get(); }

  /// Refuses by `errc::connection_lost` when the session is not open or was
  /// lost.
  expected<void> usable() const;

  /// Sends one or more statements without parameters, and waits for the last
  /// result. A refused statement is a result, not a failure.
  expected<result_ptr> run(const char* text, deadline until);
  /// The same, and a refused statement is a failure.
  expected<result_ptr> ask(const char* text, deadline until);
  /// Ends the open transaction, if any. If that fails, the link is lost, so
  /// that its next user cannot commit those writes.
  void roll_back(deadline until);
  /// The last result of what was sent, or the first refusal in it.
  expected<result_ptr> last(deadline until);

  /// The next result of what was sent; null at the end of a statement.
  expected<result_ptr> next(deadline until);

  /// Waits until the server sends something that was not asked for.
  /// @returns false when nothing came by then.
  expected<bool> await_input(deadline until);

  /// Waits without talking to the server.
  /// @returns `errc::connection_lost` when interrupted.
  expected<void> pause(duration span);

  /// Marks the link as lost, and answers the first reason for it.
  failure lose(failure why);

  bool is_lost() const noexcept { return is_lost_.load(); }

  /// Whether the server has closed the connection while nothing went on.
  bool has_ended() const noexcept;
  /// Why it was lost, once it is.
  const std::optional<failure>& lost() const noexcept { return lost_; }

  /// Ends every wait, and the server's work on the session, for good. Any
  /// thread.
  void interrupt(bool sends_cancel = true) noexcept;

  /// Keeps a text out of every message: the password in one of its forms.
  void hide(std::string secret) { secrets_.push_back(std::move(secret)); }

  /// Why the server refused a statement. Marks the link as lost when the
  /// session is of no more use (`failure::is_session_lost`).
  failure refused(const PGresult* result);

  /// Why a call of libpq's failed. Marks the link as lost.
  std::unexpected<failure> broken();

  /// Whether the database has Citus; `set_up` finds that out.
  bool is_citus() const noexcept { return is_citus_; }
  void set_citus(bool is_so) noexcept { is_citus_ = is_so; }

  /// A commit has failed on a lock, so later ones lift the transaction's lock
  /// limit. If a trigger sends NOTIFY, the commit queues for a lock that may
  /// never be free, and each try with a short limit joins the end of the line.
  bool commits_wait = false;

private:
  struct finish {
    void operator()(PGconn* c) const noexcept { PQfinish(c); }
  };
  enum class woken { ready, late, interrupted };

  expected<void> reach(const parameter_list& parameters, duration timeout);
  expected<void> prefer_primary(parameter_list parameters, duration timeout);
  bool is_read_only(duration timeout);
  /// @returns `errc::timed_out` when the current endpoint is silent.
  expected<void> log_in(const parameter_list& parameters, duration timeout);
  expected<void> await_login(duration timeout);
  expected<void> receive(bool has_more_to_send, deadline until);
  woken wait(int fd, short events, deadline until) noexcept;
  std::unexpected<failure> stopped(woken how);
  void publish_socket(int fd) noexcept;
  void cancel() noexcept;

  std::unique_ptr<PGconn, finish> conn_;
  std::vector<std::string> secrets_;
  std::optional<failure> lost_;
  commit_warnings warnings_;
  /// Stands for the last error, if that is a commit that a node has rejected.
  std::optional<failure> rejected_commit_;
  bool is_citus_ = false;
  std::atomic<bool> is_lost_{false};
  std::atomic<bool> interrupted_{false};
  int wake_ = -1; ///< an eventfd by which `interrupt` ends waits

  // Guards what `interrupt` uses from another thread. Once the socket is
  // closed, its number may already be somebody else's file.
  mutable std::mutex guard_;
  int socket_ = -1;
  std::shared_ptr<PGcancel> cancel_;
};

} // namespace inbox::postgres
