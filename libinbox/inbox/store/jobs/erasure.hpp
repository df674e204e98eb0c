#pragma once

#include <map>

#include "inbox/admin/actors.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// A job of the queue, in any state.
struct erased_job {
  value id{};
  std::string run_id{};
  std::string unique_key{}; ///< empty if it has none
  std::string parent{};     ///< its link, if it is a child
  bool is_dead_letter = false;
  bool is_actor = false; ///< Any other job has to end before it is erased.
};

/// The ids of the queue's jobs that have that unique key, in any state.
expected<std::vector<value>> read_ids_with_key(const executor& tables,
                                               const std::string& unique_key);

/// Tell the senders of what an erase deletes.
struct erased_mail_enders {
  /// For the mailbox and the promises of an actor whose row is deleted.
  std::function<expected<void>(const erased_job&)> end_actor;
  /// For a message that is set aside, or still in `inbox.signals`.
  std::function<expected<void>(const mail_item&)> end_message;
};

/// Deletes jobs, with everything that the library's tables have about them.
class erasure {
public:
  /// @param unique_key whose replies and mail go too; they outlive its jobs.
  erasure(const executor& tables, std::optional<std::string> unique_key)
    : tables_{tables}, unique_key_{std::move(unique_key)} {}

  /// Finds replies and mail, which have no index by their actor. It reads in
  /// short statements. @pre no transaction is open.
  [[nodiscard]] expected<void> search(std::span<const erased_job> jobs);
  /// What `run` would delete.
  [[nodiscard]] expected<erase_result>
  count(std::span<const erased_job> jobs) const;
  /// Deletes the jobs, and what `search` has found. @pre a transaction is open.
  [[nodiscard]] expected<erase_result>
  run(std::span<const erased_job> jobs, const erased_mail_enders& enders) const;

private:
  [[nodiscard]] bool has_mail() const {
    return tables_.of.jobs->has(column_role::run_id);
  }
  expected<void> erase_row(const erased_job& job) const;
  expected<void> erase_dead_letter(const table_name& table,
                                   const erased_job& job) const;
  expected<void> erase_outcome(const erased_job& job) const;
  expected<void> erase_set_aside(const erased_mail_enders& enders) const;
  expected<void> erase_routed(const erased_mail_enders& enders) const;

  expected<void> find_set_aside();
  expected<void> find_replies();
  expected<void> find_routed();
  [[nodiscard]] sql::fragment may_be_routed() const;
  [[nodiscard]] bool is_routed(const row& request) const;

  executor tables_;
  std::optional<std::string> unique_key_;
  std::map<std::string, std::string> ids_; ///< with their unique keys
  std::vector<mail_item> set_aside_;
  std::vector<value> replies_; ///< the three parts of each key
  std::vector<value> routed_;
};

} // namespace inbox::store
