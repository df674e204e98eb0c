#include "inbox/table/own_dialect.hpp"

#include "inbox/table/subscription.hpp"

namespace inbox {

namespace {

std::string names_of(const std::vector<form>& forms) {
  std::string names;
  for (const auto f : forms)
    names.append(names.empty() ? "the " : " and the ").append(to_string(f));
  return names + " form";
}

} // namespace

expected<void> server_rules::check(std::string_view banner) const {
  if (accepts(banner))
    return {};
  return refuse(errc::server_too_old,
                "the dialect \"" + std::string{dialect}
                  + "\" does not accept the server \"" + std::string{banner}
                  + "\"; connect to a server that it supports");
}

expected<subscription> written_by(const dialect_words& speaks,
                                  const subscription& queue) {
  const auto& t = queue.description;
  if (std::ranges::count(speaks.forms, t.kind()) == 0)
    return std::unexpected(
      failure{errc::unsupported_form,
              std::string{speaks.name} + " serves " + names_of(speaks.forms)
                + ", and the table is in the "
                + std::string{to_string(t.kind())} + " form"}
        .in_subscription(queue.name)
        .on_table(t.name().qualified()));
  std::vector<custom_event> written;
  for (const auto e : custom_events)
    if (e != event::insert && !t.has_custom(e))
      if (auto text = speaks.write(e, t); !text.empty())
        written.push_back({e, {}, {std::move(text)}});
  auto spoken = t.with_custom(std::move(written));
  if (!spoken)
    return std::unexpected(
      std::move(spoken).error().in_subscription(queue.name));
  auto made = queue;
  made.description = std::move(*spoken);
  return made;
}

} // namespace inbox
