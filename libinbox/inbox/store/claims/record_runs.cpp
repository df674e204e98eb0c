#include "inbox/store/claims/record_runs.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <set>

#include "inbox/store/claims/claimed_cells.hpp"
#include "inbox/store/key_runs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/table/outbox_tables.hpp"

namespace inbox::store {

namespace {

/// A crash counts an attempt against each leased record.
constexpr std::size_t longest_record_run = 64;
constexpr std::size_t most_run_records = 512;
constexpr std::size_t max_run_payload = 4096;

class run_lease {
public:
  run_lease(const executor& tables, claimed_rows& claim)
    : tables_(tables), records_(*tables.of.jobs), claim_(claim) {}

  expected<std::uint32_t> run() {
    const auto behind = find_behind();
    if (!behind || behind->empty())
      return behind.transform([](const auto&) { return 0U; });
    const auto lease = [&] {
      return lock(*behind).and_then([&] { return lease_unbroken(*behind); });
    };
    return transact_pipelined(tables_.database, lease).transform([this] {
      return append();
    });
  }

private:
  [[nodiscard]] value_view cell(const row& record, column_role role) const {
    return record.at(records_.position(role).value_or(0));
  }

  /// Behind a head that has failed before, they would probably just go back.
  [[nodiscard]] expected<std::vector<row>> find_behind() const {
    const auto each = std::min(longest_record_run,
                               most_run_records / claim_.rows->size());
    auto query = partition_runs(tables_.sql, *tables_.of.jobs,
                                "id, partition_key", std::bit_floor(each));
    for (std::size_t at = 0; each > 1 && at < claim_.rows->size(); ++at)
      if (const row head{claim_.rows, at};
          !cell(head, column_role::partition_key).is_null()
          && cell(head, column_role::attempt).as_integer() == 0
          && cell(head, column_role::last_error).is_null())
        query.values.insert(
          query.values.end(),
          {tables_.of.queue->group(),
           value::copy_of(cell(head, column_role::partition_key)),
           value::copy_of(head.at(0))});
    return select_runs(tables_, query);
  }

  /// A record without an attempt has no lease.
  expected<void> lock(std::span<const row> behind) {
    std::vector<value> ids;
    for (const auto& record : behind)
      ids.push_back(value::copy_of(record.at(0)));
    return in_chunks(ids, [this](std::span<const value> some, std::size_t) {
      return tables_
        .rows("?SELECT ? FROM {jobs}? WHERE id IN (?) AND attempts = 0 AND "
              "{filter:in_queue}?",
              {allow_skip_locked(tables_.sql),
               claimed_columns(records_, max_run_payload),
               by_primary_key(tables_.sql), some,
               for_update(tables_.sql, true)})
        .transform([this](const std::vector<row>& found) {
          for (const auto& record : found)
            if (time_in(cell(record, column_role::retry_after))
                  .value_or(time_point::max())
                <= claim_.claimed_at)
              free_.emplace(record.at(0).as_integer().value_or(0), record);
        });
    });
  }

  /// Each run ends before its first record that cannot be claimed.
  expected<void> lease_unbroken(std::span<const row> behind) {
    std::set<std::string> ended;
    std::vector<value> ids;
    for (const auto& record : behind) {
      const auto id = record.at(0).as_integer().value_or(0);
      if (!free_.contains(id) || ended.contains(text_at(record, 1))) {
        ended.insert(text_at(record, 1));
        free_.erase(id);
      } else {
        ids.emplace_back(id);
      }
    }
    return in_chunks(ids, [this](std::span<const value> some, std::size_t) {
      return tables_.execute(
        "UPDATE {jobs}? SET attempts = 1, locked_until = ? WHERE id IN (?)",
        {by_primary_key(tables_.sql),
         claim_.locked_until.value_or(time_point{}), some});
    });
  }

  std::uint32_t append() {
    auto all = claimed_builder(records_);
    for (std::size_t at = 0; at < claim_.rows->size(); ++at)
      for (std::size_t column = 0; column < records_.claimed().size(); ++column)
        all.add(claim_.rows->at(at, column));
    for (const auto& [id, record] : free_)
      add_claimed(all, records_, record);
    claim_.rows = std::move(all).finish();
    return static_cast<std::uint32_t>(free_.size());
  }

  const executor& tables_;
  const table& records_;
  claimed_rows& claim_;
  std::map<std::int64_t, row> free_; ///< locked, and due
};

} // namespace

/// A record that waits for its handler stays the head after it was sent.
bool claims_runs(const subscription& queue) {
  return queue.settings.ordered_by_key && is_standard_outbox(queue.description)
         && !queue.ended_by_others && !queue.keeps_session();
}

expected<std::uint32_t> lease_runs(const executor& tables,
                                   claimed_rows& claim) {
  if (claim.rows->size() == 0 || claim.rows->size() >= claim.asked)
    return 0;
  const lock_wait_limit limit{tables.database, brief_lock_wait};
  return run_lease{tables, claim}.run();
}

} // namespace inbox::store
