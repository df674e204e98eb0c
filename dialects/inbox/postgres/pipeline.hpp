#pragma once

#include <array>
#include <memory_resource>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "inbox/postgres/link.hpp"
#include "inbox/postgres/prepared.hpp"
#include "inbox/postgres/wire.hpp"

namespace inbox::postgres {

/// A statement with its values, ready to be sent.
struct step {
  std::string_view text;
  const prepared* how = nullptr; ///< null when the text is sent as it is
  arguments with{};
};

/// The memory for a trip's statements and answers. A short trip takes nothing
/// from the heap. It goes with the trip.
class trip_room {
public:
  trip_room() = default;
  trip_room(const trip_room&) = delete;
  trip_room& operator=(const trip_room&) = delete;

  std::pmr::memory_resource* get() noexcept { return &taken_; }

private:
  std::array<std::byte, 4096> first_;
  std::pmr::monotonic_buffer_resource taken_{first_.data(), first_.size()};
};

/// Statements that the server runs up to the same Sync. Outside of a
/// transaction that makes them one: all of them happen or none.
using segment = std::pmr::vector<step>;

struct segment_result {
  segment_result() = default;
  explicit segment_result(std::pmr::memory_resource* room) : results{room} {}

  std::pmr::vector<result_ptr> results; ///< of each step up to the refused one
  std::optional<failure> why; ///< the refusal, or how the session ended
  bool is_stale = false;    ///< The refused statement has to be prepared again.
  bool is_sent = false;     ///< The server may have seen its Sync.
  bool is_answered = false; ///< The server has ended it, with the commit.

  bool is_done() const noexcept { return is_answered && !why; }
};

using segment_results = std::pmr::vector<segment_result>;

/// Runs segments in one round trip, each as a commit of its own. After a
/// refused one the others run all the same.
/// @param room holds the answers, and outlives them.
segment_results run_segments(
  link& on, std::span<const segment> segments, deadline until,
  std::pmr::memory_resource* room = std::pmr::get_default_resource());

/// Runs segments in one round trip and one commit: all of them happen or none.
/// Each reports the refusal of any.
segment_results
run_as_one(link& on, std::span<const segment> segments, deadline until,
           std::pmr::memory_resource* room = std::pmr::get_default_resource());

/// The SQLSTATE of a statement that follows a refused one in its transaction.
inline constexpr const char* not_run = "25P02";

/// Runs two segments up to one Sync, so that the server answers once. The first
/// ends with COMMIT. Once that is answered the segment is done, whatever
/// becomes of the second. If it is refused, the second is `not_run`.
segment_results run_after_commit(
  link& on, std::span<const segment> both, deadline until,
  std::pmr::memory_resource* room = std::pmr::get_default_resource());

/// The server answers the COMMIT of a transaction that had failed with
/// ROLLBACK, and without an error.
expected<void> check_commit(PGresult* answer);

} // namespace inbox::postgres
