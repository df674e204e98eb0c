#pragma once

#include "inbox/claims/key_ring.hpp"
#include "inbox/claims/scan_plan.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox::claims {

/// Decides whether claims are plain or go by keys.
///
/// Claims are plain until a job is refused for its key's limit, or until a fair
/// queue has a backlog. Then they serve a `key_ring`, which scans keep filled.
/// They are plain again once that reason has gone.
class turn_plan {
public:
  struct settings {
    bool is_fair = false;
    bool is_ordered = false;
    bool resumes_turns = false; ///< see `key_turn::from`
  };

  explicit turn_plan(settings options) noexcept
    : settings_{options}, ring_{options.is_fair, options.is_ordered} {}

  [[nodiscard]] bool is_active() const noexcept { return is_active_; }
  [[nodiscard]] std::size_t limited_keys() const noexcept {
    return ring_.waiting_keys();
  }

  /// Adds the turns to an order, if it needs any.
  /// @returns false if there is nothing to claim before the next answer.
  bool plan(claim_order& order, instant now);
  step next(instant now);

  void on_wake() noexcept { scans_.want_round(); }
  void on_claimed(const claim_order& order, const claim_report& taken,
                  instant now);
  void on_failed(const claim_order& order);
  void on_refused(const refused_job& job, instant now);
  void on_room(const key_room& room) { ring_.on_room(room); }
  void on_preview(const expected<std::vector<key_jobs>>& found, instant now);
  verdict on_scanned(const answer<keys_found>& scanned, instant now);

private:
  void end_if_done(instant now);
  void stop_passing_over(instant now);
  [[nodiscard]] bool turns_go_wrong(std::span<const key_turn> turns,
                                    const claim_report& taken) const;
  void limit_positions(std::vector<key_turn>& turns) const;

  settings settings_;
  key_ring ring_;
  scan_plan scans_;
  bool is_active_ = false;
  bool has_idle_workers_ = false;   ///< the ring had nothing for the last order
  std::uint32_t awaited_steps_ = 0; ///< of the scan, before the next claim
  std::uint32_t claims_ = 0;        ///< with turns, under way
  std::uint32_t empty_claims_ = 0;  ///< in a row
  std::uint32_t preview_for_ = 0;   ///< jobs of an order that needs a preview
  std::vector<key_turn> previewing_;
  instant previewed_{};
  bool has_used_preview_ = false;
  std::vector<std::string> without_room_; ///< not asked for yet
  bool passes_over_ = false;              ///< as the limits know it
  instant postpones_until_{};
  instant plain_until_{};
};

} // namespace inbox::claims
