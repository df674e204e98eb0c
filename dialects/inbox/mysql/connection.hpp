#pragma once

#include "inbox/mysql/insert_text.hpp"
#include "inbox/mysql/product.hpp"
#include "inbox/mysql/session.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/store/user_sql.hpp"

namespace inbox::mysql {

/// One session with a MySQL or MariaDB server over mysql-connector-c++. It
/// prepares each statement once and speaks UTC, and works at READ COMMITTED
/// unless a table opens transactions otherwise.
class connection final : public inbox::connection,
                         public store::server_settings {
public:
  /// @param found the product that the sessions of the same pool met.
  connection(address where, session_settings settings, shared_product found,
             server_rules rules = {});

  /// @returns also `errc::connect` when the server is not of the product that
  ///          the first session of the pool met.
  expected<server_facts> open() override;

  /// @returns also `errc::unsupported_opening` when the server's binary log
  ///          refuses what is written at READ COMMITTED.
  expected<void> prepare(const shared_statements& statements) override;
  trip_result run(const trip& request, time_point now) override;
  bool resumes_claims() const noexcept override { return true; }
  void limit_lock_waits(std::optional<duration> limit) override {
    session_.on.lock_waits().set(limit);
  }

  /// Runs one statement. For a text that ends in `gives_last_ids` it answers
  /// the ids that the server made for the new rows. An insert of many rows that
  /// exceeds max_allowed_packet is sent in parts, in one transaction.
  /// @returns `errc::outcome_unknown` when the session ended during a statement
  ///          that writes outside of a transaction.
  expected<execution> execute(std::string_view text,
                              std::span<const value> values) override;
  expected<void> begin() override;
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
  void interrupt() noexcept override { session_.on.interrupt(); }

private:
  trip_result run_parts(const trip& request, time_point now);
  expected<answer> send(std::string_view text, std::span<const value> values);
  expected<execution> execute_one(std::string_view text,
                                  std::span<const value> values);
  expected<execution> execute_parts(std::span<const insert_part> parts);
  expected<shared_rows> last_ids(std::uint64_t rows);

  session session_;
  shared_product found_;
  server_rules rules_;
};

} // namespace inbox::mysql
