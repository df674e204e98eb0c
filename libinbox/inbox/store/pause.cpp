#include "inbox/store/pause.hpp"

#include <algorithm>

#include "inbox/statements/driver.hpp"
#include "inbox/store/control/control_scope.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr auto pauses = control_line::pause;

} // namespace

expected<bool> pause(connection& on, const dialect& speaks,
                     const subscription& queue, std::string_view by,
                     time_point now) {
  auto scope = control_scope::find(on, speaks, queue.description.name());
  if (!scope)
    return std::unexpected(scope.error());
  return scope->create_home(on)
    .and_then([&] { return scope->read(on); })
    .and_then([&](const control_scope::lines& before) {
      return scope
        ->add(on, {std::string{pauses}, control_table::name_of(queue),
                   signed_by(by, now)})
        .transform(
          [&](bool is_new) { return is_new && !paused_since(before, queue); });
    });
}

expected<bool> resume(connection& on, const dialect& speaks,
                      const subscription& queue) {
  auto scope = control_scope::find(on, speaks, queue.description.name());
  if (!scope)
    return std::unexpected(scope.error());
  return scope->check_pauses_converted(on).and_then([&] {
    return scope->remove(
      on, {std::string{pauses}, control_table::name_of(queue), {}});
  });
}

expected<std::optional<std::string>>
paused_since(connection& on, const dialect& speaks, const subscription& queue) {
  return control_scope::find(on, speaks, queue.description.name())
    .and_then([&](const control_scope& scope) {
      return scope.check_pauses_converted(on).and_then(
        [&] { return scope.read(on); });
    })
    .transform([&](const std::vector<control_line>& lines) {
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

std::vector<std::string> cancelled_rows(std::span<const control_line> lines,
                                        const subscription& queue,
                                        connection& on) {
  const auto beginning = control_table::name_of(queue) + " ";
  const auto is_recent = [&on](const control_line& l) {
    const auto now = on.clock();
    const auto since = parse_time(l.value.substr(0, l.value.find(' ')));
    return now && since && *now - *since < cancel_lasts;
  };
  std::vector<std::string> ids;
  for (const auto& l : lines)
    if (l.kind == control_line::cancel && l.name.starts_with(beginning)
        && is_recent(l))
      ids.push_back(l.name.substr(beginning.size()));
  return ids;
}

std::string signed_by(std::string_view who, time_point now) {
  constexpr std::size_t most = 200; // characters, of the 255 that there are
  constexpr std::size_t up_to_seconds = 19;
  return to_rfc3339(now).substr(0, up_to_seconds) + "Z by "
         + to_printable(who, most);
}

} // namespace inbox
