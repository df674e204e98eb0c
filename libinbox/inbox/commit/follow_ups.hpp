#pragma once

#include <variant>
#include <vector>

#include "inbox/table/new_row.hpp"
#include "inbox/values/outcome.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox {

/// A job for a standard table.
struct follow_up_job {
  std::string table{}; ///< its qualified name
  new_row row{};       ///< its group is the queue's name
};

/// What one call of `outcome::then` adds.
using follow_up = std::variant<follow_up_job, outgoing>;

/// Adds the headers of a trace, unless the follow-up has a trace already.
void continue_trace(follow_up& item, const header_map& trace);

/// The error of an attempt whose follow-ups cannot be written.
failure follow_up_error(std::string_view why);

/// Writes follow-ups into an outcome, and reads them.
struct detail::follow_up_codec {
  static void add(outcome& answer, follow_up item);
  /// Makes `read` fail. The first reason stays.
  static void fail(outcome& answer, std::string_view why) { answer.fail(why); }
  /// The bytes that they take.
  static std::size_t size(const outcome& answer) {
    return answer.reason_.size();
  }
  /// @pre `answer.has_follow_ups()`
  /// @returns them in the order in which they were added.
  static expected<std::vector<follow_up>> read(const outcome& answer);
};

} // namespace inbox
