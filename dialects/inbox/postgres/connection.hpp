#pragma once

#include <string>
#include <utility>
#include <vector>

#include "inbox/postgres/address.hpp"
#include "inbox/postgres/citus.hpp"
#include "inbox/postgres/pooler.hpp"
#include "inbox/postgres/session.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/store/user_sql.hpp"
#include "inbox/table/own_dialect.hpp"

namespace inbox::postgres {

class lent_session;

/// One session with a Postgres server over libpq. It prepares each statement
/// once, sends values in their binary form, and a trip's statements without
/// waiting for each answer. It speaks UTC and UTF-8, and works at READ
/// COMMITTED unless a table opens transactions otherwise.
class connection final : public inbox::connection,
                         public store::server_settings {
public:
  connection(address where, session_settings settings,
             shared_pooling through = std::make_shared<pooling>(),
             server_rules rules = {},
             std::shared_ptr<citus_cluster> cluster
             = std::make_shared<citus_cluster>());
  ~connection() override;

  expected<server_facts> open() override;
  expected<void> prepare(const shared_statements& statements) override;
  trip_result run(const trip& request, time_point now) override;
  bool resumes_claims() const noexcept override { return true; }
  void limit_lock_waits(std::optional<duration> limit) override;
  std::optional<std::vector<trip_result>>
  run_as_one(std::span<const trip* const> requests, time_point now) override;
  expected<execution> execute_probe(std::string_view text,
                                    std::span<const value> values) override;

  /// A text without values may hold several statements. It gives back the rows
  /// of the last one.
  /// @returns `errc::outcome_unknown` when the session ended during a statement
  ///          that writes outside of a transaction.
  expected<execution> execute(std::string_view text,
                              std::span<const value> values) override;
  expected<void> begin() override;
  expected<void> begin_pipelined() override;
  expected<void> read_pipelined(
    std::string_view text, std::span<const value> values,
    const std::function<void(const execution&)>& on_result) override;
  expected<void> execute_pipelined(std::string_view text,
                                   std::span<const value> values) override;
  expected<void> execute_with_server_settings(
    std::span<const store::user_statement> statements) override;
  expected<void> commit() override;
  void roll_back() noexcept override;
  std::unique_ptr<lent_client> lend() override;
  std::unique_ptr<handler_client> serve_handlers() override;
  expected<time_point> clock() override;
  expected<table_facts> examine(const subscription& of,
                                const table_name& which) override;

  bool is_lost() const noexcept override { return session_.on.is_lost(); }
  bool has_ended() const noexcept override { return session_.on.has_ended(); }
  /// A pooler drops the cancel request of a client that has gone. PgBouncer
  /// 1.18 can crash if it has just forwarded one, and the sender exits.
  void interrupt() noexcept override {
    session_.on.interrupt(!through_->is_expected
                          && through_->found <= pooler::none);
  }

  /// The link, to be lent to libpqxx (`lent_connection`) between two calls.
  link& lent() noexcept { return session_.on; }

private:
  trip_result run_parts(const trip& request, time_point now);
  expected<execution> execute_limited(std::string_view text,
                                      std::span<const value> values);
  /// Sends the deferred statements, and then `next`.
  expected<segment_result> flush(const segment& next = {});
  /// Gives up all that is prepared, by handlers too.
  expected<result_ptr> send_commit();
  expected<void> deallocate();
  expected<void> begin_by(const std::string& text);
  /// Runs a statement of `citus_transactions.hpp`, if a transaction is open.
  expected<void> adapt_transaction(const std::string& text);
  expected<result_ptr> send_to_citus(std::string_view text,
                                     std::span<const value> values);
  expected<result_ptr> send(std::string_view text,
                            std::span<const value> values);
  expected<result_ptr> send_prepared(std::string_view text,
                                     std::span<const value> values);

  address where_;
  shared_pooling through_;
  server_rules rules_;
  std::shared_ptr<citus_cluster> cluster_;
  session session_;
  bool is_pipelining_ = false;
  std::unique_ptr<lent_session> lent_; ///< null until a handler needs it
};

} // namespace inbox::postgres
