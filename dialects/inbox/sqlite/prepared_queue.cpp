#include "inbox/sqlite/prepared_queue.hpp"

#include "inbox/sql/lists.hpp"
#include "inbox/sqlite/claim_rows.hpp"
#include "inbox/statements/claim_variant.hpp"
#include "inbox/statements/key_turn.hpp"

namespace inbox::sqlite {

namespace {

bool is_for_many(const statement_set& set, event e) {
  const auto texts = set.at(e);
  return texts.size() == 1 && sql::takes_many(texts);
}

/// The text for so many rows. When one of many is refused, SQLite undoes the
/// whole transaction. To undo the statement alone, it would have to copy every
/// page that the statement changes.
std::string text_for(const statement& s, std::size_t rows) {
  constexpr std::string_view update = "UPDATE ";
  auto text = sql::spread(s, rows);
  if (rows > 1 && text.starts_with(update))
    text.insert(update.size(), "OR ROLLBACK ");
  return text;
}

} // namespace

expected<prepared_queue> prepared_queue::make(open_file& in,
                                              const shared_statements& from,
                                              log_sink log) {
  prepared_queue made{from, std::move(log)};
  if (auto done = made.prepare(in); !done)
    return std::unexpected(std::move(done.error())
                             .in_subscription(from->of().name)
                             .on_table(from->description().name().qualified()));
  return made;
}

expected<void> prepared_queue::prepare(open_file& in) {
  for (std::uint8_t i = 0; i < event_count; ++i) {
    const auto e = static_cast<event>(i);
    for (const auto& s : set_->at(e))
      if (auto added = add(in, e, s, 1, by_event_[i]); !added)
        return added;
    if (is_for_many(*set_, e))
      if (auto added = add(in, e, set_->at(e).front(), most_at_once,
                           at_once_[i]);
          !added)
        return added;
  }
  for (const auto& c : set_->claims()) {
    auto added = add(in, event::claim, c.text, 1, claims_);
    if (added && c.marked)
      added = add(in, event::claim, *c.marked, 1, marked_claims_);
    if (!added)
      return added;
  }
  if (const auto* turns = set_->turns())
    if (auto added = add(in, event::claim, turns->claim, 1, turn_claim_);
        !added)
      return added;
  return unreadable_.prepare(in).and_then(
    [this] { return check_columns(*this); });
}

expected<void> prepared_queue::add(open_file& in, event e, const statement& s,
                                   std::size_t rows,
                                   std::vector<ready_statement>& to) {
  auto text = prepared::make(in, text_for(s, rows));
  if (!text)
    return std::unexpected(std::move(text.error()).at(to_string(e)));
  to.emplace_back(std::move(*text), s);
  return {};
}

std::span<ready_statement> prepared_queue::at(event e) noexcept {
  return by_event_[static_cast<std::size_t>(e)];
}

ready_statement* prepared_queue::at_once(event e) noexcept {
  auto& found = at_once_[static_cast<std::size_t>(e)];
  return found.empty() ? nullptr : &found.front();
}

prepared_queue::sized prepared_queue::claim(const claim_order& order) {
  using enum claim_variant;
  const auto& chosen = set_->claim(order.limit);
  const auto at = static_cast<std::size_t>(&chosen - set_->claims().data());
  const auto limit = chosen.limit == 0 ? order.limit : chosen.limit;
  const auto variant = variant_of(*set_, order);
  if (variant == turns)
    return {limit, turn_claim_.front()};
  return {limit, variant == marked ? marked_claims_[at] : claims_[at]};
}

expected<prepared_queue*> prepared_queues::of(open_file& in,
                                              const shared_statements& set) {
  if (auto at = made_.find(set); at != made_.end())
    return &at->second;
  return prepared_queue::make(in, set, log_)
    .transform([&](prepared_queue made) {
      return &made_.emplace(set, std::move(made)).first->second;
    });
}

} // namespace inbox::sqlite
