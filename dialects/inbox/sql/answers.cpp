#include "inbox/sql/answers.hpp"

#include <algorithm>

#include "inbox/sql/batch_write.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::sql {

namespace {

using how = settled::how;

} // namespace

failure of_event(failure why, const statement_set& set, event what) {
  return std::move(why)
    .in_subscription(set.of().name)
    .on_table(set.description().name().qualified())
    .at(to_string(what));
}

failure not_opened(const failure& why, std::string_view server) {
  return failure{why.code(), std::string{server} + ": " + why.message()}
    .with_native(why.native());
}

bool only_reads(std::string_view text) {
  const auto begin = text.find_first_not_of(" \t\r\n(");
  const auto word = in_lower_case(text.substr(std::min(begin, text.size()), 6));
  return word == "select" || word.substr(0, 4) == "show";
}

bool says_yes(const value_view& answer) {
  return answer.as_boolean().value_or(answer.as_integer().value_or(0) != 0);
}

failure unknown_after(const failure& loss) {
  if (loss.is_outcome_unknown())
    return loss;
  return failure{errc::outcome_unknown,
                 "the connection ended before the server confirmed the commit: "
                   + loss.message()}
    .with_native(loss.native());
}

failure maybe_stored(const failure& cause) {
  return failure{errc::outcome_unknown,
                 cause.message() + "; the write may be stored nevertheless"}
    .with_native(cause.native());
}

failure ended_transaction(errc code, const failure& cause) {
  return failure{
    code, cause.message()
            + "; the database has rolled back the transaction: begin it again"}
    .with_native(cause.native());
}

std::vector<settled> all_ended(const trip& request, how went,
                               const failure& why) {
  std::vector<settled> all;
  for (const auto& s : request.settlements)
    all.push_back(
      {s.delivery, went, of_event(why, *request.statements, s.what), {}});
  return all;
}

settled result_of(delivery_number delivery, const expected<bool>& is_held,
                  const statement_set& set, event what) {
  if (is_held)
    return {delivery, *is_held ? how::done : how::lost};
  return {delivery, ended_by(is_held.error()),
          of_event(is_held.error(), set, what)};
}

claimed_rows claim_result(const statement_set& set, const claim_order& order,
                          std::uint32_t limit, shared_rows rows,
                          time_point now) {
  return {.number = order.number,
          .asked = limit == 0 ? order.limit : limit,
          .rows = std::move(rows),
          .claimed_at = now,
          .locked_until = set.description().kind() == form::lease
                            ? std::optional{lease_end(now, set.of())}
                            : std::nullopt};
}

void refuse_leases(const trip& request, trip_result& result) {
  if (request.extensions.empty() && request.read_backs.empty())
    return;
  const failure none{errc::form_mismatch,
                     "locks end with their connection: there is nothing to "
                     "extend or to read back"};
  const auto& set = *request.statements;
  for (const auto& e : request.extensions)
    result.extensions.push_back(
      {e.delivery, how::failed, of_event(none, set, event::extend), {}});
  for (const auto& s : request.read_backs)
    result.read_backs.push_back(
      {s.delivery, how::unknown, of_event(none, set, event::held), {}});
}

std::vector<row_write> writes_of(std::span<const settlement> rows,
                                 std::vector<settled>& to) {
  to.resize(rows.size());
  std::vector<row_write> items;
  items.reserve(rows.size());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    to[i].delivery = rows[i].delivery;
    items.push_back(write_of(rows[i], &to[i]));
  }
  return items;
}

std::vector<row_write> writes_of(const std::vector<extension>& rows,
                                 std::vector<settled>& to) {
  to.resize(rows.size());
  std::vector<row_write> items;
  items.reserve(rows.size());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    to[i].delivery = rows[i].delivery;
    items.push_back({event::extend, rows[i].id, &rows[i].held, {}, &to[i], {}});
  }
  return items;
}

std::vector<row_write> read_backs_of(const std::vector<settlement>& rows,
                                     std::vector<settled>& to) {
  auto items = writes_of(rows, to);
  for (auto& r : items) {
    r.what = event::held;
    r.delay = {};
    r.error = {};
  }
  return items;
}

void answers::end(const row_write& r, bool is_hit) const {
  r.answer->why.reset();
  if (r.what == event::held) {
    r.answer->went = is_hit ? how::held : how::done;
    return;
  }
  r.answer->went = is_hit ? how::done : how::lost;
  if (is_hit && r.what == event::extend)
    r.answer->now_held = token{lease_end_, r.held->attempt};
}

void answers::end(const statement_batch& g,
                  std::vector<value_view>& hit) const {
  if (!std::ranges::is_sorted(hit, id_comes_first))
    std::ranges::sort(hit, id_comes_first);
  auto at = hit.begin();
  // Both are in the order of their ids, so that one walk finds every row.
  for (const auto& r : g.rows) {
    while (at != hit.end() && id_comes_first(*at, r.id))
      ++at;
    const auto after = std::find_if(at, hit.end(), [&r](const auto& id) {
      return id == r.id || id_comes_first(r.id, id);
    });
    end(r, after != hit.end() && *after == r.id);
  }
}

void answers::put(const statement_batch& g, how went,
                  const failure& why) const {
  for (const auto& r : g.rows) {
    r.answer->went = went;
    r.answer->why = of_event(why, set_, r.what);
    r.answer->now_held.reset();
  }
}

void answers::put(const commit_unit& p, how went, const failure& why) const {
  for (const auto& g : p)
    put(g, went, why);
}

} // namespace inbox::sql
