#include "inbox/admin/doctor/id_sequences.hpp"

#include "inbox/statements/online_changes.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

numbered_table numbered_table_of(const subscription& queue) {
  const auto& jobs = queue.description;
  return {.name = jobs.name(),
          .id_column = jobs.id().name,
          .dead_letters = jobs.has_custom(event::dead_letter)
                            ? std::nullopt
                            : queue.dead_letter_table()};
}

expected<std::vector<sequence_lag>>
sequence_lags_of(connection& link, const database& source,
                 const numbered_table& table) {
  const auto* changes = online_changes::of(source);
  if (changes == nullptr)
    return {};
  return changes->find_sequence_lags(link, source.speaks(), table);
}

std::string describe_lag(const sequence_lag& lag) {
  return "the sequence " + lag.sequence + " continues at "
         + std::to_string(lag.next) + ", but " + lag.column + " goes up to "
         + std::to_string(lag.highest);
}

/// Workers need no privilege on a sequence, so the lack of one is no warning.
finding lag_finding(const sequence_lag& lag) {
  if (!lag.is_known)
    return {.check = "sequence",
            .text = "this user may not compare " + lag.sequence + " with "
                    + lag.column
                    + "; after a restore, run doctor as the table's owner"};
  return {.check = "sequence",
          .how = lag.awaits_redrive ? finding::level::advice
                                    : finding::level::fault,
          .text = describe_lag(lag)
                  + (lag.awaits_redrive
                       ? ", so new jobs get the ids of dead letters"
                       : ", so inserts fail, or sort before older rows"),
          .fix = "inboxctl migrate # as the table's owner"};
}

failure failed_repair(const sequence_lag& lag, const failure& why) {
  return failure{
    why.code(),
    describe_lag(lag) + ", and it could not be moved: " + why.message()
      + (why.is_retryable() ? "" : "; run inboxctl migrate as its owner")}
    .with_native(why.native());
}

expected<void> repair_sequences_of(connection& link, const database& target,
                                   const numbered_table& table,
                                   migration_waits& waits) {
  const auto lags = sequence_lags_of(link, target, table);
  if (!lags)
    return std::unexpected(lags.error());
  for (const auto& lag : *lags) {
    if (!lag.is_known)
      continue;
    const auto moved = store::transact(
      link, [&] { return store::execute_all(link, lag.repair); });
    if (!moved)
      return std::unexpected(failed_repair(lag, moved.error()));
    waits.log(log_level::info, "moved the sequence " + lag.sequence + " past "
                                 + std::to_string(lag.highest));
  }
  return {};
}

} // namespace

findings check_sequences(connection& link, const database& source,
                         const subscription& queue) {
  const auto lags = sequence_lags_of(link, source, numbered_table_of(queue));
  if (!lags)
    return {{.check = "sequence",
             .how = finding::level::advice,
             .text = "the id sequence could not be checked: "
                     + lags.error().message()}};
  findings all;
  std::ranges::transform(*lags, std::back_inserter(all), lag_finding);
  return all;
}

expected<void> repair_sequences(connection& link, const database& target,
                                const subscription& queue,
                                migration_waits& waits) {
  auto done = repair_sequences_of(link, target, numbered_table_of(queue),
                                  waits);
  if (!done || !is_standard_table(queue.description))
    return done;
  const auto outbox = store::own_table(queue.description.name(),
                                       "inbox_outbox");
  return repair_sequences_of(link, target, {.name = outbox, .id_column = "id"},
                             waits);
}

} // namespace inbox
