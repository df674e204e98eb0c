#include "inbox/statements/needed_index.hpp"

#include <algorithm>

namespace inbox {

namespace {

std::size_t find_unquoted(std::string_view text, char wanted) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == wanted)
      return at;
    if (c == '\'' || c == '"' || c == '`')
      at = std::min(text.find(c, at + 1), text.size());
    else if (text.substr(at).starts_with("--"))
      at = std::min(text.find('\n', at), text.size());
  }
  return text.size();
}

std::string unquoted_name(std::string_view name) {
  if (!name.starts_with('"') && !name.starts_with('`'))
    return std::string{name};
  std::string plain;
  for (std::size_t at = 1; at + 1 < name.size();
       at += name[at] == name[0] ? 2U : 1U)
    plain += name[at];
  return plain;
}

/// Databases report a definition with other quotes, spaces and parentheses.
std::string comparable_definition(std::string_view text) {
  std::string plain{text.substr(find_unquoted(text, '('))};
  if (plain.ends_with(" DESC)")) // MySQL lists columns without a direction
    plain.resize(plain.rfind(' '));
  std::erase_if(plain, [](char c) {
    return std::string_view{" \"`()"}.find(c) != std::string_view::npos;
  });
  return plain;
}

struct listed_index {
  listed_index(const row_set& rows, std::size_t at)
    : name{rows.at(at, 0).as_octets().value_or("")},
      definition{rows.at(at, 1).as_octets().value_or("")},
      is_valid{rows.at(at, 2).as_integer() == 1},
      is_unique{rows.at(at, 3).as_integer() == 1},
      is_attached{rows.at(at, 4).as_integer() == 1},
      is_on_table{rows.at(at, 5).as_integer() == 1} {}

  /// An invalid index is replaced, so it must be the library's own.
  bool stands_for(const needed_index& index,
                  const std::vector<std::string>& spares) const {
    if (!is_on_table)
      return false;
    return is_attached || name == index.name
           || std::ranges::find(spares, name) != spares.end()
           || (is_valid && is_unique == index.is_unique
               && comparable_definition(definition)
                    == comparable_definition(index.definition));
  }

  std::string name;
  std::string definition;
  bool is_valid;
  bool is_unique;
  bool is_attached;
  bool is_on_table;
};

/// The spare names that are taken, and then a free one. A table uses one more
/// each time that its description names another column.
std::vector<std::string>
spare_index_names(const std::vector<listed_index>& indexes,
                  const needed_index& index, const std::string& number) {
  std::vector<std::string> names{index.spare_name(number)};
  while (std::ranges::contains(indexes, names.back(), &listed_index::name))
    names.push_back(
      index.spare_name(number + '_' + std::to_string(names.size() + 1)));
  return names;
}

/// Nothing if the index has no query of its own.
expected<std::optional<bool>> finds_suitable_index(connection& link,
                                                   const needed_index& index) {
  if (index.find.empty())
    return std::nullopt;
  return link.execute(index.find, {}).transform([](const execution& found) {
    return std::optional{found.rows->size() > 0
                         && found.rows->at(0, 0).as_integer() != 0};
  });
}

} // namespace

std::vector<std::string> split_sql(std::string_view text, char separator) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; (at = text.find_first_not_of(" \n")) != text.npos;) {
    text.remove_prefix(at);
    const auto length = find_unquoted(text, separator);
    if (length > 0)
      parts.emplace_back(text.substr(0, length));
    text.remove_prefix(std::min(length + 1, text.size()));
  }
  return parts;
}

std::optional<needed_index> parse_index(std::string_view text,
                                        const table_name& table) {
  const auto skip = [&text](std::string_view words) {
    const bool is_there = text.starts_with(words);
    text.remove_prefix(is_there ? words.size() : 0);
    return is_there;
  };
  skip("CREATE ");
  needed_index index{.is_unique = skip("UNIQUE ")};
  if (!skip("INDEX ") && !skip("KEY "))
    return std::nullopt;
  skip("CONCURRENTLY ");
  skip("IF NOT EXISTS ");
  index.name = unquoted_name(split_sql(split_sql(text, ' ').at(0), '.').back());
  // The name begins with as much of the table's name as fits.
  const auto shared = std::ranges::mismatch(index.name, table.name()).in1
                      - index.name.begin();
  const auto ending = index.name.rfind('_', static_cast<std::size_t>(shared));
  index.ending = index.name.substr(ending == std::string::npos ? 0 : ending);
  text.remove_prefix(find_unquoted(text, '('));
  index.definition = text.substr(0, text.find_last_not_of(",;") + 1);
  return index;
}

expected<index_state> read_index_state(connection& link,
                                       const needed_index& index,
                                       const std::string& list,
                                       const std::string& number) {
  using enum index_state::kind;
  const auto listed = link.execute(list, {});
  if (!listed)
    return std::unexpected(listed.error());
  const auto suits = finds_suitable_index(link, index);
  if (!suits)
    return std::unexpected(suits.error());
  std::vector<listed_index> indexes;
  for (std::size_t at = 0; at < listed->rows->size(); ++at)
    indexes.emplace_back(*listed->rows, at);
  const auto spares = spare_index_names(indexes, index, number);
  for (const auto& one : indexes) {
    const bool agrees = suits->value_or(one.is_valid) == one.is_valid;
    if (agrees && one.stands_for(index, spares))
      return index_state{.is = one.is_valid ? valid : invalid,
                         .name = one.name,
                         .definition = one.definition,
                         .is_attached = one.is_attached};
  }
  if (suits->value_or(false))
    return index_state{.is = valid};
  const bool is_name_taken = std::ranges::contains(indexes, index.name,
                                                   &listed_index::name);
  return index_state{.name = is_name_taken ? spares.back() : index.name};
}

} // namespace inbox
