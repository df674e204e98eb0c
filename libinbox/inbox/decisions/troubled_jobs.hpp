#pragma once

#include <map>

#include "inbox/store/claims/job_probes.hpp"
#include "inbox/store/control/trouble_reports.hpp"

namespace inbox {

/// The jobs of one queue that this process cannot write at present. Decides
/// what is logged and reported, and what claims leave out. A lock is logged
/// once it has lasted for a moment. No I/O; not thread-safe.
class troubled_jobs {
public:
  explicit troubled_jobs(duration lease) noexcept : lease_{lease} {}

  /// Notes the writes that have failed, and forgets the jobs that were written.
  /// @returns the jobs whose outcomes were rejected for the first time.
  std::vector<value> on_trip(const trip& request, const trip_result& result,
                             instant now);

  /// @returns whether one of the jobs is new.
  bool add_unclaimable(std::span<const store::unclaimable_job> jobs,
                       instant now);
  /// Keeps only these of the jobs that could not be claimed.
  void keep_unclaimable(std::span<const store::unclaimable_job> jobs);
  [[nodiscard]] std::vector<value> unclaimable() const;

  /// The content of a job when its outcome was first rejected.
  void set_content(const value& id, std::size_t hash);
  [[nodiscard]] std::optional<std::size_t> content(const value& id) const;

  /// The jobs that other processes hold, as `store::skip_key` writes them.
  void set_held_elsewhere(std::vector<std::string> keys);

  /// Lets time pass. @returns the jobs to log.
  std::vector<store::troubled_job> take_new(instant now);

  /// What to report now; nothing if the last report is still good.
  std::optional<std::vector<store::troubled_job>> take_report(instant now);

  /// That report could not be stored.
  void repeat_report() noexcept { next_report_ = {}; }

  /// The value of `claim_order::skipped`; null if there is no such job.
  std::shared_ptr<const std::string> skip_list();

private:
  enum class part : std::uint8_t { outcome, lease, claim };
  using key = std::pair<part, std::string>;

  struct entry {
    value id;
    store::troubled_job report;
    instant since;
    instant last_seen;
    bool counts = false;
    bool is_lasting = false;
    std::optional<std::size_t> content{};
  };

  /// @returns whether the entry is new.
  bool note(part which, const value& id, event write,
            const std::optional<failure>& why, instant now);
  void forget(part which, const value& id);
  void on_change() noexcept;

  duration lease_;
  std::map<key, entry> entries_;
  std::vector<std::string> held_elsewhere_;
  /// Nothing while it is outdated.
  std::optional<std::shared_ptr<const std::string>> skip_list_;
  instant next_report_ = instant::max();
};

} // namespace inbox
