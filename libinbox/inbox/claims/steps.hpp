#pragma once

// What a `claim_policy` asks for beside claims, and the answers.

#include <set>
#include <variant>

#include "inbox/statements/claim_start.hpp"
#include "inbox/statements/key_turn.hpp"

namespace inbox::claims {

/// A key as limits name it. Nothing stands for the jobs without a key.
inline std::optional<std::string> name_of_key(const value_view& key) {
  if (key.is_null())
    return std::nullopt;
  const auto bytes = key.as_octets();
  return bytes ? std::string{*bytes} : id_text(key);
}

/// Some jobs of one key, in claim order; at least one.
struct key_jobs {
  value key;
  std::vector<turn_position> jobs{};
};

/// What a claim has taken.
struct claim_report {
  std::uint32_t jobs = 0;
  bool is_full = false;
  /// How long it took, if its round trip did nothing else.
  std::optional<instant::duration> poll_time{};
  std::int64_t highest_id = lowest_id; ///< for a queue with marks
  std::set<std::int64_t> priorities{}; ///< for a queue with marks
  std::vector<key_jobs> keys{};        ///< for a queue that takes turns
};

/// Read the first waiting job at or after each mark.
struct mark_survey {
  std::vector<priority_mark> from{};
  std::int64_t key_floor = lowest_id;  ///< ignore jobs with a key below it
  std::int64_t highest_id = lowest_id; ///< claimed since the last survey
  bool reads_priorities = false;
  bool is_first = false; ///< since the marks were removed
};

struct marks_found {
  std::vector<std::optional<claim_position>> first{}; ///< for each mark
  std::set<std::int64_t> priorities{};
  key_floor floor{};
  time_point read_at{};
};

/// Read the first due job of each of the next keys.
struct key_scan {
  /// Without the index, each turn reads the whole backlog. Turns are then used
  /// for so many jobs at most, and so many jobs times keys.
  static constexpr std::uint32_t most_unindexed_jobs = 20'000;
  static constexpr std::uint32_t most_unindexed_reads = 1'000'000;

  std::optional<value> after{}; ///< nothing begins a round
  std::uint32_t rows = 0;
  bool checks_index = false;
};

struct keys_found {
  std::vector<key_jobs> keys{};
  std::optional<value> goes_on_after{}; ///< nothing ends the round
  /// The backlog if the index is missing, else 0. No key is read if it is over
  /// `most_unindexed_jobs`.
  std::uint32_t unindexed_jobs = 0;
};

/// Read the jobs that these turns would take.
struct turn_preview {
  std::vector<key_turn> turns{};
};

/// The answer to a survey, a scan or a preview.
template <class Found>
struct answer {
  expected<Found> found;
  instant::duration cost{}; ///< its time in the database
};
using survey_answer = std::variant<answer<marks_found>, answer<keys_found>,
                                   answer<std::vector<key_jobs>>>;

/// What an answer means for the owner.
struct verdict {
  bool may_claim = false;
  bool found_nothing = false; ///< as an empty claim would have
  bool lacks_index = false;   ///< so keys stop taking turns for a minute
};

/// Report a `key_room` for each of these keys, as soon as it has any.
struct permit_request {
  std::vector<std::string> keys{};
  /// If false, a job at its limit has to be postponed, or the next claim would
  /// take it again.
  bool passes_over_keys = true;
};

/// So many jobs of a key are worth claiming.
struct key_room {
  std::string key;
  std::uint32_t jobs = 0;
};

/// A job is released because its key is at a limit. A `key_room` will follow.
struct refused_job {
  value key;
  turn_position position{};
};

/// Do nothing until then, or until the next event.
struct wait {
  instant until = instant::max();
};

using step
  = std::variant<wait, mark_survey, key_scan, turn_preview, permit_request>;

} // namespace inbox::claims
