#include "inbox/sql/examine.hpp"

#include "inbox/statements/bindings.hpp"

namespace inbox::sql {

using level = finding::level;

finding check_plan(const plan& seen) {
  if (seen.sorts)
    return {
      "plan", level::fault, "each claim reads and sorts every due job",
      "create the index suggested under \"index\", and analyze the table"};
  if (seen.index.empty())
    return {"plan", level::fine, "a claim needs no index"};
  return {"plan", level::fine,
          "a claim scans " + seen.index + " in index order"};
}

finding check_setting(std::string check, std::string_view seen,
                      std::span<const std::string_view> fine,
                      const std::string& why) {
  if (std::ranges::find(fine, seen) != fine.end())
    return {std::move(check), level::fine, std::string{seen}};
  return {std::move(check), level::advice, std::string{seen} + ": " + why,
          "set it to " + std::string{fine.front()}};
}

std::vector<value> sample_values(const statement& claim,
                                 const subscription& of) {
  const auto now = host_now();
  const bindings with{.of = of,
                      .now = now,
                      .lease_end = lease_end(now, of.lease()),
                      .since = now};
  std::vector<value> values;
  for (const auto& p : claim.params)
    values.push_back(value::copy_of(
      value_of(p, with).value_or(value_view::of(std::int64_t{1}))));
  return values;
}

expected<std::optional<std::string>> ask(connection& on,
                                         const std::string& query) {
  return on.execute(query, {}).transform(
    [](const execution& told) -> std::optional<std::string> {
      if (told.rows->size() == 0)
        return std::nullopt;
      return told.rows->at(0, 0).to_display();
    });
}

} // namespace inbox::sql
