#pragma once

// Writes that commit with a job's settlement, or while its lease is held.
//
// One transaction serves many jobs. It locks their rows and compares their
// tokens, applies each kind of write to the jobs that are still held, settles,
// and commits. Locks are taken in one order: the jobs themselves, their steps
// and signals, children, fan-outs, and last the parents that are woken.

#include <memory>
#include <span>
#include <vector>

#include "inbox/store/executor.hpp"

namespace inbox {

class job_write;

/// One write of a job whose row is locked and still held.
struct pending_write {
  const job_write* write = nullptr; ///< never null
  const value* id = nullptr;        ///< the job's; never null
  /// What is written next; a write may change it. Null if the job goes on
  /// running.
  settlement* end = nullptr;

  /// The write, as the type whose `apply` received it.
  template <class Write>
  const Write& as() const noexcept {
    return static_cast<const Write&>(*write);
  }
};

/// When a kind of write runs within the transaction.
enum class write_stage : std::uint8_t {
  outcome,    ///< changes how the job is settled
  job_row,    ///< columns of the job itself, and the count of its parent
  steps,      ///< checkpoints, new children, and the decision to wait
  hand_over,  ///< what a successor takes over
  clean_up,   ///< what goes with the job
  follow_ups, ///< new jobs and outbox records
};

/// A kind of write. Immutable, since a batch that fails is applied again.
class job_write {
public:
  virtual ~job_write() = default;

  /// Kinds of the same stage run in the order in which they first appear.
  virtual write_stage stage() const noexcept = 0;

  /// Whether it is applied once more after its last try has failed, in a new
  /// transaction with `write_batch::rejection`. No savepoint would do: a commit
  /// can be rejected, and so can the whole transaction on SQLite.
  [[nodiscard]] virtual bool can_store_rejection() const noexcept {
    return false;
  }

  /// Runs all writes of this dynamic type, in as few statements as it can. It
  /// is called on the first of them. After an error the transaction is rolled
  /// back, and each job is tried alone.
  virtual expected<void> apply(write_batch& batch,
                               std::span<const pending_write> writes) const = 0;
};

/// A write that settlements and batches share.
using shared_write = std::shared_ptr<const job_write>;

/// The writes of one job that commit together.
struct job_writes {
  std::vector<shared_write> all{}; ///< none is null
};

/// Adds a write to those of a settlement.
void add_write(settlement& end, shared_write write);

/// Applies the writes kind by kind, in the order of their stages.
expected<void> apply_writes(write_batch& batch,
                            std::vector<pending_write> writes);

} // namespace inbox
