#include "inbox/values/trace.hpp"

#include <utility>

namespace inbox {

namespace {

thread_local trace_scope* innermost_trace = nullptr;

const std::string* find_trace_header(const header_map& headers,
                                     std::string_view name) {
  auto found = headers.find(name);
  if (found == headers.end())
    found = std::ranges::find_if(headers, [name](const auto& header) {
      return is_header_named(header.first, name);
    });
  return found == headers.end() ? nullptr : &found->second;
}

std::string_view without_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t") + 1);
}

/// Version, trace id, parent id and flags. Later versions may append fields.
bool is_valid_traceparent(std::string_view text) {
  constexpr std::string_view layout
    = "xx-xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-xxxxxxxxxxxxxxxx-xx";
  const auto fits_layout = [](char c, char wanted) {
    return wanted == '-' ? c == '-'
                         : (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
  };
  const auto is_zero = [](std::string_view id) {
    return id.find_first_not_of('0') == std::string_view::npos;
  };
  if (!std::ranges::equal(text.substr(0, layout.size()), layout, fits_layout)
      || text.starts_with("ff") || is_zero(text.substr(3, 32))
      || is_zero(text.substr(36, 16)))
    return false;
  const auto rest = text.substr(layout.size());
  return rest.empty()
         || (!text.starts_with("00") && rest.starts_with('-')
             && std::ranges::all_of(
               rest, [](char c) { return c > ' ' && c <= '~'; }));
}

} // namespace

bool has_traceparent(const header_map& headers) {
  return find_trace_header(headers, traceparent_header) != nullptr;
}

header_map find_trace(const header_map& headers) {
  header_map trace;
  const auto* parent = find_trace_header(headers, traceparent_header);
  if (!parent || !is_valid_traceparent(without_blanks(*parent)))
    return trace;
  trace.emplace(traceparent_header, without_blanks(*parent));
  if (const auto* state = find_trace_header(headers, tracestate_header))
    trace.emplace(tracestate_header, *state);
  return trace;
}

trace_scope::trace_scope(std::function<header_map()> headers)
  : unread_{std::move(headers)},
    before_{std::exchange(innermost_trace, this)} {}

trace_scope::~trace_scope() {
  innermost_trace = before_;
}

const header_map* trace_scope::here() {
  auto* scope = innermost_trace;
  if (!scope)
    return nullptr;
  if (const auto read = std::exchange(scope->unread_, nullptr))
    scope->trace_ = find_trace(read());
  return scope->trace_.contains(traceparent_header) ? &scope->trace_ : nullptr;
}

header_map trace_scope::copy() {
  const auto* trace = here();
  return trace != nullptr ? *trace : header_map{};
}

} // namespace inbox
