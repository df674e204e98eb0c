#include "inbox/any/saved_tables.hpp"

#include <array>
#include <fstream>

#include <nlohmann/json.hpp>

#include "inbox/values/detail/small_file.hpp"
#include "inbox/values/text/plain_text.hpp"

namespace inbox::any {

namespace {

using json = nlohmann::json;

constexpr std::array types{column_type::unknown, column_type::integer,
                           column_type::real,    column_type::boolean,
                           column_type::text,    column_type::bytes,
                           column_type::json,    column_type::time};

constexpr std::array kinds{value_kind::boolean, value_kind::integer,
                           value_kind::real,    value_kind::decimal,
                           value_kind::text,    value_kind::json,
                           value_kind::bytes,   value_kind::time};

/// The one of them that has this name; the first for any other.
template <class Enum, std::size_t N>
Enum named(const std::array<Enum, N>& all, const std::string& name) {
  for (const auto one : all)
    if (to_string(one) == name)
      return one;
  return all.front();
}

json to_json(const stored_column& c) {
  auto holds = json::array();
  for (const auto kind : c.holds)
    holds.push_back(to_string(kind));
  return {{"name", c.name},          {"type", c.declared},
          {"is", to_string(c.type)}, {"holds", holds},
          {"null", c.may_be_null},   {"filled", c.is_filled},
          {"unique", c.is_unique}};
}

stored_column to_column(const json& from) {
  stored_column c;
  from.at("name").get_to(c.name);
  from.at("type").get_to(c.declared);
  c.type = named(types, from.at("is").get<std::string>());
  for (const auto& kind : from.at("holds"))
    c.holds.push_back(named(kinds, kind.get<std::string>()));
  from.at("null").get_to(c.may_be_null);
  from.at("filled").get_to(c.is_filled);
  // Older files lack this key, and so cannot show that an index is missing.
  c.is_unique = from.value("unique", true);
  return c;
}

expected<std::string> saved_text(const std::string& file) {
  return inbox::detail::read_small_file(file).and_then(to_plain_text);
}

std::string text_of(const saved_tables& what) {
  json tables = json::object();
  for (const auto& [name, columns] : what.columns) {
    auto& all = tables[name] = json::array();
    for (const auto& c : columns)
      all.push_back(to_json(c));
  }
  return json{{"database", what.database}, {"tables", tables}}.dump(1) + "\n";
}

} // namespace

expected<saved_tables> read_saved(const std::string& file) {
  const auto refused = [&file](const std::string& why) {
    return refuse(errc::invalid_config,
                  "the saved tables in " + file + " " + why
                    + "; run the check once with a database, which saves them");
  };
  const auto text = saved_text(file);
  if (!text && text.error().code() == errc::too_large)
    return refuse(errc::invalid_config, file + ": " + text.error().message()
                                          + "; pass a file of saved tables");
  if (!text && text.error().code() == errc::undecodable)
    return refuse(errc::invalid_config, file + ": " + text.error().message()
                                          + "; save the file as UTF-8");
  if (!text || text->empty())
    return refused("are missing");
  try {
    const auto read = json::parse(*text);
    saved_tables what{read.at("database").get<std::string>(), {}};
    for (const auto& [name, columns] : read.at("tables").items())
      for (const auto& c : columns)
        what.columns[name].push_back(to_column(c));
    return what;
  } catch (const json::exception&) {
    return refused("cannot be read");
  }
}

expected<void> save(const saved_tables& what, const std::string& file) {
  const auto text = text_of(what);
  if (saved_text(file) == text)
    return {};
  std::ofstream to{file};
  to << text;
  if (to.flush())
    return {};
  return refuse(errc::invalid_config, "the tables could not be saved in " + file
                                        + "; check that the file is writable");
}

} // namespace inbox::any
