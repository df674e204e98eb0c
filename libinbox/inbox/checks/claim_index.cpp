#include "inbox/checks/claim_index.hpp"

namespace inbox {

expected<finding> check_index(connection& on, const dialect& speaks,
                              const table& of) {
  using level = finding::level;
  const auto advice = speaks.claim_index(of);
  if (!advice)
    return finding{"index", level::fine, "claims are ordered by id only"};
  const auto found = on.execute(advice->find, {});
  if (!found)
    return std::unexpected(found.error());
  if (found->rows->size() != 1
      || found->rows->at(0, 0).as_integer().value_or(1) > 0)
    return finding{"index", level::fine,
                   "an index begins with " + advice->columns};
  return finding{"index", level::fault,
                 "the table " + of.name().qualified()
                   + " has no index that begins with " + advice->columns
                   + ", so each claim reads and sorts the whole table",
                 advice->create};
}

} // namespace inbox
