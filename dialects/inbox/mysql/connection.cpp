#include "inbox/mysql/connection.hpp"

#include "inbox/mysql/cluster.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/examine.hpp"
#include "inbox/mysql/set_up.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sql/writing_trip.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::mysql {

namespace {

/// Whether rows of this table are written at READ COMMITTED, or at a lower
/// level. Only in the row lock form does a claim open as the table says.
bool writes_at_read_committed(const table& t) noexcept {
  return t.kind() != form::row_lock || t.opens() == transaction_mode::standard
         || t.opens() == transaction_mode::read_committed
         || t.opens() == transaction_mode::read_uncommitted;
}

/// A session's open transaction while a handler writes in it.
class connector_client final : public lent_client {
public:
  explicit connector_client(link& of) : of_{of} { of_.lend(); }

  void* native() noexcept override { return &of_.client(); }

  std::optional<failure> let_go() override { return std::nullopt; }

private:
  link& of_;
};

/// A session that handlers use for queries of their own.
class connector_session final : public handler_client {
public:
  explicit connector_session(link& of) : of_{of} {}

  void* native() noexcept override { return &of_.client(); }

  /// The connector does not notice that the server has ended a session, and so
  /// it is asked for something useful.
  bool begin(const lent_client*) override {
    enter_thread();
    return of_.run("SET autocommit = 1").has_value();
  }

  std::optional<failure> end() override {
    // The server refuses this in the midst of a transaction.
    const auto idle = of_.run("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
    if (idle)
      return std::nullopt;
    if (const auto undone = of_.run("ROLLBACK"); !undone)
      of_.lose(undone.error());
    return of_.is_lost() ? std::nullopt : std::optional{left_open()};
  }

private:
  link& of_;
};

std::vector<std::string> names_of(const prepared& s) {
  std::vector<std::string> names;
  for (const auto& c : s.columns)
    names.push_back(c.name);
  return names;
}

} // namespace

connection::connection(address where, session_settings settings,
                       shared_product found, server_rules rules)
  : session_{.on = {std::move(where), settings}, .owner = this},
    found_{std::move(found)},
    rules_{std::move(rules)} {}

expected<server_facts> connection::open() {
  auto met = session_.on.open(rules_);
  if (!met)
    return std::unexpected(sql::not_opened(met.error(), session_.on.place()));
  if (found_->learn(met->which))
    return std::move(met->facts);
  failure other{errc::connect, "the server is " + met->facts.product
                                 + ", but an earlier connection reached "
                                 + std::string{name_of(found_->get())}
                                 + "; the URL must name servers of one kind"};
  session_.on.lose(other);
  return std::unexpected(std::move(other));
}

expected<void> connection::prepare(const shared_statements& statements) {
  if (auto ready = session_.on.usable(); !ready)
    return ready;
  const auto& set = *statements;
  session_.forget(statements);
  const auto known = session_.queue_of(statements);
  if (!known)
    return std::unexpected(sql::of_event(known.error(), set, event::claim));
  if (session_.on.peer().logs_statements
      && writes_at_read_committed(set.description()))
    return std::unexpected(sql::of_event(
      {errc::unsupported_opening,
       "the server's binary log records statements, so the server refuses "
       "writes at READ COMMITTED; set its binlog_format to ROW or MIXED"},
      set, event::claim));
  const auto prepared = [&](const statement& s, event what) -> expected<void> {
    const auto how = session_.on.prepare(s.text);
    if (!how && what == event::insert && is_denied(how.error()))
      return {}; // a worker need not be allowed to add jobs
    if (!how)
      return std::unexpected(sql::of_event(how.error(), set, what));
    auto good = sql::check_fetched(set, what, names_of(**how));
    return good ? good
                : std::unexpected(sql::of_event(good.error(), set, what));
  };
  if (auto good = prepared((*known)->claim(1).text, event::claim); !good)
    return good;
  for (std::uint8_t e = 0; e < event_count; ++e)
    for (const auto& s : set.at(static_cast<event>(e)))
      if (auto good = prepared(s, static_cast<event>(e)); !good)
        return good;
  return {};
}

trip_result connection::run(const trip& request, time_point now) {
  const store::lock_wait_limit limit{*this, request};
  // A new batch may have to wait for a claim that locks the running jobs that
  // it passes, as a custom claim can.
  if (request.locks == lock_rule::brief && !request.lock_wait
      && !request.settlements.empty())
    limit_lock_waits(150ms);
  return sql::with_skipped_rows(
    request, run_parts(request, now), [&](std::span<const settlement> rows) {
      return check_leases(session_, request, rows, now);
    });
}

trip_result connection::run_parts(const trip& request, time_point now) {
  const auto by_form = [&](const trip& rest) {
    return sql::run_by_form(session_, rest, now);
  };
  const auto& set = *request.statements;
  // The URL may lead to a cluster only since the checks at start-up.
  if (set.description().kind() != form::lease)
    if (const auto unsafe = check_cluster(session_.on.peer(), set.of()))
      return all_failed(
        request, {errc::unsupported_form, unsafe->text + "; " + unsafe->fix});
  const bool has_writes = sql::has_writes(request);
  if (!has_writes && !sql::lends(set))
    return by_form(request);
  const sql::lent_steps steps{
    .by_form = by_form,
    .begin =
      [&] {
        return session_.on
          .begin(*dialect{product::mysql}.level(set.description()))
          .and_then([&] { return session_.on.run(sql::before_handler); })
          .transform([](const answer&) {});
      },
    .write =
      [&](const settlement& s) {
        auto kept = s.what == event::ack && set.of().transactional
                      ? end_handler(session_.on, s.what)
                      : expected<void>{};
        return kept
          .and_then([&] { return session_.queue_of(request.statements); })
          .and_then([&](prepared_queue* with) {
            return write_row(session_, *with, s, now);
          });
      },
    .fetch =
      [&](claimed_rows taken) {
        return session_.queue_of(request.statements)
          .and_then([&](prepared_queue* with) {
            return fetch_rows(session_, *with, now, std::move(taken));
          });
      },
    .now = now};
  if (!has_writes)
    return sql::run_lending(*this, request, steps);
  return sql::run_writing(
    *this, dialect{found_->get()}, request, steps,
    [&](std::span<const settlement> rows) {
      return std::ranges::all_of(rows, is_lease_check, &settlement::what)
               ? check_leases(session_, request, rows, now)
               : sql::write_singly(rows, steps.write);
    });
}

expected<execution> connection::execute(std::string_view text,
                                        std::span<const value> values) {
  const auto parts = split_insert(text, values,
                                  session_.on.peer().largest_packet);
  return parts.empty() ? execute_one(text, values) : execute_parts(parts);
}

expected<execution>
connection::execute_parts(std::span<const insert_part> parts) {
  const bool owns_transaction = !session_.on.in_transaction();
  auto done = owns_transaction ? begin() : expected<void>{};
  row_set::builder ids{{"id"}};
  std::uint64_t affected = 0;
  for (auto part = parts.begin(); done && part != parts.end(); ++part)
    done = execute_one(part->text, part->values)
             .transform([&](const execution& e) {
               for (std::size_t at = 0; at < e.rows->size(); ++at)
                 ids.add(e.rows->at(at, 0));
               affected += e.affected;
             });
  if (done && owns_transaction)
    done = commit();
  if (!done && owns_transaction)
    roll_back();
  return done.transform([&] {
    return execution{std::move(ids).finish(), affected};
  });
}

expected<execution> connection::execute_one(std::string_view text,
                                            std::span<const value> values) {
  if (auto ready = session_.on.usable(); !ready)
    return std::unexpected(ready.error());
  const bool may_have_committed = !session_.on.in_transaction()
                                  && !sql::only_reads(text);
  auto done = send(text, values);
  if (!done && is_denied(done.error()))
    if (const auto plain = without_returning(text))
      return execute_one(*plain, values);
  if (!done) {
    auto why = done.error();
    if (session_.on.is_lost() && may_have_committed)
      why = sql::unknown_after(why);
    return std::unexpected(std::move(why).at(text));
  }
  if (done->rows)
    return execution{std::move(done->rows), 0};
  if (!text.ends_with(gives_last_ids))
    return execution{std::make_shared<row_set>(), done->affected};
  return last_ids(done->affected).transform([&](shared_rows ids) {
    return execution{std::move(ids), done->affected};
  });
}

expected<answer> connection::send(std::string_view text,
                                  std::span<const value> values) {
  if (values.empty())
    return session_.on.run(text);
  const auto converted = with_long_texts(text, values);
  if (converted)
    text = *converted;
  const std::vector<value_view> seen(values.begin(), values.end());
  auto done = session_.on.run(text, seen);
  if (done || !is_stale(done.error()) || session_.on.in_transaction())
    return done;
  session_.on.forget(text);
  return session_.on.run(text, seen);
}

/// An insert that generates no id leaves LAST_INSERT_ID() unchanged, so the
/// query also resets it. Clusters change the increment when a node joins.
expected<shared_rows> connection::last_ids(std::uint64_t rows) {
  const auto first = session_.on.run(
    "SELECT LAST_INSERT_ID(), @@auto_increment_increment, LAST_INSERT_ID(0)");
  if (!first) // the rows may be committed already
    return std::unexpected(first.error().is_session_lost()
                               && !session_.on.in_transaction()
                             ? sql::unknown_after(first.error())
                             : first.error());
  return ids_in_turn(first->rows->at(0, 0),
                     first->rows->at(0, 1).as_integer().value_or(1), rows);
}

/// A time is bound as text in UTC. A TIMESTAMP column would read it in the
/// server's zone, and so store another instant.
expected<void> connection::execute_with_server_settings(
  std::span<const store::user_statement> statements) {
  if (rules_.set_up) // A custom dialect has chosen the settings.
    return store::execute_each(*this, statements);
  const auto is_time = [](const value& one) {
    return one.view().kind() == value_kind::time;
  };
  expected<void> done;
  std::string_view applied;
  for (auto one = statements.begin(); done && one != statements.end(); ++one) {
    const auto wanted = use_server_settings(
      std::ranges::any_of(one->values, is_time));
    if (std::exchange(applied, wanted) != wanted)
      done = execute_pipelined(wanted, {});
    if (done)
      done = execute_pipelined(one->text, one->values);
  }
  // No rollback restores these settings.
  const auto restored = execute_pipelined("SET " + library_settings(), {});
  if (!restored)
    session_.on.lose(restored.error());
  return done ? restored : done;
}

expected<void> connection::begin() {
  if (session_.on.in_transaction())
    return refuse(errc::would_block_itself,
                  "the connection is in a transaction already");
  return session_.on.begin();
}

expected<void> connection::commit() {
  if (auto ready = session_.on.usable(); !ready)
    return ready;
  if (!session_.on.in_transaction())
    return refuse(errc::statement, "the connection is in no transaction");
  return session_.on.commit();
}

std::unique_ptr<lent_client> connection::lend() {
  return std::make_unique<connector_client>(session_.on);
}

std::unique_ptr<handler_client> connection::serve_handlers() {
  return std::make_unique<connector_session>(session_.on);
}

void connection::roll_back() noexcept {
  session_.on.roll_back();
}

expected<time_point> connection::clock() {
  auto asked = execute("SELECT UTC_TIMESTAMP(6)", {});
  if (!asked)
    return std::unexpected(asked.error());
  if (const auto t = asked->rows->at(0, 0).as_time())
    return *t;
  return refuse(errc::statement, "the server's clock cannot be read");
}

expected<table_facts> connection::examine(const subscription& of,
                                          const table_name& which) {
  const dialect speaks{found_->get()};
  auto facts = look_at({*this, speaks, of}, which);
  if (!facts || which != of.description.name())
    return facts;
  if (auto unsafe = check_cluster(session_.on.peer(), of))
    facts->found.push_back(std::move(*unsafe));
  return facts;
}

} // namespace inbox::mysql
