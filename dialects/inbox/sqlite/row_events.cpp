#include "inbox/sqlite/row_events.hpp"

#include <algorithm>
#include <array>

#include "inbox/sqlite/errors.hpp"

namespace inbox::sqlite {

template <class Steps>
auto row_events::all_or_none(Steps steps) -> decltype(steps()) {
  if (auto begun = in_.run("SAVEPOINT one_row"); !begun)
    return std::unexpected(begun.error());
  auto done = steps();
  if (!done && in_.in_transaction())
    if (auto undone = in_.run("ROLLBACK TO one_row"); !undone)
      return std::unexpected(undone.error());
  if (in_.in_transaction())
    if (auto ended = in_.run("RELEASE one_row"); !ended)
      return std::unexpected(ended.error());
  return done;
}

expected<std::uint64_t> row_events::run(event e, const bindings& row) {
  const auto texts = with_.at(e);
  if (texts.empty())
    return refuse(errc::missing_role, "the table has no column for it");
  if (texts.size() == 1)
    return run_each(e, row);
  return all_or_none([&] { return run_each(e, row); });
}

expected<bool> row_events::settle(event e, const bindings& row) {
  if (!with_.set().checks_hold(e))
    return settle_guarded(e, row);
  return run(e, row).transform([](auto changed) { return changed > 0; });
}

expected<bool> row_events::settle_guarded(event e, const bindings& row) {
  // A row that is held by its key has no lease to look at.
  auto held = with_.at(event::held).empty() ? true : is_held(row);
  if (!held || !*held)
    return held;
  auto done = all_or_none([&] {
    return run_each(e, row).and_then(
      [&](auto) { return run_each(event::clear_lease, row); });
  });
  return done.transform([](auto) { return true; });
}

expected<bool> row_events::is_held(const bindings& row) {
  const auto texts = with_.at(event::held);
  if (texts.empty())
    return refuse(errc::missing_role, "the table has no lease to read back");
  auto& asked = texts.front();
  auto found = asked.bind(row).and_then([&] { return asked.text.step(); });
  asked.text.reset();
  return found;
}

expected<std::size_t>
row_events::run_at_once(event e, bindings row, std::size_t rows,
                        const std::function<value_view(std::size_t)>& id_of) {
  std::array<value_view, most_at_once> ids;
  auto* many = has_odd_row_ ? nullptr : with_.at_once(e);
  std::size_t at = 0;
  while (many && rows - at >= least_at_once) {
    const auto taken = std::min(rows - at, ids.size());
    for (std::size_t i = 0; i < ids.size(); ++i)
      ids[i] = id_of(at + std::min(i, taken - 1)); // the last one is repeated
    row.ids = ids;
    const auto changed = many->bind(row).and_then(
      [&] { return many->text.run(); });
    has_odd_row_ = changed ? *changed != taken : is_of_one_row(changed.error());
    if (!changed)
      return std::unexpected(changed.error());
    if (has_odd_row_)
      return refuse(errc::conflict, "a row is not like the others");
    at += taken;
  }
  return at;
}

expected<std::uint64_t> row_events::run_each(event e, const bindings& row) {
  std::uint64_t changed = 0;
  for (auto& s : with_.at(e)) {
    auto done = s.bind(row).and_then([&] { return s.text.run(); });
    if (!done)
      return done;
    changed = *done;
  }
  return changed;
}

} // namespace inbox::sqlite
