#pragma once

#include <vector>

#include "inbox/statements/claim_start.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::store {

/// One query that tells which queues have a job to claim. It locks and writes
/// nothing. Immutable.
class shared_probe {
public:
  /// Keeps the query within every database's limit of placeholders.
  static constexpr std::size_t max_queues = 200;

  /// A queue to ask for.
  struct question {
    std::size_t queue = 0;
    std::shared_ptr<const claim_start> start{}; ///< null is the table's start
  };

  /// @param queues each has a `statement_set::probe`; `max_queues` at most.
  shared_probe(const dialect& sql, std::vector<shared_statements> queues);

  /// @param asked in the order of the queues. The others are not read.
  /// @returns the positions of those that have a job.
  expected<std::vector<std::size_t>> run(connection& database,
                                         std::span<const question> asked,
                                         time_point now) const;

private:
  std::vector<shared_statements> queues_;
  std::string text_;
};

} // namespace inbox::store
