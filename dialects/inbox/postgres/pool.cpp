#include "inbox/postgres/pool.hpp"

#include "inbox/postgres/address.hpp"
#include "inbox/postgres/bounded_locks.hpp"
#include "inbox/postgres/connection.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/examine.hpp"
#include "inbox/postgres/listener.hpp"
#include "inbox/postgres/online_changes.hpp"
#include "inbox/postgres/standard_schema.hpp"
#include "inbox/postgres/surveyor.hpp"
#include "inbox/sql/detail/spoken_dialect.hpp"

namespace inbox::postgres {

namespace {

/// The server stops at the first lock that it gets.
std::string lock_one(std::span<const std::int64_t> of) {
  std::string numbers;
  for (const auto n : of)
    numbers += (numbers.empty() ? "" : ",") + std::to_string(n);
  return "SELECT n FROM unnest('{" + numbers
         + "}'::bigint[]) AS n WHERE pg_try_advisory_lock(n) LIMIT 1";
}

std::string unlock(std::int64_t number) {
  return "SELECT pg_advisory_unlock(" + std::to_string(number) + ")";
}

class database final : public inbox::database,
                       public standard_schemas,
                       public online_changes,
                       public surveyor {
public:
  database(address where, const pool_settings& how,
           const std::optional<dialect_words>& speaks)
    : where_{std::move(where)},
      settings_{how.sessions},
      rules_{speaks ? speaks->server : server_rules{}},
      dialect_{sql::make_dialect<dialect>(speaks)},
      citus_dialect_{sql::make_dialect<dialect>(speaks, true)} {
    through_->is_expected = !how.prepared_statements;
  }

  const inbox::dialect& speaks() const noexcept override {
    return cluster_->is_found() ? *citus_dialect_ : *dialect_;
  }

  std::string shard_of(const table_name& table) const override {
    return cluster_->is_distributed(table.schema()) ? table.schema() : "";
  }

  std::unique_ptr<inbox::connection> connect() const override {
    return std::make_unique<connection>(where_, settings_, through_, rules_,
                                        cluster_);
  }

  std::unique_ptr<inbox::listener> listen() const override {
    return std::make_unique<listener>(where_, settings_);
  }

  std::unique_ptr<inbox::connection> connect_for_changes() const override {
    return std::make_unique<connection>(where_, without_time_limit(settings_),
                                        through_, rules_, cluster_);
  }

  /// Behind a pooler, the setting would be left to other clients.
  std::vector<std::string> set_up_for_changes() const override {
    if (through_->is_expected)
      return {};
    return {"SET statement_timeout = 0"};
  }

  expected<std::unique_ptr<number_locks>> locks() const override {
    if (through_->is_expected)
      return refuse(
        errc::unsupported_form,
        "a transaction pooler (prepared_statements = false) cannot keep locks; "
        "connect directly, or through a session pooler, and remove that "
        "setting");
    return std::make_unique<bounded_locks>(connect(),
                                           sql::lock_words{lock_one, unlock});
  }

  duration logins_refused_for() const override {
    return where_.login.refused_for();
  }

  bool shares_commits() const noexcept override { return true; }

  const std::string& description() const noexcept override {
    return where_.description;
  }

  duration statement_timeout() const noexcept override {
    return settings_.statement_timeout;
  }

  expected<std::string> schema_version(inbox::connection& on,
                                       const table_name& table) const override {
    return read_schema_version(on, table);
  }

private:
  address where_;
  session_settings settings_;
  shared_pooling through_ = std::make_shared<pooling>();
  server_rules rules_;
  std::unique_ptr<const inbox::dialect> dialect_;
  std::unique_ptr<const inbox::dialect> citus_dialect_;
  std::shared_ptr<citus_cluster> cluster_ = std::make_shared<citus_cluster>();
};

inbox::pool make_pool(std::string url, const pool_settings& settings,
                      const std::optional<dialect_words>& speaks) {
  auto where = read_address(std::move(url));
  if (!where)
    return {std::unexpected(where.error()), settings.size};
  if (settings.listen_notify.value_or(false) && !settings.prepared_statements)
    return {
      refuse(
        errc::declaration,
        "prepared_statements = false is for a transaction pooler, which does "
        "not support LISTEN; leave listen_notify out: queues are polled"),
      settings.size};
  where->login.read_from(settings.password);
  return {
    .to = std::make_shared<const database>(std::move(*where), settings, speaks),
    .size = settings.size,
    .listen_notify = settings.prepared_statements && !speaks
                       ? settings.listen_notify
                       : settings.listen_notify.value_or(false)};
}

} // namespace

inbox::pool pool(std::string url, pool_settings settings) {
  return make_pool(std::move(url), settings, std::nullopt);
}

inbox::pool pool(std::string url, pool_settings settings,
                 dialect_words speaks) {
  return make_pool(std::move(url), settings, std::move(speaks));
}

} // namespace inbox::postgres
