#pragma once

#include "inbox/claims/claim_policy.hpp"
#include "inbox/store/claims/floor_survey.hpp"
#include "inbox/store/cost_meter.hpp"

namespace inbox::actors {

/// Reads what a queue's `claim_policy` asks for. It blocks, and so runs on a
/// connection's thread. Reads of different kinds may run at the same time.
class claim_surveyor {
public:
  claim_surveyor(shared_database database, shared_statements queue,
                 clock_source clock)
    : database_{std::move(database)},
      queue_{std::move(queue)},
      clock_{std::move(clock)} {}

  /// The policy that this database and this queue allow.
  [[nodiscard]] claims::claim_policy::settings policy() const;

  claims::answer<claims::marks_found> read(connection& database,
                                           const claims::mark_survey& survey);
  claims::answer<claims::keys_found> read(connection& database,
                                          const claims::key_scan& scan);
  claims::answer<std::vector<claims::key_jobs>>
  read(connection& database, const claims::turn_preview& preview) const;

private:
  expected<claims::marks_found> prepare(const store::executor& tables,
                                        const claims::mark_survey& survey);
  expected<std::uint32_t> count_unindexed(connection& database) const;
  expected<execution> run(connection& database, const statement& select,
                          std::span<const value> turn) const;

  shared_database database_;
  shared_statements queue_;
  clock_source clock_;
  store::floor_survey floor_;
  store::cost_meter survey_cost_;
  store::cost_meter scan_cost_;
};

} // namespace inbox::actors
