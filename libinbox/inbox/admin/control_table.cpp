#include "inbox/admin/control_table.hpp"

#include <algorithm>

#include "inbox/statements/batch_sql.hpp"

namespace inbox {

control_table::control_table(const dialect& speaks, const table_name& beside)
  : speaks_{speaks},
    there_{*table_name::make(beside.schema(), "inbox_control")},
    quoted_{speaks.quote_table(there_)} {}

std::string control_table::name_of(const subscription& queue) {
  const auto& t = queue.description;
  return t.name().name()
         + (t.has(column_role::group) ? " " + queue.group() : "");
}

bool control_table::is_possible() const {
  return !lookup().empty();
}

std::string control_table::ddl() const {
  return "CREATE TABLE IF NOT EXISTS " + quoted_ + " (kind "
         + speaks_.name_type(20) + " NOT NULL, name " + speaks_.name_type(500)
         + " NOT NULL, value " + speaks_.name_type(255)
         + " NOT NULL, PRIMARY KEY (kind, name))"
         + detail::table_options(speaks_) + ";";
}

expected<void> control_table::create(connection& on) const {
  if (!is_possible())
    return refuse(
      errc::declaration,
      std::string{speaks_.name()}
        + " has no tables, so it cannot store commands for services");
  // First, since it takes a right that a service need not have.
  if (auto there = exists(on); !there || *there)
    return there.map([](bool) {});
  auto text = ddl();
  text.pop_back(); // a server need not take the semicolon
  const auto made = on.execute(text, {});
  if (made || exists(on).value_or(false)) // others may make it meanwhile
    return {};
  return tl::make_unexpected(
    failure{made.error().code(),
            made.error().message()
              + "; have a user who may create tables run: " + ddl()}
      .on_table(there_.qualified())
      .with_native(made.error().native()));
}

expected<bool> control_table::exists(connection& on) const {
  if (!is_possible())
    return false;
  return on.execute(lookup(), {}).map([](const execution& found) {
    return found.rows->size() > 0;
  });
}

std::string control_table::lookup() const {
  return speaks_.table_lookup(there_);
}

std::string control_table::steering_lookup() const {
  return "SELECT 1 FROM " + quoted_ + " WHERE kind IN ('"
         + std::string{control_line::pause} + "', '"
         + std::string{control_line::cancel} + "') LIMIT 1";
}

expected<std::vector<control_line>>
control_table::read(connection& on, std::string_view kind) const {
  const auto all = "SELECT kind, name, value FROM " + quoted_;
  const auto found = kind.empty()
                       ? on.execute(all, {})
                       : on.execute(bound(all + " WHERE kind = ?"),
                                    std::vector<value>{std::string{kind}});
  if (!found)
    return tl::make_unexpected(found.error());
  std::vector<control_line> lines;
  for (std::size_t i = 0; i < found->rows->size(); ++i) {
    const auto text = [&](std::size_t column) {
      return std::string{found->rows->at(i, column).as_octets().value_or("")};
    };
    lines.push_back({text(0), text(1), text(2)});
  }
  return lines;
}

expected<bool> control_table::has(connection& on,
                                  const control_line& line) const {
  return read(on, line.kind).map([&](const std::vector<control_line>& all) {
    return std::ranges::count(all, line.name, &control_line::name) > 0;
  });
}

expected<bool> control_table::add(connection& on,
                                  const control_line& line) const {
  // First, so that the server's log has no errors of ours.
  if (auto there = has(on, line); !there || *there)
    return there.map([](bool) { return false; });
  const auto added = write(
    on, "INSERT INTO " + quoted_ + " (kind, name, value) VALUES (?, ?, ?)",
    {line.kind, line.name, line.value});
  if (added)
    return true;
  // Databases refuse a second line by words of their own, so look.
  if (has(on, line).value_or(false))
    return false;
  return tl::make_unexpected(added.error());
}

expected<bool> control_table::change(connection& on, const control_line& to,
                                     std::string_view from) const {
  return write(on,
               "UPDATE " + quoted_
                 + " SET value = ? WHERE kind = ? AND name = ? AND value = ?",
               {to.value, to.kind, to.name, from})
    .map([](std::uint64_t rows) { return rows > 0; });
}

expected<bool> control_table::remove(connection& on, std::string_view kind,
                                     std::string_view name) const {
  return write(on, "DELETE FROM " + quoted_ + " WHERE kind = ? AND name = ?",
               {kind, name})
    .map([](std::uint64_t rows) { return rows > 0; });
}

expected<std::uint64_t>
control_table::write(connection& on, std::string_view text,
                     std::vector<std::string_view> values) const {
  std::vector<value> given;
  for (const auto v : values)
    given.emplace_back(std::string{v});
  return on.execute(bound(text), given).map([](const execution& done) {
    return done.affected;
  });
}

/// With the database's placeholders instead of question marks. Those in the
/// table's name, which comes first, are part of the name.
std::string control_table::bound(std::string_view text) const {
  std::string written{text.substr(0, text.find(quoted_) + quoted_.size())};
  std::size_t n = 0;
  for (const char c : text.substr(written.size()))
    written += c == '?' ? speaks_.placeholder(++n) : std::string{c};
  return written;
}

} // namespace inbox
