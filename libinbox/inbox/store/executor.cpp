#include "inbox/store/executor.hpp"

#include <algorithm>
#include <bit>

#include "inbox/statements/bindings.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/statements/plan_hints.hpp"

namespace inbox::store {

namespace {

constexpr std::size_t max_chunk_rows = 128;
constexpr std::size_t max_chunk_bytes = std::size_t{2} << 20;

/// How many of the first rows of `width` values fit one statement.
std::size_t rows_that_fit(std::span<const value> values, std::size_t width) {
  const auto most = std::min(values.size() / width, max_chunk_rows);
  std::size_t bytes = 0;
  for (std::size_t at = 0; at < most * width; ++at) {
    bytes += values[at].view().as_octets().value_or("").size();
    if (bytes > max_chunk_bytes)
      return std::max<std::size_t>(at / width, 1);
  }
  return most;
}

sql::writer& write_word(sql::writer& out, subject of, std::string_view word) {
  const auto put_or = [&out](const sql::fragment& part,
                             std::string_view otherwise) -> sql::writer& {
    return part ? out.put(part) : out.text(otherwise);
  };
  if (word == "jobs")
    return out.name(*of.name);
  if (word.starts_with("inbox_"))
    return out.name(own_table(*of.name, word));
  if (word.starts_with("text:"))
    return out.text(
      out.speaks().name_type(std::stoul(std::string{word.substr(5)})));
  if (word == "options")
    return out.text(out.traits().table_options);
  if (word == "spare_room")
    return out.text(out.traits().spare_room);
  if (word == "filter:in_queue")
    return put_or(sql::as_filter(sql::of_group(*of.jobs)), "1 = 1");
  if (word == "filter:unfinished")
    return put_or(sql::as_filter(sql::not_processed(*of.jobs)), "1 = 1");
  if (word == "in_queue")
    return put_or(sql::of_group(*of.jobs), "1 = 1");
  if (word == "unfinished")
    return put_or(sql::not_processed(*of.jobs), "1 = 1");
  if (word == "dead")
    return put_or(sql::has_dead_status(*of.jobs), "1 = 0");
  for (const auto role : named_roles)
    if (to_string(role) == word)
      return put_or(sql::named(of.jobs->find(role)), "NULL");
  return out.text("{").text(word).text("}"); // which the database refuses
}

} // namespace

argument::argument(std::span<const value> list)
  : write{[list](sql::writer& out) {
      for (std::size_t at = 0; at < std::bit_ceil(list.size()); ++at)
        out.text(at == 0 ? "" : ", ")
          .bind_value(list[std::min(at, list.size() - 1)]);
    }} {}

argument cases(std::span<const value> keys, std::span<const value> values) {
  return sql::fragment{[keys, values](sql::writer& out) {
    for (std::size_t at = 0; at < std::bit_ceil(keys.size()); ++at) {
      out.text(" WHEN ").bind_value(keys[std::min(at, keys.size() - 1)]);
      out.text(" THEN ").bind_value(at < keys.size() ? values[at] : value{});
    }
  }};
}

sql::fragment on_conflict(const dialect& sql, std::string mysql,
                          std::string others) {
  return sql::literal(traits_of(sql).has_on_duplicate_key
                        ? " ON DUPLICATE KEY UPDATE " + std::move(mysql)
                        : " ON CONFLICT " + std::move(others));
}

value text_or_null(const std::optional<std::string>& text) {
  return text ? value{*text} : value{};
}

table_name own_table(const table_name& jobs, std::string_view name) {
  return *table_name::make(jobs.schema(), std::string{name});
}

bound_sql write(const dialect& sql, subject of, std::string_view text,
                arguments values) {
  sql::writer out{sql};
  const auto* next = values.begin();
  for (std::size_t at = 0; (at = text.find_first_of("?{")) < text.size();) {
    out.text(text.substr(0, at));
    const auto end = text[at] == '?' ? at : text.find('}', at);
    if (at == end)
      out.put(next++->write);
    else
      write_word(out, of, text.substr(at + 1, end - at - 1));
    text.remove_prefix(end + 1);
  }
  auto known = out.take_values();
  auto [written, params] = out.text(text).finish();
  for (auto param = params.begin(); param != params.end(); ++param)
    if (param->what != placeholder::meaning::value) // from `{in_queue}`
      known.insert(
        known.begin() + (param - params.begin()),
        value::copy_of(*value_of(param->what, {.of = *of.queue, .now = {}})));
  return {.text = std::move(written), .values = std::move(known)};
}

expected<execution> executor::run(std::string_view text,
                                  arguments values) const {
  const auto bound = write(sql, of, text, values);
  return database.execute(bound.text, bound.values);
}

expected<void> executor::execute(std::string_view text,
                                 arguments values) const {
  const auto bound = write(sql, of, text, values);
  return database.execute_pipelined(bound.text, bound.values);
}

expected<std::vector<row>> executor::rows(std::string_view text,
                                          arguments values) const {
  return run(text, values).transform([](const execution& found) {
    std::vector<row> all;
    for (std::size_t at = 0; at < found.rows->size(); ++at)
      all.emplace_back(found.rows, at);
    return all;
  });
}

expected<std::vector<value>> executor::column(std::string_view text,
                                              arguments values) const {
  return run(text, values).transform([](const execution& found) {
    return first_values(*found.rows);
  });
}

expected<std::string> executor::first_text(std::string_view text,
                                           arguments values) const {
  return rows(text, values).transform([](const std::vector<row>& found) {
    return found.empty() ? "" : text_at(found.front(), 0);
  });
}

expected<std::uint64_t> executor::count(std::string_view text,
                                        arguments values) const {
  return run(text, values).transform([](const execution& found) {
    return static_cast<std::uint64_t>(
      found.rows->at(0, 0).as_integer().value_or(0));
  });
}

expected<void> executor::read(std::string_view text, arguments values,
                              const row_reader& on_row) const {
  const auto bound = write(sql, of, text, values);
  return database.read_pipelined(
    bound.text, bound.values, [on_row](const execution& found) {
      for (std::size_t at = 0; at < found.rows->size(); ++at)
        on_row({found.rows, at});
    });
}

expected<bool> executor::any(std::string_view text, arguments values) const {
  return run(text, values).transform([&text](const execution& done) {
    return text.starts_with("SELECT") ? done.rows->size() > 0
                                      : done.affected > 0;
  });
}

expected<void> executor::insert(std::string_view text, std::size_t width,
                                std::span<const value> values,
                                const sql::fragment& ending) const {
  expected<void> done;
  while (done && !values.empty()) {
    const auto fit = rows_that_fit(values, width);
    const auto count = (fit < 4 ? fit : std::bit_floor(fit)) * width;
    const sql::fragment tuples = [&](sql::writer& out) {
      out.text("(").bind_value(values.front());
      for (std::size_t at = 1; at < count; ++at)
        out.text(at % width == 0 ? "), (" : ", ").bind_value(values[at]);
      out.text(")");
    };
    done = execute(text, {tuples, ending});
    values = values.subspan(count);
  }
  return done;
}

expected<bool> executor::exists(std::string_view table) const {
  const auto lookup = sql.table_lookup(own_table(*of.name, table));
  if (lookup.empty())
    return false;
  return database.execute(lookup, {}).transform([](const execution& found) {
    return found.rows->size() > 0;
  });
}

expected<void> executor::create(std::string_view table,
                                const std::string& ddl) const {
  const auto name = own_table(*of.name, table);
  if (sql.table_lookup(name).empty())
    return refuse(errc::declaration,
                  "this needs the table " + std::string{table} + ", and "
                    + std::string{sql.name()} + " has no tables");
  // Creating takes a privilege that a service need not have.
  if (const auto found = exists(table); !found || *found)
    return found.transform([](bool) {});
  const auto made = database.execute(ddl, {});
  if (made || exists(table).value_or(false)) // another process was faster
    return {};
  return std::unexpected(
    failure{made.error().code(),
            made.error().message()
              + "; if the table exists, run inboxctl doctor for the missing "
                "grant; otherwise have a user who may create tables run: "
              + ddl + ";"}
      .on_table(name.qualified())
      .with_native(made.error().native()));
}

expected<void> execute_all(connection& database,
                           std::span<const std::string> statements) {
  for (const auto& text : statements)
    if (const auto done = database.execute(text, {}); !done)
      return std::unexpected(done.error());
  return {};
}

std::string text_at(const row& found, std::size_t column) {
  return std::string{found.at(column).as_octets().value_or("")};
}

expected<void> in_chunks(
  std::span<const value> values,
  const std::function<expected<void>(std::span<const value>, std::size_t)>&
    work) {
  return in_row_chunks(values, 1, [&](std::span<const value> part) {
    return work(part, static_cast<std::size_t>(part.data() - values.data()));
  });
}

expected<void> in_row_chunks(
  std::span<const value> values, std::size_t width,
  const std::function<expected<void>(std::span<const value>)>& work) {
  expected<void> done;
  while (done && !values.empty()) {
    const auto count = rows_that_fit(values, width) * width;
    done = work(values.first(count));
    values = values.subspan(count);
  }
  return done;
}

} // namespace inbox::store
