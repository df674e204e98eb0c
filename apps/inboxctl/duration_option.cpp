#include "duration_option.hpp"

#include "inbox/values/detail/time_input.hpp"

namespace inboxctl {

namespace {

template <class Span>
CLI::Option* add_span(CLI::App& to, const std::string& name, Span& into,
                      const std::string& about) {
  const auto read = [name, &into](const std::string& text) {
    const auto span = inbox::parse_duration(text);
    if (!span)
      throw CLI::ValidationError(name, span.error().message());
    into = *span;
  };
  return to.add_option_function<std::string>(name, read, about)
    ->type_name("TIME");
}

} // namespace

CLI::Option* add_duration(CLI::App& to, const std::string& name,
                          inbox::duration& into, const std::string& about) {
  return add_span(to, name, into, about);
}

CLI::Option* add_duration(CLI::App& to, const std::string& name,
                          std::optional<inbox::duration>& into,
                          const std::string& about) {
  return add_span(to, name, into, about);
}

CLI::Option* add_date(CLI::App& to, const std::string& name,
                      std::optional<inbox::time_point>& into,
                      const std::string& about) {
  const auto read = [name, &into](const std::string& text) {
    into = inbox::detail::parse_time_input(text, inbox::host_now());
    if (!into)
      throw CLI::ValidationError(
        name, '"' + text
                + "\" is not a date and time; write \"2030-01-02 09:00\" for "
                  "UTC, \"2030-01-02T09:00+01:00\" or \"now\"");
  };
  return to.add_option_function<std::string>(name, read, about)
    ->type_name("DATE");
}

} // namespace inboxctl
