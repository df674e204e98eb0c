#include "inbox/sqlite/pool.hpp"

#include "inbox/sql/detail/spoken_dialect.hpp"
#include "inbox/sqlite/connection.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/file_locks.hpp"
#include "inbox/sqlite/online_changes.hpp"
#include "inbox/sqlite/standard_schema.hpp"
#include "inbox/sqlite/surveyor.hpp"

namespace inbox::sqlite {

namespace {

class file_database final : public database,
                            public standard_schemas,
                            public online_changes,
                            public surveyor {
public:
  file_database(connection_settings s,
                const std::optional<dialect_words>& speaks)
    : settings_{std::move(s)}, dialect_{sql::make_dialect<dialect>(speaks)} {
    if (speaks)
      settings_.rules = speaks->server;
  }

  const inbox::dialect& speaks() const noexcept override { return *dialect_; }
  std::unique_ptr<inbox::connection> connect() const override {
    return std::make_unique<connection>(settings_);
  }
  std::unique_ptr<inbox::connection> connect_for_changes() const override {
    if (settings_.where.in_memory)
      return nullptr;
    auto patient = settings_;
    patient.bounds = without_time_limit(patient.bounds);
    return std::make_unique<connection>(std::move(patient));
  }
  expected<std::unique_ptr<number_locks>> locks() const override {
    return std::make_unique<file_locks>(connect());
  }
  const std::string& description() const noexcept override {
    return description_;
  }
  expected<void> create_file() const override {
    return create_missing_file(settings_.where);
  }
  bool has_one_writer() const noexcept override { return true; }
  duration lock_timeout() const noexcept override {
    return settings_.bounds.busy_timeout;
  }
  duration statement_timeout() const noexcept override {
    return settings_.bounds.statement_timeout;
  }

  expected<std::string> schema_version(inbox::connection& on,
                                       const table_name& table) const override {
    const value name{table.name()};
    return on
      .execute("SELECT group_concat(sql, ';') FROM "
                 + schema_prefix(dialect{}, table)
                 + "sqlite_master WHERE tbl_name = ? COLLATE NOCASE",
               {&name, 1})
      .transform([](const execution& found) {
        return std::string{found.rows->at(0, 0).as_octets().value_or("")};
      });
  }

private:
  connection_settings settings_;
  std::unique_ptr<const inbox::dialect> dialect_;
  std::string description_{"sqlite"};
};

expected<location> checked_location(const std::string& path_or_url,
                                    std::uint32_t size) {
  auto where = parse_location(path_or_url);
  if (where && where->name == ":memory:" && size > 1)
    return refuse(errc::invalid_setting,
                  "\":memory:\" gives each of the " + std::to_string(size)
                    + " connections its own empty database; use a file, one "
                      "connection, or for tests the shared-cache URI "
                      "\"file:NAME?mode=memory&cache=shared\"");
  return where;
}

inbox::pool make_pool(const std::string& path_or_url, pool_settings settings,
                      const std::optional<dialect_words>& speaks) {
  auto where = checked_location(path_or_url, settings.size);
  if (!where)
    return {std::unexpected(where.error()), settings.size};
  return {std::make_shared<const file_database>(
            connection_settings{std::move(*where), settings.sessions,
                                settings.wal, std::move(settings.log)},
            speaks),
          settings.size};
}

} // namespace

inbox::pool pool(std::string path_or_url, pool_settings settings) {
  return make_pool(path_or_url, std::move(settings), std::nullopt);
}

inbox::pool pool(std::string path_or_url, pool_settings settings,
                 dialect_words speaks) {
  return make_pool(path_or_url, std::move(settings), std::move(speaks));
}

} // namespace inbox::sqlite
