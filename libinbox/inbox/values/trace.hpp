#pragma once

#include <algorithm>
#include <functional>
#include <string_view>

#include "inbox/values/headers.hpp"

namespace inbox {

/// The headers of a trace (https://www.w3.org/TR/trace-context): the span that
/// a message comes from, and what tracers add to it.
inline constexpr std::string_view traceparent_header = "traceparent";
/// @see traceparent_header
inline constexpr std::string_view tracestate_header = "tracestate";

/// Compares a header's name, in any case, with a name in lower case.
constexpr bool is_header_named(std::string_view name,
                               std::string_view lower_case) noexcept {
  return std::ranges::equal(name, lower_case, {}, [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
}

/// Whether a header belongs to a trace. A message does not depend on it: where
/// it has no place, it is left out.
constexpr bool is_trace_header(std::string_view name) noexcept {
  return is_header_named(name, traceparent_header)
         || is_header_named(name, tracestate_header);
}

/// Whether there is a traceparent header, valid or not.
bool has_traceparent(const header_map& headers);

/// The trace headers among these, with names in lower case. Empty if the
/// traceparent is missing or invalid: a tracestate means nothing without it.
header_map find_trace(const header_map& headers);

/// While it lives, what this thread sends and enqueues belongs to a trace.
class trace_scope {
public:
  /// @param headers has the trace's among others. It is called when something
  ///        is sent first.
  explicit trace_scope(std::function<header_map()> headers);
  ~trace_scope();
  trace_scope(const trace_scope&) = delete;
  trace_scope& operator=(const trace_scope&) = delete;

  /// The headers of this thread's trace; null when there is none.
  static const header_map* here();
  /// A copy of them; empty when there is no trace.
  static header_map copy();

private:
  std::function<header_map()> unread_; ///< empty once it was called
  header_map trace_;
  trace_scope* before_;
};

} // namespace inbox
