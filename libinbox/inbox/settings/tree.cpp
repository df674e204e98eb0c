#include "inbox/settings/tree.hpp"

#include <algorithm>
#include <utility>

// Header-only and without exceptions, whatever the package prefers: a user of
// the library needs no toml++ (only this file includes it).
#define TOML_HEADER_ONLY 1
#define TOML_EXCEPTIONS 0
#define TOML_ENABLE_FORMATTERS 0
// Bad input such as "[!" fails an assertion of toml++ before it gets its error.
// Under NDEBUG, the assertions would become assumptions for the optimizer.
#define TOML_ASSERT(condition) static_assert(true)
#pragma push_macro("NDEBUG")
#undef NDEBUG
#include <toml++/toml.h>
#pragma pop_macro("NDEBUG")

#include "inbox/values/detail/text_decoder.hpp"

namespace inbox::settings {

namespace {

/// toml++ limits the nesting of values, but recurses once for each part of a
/// dotted key.
constexpr std::size_t max_key_dots = 1000;

/// The length of the string literal that `text` begins with.
std::size_t literal_length(std::string_view text) {
  const char quote = text.front();
  const std::string triple(3, quote);
  const auto mark = text.substr(0, text.starts_with(triple) ? 3 : 1);
  auto at = mark.size();
  while (at < text.size() && !text.substr(at).starts_with(mark))
    at += quote == '"' && text[at] == '\\' ? 2 : 1;
  return std::min(text.find_first_not_of(quote, at), text.size());
}

/// The line of the first statement with too many dots outside of strings.
std::optional<std::uint32_t> find_deep_key(std::string_view text) {
  std::size_t dots = 0;
  std::ptrdiff_t brackets = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char next = text[at];
    if (next == '"' || next == '\'')
      at += literal_length(text.substr(at)) - 1;
    else if (next == '#')
      at = std::min(text.find('\n', at), text.size()) - 1;
    else if (next == '[' || next == ']')
      brackets += next == '[' ? 1 : -1;
    else if (next == '\n' && brackets == 0)
      dots = 0;
    else if (next == '.' && ++dots >= max_key_dots)
      return 1 + std::ranges::count(text.substr(0, at), '\n');
  }
  return std::nullopt;
}

/// Copies toml++'s tree into ours; keeps the first fault.
class tree_copier {
public:
  tree_copier(const std::string& file, const environment_lookup& variables)
    : file_{file}, variables_{variables} {}

  node copy(const toml::node& from) {
    node to;
    to.line = from.source().begin.line;
    if (const auto* text = from.as_string())
      to.held = filled(text->get(), to.line);
    else if (const auto* number = from.as_integer())
      to.held = number->get();
    else if (const auto* real = from.as_floating_point())
      to.held = real->get();
    else if (const auto* flag = from.as_boolean())
      to.held = flag->get();
    else if (const auto* array = from.as_array())
      to.held = copy_list(*array);
    else if (const auto* table = from.as_table())
      to.held = copy_members(*table);
    else
      to.held = node::moment{};
    return to;
  }

  const std::optional<failure>& fault() const { return fault_; }

private:
  node::list copy_list(const toml::array& from) {
    node::list to;
    for (const auto& element : from)
      to.push_back(copy(element));
    return to;
  }

  /// Back in the file's order: toml++ sorts by name.
  node::members copy_members(const toml::table& from) {
    node::members to;
    std::vector<std::pair<toml::source_position, std::size_t>> order;
    for (const auto& [key, value] : from) {
      order.emplace_back(key.source().begin, to.size());
      to.push_back({std::string{key.str()}, copy(value)});
      to.back().value.line = key.source().begin.line;
    }
    std::stable_sort(order.begin(), order.end());
    node::members sorted;
    for (const auto& [where, at] : order)
      sorted.push_back(std::move(to[at]));
    return sorted;
  }

  /// `text` with each ${NAME} replaced.
  std::string filled(std::string_view text, std::uint32_t line) {
    std::string out;
    for (auto rest = text; !rest.empty();) {
      const auto open = rest.find("${");
      out += rest.substr(0, open);
      if (open == std::string_view::npos)
        break;
      const auto close = rest.find('}', open);
      if (close == std::string_view::npos || close == open + 2) {
        refuse_at(
          line,
          "a string contains ${ without a variable name and }; write ${NAME}");
        break;
      }
      out += variable(std::string{rest.substr(open + 2, close - open - 2)},
                      line);
      rest.remove_prefix(close + 1);
    }
    return out;
  }

  std::string variable(const std::string& name, std::uint32_t line) {
    if (auto value = variables_(name))
      return *std::move(value);
    refuse_at(line, "the environment variable " + name
                      + " is not set; set it or write the value itself");
    return {};
  }

  void refuse_at(std::uint32_t line, std::string why) {
    if (!fault_)
      fault_ = fault_at(file_, line, std::move(why));
  }

  const std::string& file_;
  const environment_lookup& variables_;
  std::optional<failure> fault_;
};

} // namespace

expected<node> parse_tree(std::string_view text, const std::string& file,
                          const environment_lookup& variables) {
  const auto decoded = detail::decode_text(text);
  if (const auto line = find_deep_key(decoded))
    return tl::make_unexpected(
      fault_at(file, *line,
               "a key is nested deeper than the limit of "
                 + std::to_string(max_key_dots) + " levels"));
  const auto parsed = toml::parse(decoded, file);
  if (!parsed) {
    const auto& error = parsed.error();
    auto why = "not readable as TOML: " + std::string{error.description()};
    if (why.find("decimal integer: expected digit") != std::string::npos)
      why += "; a value with a unit needs quotes, as in \"30s\"";
    return tl::make_unexpected(
      fault_at(file, error.source().begin.line, std::move(why)));
  }
  tree_copier copier{file, variables};
  auto root = copier.copy(parsed.table());
  if (copier.fault())
    return tl::make_unexpected(*copier.fault());
  return root;
}

failure fault_at(const std::string& file, std::uint32_t line, std::string why,
                 errc code) {
  return failure{code,
                 file + ":" + std::to_string(line) + ": " + std::move(why)};
}

} // namespace inbox::settings
