#include "inbox/postgres/shared_commit.hpp"

#include <algorithm>
#include <utility>

namespace inbox::postgres {

namespace {

/// No trip waits for long for a row that another one needs.
constexpr std::string_view be_quick
  = "SELECT set_config('lock_timeout', '50', true)";

/// The texts that a trip sends in a shared commit.
void add_texts(session& on, const trip& request,
               std::vector<std::string_view>& to) {
  const auto& set = *request.statements;
  for (const auto& s : request.settlements)
    for (const auto& text : set.at(s.what))
      to.push_back(text.text);
  // Tells how exact due times are, which a delayed retry asks.
  const auto claims = set.claims();
  to.push_back(claims.front().text.text);
  if (!request.claim)
    return;
  for (const auto& text : set.at(event::guard))
    to.push_back(text.text);
  to.push_back(claim_text(on, set, *request.claim).text);
}

/// Prepares what is not known yet. That waits for a table that somebody has
/// locked, and no longer than the trips themselves.
bool prepare_quickly(session& on, std::span<const trip* const> requests) {
  std::vector<std::string_view> texts{be_quick};
  for (const auto* r : requests)
    add_texts(on, *r, texts);
  std::erase_if(texts, [&](auto text) { return on.statements.find(text); });
  std::ranges::sort(texts);
  const auto [same, end] = std::ranges::unique(texts);
  texts.erase(same, end);
  if (texts.empty())
    return true;
  auto usual = std::exchange(on.lock_limit, be_quick);
  const bool all = !on.statements.prepare(texts, on.until());
  on.lock_limit = std::move(usual);
  return all;
}

} // namespace

std::optional<segment>
begin_shared_commit(session& on, std::span<const trip* const> requests) {
  if (!prepare_quickly(on, requests))
    return std::nullopt;
  segment begins;
  begins.push_back({.text = be_quick, .how = on.statements.find(be_quick)});
  return begins;
}

} // namespace inbox::postgres
