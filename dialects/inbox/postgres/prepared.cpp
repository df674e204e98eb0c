#include "inbox/postgres/prepared.hpp"

#include <algorithm>
#include <utility>

#include "inbox/postgres/errors.hpp"
#include "inbox/postgres/wire.hpp"

namespace inbox::postgres {

namespace {

prepared described_by(const PGresult* description) {
  prepared p;
  for (int i = 0; i < PQnparams(description); ++i)
    p.parameters.push_back(PQparamtype(description, i));
  for (int i = 0; i < PQnfields(description); ++i) {
    p.results.push_back(PQftype(description, i));
    p.columns.emplace_back(PQfname(description, i));
    p.modifiers.push_back(PQfmod(description, i));
  }
  p.is_binary = std::ranges::all_of(p.results, reads_binary);
  return p;
}

/// The base type of a domain; any other type is its own.
expected<Oid> resolve_domain(link& on, Oid type, deadline until) {
  constexpr Oid first_user_defined = 16'384;
  if (type < first_user_defined)
    return type;
  const auto query
    = "WITH RECURSIVE base(type, depth) AS (SELECT " + std::to_string(type)
      + "::pg_catalog.oid, 0 UNION ALL SELECT typbasetype, depth + 1 FROM base "
        "JOIN pg_catalog.pg_type AS t ON t.oid = type WHERE typbasetype <> 0) "
        "SELECT type FROM base ORDER BY depth DESC LIMIT 1";
  return on.ask(query.c_str(), until).transform([](const result_ptr& base) {
    return static_cast<Oid>(std::stoul(PQgetvalue(base.get(), 0, 0)));
  });
}

/// Values are rounded to fit these types. The server would not report that the
/// column has been widened, so such a statement is described again in time.
bool rounds_values(Oid type) noexcept {
  return type == oid::float4 || type == oid::date;
}

} // namespace

std::optional<prepared_statements::refusal>
prepared_statements::prepare(std::span<const std::string_view> texts,
                             deadline until) {
  named_texts sent;
  for (std::size_t i = 0; i < texts.size(); ++i)
    if (!find(texts[i]))
      sent.emplace_back(i, is_named_ ? "inbox" + std::to_string(++names_)
                                     : std::string{});
  if (is_named_ || sent.empty())
    return describe(texts, std::move(sent), until);
  // A pooler that lends sessions by transaction loses what follows a Sync.
  std::optional<refusal> first;
  for (auto& one : sent)
    if (auto refused = describe(texts, {std::move(one)}, until);
        refused && !first)
      first = std::move(refused);
  return first;
}

std::optional<prepared_statements::refusal>
prepared_statements::describe(std::span<const std::string_view> texts,
                              named_texts sent, deadline until) {
  if (sent.empty())
    return std::nullopt;
  // The server does not plan a trigger function again when a column that it
  // reads changes its type. It would fail until the connection closes.
  if (PQtransactionStatus(link_.raw()) != PQTRANS_INERROR
      && std::exchange(has_outdated_plans_, false))
    if (auto done = link_.run("DISCARD PLANS", until); !done)
      return refusal{sent.front().first, done.error()};
  // An open transaction has its limit already.
  const bool is_limited = !lock_limit_.empty()
                          && PQtransactionStatus(link_.raw()) == PQTRANS_IDLE;
  if (PQenterPipelineMode(link_.raw()) == 0)
    return refusal{0, link_.broken().error()};
  for (const auto& [which, name] : sent)
    if (auto ok = send(texts[which], name, is_limited); !ok)
      return refusal{which, ok.error()};
  std::vector<expected<prepared>> described;
  for (auto& [which, name] : sent) {
    auto& p = described.emplace_back(receive(until, is_limited));
    if (!p && link_.is_lost())
      return refusal{which, p.error()};
    if (p)
      p->name = std::move(name);
  }
  if (PQexitPipelineMode(link_.raw()) == 0)
    return refusal{0, link_.broken().error()};
  std::optional<refusal> first;
  for (std::size_t i = 0; i < sent.size(); ++i) {
    const auto which = sent[i].first;
    const auto kept = described[i].and_then(
      [&](prepared& p) { return keep(texts[which], std::move(p), until); });
    if (!kept && !first)
      first = refusal{which, kept.error()};
  }
  return first;
}

expected<void> prepared_statements::keep(std::string_view text,
                                         prepared described, deadline until) {
  for (auto& type : described.parameters) {
    const auto base = resolve_domain(link_, type, until);
    if (!base)
      return std::unexpected(base.error());
    type = *base;
  }
  if (std::ranges::any_of(described.parameters, rounds_values))
    described.expiry = within(2s);
  forget(text);
  by_text_.emplace(text, std::move(described));
  return {};
}

expected<void> prepared_statements::send(std::string_view text,
                                         const std::string& name,
                                         bool is_limited) {
  // Each has a Sync of its own. After a refusal the server skips everything up
  // to the next one.
  auto* conn = link_.raw();
  if (is_limited
      && PQsendQueryParams(conn, lock_limit_.c_str(), 0, nullptr, nullptr,
                           nullptr, nullptr, 0)
           == 0)
    return link_.broken();
  if (PQsendPrepare(conn, name.c_str(), std::string{text}.c_str(), 0, nullptr)
        == 0
      || PQsendDescribePrepared(conn, name.c_str()) == 0
      || PQpipelineSync(conn) == 0)
    return link_.broken();
  return {};
}

expected<prepared> prepared_statements::receive(deadline until,
                                                bool is_limited) {
  expected<prepared> description = prepared{};
  for (int commands = is_limited ? -1 : 0; commands < 2;) {
    auto result = link_.next(until);
    if (!result)
      return std::unexpected(result.error());
    if (!*result)
      ++commands;
    else if (PQresultStatus(result->get()) == PGRES_FATAL_ERROR)
      description = std::unexpected(link_.refused(result->get()));
    else if (description && commands == 1)
      description = described_by(result->get());
  }
  if (auto sync = link_.next(until); !sync)
    return std::unexpected(sync.error());
  return description;
}

const prepared* prepared_statements::find(std::string_view text) const {
  const auto found = by_text_.find(text);
  return found == by_text_.end() || found->second.is_outdated ? nullptr
                                                              : &found->second;
}

void prepared_statements::forget(std::string_view text) {
  if (const auto found = by_text_.find(text); found != by_text_.end())
    forgotten_.push_back(by_text_.extract(found));
}

void prepared_statements::forget_outdated() {
  has_outdated_plans_ = true;
  while (!by_text_.empty())
    forgotten_.push_back(by_text_.extract(by_text_.begin()));
}

void prepared_statements::release_forgotten(deadline until) {
  if (forgotten_.empty() || link_.is_lost()
      || PQtransactionStatus(link_.raw()) != PQTRANS_IDLE)
    return;
  std::string text;
  for (const auto& node : std::exchange(forgotten_, {}))
    text += "DEALLOCATE " + node.mapped().name + ";";
  if (is_named_) // refused if the server has dropped them itself
    (void)link_.run(text.c_str(), until);
}

void compare_result_types(const prepared& how, const PGresult* result) {
  if (!how.name.empty() || PQresultStatus(result) != PGRES_TUPLES_OK)
    return;
  const auto count = static_cast<int>(how.results.size());
  bool is_same = PQnfields(result) == count;
  for (int i = 0; is_same && i < count; ++i)
    is_same = PQftype(result, i) == how.results[static_cast<std::size_t>(i)];
  how.is_outdated = how.is_outdated || !is_same;
}

bool send_known(PGconn* on, std::string_view text, const prepared& how,
                const arguments& with, std::pmr::memory_resource* room) {
  const auto seen = with.seen(room);
  const int form = how.is_binary ? 1 : 0;
  if (!how.name.empty())
    return PQsendQueryPrepared(on, how.name.c_str(), with.size(),
                               seen.values.data(), seen.lengths.data(),
                               seen.formats.data(), form)
           == 1;
  return PQsendQueryParams(on, std::string{text}.c_str(), with.size(),
                           how.parameters.data(), seen.values.data(),
                           seen.lengths.data(), seen.formats.data(), form)
         == 1;
}

} // namespace inbox::postgres
