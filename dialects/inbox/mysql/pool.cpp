#include "inbox/mysql/pool.hpp"

#include <boost/algorithm/hex.hpp>
#include <boost/uuid/detail/md5.hpp>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/connection.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/online_changes.hpp"
#include "inbox/mysql/standard_schema.hpp"
#include "inbox/mysql/surveyor.hpp"
#include "inbox/sql/detail/spoken_dialect.hpp"
#include "inbox/sql/session_locks.hpp"

namespace inbox::mysql {

namespace {

/// The same as the server's MD5(), which MySQL 9.6 and later lack.
std::string md5_in_hex(std::string_view text) {
  boost::uuids::detail::md5 hash;
  hash.process_bytes(text.data(), text.size());
  boost::uuids::detail::md5::digest_type digest{};
  hash.get_digest(digest);
  std::string hex;
  boost::algorithm::hex_lower(std::begin(digest), std::end(digest),
                              std::back_inserter(hex));
  return hex;
}

/// Locks have names, which belong to the whole server; so the database's is a
/// part of them, as a hash, since they have 64 characters at most.
/// Processes of all releases share a limit only while the names stay the same.
expected<void> set_permit_prefix(inbox::connection& link) {
  const auto found = link.execute("SELECT LOWER(DATABASE())", {});
  if (!found)
    return std::unexpected(found.error());
  const auto hash = md5_in_hex(found->rows->at(0, 0).as_octets().value_or(""));
  return link.execute("SET @inbox_permits = 'inbox." + hash + ".'", {})
    .transform([](const execution&) {});
}

std::string permit_name(std::int64_t number) {
  return "CONCAT(@inbox_permits, '" + std::to_string(number) + "')";
}

/// The server stops at the first lock that it gets.
std::string lock_one(std::span<const std::int64_t> of) {
  std::string text = "SELECT CASE";
  for (const auto n : of)
    text += " WHEN GET_LOCK(" + permit_name(n) + ", 0) = 1 THEN "
            + std::to_string(n);
  return text + " END";
}

std::string unlock(std::int64_t number) {
  return "SELECT RELEASE_LOCK(" + permit_name(number) + ")";
}

class database final : public inbox::database,
                       public standard_schemas,
                       public online_changes,
                       public surveyor {
public:
  database(address where, session_settings settings,
           const std::optional<dialect_words>& speaks)
    : where_{std::move(where)},
      settings_{settings},
      found_{std::make_shared<known_product>(where_.expected_product)},
      words_{speaks},
      rules_{speaks ? speaks->server : server_rules{}},
      mysql_{sql::make_dialect<dialect>(speaks, product::mysql)},
      mariadb_{sql::make_dialect<dialect>(speaks, product::mariadb)} {}

  const inbox::dialect& speaks() const noexcept override {
    return found_->get() == product::mysql ? *mysql_ : *mariadb_;
  }

  std::unique_ptr<inbox::connection> connect() const override {
    return std::make_unique<connection>(where_, settings_, found_, rules_);
  }

  std::unique_ptr<inbox::connection> connect_for_changes() const override {
    return std::make_unique<connection>(where_, without_time_limit(settings_),
                                        found_, rules_);
  }

  expected<std::unique_ptr<number_locks>> locks() const override {
    return std::make_unique<sql::session_locks>(
      connect(), sql::lock_words{lock_one, unlock, set_permit_prefix});
  }

  shared_database connecting_to(const std::string& schema) const override {
    auto other = where_;
    other.database = schema;
    return std::make_shared<const database>(std::move(other), settings_,
                                            words_);
  }

  const std::string& description() const noexcept override {
    return where_.description;
  }

  duration logins_refused_for() const override {
    return where_.login.refused_for();
  }

  duration lock_timeout() const noexcept override {
    return settings_.busy_timeout;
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
  shared_product found_;
  std::optional<dialect_words> words_;
  server_rules rules_;
  std::unique_ptr<const inbox::dialect> mysql_;
  std::unique_ptr<const inbox::dialect> mariadb_;
};

inbox::pool make_pool(std::string_view url, const pool_settings& settings,
                      const std::optional<dialect_words>& speaks) {
  auto where = read_address(url);
  if (!where)
    return {std::unexpected(where.error()), settings.size};
  where->login.read_from(settings.password);
  return {shared_database{std::make_shared<const database>(
            std::move(*where), settings.sessions, speaks)},
          settings.size};
}

} // namespace

inbox::pool pool(std::string_view url, pool_settings settings) {
  return make_pool(url, settings, std::nullopt);
}

inbox::pool pool(std::string_view url, pool_settings settings,
                 dialect_words speaks) {
  return make_pool(url, settings, std::move(speaks));
}

} // namespace inbox::mysql
