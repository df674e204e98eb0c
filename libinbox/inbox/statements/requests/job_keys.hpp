#pragma once

#include <functional>
#include <memory>
#include <span>

#include "inbox/statements/dialect.hpp"
#include "inbox/table/new_row.hpp"

namespace inbox {

/// This and the group stand where a reply has its actor's key.
inline constexpr std::string_view job_key_scope = "inbox.jobs:";

/// Adds jobs once for each request key. The key and the job's id are a row of
/// inbox_replies, which outlives the job.
class job_keys {
public:
  using job_ids = expected<std::vector<row_id>>;
  /// Adds so many of the jobs, from that position on.
  using job_adder
    = std::function<job_ids(std::size_t first, std::size_t count)>;
  /// See `statement_runner`.
  using runner = std::function<expected<std::vector<value>>(
    const std::shared_ptr<const statement>&, std::span<const value>)>;

  /// One object takes at most this many keys.
  static constexpr std::size_t max_keys = 100;

  /// @param sql outlives this.
  /// @param keys distinct ones, one for each job.
  job_keys(const dialect& sql, table jobs, std::string_view group,
           std::vector<std::string> keys, time_point now);

  /// Adds the jobs whose keys are new. @pre a transaction is open.
  /// @returns the id for each key.
  [[nodiscard]] job_ids add_once(const runner& run, const job_adder& add) const;

private:
  using key_span = std::span<const std::string>;

  [[nodiscard]] job_ids add_new(const runner& run, const job_adder& add,
                                std::size_t first, std::size_t count) const;
  expected<void> store(const runner& run, key_span keys,
                       std::span<const row_id> ids) const;
  [[nodiscard]] expected<std::vector<value>> find(const runner& run,
                                                  key_span keys) const;

  const dialect* sql_;
  table jobs_;
  std::string scope_;
  std::vector<std::string> keys_;
  time_point now_;
};

} // namespace inbox
