#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "inbox/table/custom_event.hpp"
#include "inbox/table/custom_text.hpp"
#include "inbox/table/form.hpp"
#include "inbox/table/placeholder.hpp"

/// The rules of events that a service writes itself, over plain facts: the
/// compiler holds constant descriptions to them and `table::make` the others.
namespace inbox {

/// What breaks one event's rules.
enum class custom_fault : std::uint8_t {
  none,
  not_custom,    ///< The event cannot be the service's own.
  no_text,       ///< There is no text, or an empty one.
  many_texts,    ///< The event takes one text and has several.
  other_form,    ///< The table's form does not have the event, or not its own.
  unknown_value, ///< A text names a value the event does not have.
  missing_value, ///< No text uses a value that the event's meaning rests on.
};

namespace detail {

/// What a lease alone has.
constexpr std::optional<placeholder::meaning>
lease_meaning(event of, std::string_view name) noexcept {
  using enum placeholder::meaning;
  const bool writes = of == event::claim || of == event::extend;
  if (writes && name == "locked_until")
    return token;
  if (of == event::claim || of == event::fetch)
    return std::nullopt;
  if (name == "held_until")
    return held_token;
  if (name == "held_attempt")
    return held_attempt;
  return std::nullopt;
}

constexpr bool is_lock(event e) noexcept {
  return e == event::lock || e == event::unlock;
}

constexpr bool takes_one_text(event e) noexcept {
  return e == event::claim || e == event::fetch || e == event::recover
         || e == event::insert || is_lock(e);
}

constexpr bool has_event(form f, event e) noexcept {
  switch (e) {
    case event::claim: return f != form::advisory;
    case event::extend: return f == form::lease;
    case event::lock:
    case event::unlock: return f == form::advisory;
    default: return true;
  }
}

} // namespace detail

/// What `:name` stands for in a text of that event; nothing for no value.
constexpr std::optional<placeholder::meaning>
custom_meaning(event of, form in, std::string_view name) noexcept {
  using enum placeholder::meaning;
  if (of == event::insert) // `table::make` checks that the column exists
    return name == "now" ? now : placeholder::meaning::value;
  if (name == "group")
    return group;
  if (name == "now")
    return now;
  if (of == event::claim && name == "limit")
    return limit;
  if (detail::is_lock(of) && name == "key")
    return key;
  if (of == event::recover)
    return std::nullopt;
  if (of != event::claim && !detail::is_lock(of) && name == "id")
    return id;
  if (of == event::fetch && name == "ids")
    return ids;
  if (is_delayed(of) && name == "retry_at")
    return retry_at;
  if (of == event::dead_letter && name == "destination")
    return destination;
  if (settles(of) && of != event::ack && of != event::release
      && name == "error")
    return error;
  return in == form::lease ? detail::lease_meaning(of, name) : std::nullopt;
}

/// What that event rests on and no text of it uses; empty when nothing.
template <class Texts>
constexpr std::string_view missing_value(event of, form in,
                                         const Texts& texts) noexcept {
  const auto used = [&texts](std::string_view name) {
    for (const auto& text : texts)
      if (uses(text, name))
        return true;
    return false;
  };
  if (of == event::insert)
    return "";
  const bool leases = in == form::lease;
  if (of == event::claim && !used("limit"))
    return "limit";
  if (leases && (of == event::claim || of == event::extend)
      && !used("locked_until"))
    return "locked_until";
  if (of == event::extend && !used("held_until"))
    return "held_until";
  if (detail::is_lock(of))
    return used("key") ? "" : "key";
  if (of == event::recover)
    return used("group") ? "" : "group";
  const bool by_row = of != event::claim && !used("id");
  return by_row && !(of == event::fetch && used("ids")) ? "id" : "";
}

/// The first value a text names and the event does not have; empty for none.
constexpr std::string_view unknown_value(event of, form in,
                                         std::string_view sql) noexcept {
  while (!sql.empty()) {
    const auto name = next_custom_step(sql).name;
    if (!name.empty() && !custom_meaning(of, in, name))
      return name;
  }
  return {};
}

/// The first rule that one event's texts break.
template <class Texts>
constexpr custom_fault find_custom_fault(event of, form in,
                                         const Texts& texts) noexcept {
  if (!is_custom_event(of))
    return custom_fault::not_custom;
  if (!detail::has_event(in, of))
    return custom_fault::other_form;
  std::size_t count = 0;
  for (const auto& text : texts) {
    if (std::string_view{text}.empty())
      return custom_fault::no_text;
    if (!unknown_value(of, in, text).empty())
      return custom_fault::unknown_value;
    ++count;
  }
  if (count == 0)
    return custom_fault::no_text;
  if (count > 1 && detail::takes_one_text(of))
    return custom_fault::many_texts;
  return missing_value(of, in, texts).empty() ? custom_fault::none
                                              : custom_fault::missing_value;
}

} // namespace inbox
