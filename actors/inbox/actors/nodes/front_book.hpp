#pragma once

#include <functional>
#include <set>
#include <unordered_map>

#include "inbox/actors/nodes/front_wire.hpp"
#include "inbox/actors/nodes/server_choice.hpp"
#include "inbox/actors/writer/write_budget.hpp"

namespace inbox::actors {

/// The open requests of a front node. Decides when and where each is sent, and
/// when it has failed. Of one sender's requests to one key, the next is sent
/// once the one before is stored or answered, so no repeat can change their
/// order. No I/O and no clock.
class front_book {
public:
  using callback = std::function<void(const expected<std::string>&)>;

  struct settings {
    std::vector<std::string> addresses;
    std::string node_id; ///< makes its request keys unique
    write_budget budget{};
    /// How long a request waits for connected services to offer its queue.
    duration offer_wait{};
  };

  struct call {
    front_request request;
    /// Nothing for a request that may overtake the sender's others.
    std::optional<std::string> sender{};
    duration timeout{};
    callback done{}; ///< is called once, and may call `add`
  };

  explicit front_book(settings given);

  void add(call next, instant now);
  void on_batch(std::size_t server, reply_batch batch, instant now);
  void on_lost(std::size_t server);
  /// Call it often while requests are open.
  void on_tick(instant now);
  /// Fails all requests.
  void close();

  /// What is to be sent now, for each service.
  std::vector<std::vector<front_request>> take_sends(instant now);

  [[nodiscard]] bool empty() const noexcept { return open_.empty(); }
  [[nodiscard]] bool has_sends() const noexcept { return !ready_.empty(); }

private:
  using number = std::uint64_t;

  struct entry {
    call asked;
    std::size_t bytes = 0;
    instant since{};
    std::string lane{}; ///< empty once later requests need not wait
    std::uint64_t key_hash = 0;
    std::optional<std::size_t> server{}; ///< that has it now
    std::uint16_t sends = 0;
    std::uint32_t failures = 0; ///< that services have reported
    instant not_before{};
    bool may_have_run = false; ///< by an earlier send
    std::optional<failure> last_error{};

    [[nodiscard]] instant deadline() const { return since + asked.timeout; }
  };

  void on_reply(const front_reply& reply, instant now);
  void send(number id, entry& open, instant now,
            std::vector<std::vector<front_request>>& sends);
  void leave_lane(number id, entry& open);
  void finish(number id, expected<std::string> result);
  [[nodiscard]] failure overdue(const entry& open) const;

  settings settings_;
  server_choice servers_;
  std::map<number, entry> open_;
  std::unordered_map<std::string, std::set<number>> lanes_;
  std::set<std::pair<instant, number>> deadlines_;
  std::vector<number> ready_;
  std::vector<number> postponed_; ///< until the next tick or heartbeat
  number last_ = 0;
  instant all_connected_since_ = instant::max();
  /// A service's clock, and when that was. Request keys have that time, because
  /// services compare it with their own.
  std::pair<time_point, instant> service_time_{};
};

} // namespace inbox::actors
