#pragma once

#include <map>
#include <optional>

#include "inbox/postgres/link.hpp"
#include "inbox/postgres/pqxx.hpp"
#include "inbox/statements/handler_client.hpp"

namespace inbox::postgres {

/// A session as libpqxx knows it from one handler's call to the next, with the
/// statements that they have prepared.
class lent_session {
public:
  /// @param of outlives this.
  /// @param has_names statements may stay at the server: no pooler is between.
  lent_session(link& of, bool has_names)
    : on_{of.raw()}, has_names_{has_names} {}

  pqxx_connection& operator*() noexcept { return *on_; }

  /// @returns the name that it runs by; empty when it is prepared for one run.
  std::string prepare(std::string_view text);

  /// A statement was refused, perhaps since its table has changed.
  void doubt() noexcept { is_in_doubt_ = !names_.empty(); }
  bool is_in_doubt() const noexcept { return is_in_doubt_; }

private:
  lent_connection on_;
  bool has_names_;
  bool is_in_doubt_ = false;
  std::map<std::string, std::string, std::less<>> names_; ///< by text
};

/// A session's open transaction while a handler writes in it.
class pqxx_client final : public lent_client {
public:
  /// Both outlive this.
  pqxx_client(link& of, lent_session& on) : of_{of}, on_{on} {
    in_.emplace(*on_);
  }

  void* native() noexcept override {
    return static_cast<pqxx::transaction_base*>(&*in_);
  }

  std::optional<failure> let_go() override;
  lent_session& session() noexcept { return on_; }

private:
  link& of_;
  lent_session& on_;
  std::optional<borrowed_transaction> in_;
};

/// A session that handlers use with libpqxx for queries of their own. What they
/// prepare stays prepared.
class pqxx_session final : public handler_client {
public:
  /// @param of outlives this.
  /// @param patience bounds a rollback.
  pqxx_session(link& of, duration patience)
    : of_{of}, patience_{patience}, on_{of.raw()} {}

  void* native() noexcept override { return &*on_; }
  bool begin(const lent_client*) override { return !of_.has_ended(); }
  std::optional<failure> end() override;

private:
  link& of_;
  duration patience_;
  lent_connection on_;
};

} // namespace inbox::postgres
