#pragma once

#include "inbox/durable/actor_turn.hpp"
#include "inbox/durable/request_offer.hpp"
#include "inbox/store/durable/idle_actors.hpp"

namespace inbox {

/// The requests for which an idle actor is leased, from that claim until each
/// has its reply or goes to the mailbox. Thread-safe, and without I/O.
class direct_turn {
public:
  /// The replies of one run of the handlers, by request key.
  using replies = std::map<std::string, store::stored_reply, std::less<>>;

  /// Returns false if the offers cannot wait for a later lease.
  using deferral = std::function<bool(const std::vector<shared_offer>&)>;

  /// @param on_end is called once, after the callers have been told, unless
  ///        `defer` has taken the offers back.
  direct_turn(std::vector<shared_offer> offers, std::function<void()> on_end,
              deferral defer = nullptr)
    : offers_{std::move(offers)},
      on_end_{std::move(on_end)},
      defer_{std::move(defer)} {}
  ~direct_turn() { end(); }
  direct_turn(const direct_turn&) = delete;
  direct_turn& operator=(const direct_turn&) = delete;

  [[nodiscard]] const std::string& actor_key() const noexcept {
    return offers_.front()->actor_key();
  }

  // The claim calls these, before any other thread has the turn.
  void list_own_keys(std::vector<store::request_address>& requests) const;
  void add_earlier_reply(store::stored_reply reply);
  void set_records(store::actor_records records);
  /// Leaves the requests to a later lease if that is allowed, and ends.
  void defer();

  /// The actor, with the requests as its mail. Nothing if it has other work;
  /// the requests have then gone to the mailbox. A layer may repeat the turn,
  /// and gets the same answer.
  std::optional<stored_actor> load(const delivery& job);

  /// Takes out of a turn's result what only concerns a mailbox.
  /// @returns the replies, for `on_committed`.
  replies seal(const stored_actor& actor, turn_result& result);

  /// A transaction has the turn's writes.
  void on_written();
  void on_committed(const expected<void>& outcome, const replies& answers);

  /// Nothing more will be written. Requests without a reply go to the mailbox,
  /// unless they may have run.
  void end() { finish({}, false); }

private:
  void finish(const replies& answers, bool has_committed);

  std::vector<shared_offer> offers_;
  store::actor_records records_;
  replies earlier_replies_;
  std::mutex mutex_;
  std::function<void()> on_end_;
  deferral defer_;
  bool is_committing_ = false;
  std::optional<failure> unconfirmed_; ///< why a commit's outcome is unknown
};

using shared_turn = std::shared_ptr<direct_turn>;

/// The jobs that were leased for direct turns.
struct direct_claim {
  claimed_rows jobs{};
  std::vector<shared_turn> turns{}; ///< one for each job
};

/// Leases the actors that are idle. The turn of a busy actor without mail is
/// deferred, and the other turns end.
/// @param turns at most 128, of different actors.
expected<direct_claim> claim_directly(const store::executor& tables,
                                      std::span<const shared_turn> turns,
                                      time_point now);

} // namespace inbox
