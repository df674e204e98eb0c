#include "inbox/actors/nodes/server_choice.hpp"

#include <algorithm>

#include "inbox/values/stable_hash.hpp"

namespace inbox::actors {

namespace {

/// The finalizer of SplitMix64. FNV alone spreads similar keys badly.
std::uint64_t mix_bits(std::uint64_t bits) {
  bits = (bits ^ (bits >> 30U)) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ (bits >> 27U)) * 0x94d049bb133111eb;
  return bits ^ (bits >> 31U);
}

} // namespace

server_choice::server_choice(const std::vector<std::string>& addresses) {
  for (const auto& address : addresses)
    servers_.push_back(
      {.hash = mix_bits(stable_hash{}.add_bytes(address).number())});
}

void server_choice::on_heartbeat(std::size_t server,
                                 std::vector<std::string> offered) {
  servers_.at(server).offered = std::move(offered);
}

void server_choice::on_lost(std::size_t server) {
  servers_.at(server).offered.reset();
}

std::optional<std::size_t> server_choice::choose(const std::string& queue,
                                                 std::uint64_t key_hash,
                                                 std::uint32_t failures) const {
  std::vector<std::pair<std::uint64_t, std::size_t>> ranks;
  for (std::size_t at = 0; at < servers_.size(); ++at)
    if (const auto& [hash, offered] = servers_[at];
        offered && std::ranges::count(*offered, queue) > 0)
      ranks.emplace_back(mix_bits(hash ^ key_hash), at);
  if (ranks.empty())
    return std::nullopt;
  std::ranges::sort(ranks);
  return ranks[failures % ranks.size()].second;
}

std::size_t server_choice::connected() const noexcept {
  return static_cast<std::size_t>(std::ranges::count_if(
    servers_, [](const server& one) { return one.offered.has_value(); }));
}

} // namespace inbox::actors
