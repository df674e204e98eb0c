#include "inbox/postgres/wire.hpp"

#include <cstdlib>

namespace inbox::postgres {

namespace {

std::string_view cell(const PGresult* result, int row, int column) {
  return {PQgetvalue(result, row, column),
          static_cast<std::size_t>(PQgetlength(result, row, column))};
}

/// Of the values that a row set keeps as octets, or nearly so.
std::size_t octets_of(const PGresult* result) {
  const int rows = PQntuples(result);
  std::size_t octets = 0;
  for (int c = 0; c < PQnfields(result); ++c)
    if (PQfsize(result, c) < 0) // of variable size
      for (int r = 0; r < rows; ++r)
        octets += static_cast<std::size_t>(PQgetlength(result, r, c));
  return octets;
}

} // namespace

expected<shared_rows> read_rows(const PGresult* result) {
  const int rows = PQntuples(result);
  const int columns = PQnfields(result);
  std::vector<std::string> names;
  names.reserve(static_cast<std::size_t>(columns));
  for (int c = 0; c < columns; ++c)
    names.emplace_back(PQfname(result, c));
  row_set::builder out{std::move(names)};
  out.reserve(static_cast<std::size_t>(rows), octets_of(result));
  for (int r = 0; r < rows; ++r)
    for (int c = 0; c < columns; ++c) {
      const auto octets = cell(result, r, c);
      if (octets.empty() && PQgetisnull(result, r, c) != 0) {
        out.add({});
        continue;
      }
      const auto type = PQftype(result, c);
      if (!try_add_cell(out, octets, type, PQfformat(result, c) == 1))
        return unreadable_cell(type);
    }
  return std::move(out).finish();
}

std::uint64_t affected_by(const PGresult* result) noexcept {
  // PQcmdTuples takes a result that is not const, since it keeps its answer
  // there.
  return std::strtoull(PQcmdTuples(const_cast<PGresult*>(result)), nullptr, 10);
}

} // namespace inbox::postgres
