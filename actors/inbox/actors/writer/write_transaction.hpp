#pragma once

#include <atomic>

#include "inbox/actors/writer/job_writer.hpp"
#include "inbox/actors/writer/write_backlog.hpp"

namespace inbox::actors {

/// The failure of a request that a writer refuses or drops when it stops.
failure writer_closed();

/// A batch on its way to a connection and back. If it does not reach the writer
/// again, it answers its requests itself when it is destroyed.
///
/// The caller whose `take` succeeds may write it, and change all but the
/// requests' `done` and `deadline`. These belong to the writer.
class write_transaction {
public:
  /// @param first_error why an earlier try has lost its connection.
  write_transaction(write_backlog::batch writes, instant connection_deadline,
                    std::optional<failure> first_error)
    : batch{std::move(writes)},
      start_by{connection_deadline},
      lost{std::move(first_error)} {}
  ~write_transaction();
  write_transaction(const write_transaction&) = delete;
  write_transaction& operator=(const write_transaction&) = delete;

  /// True for the first caller: a connection, or the writer that gives up.
  bool take() noexcept { return !is_taken_.exchange(true); }

  /// Writes the batch, and sets `error`.
  void run(connection& database, const job_writer& jobs) noexcept;

  write_backlog::batch batch;
  const instant start_by;
  const std::optional<failure> lost;
  std::optional<write_failure> error = write_failure{.cause = writer_closed()};

private:
  std::atomic<bool> is_taken_{false};
};

} // namespace inbox::actors
