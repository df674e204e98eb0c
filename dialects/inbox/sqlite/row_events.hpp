#pragma once

#include <functional>

#include "inbox/sqlite/prepared_queue.hpp"

namespace inbox::sqlite {

/// Runs the statements of a row's events in the open transaction. All
/// statements of an event take effect or, after a failure, none.
class row_events {
public:
  row_events(open_file& in, prepared_queue& with) : in_{in}, with_{with} {}

  /// @returns the rows changed by the last statement of the event.
  expected<std::uint64_t> run(event e, const bindings& row);

  /// Settles a row. Statements that do not check who holds it run only while it
  /// is held (C-158).
  /// @returns whether the row was still held.
  expected<bool> settle(event e, const bindings& row);

  expected<bool> is_held(const bindings& row);

  /// Runs an event's statement for many rows at once. They differ only in their
  /// ids.
  /// @param id_of gives the id at a position.
  /// @returns how many rows were written. The last ones may be too few for it.
  expected<std::size_t>
  run_at_once(event e, bindings row, std::size_t rows,
              const std::function<value_view(std::size_t)>& id_of);

  /// Whether one of many rows was lost or refused. The number of changed rows
  /// does not say which one, and so the transaction has to be undone. From then
  /// on each row is written alone.
  bool has_odd_row() const noexcept { return has_odd_row_; }

private:
  expected<bool> settle_guarded(event e, const bindings& row);
  expected<std::uint64_t> run_each(event e, const bindings& row);

  /// Runs steps that give an expected value. After a failure what they did is
  /// undone.
  template <class Steps>
  auto all_or_none(Steps steps) -> decltype(steps());

  open_file& in_;
  prepared_queue& with_;
  bool has_odd_row_ = false;
};

} // namespace inbox::sqlite
