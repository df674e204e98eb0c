#include "inbox/delivery/header.hpp"

#include "inbox/table/header_column.hpp"

namespace inbox::detail {

expected<value> find_header(const context& about, std::string_view name,
                            column_type as) {
  const auto& all = about.headers();
  if (!all)
    return std::unexpected(all.error());
  const auto found = all->find(name);
  if (found == all->end())
    return value{};
  return header_value(found->second, as)
    .transform_error([&](const failure& why) {
      return failure{errc::undecodable, "the header \"" + std::string{name}
                                          + "\": " + why.message()};
    });
}

} // namespace inbox::detail
