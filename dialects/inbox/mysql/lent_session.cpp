#include "inbox/mysql/lent_session.hpp"

#include "inbox/mysql/cells.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/insert_text.hpp"
#include "inbox/mysql/set_up.hpp"
#include "inbox/store/mail/signal_statements.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::mysql {

namespace {

/// Asks what the server is, and for the statement that restores the session's
/// settings. That is empty when the session speaks UTF-8 and UTC already, and
/// is as strict as a session of the library's (F08). On MySQL the question also
/// sets LAST_INSERT_ID() to 0. An insert for which the server makes no id would
/// otherwise seem to have made the last one.
constexpr auto question
  = "SELECT VERSION(), @@max_allowed_packet, "
    "@@innodb_rollback_on_timeout, IF(@@character_set_client = 'utf8mb4' AND "
    "@@character_set_connection = 'utf8mb4' AND IF(@@time_zone = 'SYSTEM', "
    "@@system_time_zone, @@time_zone) IN ('UTC', '+00:00') AND "
    "FIND_IN_SET('STRICT_TRANS_TABLES', @@sql_mode) AND NOT "
    "FIND_IN_SET('EMPTY_STRING_IS_NULL', @@sql_mode), '', CONCAT('SET "
    "time_zone = ', QUOTE(@@time_zone), ', sql_mode = ', QUOTE(@@sql_mode), ', "
    "character_set_client = ', @@character_set_client, ', "
    "character_set_results = ', COALESCE(@@character_set_results, 'NULL'), ', "
    "collation_connection = ', @@collation_connection)), IF(VERSION() LIKE "
    "'%MariaDB%', 0, LAST_INSERT_ID(0))";

template <class F>
auto guarded(F call) -> decltype(call()) {
  try {
    return call();
  } catch (const std::exception& e) {
    return std::unexpected(to_failure(e, {}));
  }
}

/// The ids that the rows were given by whoever added them.
std::vector<value> own_ids(const statement& insert,
                           std::span<const value> values, const table& to) {
  std::vector<value> ids;
  for (std::size_t i = 0; i < values.size(); ++i)
    if (insert.params[i].what == placeholder::meaning::value
        && to.position(column_role::id) == insert.params[i].column)
      ids.push_back(values[i]);
  return ids;
}

} // namespace

expected<void> lent_session::enter() {
  return guarded([this]() -> expected<void> {
    const auto told = ask(question);
    const auto number = [&told](std::size_t column) {
      return told->at(0, column).as_integer().value_or(0);
    };
    auto found = check_server(told->at(0, 0).as_text().value_or(""));
    if (!found)
      return std::unexpected(std::move(found.error()));
    peer_ = std::move(*found);
    peer_.largest_packet = static_cast<std::uint64_t>(number(1));
    ends_at_lock_waits_ = number(2) != 0;
    const auto before = told->at(0, 3).as_text().value_or("");
    if (before.empty())
      return {};
    return run("SET NAMES utf8mb4, " + library_settings()).transform([&] {
      speak_as_before_ = before;
    });
  });
}

expected<void> lent_session::leave() {
  if (speak_as_before_.empty() || run(speak_as_before_))
    return {};
  return run(speak_as_before_); // a KILL QUERY ends only one statement
}

expected<void> lent_session::run(const std::string& text) {
  return guarded([&]() -> expected<void> {
    const statement_ptr by{of_.createStatement()};
    by->execute(text);
    return {};
  });
}

expected<std::vector<value>>
lent_session::run(const std::shared_ptr<const statement>& what,
                  std::span<const value> values, const table& of) {
  const auto parts = split_insert(what->text, values, peer_.largest_packet);
  if (parts.empty())
    return run_one(*what, what->text, values, of);
  std::vector<value> ids;
  for (const auto& part : parts) {
    auto added = run_one(*what, part.text, part.values, of);
    if (!added)
      return added;
    std::ranges::move(*added, std::back_inserter(ids));
  }
  return ids;
}

/// @param text that of `what`, or the same insert with fewer rows.
expected<std::vector<value>>
lent_session::run_one(const statement& what, const std::string& text,
                      std::span<const value> values, const table& of) {
  return guarded([&] {
    const auto converted = with_long_texts(text, values);
    return prepare(converted ? *converted : text)
      .and_then([&] { return bind(values); })
      .transform([&] { return answer_of(what, values, of); });
  });
}

expected<std::vector<value>>
lent_session::run_plain(const std::string& text,
                        std::span<const value> values) {
  return guarded([&] {
    return prepare(with_long_texts(text, values).value_or(text))
      .and_then([&] { return bind(values); })
      .transform([&] {
        if (!prepared_->execute())
          return std::vector<value>{};
        const result_ptr rows{prepared_->getResultSet()};
        return cells_of(*read_rows(*rows));
      });
  });
}

expected<void> lent_session::prepare(const std::string& text) {
  if (text == requested_)
    return {};
  // With that setting, a statement that locks a row which has changed since the
  // caller's snapshot would roll back the caller's whole transaction.
  const std::string prefix
    = peer_.has_snapshot_isolation
        ? "SET STATEMENT innodb_snapshot_isolation = OFF FOR "
        : "";
  const auto prepare_text = [&](const std::string& sql) {
    return guarded([&]() -> expected<void> {
      prepared_.reset(of_.prepareStatement(prefix + sql));
      return {};
    });
  };
  requested_.clear();
  auto done = prepare_text(text);
  const bool denied = !done && is_denied(done.error());
  substitute_ = denied ? without_returning(text) : std::nullopt;
  if (substitute_)
    done = run("DO LAST_INSERT_ID(0)").and_then([&] {
      return prepare_text(*substitute_);
    });
  return done.transform([&] { requested_ = text; });
}

bool lent_session::has_ended(const failure& why) const noexcept {
  return why.code() == errc::conflict
         || (ends_at_lock_waits_ && why.code() == errc::busy);
}

expected<void> lent_session::bind(std::span<const value> values) {
  unsigned n = 0;
  for (const auto& v : values) {
    if (auto fits = check_size(peer_, v); !fits)
      return fits;
    bind_value(*prepared_, ++n, v);
  }
  return {};
}

std::vector<value> lent_session::answer_of(const statement& what,
                                           std::span<const value> values,
                                           const table& of) {
  // A custom insert may be spelled in any way, or be a call of a function.
  const bool is_custom = of.has_custom(event::insert);
  const bool inserts = is_custom ? has_word(what.text, "insert")
                                 : what.text.starts_with("INSERT");
  if ((is_custom ? !inserts : what.text.starts_with("SELECT"))
      || (inserts && peer_.which == product::mariadb && !substitute_)) {
    const result_ptr rows{prepared_->executeQuery()};
    return first_values(*read_rows(*rows));
  }
  const auto written = prepared_->executeUpdate();
  if (!inserts)
    return {};
  has_inserted_ = has_inserted_ || written > 0;
  if (!(substitute_ ? *substitute_ : requested_).ends_with(gives_last_ids))
    return own_ids(what, values, of);
  const auto last = ask("SELECT LAST_INSERT_ID(), @@auto_increment_increment");
  return first_values(*ids_in_turn(last->at(0, 0),
                                   last->at(0, 1).as_integer().value_or(1),
                                   static_cast<std::uint64_t>(written)));
}

shared_rows lent_session::ask(const std::string& text) {
  const statement_ptr by{of_.createStatement()};
  const result_ptr rows{by->executeQuery(text)};
  return read_rows(*rows);
}

} // namespace inbox::mysql
