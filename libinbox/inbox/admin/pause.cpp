#include "inbox/admin/pause.hpp"

#include <algorithm>

#include "inbox/statements/driver.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr auto pauses = control_line::pause;

} // namespace

expected<bool> pause(connection& on, const dialect& speaks,
                     const subscription& queue, std::string_view by,
                     time_point now) {
  const control_table beside{speaks, queue.description.name()};
  return beside.create(on).and_then([&] {
    return beside.add(on, {std::string{pauses}, control_table::name_of(queue),
                           signed_by(by, now)});
  });
}

expected<bool> resume(connection& on, const dialect& speaks,
                      const subscription& queue) {
  const control_table beside{speaks, queue.description.name()};
  return beside.exists(on).and_then([&](bool is_there) {
    return is_there ? beside.remove(on, pauses, control_table::name_of(queue))
                    : expected<bool>{false};
  });
}

expected<std::optional<std::string>>
paused_since(connection& on, const dialect& speaks, const subscription& queue) {
  const control_table beside{speaks, queue.description.name()};
  const auto is_there = beside.exists(on);
  if (!is_there)
    return tl::make_unexpected(is_there.error());
  if (!*is_there)
    return std::optional<std::string>{};
  return beside.read(on, pauses)
    .map([&](const std::vector<control_line>& lines) {
      return paused_since(lines, queue);
    });
}

std::optional<std::string> paused_since(std::span<const control_line> lines,
                                        const subscription& queue) {
  const auto name = control_table::name_of(queue);
  const auto line = std::ranges::find_if(lines, [&](const control_line& l) {
    return l.kind == pauses && l.name == name;
  });
  return line == lines.end() ? std::nullopt : std::optional{line->value};
}

std::string signed_by(std::string_view who, time_point now) {
  constexpr std::size_t most = 200; // characters, of the 255 that there are
  constexpr std::size_t up_to_seconds = 19;
  return to_rfc3339(now).substr(0, up_to_seconds) + "Z by "
         + to_printable(who, most);
}

} // namespace inbox
