#include "inbox/postgres/connection.hpp"

#include "inbox/postgres/bind.hpp"
#include "inbox/postgres/citus_transactions.hpp"
#include "inbox/postgres/client.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/errors.hpp"
#include "inbox/postgres/examine.hpp"
#include "inbox/postgres/lock_limit.hpp"
#include "inbox/postgres/set_up.hpp"
#include "inbox/postgres/write_rows.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sql/writing_trip.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::postgres {

namespace {

/// How many texts of `execute` a session keeps prepared. Once there are more,
/// it begins anew.
constexpr std::size_t most_prepared = 500;

/// A statement, and the event that it is for.
struct named_statement {
  event what;
  const statement* text;
};

std::vector<named_statement> statements_of(const statement_set& set) {
  std::vector<named_statement> all;
  for (const auto& c : set.claims())
    for (const bool at_mark : {false, true})
      if (!at_mark || c.marked)
        all.push_back({event::claim, &c.beginning(at_mark)});
  if (set.turns())
    all.push_back({event::claim, &set.turns()->claim});
  for (std::uint8_t e = 0; e < event_count; ++e)
    for (const auto& s : set.at(static_cast<event>(e)))
      all.push_back({static_cast<event>(e), &s});
  return all;
}

failure not_answered(const failure& why) {
  if (why.code() != errc::timed_out)
    return why;
  return {errc::connect,
          "the server accepted the login but did not respond in time"};
}

/// Nothing if the text has to be prepared first, or a value does not fit.
std::optional<step> ready_step(const session& on, std::string_view text,
                               std::span<const value> values) {
  step next{.text = text, .how = on.statements.find(text)};
  if (values.empty() || !next.how || next.how->expiry != deadline::max()
      || next.how->parameters.size() != values.size())
    return std::nullopt;
  for (std::size_t at = 0; at < values.size(); ++at)
    if (!next.with.add(values[at], next.how->parameters[at]))
      return std::nullopt;
  return next;
}

expected<execution> to_execution(const result_ptr& result,
                                 std::string_view text) {
  auto rows = read_rows(result.get());
  if (!rows)
    return std::unexpected(std::move(rows.error()).at(text));
  return execution{std::move(*rows), affected_by(result.get())};
}

/// Runs all in one transaction. @returns the result of the last.
expected<execution> execute_each(inbox::connection& database,
                                 std::span<const std::string> texts,
                                 bool is_in_transaction) {
  const auto run = [&] {
    expected<execution> last;
    for (const auto& text : texts)
      if (last)
        last = database.execute(text, {});
    return last;
  };
  return is_in_transaction ? run() : store::transact(database, run);
}

} // namespace

connection::connection(address where, session_settings settings,
                       shared_pooling through, server_rules rules,
                       std::shared_ptr<citus_cluster> cluster)
  : where_{std::move(where)},
    through_{std::move(through)},
    rules_{std::move(rules)},
    cluster_{std::move(cluster)} {
  session_.settings = settings;
  session_.owner = this;
  if (through_->is_expected)
    session_.statements.go_unnamed();
}

connection::~connection() = default;

expected<server_facts> connection::open() {
  const auto timeout = session_.settings.connect_timeout;
  if (auto ok = session_.on.open(where_, timeout); !ok)
    return std::unexpected(sql::not_opened(ok.error(), where_.description));
  // The pooler first: behind one, settings would be left to other sessions.
  auto facts
    = check_pooler(*through_, session_.on, where_, timeout)
        .and_then(
          [this] { return set_up(session_, through_->is_expected, rules_); })
        .and_then([&](const server_facts& server) {
          return cluster_->read(session_.on, within(timeout)).transform([&] {
            return server;
          });
        })
        .transform_error([this](const failure& why) {
          return sql::not_opened(not_answered(why), where_.description);
        });
  if (!facts)
    session_.on.lose(facts.error());
  return facts;
}

expected<void> connection::prepare(const shared_statements& statements) {
  if (auto ok = session_.on.usable(); !ok)
    return ok;
  if (through_->is_expected
      && statements->description().kind() == form::advisory)
    return std::unexpected(sql::of_event(
      {errc::unsupported_form,
       "prepared_statements = false is for a transaction pooler, which cannot "
       "keep the advisory form's locks; remove the setting, and connect "
       "directly or through a session pooler"},
      *statements, event::lock));
  if (through_->is_expected && !session_.in_transaction())
    if (auto ok = check_transactions(session_.on, session_.until()); !ok)
      return ok;
  const auto all = statements_of(*statements);
  std::vector<std::string_view> texts;
  for (const auto& s : all)
    texts.push_back(s.text->text);
  const auto refused_at = [&](const failure& why, event what) {
    return std::unexpected(sql::of_event(why, *statements, what));
  };
  if (auto refused = session_.statements.prepare(texts, session_.until()))
    return refused_at(refused->why, all[refused->which].what);
  for (const auto& s : all)
    if (auto ok = check_types(*s.text, *session_.statements.find(s.text->text),
                              statements->description());
        !ok)
      return refused_at(ok.error(), s.what);
  for (const auto& s : all)
    if (auto ok = sql::check_fetched(
          *statements, s.what, session_.statements.find(s.text->text)->columns);
        !ok)
      return refused_at(ok.error(), s.what);
  return {};
}

void connection::limit_lock_waits(std::optional<duration> limit) {
  session_.lock_limit = limit ? lock_limit_text(*limit) : "";
  session_.is_lock_limit_brief = limit == duration{}
                                 || limit == store::brief_lock_wait;
}

trip_result connection::run(const trip& request, time_point now) {
  const store::lock_wait_limit limit{*this, request};
  return sql::with_skipped_rows(
    request, run_parts(request, now), [&](std::span<const settlement> rows) {
      return write_rows(session_, *request.statements, rows, now);
    });
}

trip_result connection::run_parts(const trip& request, time_point now) {
  session_.statements.release_forgotten(session_.until());
  const auto by_form = [&](const trip& rest) {
    return sql::run_by_form(session_, rest, now);
  };
  const auto& set = *request.statements;
  const bool has_writes = sql::has_writes(request);
  if (!has_writes && !sql::lends(set))
    return by_form(request);
  const auto opening = dialect{}.begin(set.description()).value_or("BEGIN");
  sql::lent_steps steps{
    .by_form = by_form,
    .begin =
      [&] {
        auto text = opening;
        if (through_->is_expected)
          text.append("; ").append(lift_transaction_limits);
        return begin_by(text);
      },
    .write =
      [&](const settlement& s) { return write_row(session_, set, s, now); },
    .fetch =
      [&](claimed_rows taken) {
        return fetch_rows(session_, set, now, std::move(taken));
      },
    .now = now};
  steps.begin_and_write = [&](const settlement& s) {
    return write_row(session_, set, s, now, opening);
  };
  // Citus would commit each statement of the claim by itself.
  if (!session_.on.is_citus() && session_.deferred.empty())
    steps.commit_and_claim = [&](const trip& rest) {
      return commit_and_claim(session_, rest, now);
    };
  if (!has_writes)
    return sql::run_lending(*this, request, steps);
  return sql::run_writing(*this, dialect{session_.on.is_citus()}, request,
                          steps, [&](std::span<const settlement> rows) {
                            return write_rows(session_, set, rows, now);
                          });
}

std::optional<std::vector<trip_result>>
connection::run_as_one(std::span<const trip* const> requests, time_point now) {
  const auto has_writes = [](const trip* r) { return sql::has_writes(*r); };
  if (!session_.on.usable() || std::ranges::any_of(requests, has_writes))
    return std::nullopt;
  auto results = run_leases_as_one(session_, requests, now);
  if (results && session_.on.is_lost())
    for (auto& r : *results)
      r.session_lost = session_.on.lost();
  return results;
}

expected<execution> connection::execute_probe(std::string_view text,
                                              std::span<const value> values) {
  std::optional<store::lock_wait_limit> limit;
  if (session_.lock_limit.empty())
    limit.emplace(*this, store::brief_lock_wait);
  // The limit also holds for the commit, where a notification takes its lock.
  const bool commits_wait = std::exchange(session_.on.commits_wait, false);
  auto result = execute(text, values);
  session_.on.commits_wait = commits_wait;
  return result;
}

expected<execution> connection::execute(std::string_view text,
                                        std::span<const value> values) {
  if (auto ok = session_.on.usable(); !ok)
    return std::unexpected(ok.error());
  if (session_.on.is_citus() && values.empty())
    if (const auto parts = split_schema_changes(text); parts.size() > 1)
      return execute_each(*this, parts,
                          session_.in_transaction() || is_pipelining_);
  is_pipelining_ = is_pipelining_ && !values.empty();
  if (!session_.deferred.empty()) {
    segment next;
    if (auto ready = ready_step(session_, text, values))
      next.push_back(std::move(*ready));
    auto sent = flush(next);
    if (!sent)
      return std::unexpected(std::move(sent.error()).at(text));
    if (!next.empty())
      return to_execution(sent->results.back(), text);
  }
  if (!session_.lock_limit.empty() && !session_.in_transaction())
    return execute_limited(text, values);
  const bool may_have_committed = !session_.in_transaction()
                                  && !sql::only_reads(text);
  auto result = session_.on.is_citus() ? send_to_citus(text, values)
                                       : send(text, values);
  if (!result) {
    auto why = result.error();
    if (session_.on.is_lost() && may_have_committed)
      why = sql::unknown_after(why);
    return std::unexpected(std::move(why).at(text));
  }
  if (!*result)
    return execution{row_set::builder{{}}.finish(), 0};
  if (PQresultStatus(result->get()) == PGRES_FATAL_ERROR) {
    auto why = session_.on.refused(result->get());
    if (!values.empty() && is_stale(result->get()))
      why = as_retryable(why);
    return std::unexpected(std::move(why).at(text));
  }
  return to_execution(*result, text);
}

/// The limit lasts for a transaction. A prepared statement shares one with it
/// in a single round trip.
expected<execution> connection::execute_limited(std::string_view text,
                                                std::span<const value> values) {
  if (auto ready = ready_step(session_, text, values)) {
    segment steps;
    session_.limit_lock_waits(steps);
    steps.push_back(std::move(*ready));
    const auto came = session_.run(steps);
    if (came.is_done())
      return to_execution(came.results.back(), text);
    if (!came.is_stale) {
      auto why = sql::only_reads(text) ? *came.why
                                       : commit_result(came).error();
      return std::unexpected(std::move(why).at(text));
    }
    session_.statements.forget_outdated();
  }
  const auto run = [&] {
    return store::transact(*this, [&] { return execute(text, values); });
  };
  const bool was_known = session_.statements.find(text) != nullptr;
  auto done = run();
  const bool was_stale = !done && !is_lost() && was_known
                         && session_.statements.find(text) == nullptr;
  return was_stale ? run() : done;
}

expected<void> connection::begin_pipelined() {
  return session_.on.usable().transform([this] {
    session_.statements.release_forgotten(session_.until());
    session_.deferred.add({.text = "BEGIN"});
    if (!session_.lock_limit.empty())
      session_.deferred.add(session_.limiting_step());
    is_pipelining_ = true;
  });
}

expected<void> connection::execute_pipelined(std::string_view text,
                                             std::span<const value> values) {
  return read_pipelined(text, values, {});
}

expected<void> connection::read_pipelined(
  std::string_view text, std::span<const value> values,
  const std::function<void(const execution&)>& on_result) {
  auto ready = is_pipelining_ && !session_.deferred.is_full()
                 ? ready_step(session_, text, values)
                 : std::nullopt;
  if (!ready)
    return execute(text, values).transform([&on_result](const execution& done) {
      if (on_result)
        on_result(done);
    });
  session_.deferred.add(std::move(*ready), on_result);
  return {};
}

expected<void> connection::execute_with_server_settings(
  std::span<const store::user_statement> statements) {
  const auto run = [&] { return store::execute_each(*this, statements); };
  if (rules_.set_up) // A custom dialect has chosen the settings.
    return run();
  const value is_local{true};
  return execute_pipelined(use_server_settings, {&is_local, 1})
    .and_then(run)
    .and_then([&] {
      return execute_pipelined(use_library_settings, {&is_local, 1});
    });
}

expected<segment_result> connection::flush(const segment& next) {
  if (session_.deferred.empty())
    return {};
  auto sent = session_.run(next);
  if (sent.why)
    return std::unexpected(std::move(*sent.why));
  return sent;
}

expected<void> connection::deallocate() {
  if (session_.statements.is_named())
    if (auto ok = session_.on.ask("DEALLOCATE ALL", session_.until()); !ok)
      return std::unexpected(ok.error());
  session_.statements.forget_all();
  lent_.reset();
  return {};
}

expected<void> connection::begin_by(const std::string& text) {
  const auto limited = session_.lock_limit.empty()
                         ? text
                         : text + "; " + session_.lock_limit;
  return session_.on.ask(limited.c_str(), session_.until())
    .and_then([&](const result_ptr&) {
      return session_.on.is_citus()
               ? adapt_transaction(share_settings_after(text))
               : expected<void>{};
    });
}

expected<void> connection::adapt_transaction(const std::string& text) {
  if (text.empty() || PQtransactionStatus(session_.on.raw()) != PQTRANS_INTRANS)
    return {};
  return session_.on.ask(text.c_str(), session_.until())
    .transform([](const result_ptr&) {});
}

expected<result_ptr> connection::send_to_citus(std::string_view text,
                                               std::span<const value> values) {
  return adapt_transaction(hold_shard_before(text))
    .and_then([&] { return send(text, values); })
    .and_then([&](result_ptr result) {
      return adapt_transaction(share_settings_after(text)).transform([&] {
        return std::move(result);
      });
    });
}

expected<result_ptr> connection::send(std::string_view text,
                                      std::span<const value> values) {
  if (values.empty())
    return session_.on.run(std::string{text}.c_str(), session_.until());
  if (session_.statements.size() >= most_prepared)
    if (auto ok = deallocate(); !ok)
      return std::unexpected(ok.error());
  if (const auto* known = session_.statements.find(text);
      known && known->expiry < within({}))
    session_.statements.forget(text);
  session_.statements.release_forgotten(session_.until());
  auto result = send_prepared(text, values);
  const bool is_refused = result && *result && is_stale(result->get());
  const bool is_misfit = !result && result.error().code() == errc::wrong_type;
  if (is_refused)
    session_.statements.forget_outdated();
  else if (is_misfit)
    session_.statements.forget(text);
  // Neither has run, and so it is sent once more with the types of today. That
  // is of no use in a transaction which has failed with the refusal.
  if (is_misfit || (is_refused && !session_.in_transaction()))
    return send_prepared(text, values);
  return result;
}

expected<result_ptr> connection::send_prepared(std::string_view text,
                                               std::span<const value> values) {
  auto how = session_.known(text);
  if (!how)
    return std::unexpected(how.error());
  if ((*how)->parameters.size() != values.size())
    return refuse(errc::statement, "the statement has "
                                     + std::to_string((*how)->parameters.size())
                                     + " placeholders and was given "
                                     + std::to_string(values.size())
                                     + " values");
  arguments with;
  for (std::size_t i = 0; i < values.size(); ++i)
    if (auto ok = with.add(values[i], (*how)->parameters[i]); !ok)
      return std::unexpected(ok.error());
  if (!send_known(session_.on.raw(), text, **how, with))
    return session_.on.broken();
  return session_.on.last(session_.until()).transform([&](result_ptr result) {
    compare_result_types(**how, result.get());
    return result;
  });
}

expected<void> connection::begin() {
  if (auto ok = session_.on.usable(); !ok)
    return ok;
  if (auto done = begin_by("BEGIN"); !done)
    return std::unexpected(std::move(done.error()).at("BEGIN"));
  return {};
}

/// The statements that wait share its round trip. The server skips the commit
/// if one of them fails.
expected<result_ptr> connection::send_commit() {
  if (session_.deferred.empty() && !session_.on.commits_wait)
    return session_.on.run("COMMIT", session_.until())
      .transform_error([](const failure& why) {
        return failure{sql::unknown_after(why).at("COMMIT")};
      });
  auto came = session_.run({{.text = "COMMIT"}});
  // Only a result that cannot be read fails a commit that has its answer.
  if (came.why && came.is_answered && !came.results.empty())
    return std::unexpected(sql::unknown_after(*came.why));
  return commit_result(came).transform(
    [&came] { return std::move(came.results.back()); });
}

expected<void> connection::commit() {
  if (auto ok = session_.on.usable(); !ok)
    return ok;
  is_pipelining_ = false;
  auto result = send_commit();
  if (!result) {
    session_.roll_back(); // The server may have skipped the COMMIT.
    return std::unexpected(std::move(result).error());
  }
  if (PQresultStatus(result->get()) != PGRES_COMMAND_OK) {
    auto why = session_.on.refused(result->get());
    session_.on.commits_wait |= why.code() == errc::busy;
    return std::unexpected(std::move(why).at("COMMIT"));
  }
  return check_commit(result->get()).transform_error([](failure why) {
    return failure{std::move(why).at("COMMIT")};
  });
}

std::unique_ptr<lent_client> connection::lend() {
  is_pipelining_ = false;
  (void)flush(); // after an error, the transaction cannot commit
  if (lent_ && lent_->is_in_doubt())
    if (const auto done = deallocate(); !done) {
      session_.on.lose(done.error());
      return nullptr;
    }
  try {
    if (!lent_)
      lent_ = std::make_unique<lent_session>(session_.on,
                                             session_.statements.is_named());
    return std::make_unique<pqxx_client>(session_.on, *lent_);
  } catch (const std::exception&) { // libpqxx 6 reads from the socket at once
    session_.on.broken();
    return nullptr;
  }
}

std::unique_ptr<handler_client> connection::serve_handlers() {
  if (!through_->is_expected) // After an error, the handler's own queries fail.
    (void)execute(reset_for_handlers, {});
  return std::make_unique<pqxx_session>(session_.on,
                                        session_.settings.statement_timeout);
}

void connection::roll_back() noexcept {
  is_pipelining_ = false;
  session_.deferred.clear();
  if (session_.on.usable())
    session_.roll_back();
}

expected<time_point> connection::clock() {
  auto result = execute("SELECT clock_timestamp()", {});
  if (!result)
    return std::unexpected(result.error());
  if (const auto t = result->rows->at(0, 0).as_time())
    return *t;
  return refuse(errc::statement,
                "the server's clock is outside the supported range of years");
}

expected<table_facts> connection::examine(const subscription& of,
                                          const table_name& which) {
  const dialect speaks{session_.on.is_citus()};
  return look_at({*this, speaks, of}, which);
}

} // namespace inbox::postgres
