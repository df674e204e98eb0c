#include "inbox/mysql/server.hpp"

#include <array>
#include <charconv>
#include <cstdlib>
#include <limits>

namespace inbox::mysql {

namespace {

using number = std::array<int, 3>;

/// The numbers at the beginning; zero for each that is missing.
number number_of(std::string_view version) {
  number n{};
  for (auto& part : n) {
    const auto* end = version.data() + version.size();
    const auto* stop = std::from_chars(version.data(), end, part).ptr;
    version.remove_prefix(static_cast<std::size_t>(stop - version.data()));
    if (!version.starts_with('.'))
      break;
    version.remove_prefix(1);
  }
  return n;
}

/// "10.11.19" of "10.11.19-MariaDB-0+deb12u1".
std::string plain(std::string_view version) {
  return std::string{
    version.substr(0, version.find_first_not_of("0123456789."))};
}

/// MariaDB has added the setting to each series that was maintained then.
bool has_snapshot_isolation(const number& version) {
  constexpr number first_releases[] = {
    {10, 6, 18}, {10, 11, 8}, {11, 0, 6}, {11, 1, 5}, {11, 2, 4}};
  for (const auto& first : first_releases)
    if (version[0] == first[0] && version[1] == first[1])
      return version >= first;
  return version >= number{11, 4, 2};
}

/// The room that a packet needs beside the largest value in it.
constexpr std::uint64_t packet_margin = 4096;

} // namespace

expected<server> check_server(std::string_view version,
                              const server_rules& rules) {
  if (rules.accepts)
    if (auto accepted = rules.check(version); !accepted)
      return std::unexpected(accepted.error());
  // Some MariaDBs put the number of an old MySQL in front, for the sake of old
  // clients.
  if (version.starts_with("5.5.5-"))
    version.remove_prefix(6);
  if (!rules.accepts && version.find("TiDB") != version.npos)
    return refuse(errc::server_too_old,
                  "the server is TiDB, which accepts SKIP LOCKED but locks no "
                  "row; MySQL 8.0.1 or MariaDB 10.6 or newer is needed");
  const bool is_mariadb = version.find("MariaDB") != version.npos;
  const auto oldest = is_mariadb ? number{10, 6, 0} : number{8, 0, 1};
  server s;
  s.which = is_mariadb ? product::mariadb : product::mysql;
  s.facts = {is_mariadb ? "MariaDB" : "MySQL", plain(version)};
  s.has_snapshot_isolation = is_mariadb
                             && has_snapshot_isolation(number_of(version));
  if (!rules.accepts && number_of(version) < oldest)
    return refuse(errc::server_too_old,
                  "the server is " + s.facts.product + " " + s.facts.version
                    + ", which has no SKIP LOCKED; "
                    + (is_mariadb ? "MariaDB 10.6" : "MySQL 8.0.1")
                    + " or newer is needed");
  return s;
}

expected<void> check_size(const server& on, const value_view& v) {
  const auto octets = v.as_octets();
  const auto most = on.largest_packet;
  if (!octets || most == 0 || octets->size() + packet_margin <= most)
    return {};
  return refuse(
    errc::too_large,
    "a value of " + std::to_string(octets->size())
      + " bytes is larger than the server accepts: its max_allowed_packet is "
      + std::to_string(most)
      + "; raise it, or store the value elsewhere and put a reference to it in "
        "the job");
}

shared_rows ids_in_turn(const value_view& first, std::int64_t step,
                        std::uint64_t rows) {
  // BIGINT UNSIGNED goes beyond our integers.
  constexpr std::uint64_t most = std::numeric_limits<std::int64_t>::max();
  auto id = std::strtoull(first.to_display().c_str(), nullptr, 10);
  row_set::builder ids{{"id"}};
  for (; id != 0 && rows > 0; --rows, id += static_cast<std::uint64_t>(step))
    if (id <= most)
      ids.add(value_view::of(static_cast<std::int64_t>(id)));
    else
      ids.add(value_view::decimal(std::to_string(id)));
  return std::move(ids).finish();
}

} // namespace inbox::mysql
