#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <vector>

#include "chance.hpp"
#include "inbox/statements/driver.hpp"
#include "referee.hpp"

namespace inbox::simulation {

/// A mistake that the simulation has to find. The database plays it, so that
/// the code under test stays as it is.
enum class mistake : std::uint8_t {
  none,
  no_token,      ///< An end is written whoever has the row.
  no_attempt,    ///< The end of its lease alone tells who has a row.
  blind_resend,  ///< An end whose outcome is unknown is just sent again.
  forgotten_key, ///< No process knows a row or a lock key again.
};

/// A row that a session keeps from all others.
struct kept_row {
  int id;
  std::string key;
  taking by;
};

/// A session as the server sees it.
struct backend {
  int process = 0;
  bool ended = false;   ///< and what it kept is free
  bool leaving = false; ///< its client is gone, which is about to be noticed
  std::vector<kept_row> rows;
};
using shared_backend = std::shared_ptr<backend>;

/// What becomes of a part of a trip.
enum class fate : std::uint8_t {
  good,
  refused, ///< The server gives it up for the sake of others.
  // The others cost the session:
  unsent,  ///< before it was sent,
  undone,  ///< before the commit,
  written, ///< after the commit,
  stalled, ///< while the commit goes on, which locks its rows.
};

/// Why the database will not take the end of a row.
failure refusal();

/// A queue's table and the server that has it. It takes writes as the databases
/// do, under the conditions of their statements, and tells the referee.
class server {
public:
  using timer = std::function<void(duration, std::function<void()>)>;

  server(shared_statements of, referee& judge, chance& any, timer after,
         mistake plays)
    : of_{std::move(of)},
      judge_{judge},
      any_{any},
      after_{std::move(after)},
      plays_{plays} {}

  const statement_set& of() const noexcept { return *of_; }
  const shared_statements& shared_of() const noexcept { return of_; }
  referee& judge() noexcept { return judge_; }
  bool plays(mistake m) const noexcept { return plays_ == m; }

  void insert(time_point due);
  bool is_empty() const noexcept { return rows_.empty(); }
  /// Which claim took the row of this id.
  taking by(const value_view& id) const {
    return given_.at(id.as_text()->data());
  }
  /// What a process may run one row of at a time.
  std::vector<exclusive_key> keys_of(const value_view& id) const;

  // -- what goes wrong --------------------------------------------------------

  /// So many trips of a hundred do.
  void disturb(std::uint32_t percent) { trouble_ = percent; }
  void end_any_session();
  /// Every session ends, and none can be opened for so long.
  void go_down(duration time);
  bool is_down() const noexcept { return down_; }
  /// The next ends of some row are refused.
  void refuse_any_row();
  /// Nothing goes wrong any more.
  void calm();
  bool is_calm() const noexcept { return calm_; }
  fate next_fate();

  // -- sessions ---------------------------------------------------------------

  /// @returns nothing while the server is down.
  shared_backend open(int process);
  /// Its client is gone. What it kept is free once the server notices.
  void hang_up(const shared_backend& on);
  void end(backend& on);
  void free(backend& on);

  // -- statements -------------------------------------------------------------

  claimed_rows take(backend& on, const claim_order& order, time_point now);
  /// Ends a row that its lease holds.
  settled settle(const settlement& end, time_point now);
  /// Ends a row that the session keeps.
  settled settle_kept(const settlement& end, time_point now);
  bool keeps(const backend& on, const settlement& end) const;
  bool refuses(const settlement& end);
  /// The answer to an end is that its row belongs to somebody else, or is gone.
  void tell_lost(const settlement& end);
  settled extend(const extension& e, time_point now);
  settled read_back(const settlement& end);
  /// The commit of these rows takes its time: `write` runs at its end.
  void stall(shared_backend on, std::vector<int> rows,
             std::function<void()> write);
  /// A process sends again what it does not know the outcome of.
  void send_again(std::vector<settlement> ends, time_point now);

private:
  struct stored_row {
    std::string account;
    time_point due;
    std::int64_t attempt = 1;
    std::optional<time_point> locked_until{};
    const backend* kept_by = nullptr;
    int stalled_commits = 0; ///< Each has its lock, or waits for it.
    int refusals = 0;        ///< of its end, yet to come
  };
  using place = std::map<int, stored_row>::iterator;

  place find(const value& id);
  std::vector<int> due_rows(const claim_order& order, std::uint32_t most,
                            time_point now);
  bool is_to_be_had(const stored_row& r, const claim_order& order,
                    time_point now);
  static bool is_in_work(const stored_row& r, time_point now);
  bool is_key_kept(const std::string& account) const;
  void hold(backend& on, int id, const row_set& rows, std::size_t at,
            const claimed_rows& c);
  shared_rows rows_of(const std::vector<int>& ids);
  std::string name_of(const std::string& key);
  bool is_held(const stored_row& r, const token& by) const;
  void write(place at, const settlement& end, time_point now);

  shared_statements of_;
  referee& judge_;
  chance& any_;
  timer after_;
  mistake plays_;
  std::map<int, stored_row> rows_;
  int last_ = 0; ///< row that was added
  std::vector<shared_backend> sessions_;
  /// Each claim gives its rows out in a buffer of their own, and an end names
  /// its row by a view into it. So it tells which claim it is of.
  std::unordered_map<const char*, taking> given_;
  std::vector<shared_rows> buffers_;
  std::uint64_t names_ = 0;
  std::uint32_t trouble_ = 0;
  bool calm_ = false;
  bool down_ = false;
};

/// A pool's way to the server. @param severed set once the process is dead.
shared_database connect_to(server& with, int process,
                           std::shared_ptr<const bool> severed);

} // namespace inbox::simulation
