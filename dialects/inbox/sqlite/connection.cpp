#include "inbox/sqlite/connection.hpp"

#include "inbox/sql/answers.hpp"
#include "inbox/sql/writing_trip.hpp"
#include "inbox/sqlite/claim_rows.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/examine.hpp"
#include "inbox/sqlite/file_facts.hpp"
#include "inbox/sqlite/handler_sessions.hpp"
#include "inbox/sqlite/statement_keys.hpp"
#include "inbox/sqlite/trip_run.hpp"

namespace inbox::sqlite {

namespace {

/// RETURNING came with 3.35. This is the oldest release that was tested.
constexpr int oldest_version = 3'035'002;

/// How many texts `execute` remembers at most.
constexpr std::size_t remembered_texts = 200;

expected<void> bind_arguments(prepared& text, std::span<const value> values) {
  const auto wanted = static_cast<std::size_t>(text.placeholders());
  if (wanted != values.size())
    return refuse(errc::statement, "the statement has " + std::to_string(wanted)
                                     + " placeholders and "
                                     + std::to_string(values.size())
                                     + " values were given");
  return text.bind(values);
}

expected<shared_rows> read_rows(prepared& text) {
  auto names = text.columns();
  const auto columns = static_cast<int>(names.size());
  row_set::builder rows{std::move(names)};
  return text
    .each_row([&] {
      for (int c = 0; c < columns; ++c)
        rows.add(text.at(c));
    })
    .transform([&] { return std::move(rows).finish(); });
}

/// Whether this process keeps the lock keys of the queue's rows, and any
/// connection may write for the session that holds them.
bool has_book(const statement_set& set) {
  return set.description().kind() == form::advisory
         && !set.description().has_custom(event::lock);
}

/// The keys that a session holds for the rows of a queue.
expected<std::unique_ptr<session_keys>>
make_keys(open_file& in, prepared_queues& served, const shared_statements& of) {
  const auto in_book = [&in](key_book::sharing how) {
    return key_book::of(sqlite3_db_filename(in.raw(), "main"), how)
      .transform([](std::shared_ptr<key_book> book) {
        return std::make_unique<session_keys>(std::move(book));
      });
  };
  if (has_book(*of))
    return in_book(key_book::sharing::none);
  if (of->description().kind() == form::advisory)
    return served.of(in, of).transform([&in](prepared_queue* with) {
      return std::unique_ptr<session_keys>{
        std::make_unique<statement_keys>(in, *with)};
    });
  // A transaction locks no row, and what it writes keeps its lease from being
  // extended. So this process knows the row by its id.
  if (of->of().transactional)
    return in_book(key_book::sharing::with_other_processes);
  return std::make_unique<session_keys>();
}

/// The clock that the table goes by. The database's own is that of this host,
/// where SQLite runs.
time_point now_for(const table& t, time_point now) {
  return t.clock() == clock_kind::database ? host_now() : now;
}

bool is_blank(std::string_view text) {
  return text.find_first_not_of(" \t\r\n;") == std::string_view::npos;
}

} // namespace

connection::~connection() {
  if (file_ && !is_lost()) {
    file_->start_call();
    for (auto& [set, keys] : keys_)
      keys->release();
  }
  // Statements have to end before their file closes.
  keys_.clear();
  served_.clear();
  executed_.clear();
}

template <class T>
expected<T> connection::note_loss(expected<T> result) {
  if (!result && result.error().is_session_lost())
    lost_ = true;
  return result;
}

expected<server_facts> connection::open() {
  const auto& rules = settings_.rules;
  if (rules.accepts)
    if (auto accepted = rules.check(sqlite3_libversion()); !accepted)
      return std::unexpected(accepted.error());
  if (!rules.accepts && sqlite3_libversion_number() < oldest_version)
    return refuse(errc::server_too_old,
                  std::string{"SQLite 3.35.2 or later is needed, this is "}
                    + sqlite3_libversion());
  auto file = open_file::open(settings_.where, settings_.bounds, breaker_);
  if (!file)
    return std::unexpected(file.error());
  file_ = std::move(*file);
  if (rules.set_up)
    for (const auto& text : *rules.set_up)
      if (auto done = execute(text, {}); !done)
        return std::unexpected(done.error());
  return note_loss(facts_of(*file_, settings_.wal));
}

expected<void> connection::start_call() {
  if (!file_ || is_lost())
    return refuse(errc::connection_lost, file_ ? "the connection has ended"
                                               : "the connection is not open");
  file_->start_call();
  if (!file_->is_replaced())
    return {};
  lost_ = true;
  const std::string text
    = "the database file was replaced, moved or deleted while it was open; "
      "jobs are now served from the file at that path";
  // Not every call has somebody who tells of its failure.
  if (settings_.log)
    settings_.log({log_level::warning, text, {}});
  return refuse(errc::connection_lost, text);
}

expected<session_keys*>
connection::keys_of(const shared_statements& statements) {
  if (auto at = keys_.find(statements); at != keys_.end())
    return at->second.get();
  // Statements that were rebuilt after a schema change hold the same keys.
  for (const auto& [set, keys] : keys_)
    if (set->of().name == statements->of().name
        && set->description().name() == statements->description().name()
        && set->description().kind() == statements->description().kind()
        && set->of().transactional == statements->of().transactional)
      return keys.get();
  auto made = make_keys(*file_, served_, statements);
  if (made && has_book(*statements) && !writer_) {
    auto writer = settings_.writers->get(
      settings_.where, settings_.bounds, settings_.log,
      settings_.rules.set_up.value_or(std::vector<std::string>{}));
    if (!writer)
      made = std::unexpected(writer.error());
    else
      writer_ = std::move(*writer);
  }
  if (!made)
    return std::unexpected(
      failure{made.error()}
        .in_subscription(statements->of().name)
        .on_table(statements->description().name().qualified()));
  return keys_.emplace(statements, std::move(*made)).first->second.get();
}

expected<void> connection::prepare(const shared_statements& statements) {
  if (auto ready = start_call(); !ready)
    return ready;
  if (!file_->is_writable())
    return refuse(errc::read_only,
                  "this user cannot write to the database file, which serving "
                  "a queue needs; change its owner or its mode");
  return note_loss(served_.of(*file_, statements)
                     .and_then([&](auto*) { return keys_of(statements); })
                     .transform([](auto*) {}));
}

/// No row is ever locked here, but an extension may be rejected.
trip_result connection::run(const trip& request, time_point now) {
  auto result = run_parts(request, now);
  if (request.extensions.empty() || request.locks == lock_rule::wait)
    return result;
  const auto peek = [&](const settlement& row) -> expected<bool> {
    trip check;
    check.statements = request.statements;
    check.read_backs = {row};
    const auto found = run_by_form(check, now).read_backs.front();
    if (found.why)
      return std::unexpected(*found.why);
    return found.went == settled::how::held;
  };
  return sql::with_skipped_rows(request, std::move(result),
                                [&peek](std::span<const settlement> rows) {
                                  return sql::write_singly(rows, peek);
                                });
}

trip_result connection::run_parts(const trip& request, time_point now) {
  const auto& set = *request.statements;
  const bool has_writes = sql::has_writes(request);
  if (!has_writes && !sql::lends(set))
    return run_by_form(request, now);
  if (auto ready = start_call(); !ready)
    return all_failed(request, ready.error());
  const sql::lent_steps steps{
    .by_form = [&](const trip& rest) { return run_by_form(rest, now); },
    .begin =
      [&] {
        // A function reads before it writes, and must not have to start over.
        return note_loss(file_->begin(set.has_calls()
                                        ? transaction_mode::immediate
                                        : set.description().opens()));
      },
    .write =
      [&](const settlement& s) {
        return served_.of(*file_, request.statements)
          .and_then([&](prepared_queue* with) {
            const auto job = sql::write_of(s);
            const auto row = sql::bindings_for(
              job, {&job.id, 1},
              {.of = set.of(), .now = now_for(set.description(), now)});
            row_events events{*file_, *with};
            return s.what == event::held ? events.is_held(row)
                                         : events.settle(s.what, row);
          });
      },
    .locks_rows = false,
    .fetch =
      [&](claimed_rows taken) {
        return served_.of(*file_, request.statements)
          .and_then([&](prepared_queue* with) {
            return fetch_rows(*file_, *with,
                              {.of = set.of(), .now = taken.claimed_at}, taken);
          });
      },
    .now = now_for(set.description(), now)};
  return has_writes ? sql::run_writing(*this, dialect{}, request, steps)
                    : sql::run_lending(*this, request, steps);
}

trip_result connection::run_by_form(const trip& request, time_point now) {
  auto ready = start_call();
  if (ready && file_->in_transaction())
    ready = refuse(errc::would_block_itself,
                   "the connection is in a transaction already");
  const auto keys = ready.and_then([&] { return keys_of(request.statements); });
  if (!keys)
    return all_failed(request, keys.error());
  now = now_for(request.statements->description(), now);
  (*keys)->start(now);
  auto result = has_book(*request.statements)
                  ? writer_->run({request, **keys, now, breaker_})
                  : run_alone(request, **keys, now);
  turn_keys(request, **keys, result);
  if (result.session_lost)
    lost_ = true;
  return result;
}

trip_result connection::run_alone(const trip& request, session_keys& keys,
                                  time_point now) {
  const auto with = served_.of(*file_, request.statements);
  return with ? trip_run{*file_, **with, keys, request, now}.run()
              : all_failed(request, with.error());
}

/// Brings the keys up to date after a trip. A row whose settlement failed gives
/// its key back, too, and returns as it was (C-173).
void connection::turn_keys(const trip& request, session_keys& keys,
                           trip_result& result) {
  if (request.roll_back || !request.settlements.empty())
    keys.release();
  if (result.claim && *result.claim) {
    auto kept = keys.keep_claim();
    if (request.statements->description().kind() == form::advisory)
      (*result.claim)->keys = std::move(kept);
  }
  if (auto why = keys.unconfirmed(); why && !result.session_lost)
    result.session_lost = std::move(why);
}

expected<execution> connection::execute(std::string_view text,
                                        std::span<const value> values) {
  if (auto ready = start_call(); !ready)
    return std::unexpected(ready.error());
  if (auto at = executed_.find(text); at != executed_.end())
    return note_loss(execute_one(at->second, values));
  for (auto rest = text;;) {
    const bool is_first = rest.size() == text.size();
    auto made = prepared::make(*file_, rest, &rest);
    if (!made)
      return std::unexpected(failure{made.error()}.at(text));
    const bool is_last = is_blank(rest);
    if (!is_last && !values.empty())
      return refuse(
        errc::statement,
        "values can be bound to one statement only, and the text has several");
    auto done = note_loss(execute_one(*made, values));
    if (!done)
      return done;
    if (!is_last)
      continue;
    if (!is_first) // the cache would run only the last of several statements
      return done;
    if (executed_.size() >= remembered_texts)
      executed_.clear();
    executed_.emplace(text, std::move(*made));
    return done;
  }
}

expected<execution> connection::execute_probe(std::string_view text,
                                              std::span<const value> values) {
  const auto others = execute("PRAGMA data_version", {});
  if (!others)
    return others;
  const probe_cache::version seen{
    .of_others = others->rows->at(0, 0).as_integer().value_or(0),
    .own_changes = sqlite3_total_changes(file_->raw())};
  return probes_.get(text, values, seen, instant::clock::now(),
                     [&] { return execute(text, values); });
}

expected<execution> connection::execute_one(prepared& text,
                                            std::span<const value> values) {
  if (text.is_empty())
    return execution{std::make_shared<row_set>(), 0};
  if (auto bound = bind_arguments(text, values); !bound)
    return std::unexpected(bound.error());
  expected<write_turn> turn;
  if (!text.is_read_only() && !file_->in_transaction())
    turn = file_->enter_queue();
  if (!turn)
    return std::unexpected(turn.error());
  const auto before = sqlite3_total_changes(file_->raw());
  auto rows = read_rows(text);
  if (!rows)
    return std::unexpected(rows.error());
  const bool wrote = sqlite3_total_changes(file_->raw()) != before;
  return execution{
    std::move(*rows),
    wrote ? static_cast<std::uint64_t>(sqlite3_changes(file_->raw())) : 0};
}

expected<void> connection::begin() {
  if (auto ready = start_call(); !ready)
    return ready;
  if (file_->in_transaction())
    return refuse(errc::would_block_itself,
                  "the connection is in a transaction already");
  return note_loss(file_->begin(transaction_mode::immediate));
}

expected<void> connection::commit() {
  if (auto ready = start_call(); !ready)
    return ready;
  return note_loss(file_->commit());
}

std::unique_ptr<lent_client> connection::lend() {
  return std::make_unique<database_client>(*file_);
}

std::unique_ptr<handler_client> connection::serve_handlers() {
  return std::make_unique<database_session>(*file_);
}

void connection::roll_back() noexcept {
  if (file_)
    file_->roll_back();
}

/// SQLite runs in this process and reads the clock of this host.
expected<time_point> connection::clock() {
  if (auto ready = start_call(); !ready)
    return std::unexpected(ready.error());
  return host_now();
}

bool connection::is_lost() const noexcept {
  return lost_ || breaker_.is_broken();
}

expected<table_facts> connection::examine(const subscription& of,
                                          const table_name& which) {
  const dialect speaks{};
  return look_at({*this, speaks, of}, which);
}

} // namespace inbox::sqlite
