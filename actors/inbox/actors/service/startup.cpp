#include "inbox/actors/service/startup.hpp"

#include <algorithm>

#include "inbox/checks/claim_index.hpp"
#include "inbox/checks/clock_skew.hpp"
#include "inbox/checks/examine.hpp"
#include "inbox/checks/key_order.hpp"
#include "inbox/checks/status_column.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

/// Lengthens the lease if the skew needs that, and the queue allows it.
expected<void> fit_to_skew(connection& database, const dialect& sql,
                           pool_watches& watches, shared_statements& statements,
                           duration skew) {
  auto queue = statements->of();
  const auto lease = lease_for_skew(queue, skew);
  if (!is_held_by_token(queue.description.kind())
      || std::chrono::abs(skew) * 3 <= queue.lease())
    return {};
  if (std::chrono::abs(skew) * 3 <= lease) {
    queue.settings.lease = lease;
    return sql.build(queue).and_then([&](shared_statements built) {
      statements = std::move(built);
      return watches.prepare(database, statements);
    });
  }
  return refuse(
    errc::clock_skew,
    "the host's clock is " + in_words(skew)
      + (skew < duration::zero() ? " behind" : " ahead of")
      + " the database's, more than a third of the lease of " + in_words(lease)
      + ": leases would expire too early or too late; synchronize the clocks");
}

std::string sentence_of(const finding& f) {
  return f.fix.empty() ? f.text : f.text + "; " + f.fix;
}

void note(std::vector<std::string>& notes, const finding& f) {
  if (f.how == finding::level::fine)
    return;
  auto text = sentence_of(f);
  if (std::ranges::find(notes, text) == notes.end())
    notes.push_back(std::move(text));
}

/// Refuses a table that would lose a row or run one twice.
expected<void> judge(const findings& found, std::vector<std::string>& notes) {
  for (const auto& f : found)
    if (f.how == finding::level::fault)
      return std::unexpected(failure{errc::schema, sentence_of(f)}.at(f.check));
  for (const auto& f : found)
    note(notes, f);
  return {};
}

/// Builds the statements anew where a look at the tables says more than their
/// description.
expected<void> examine_and_prepare(connection& on, const dialect& speaks,
                                   pool_watches& watches,
                                   shared_statements& queue, bool reads_rows,
                                   std::vector<std::string>& notes) {
  auto seen = examine(on, queue->of());
  if (!seen)
    return std::unexpected(seen.error());
  if (auto good = judge(seen->found, notes); !good)
    return good;
  if (reads_rows)
    for (const auto& f :
         find_unmapped_status(on, speaks, seen->of, seen->columns))
      note(notes, f);
  if (!seen->of.moved.columns.empty()
      || seen->of.native_key_type != queue->of().native_key_type
      || seen->of.lease_step != queue->of().lease_step
      || seen->of.description.id().type != queue->description().id().type) {
    auto again = speaks.build(seen->of);
    if (!again)
      return std::unexpected(again.error());
    queue = std::move(*again);
  }
  if (auto prepared = watches.prepare(on, queue); !prepared)
    return prepared;
  if (const auto index = check_index(on, speaks, queue->description()))
    note(notes, *index);
  for (const auto& f : check_key_indexes(on, speaks, seen->of))
    note(notes, f);
  return {};
}

} // namespace

std::unexpected<failure> in_queue(failure why, const subscription& queue) {
  return std::unexpected(std::move(why)
                           .in_subscription(queue.name)
                           .on_table(queue.description.name().qualified()));
}

expected<shared_statements> build_statements(const dialect& speaks,
                                             const subscription& queue) {
  if (auto good = check(queue); !good)
    return in_queue(std::move(good.error()), queue);
  auto built = speaks.build(queue);
  if (!built)
    return in_queue(std::move(built.error()), queue);
  if (queue.settings.fair_by_key && !(*built)->turns())
    return in_queue({errc::unsupported_form,
                     "fair_by_key needs the built-in claims of Postgres, "
                     "MySQL, MariaDB or SQLite; remove it"},
                    queue);
  return built;
}

expected<void> check_unique(const std::vector<shared_statements>& earlier,
                            const subscription& queue) {
  const bool grouped = queue.description.has(column_role::group);
  for (const auto& e : earlier) {
    if (e->description().name() != queue.description.name())
      continue;
    if (grouped && e->of().group() != queue.group())
      continue;
    return in_queue(
      failure{errc::already_subscribed,
              "the service serves this "
                + std::string{grouped ? "table and group" : "table"}
                + " already, as \"" + e->of().name
                + "\"; serve it once, with more workers"},
      queue);
  }
  return {};
}

expected<start_report>
check_on(connection& on, const dialect& speaks, pool_watches& watches,
         std::vector<shared_statements>& queues, const clock_source& clock,
         const std::function<bool(const subscription&)>& reads_rows) {
  start_report report;
  for (auto& q : queues)
    if (auto served = examine_and_prepare(on, speaks, watches, q,
                                          reads_rows(q->of()), report.notes);
        !served)
      return in_queue(std::move(served.error()), q->of());
  const auto skew = measure_skew(on, clock);
  if (!skew)
    return std::unexpected(skew.error());
  report.clock_skew = *skew;
  for (auto& q : queues)
    if (auto good = fit_to_skew(on, speaks, watches, q, *skew); !good)
      return in_queue(std::move(good.error()), q->of());
  return report;
}

} // namespace inbox::actors
