#include "mysql_stage.hpp"

#include <array>
#include <fstream>

#include "jobs.hpp"
#include "process_tree.hpp"

namespace bench {

namespace {

const std::string mysql_table{table_name};

std::string create() {
  return "CREATE TABLE " + mysql_table
         + " (id bigint NOT NULL AUTO_INCREMENT PRIMARY KEY, name varchar(255) "
           "COLLATE utf8mb4_bin NOT NULL, retry_after datetime(6) NOT NULL, "
           "attempt int NOT NULL DEFAULT 1, locked_until datetime(6) NOT NULL "
           "DEFAULT '1970-01-01 00:00:00', payload longblob NOT NULL, KEY "
         + mysql_table
         + "_claim (name, retry_after, id)) ENGINE = InnoDB DEFAULT CHARSET = "
           "utf8mb4";
}

/// Rows of a sequence, whose limit MariaDB takes as it comes, which MySQL
/// keeps below `cte_max_recursion_depth`.
std::string insert(std::size_t rows) {
  const auto count = std::to_string(rows);
  return "INSERT INTO " + mysql_table
         + " (id, name, retry_after, payload) WITH RECURSIVE number (n) AS "
           "(SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < "
         + count + ") SELECT n, '" + std::string{group_name}
         + "', UTC_TIMESTAMP(6) - INTERVAL 1 HOUR + INTERVAL n MICROSECOND, "
           "repeat('x', "
         + std::to_string(payload_size) + ") FROM number";
}

constexpr std::array told{"version", "innodb_flush_log_at_trx_commit",
                          "innodb_buffer_pool_size", "log_bin"};

} // namespace

mysql_stage::~mysql_stage() {
  (void)on_.run("DROP TABLE IF EXISTS " + mysql_table);
}

inbox::expected<std::shared_ptr<mysql_stage>>
mysql_stage::open(const std::string& url) {
  return mysql_link::open(url).transform([](mysql_link on) {
    std::shared_ptr<mysql_stage> stage{new mysql_stage{std::move(on)}};
    stage->find_server();
    return stage;
  });
}

inbox::expected<std::string> mysql_stage::ask(const std::string& query) {
  return on_.run(query).transform([](const std::vector<mysql_rows>& all) {
    const auto row = mysql_fetch_row(all.front().get());
    return std::string{row && row[0] ? row[0] : ""};
  });
}

void mysql_stage::find_server() {
  const auto file = ask("SELECT @@pid_file");
  std::ifstream from{file.value_or("")};
  int pid = 0;
  if (from >> pid && name_of(pid).starts_with("m"))
    server_ = pid;
}

inbox::expected<void> mysql_stage::fill(std::size_t rows) {
  const std::string texts[]{"DROP TABLE IF EXISTS " + mysql_table, create(),
                            "SET max_recursive_iterations = 100000000",
                            insert(rows), "ANALYZE TABLE " + mysql_table};
  for (const auto& text : texts)
    if (auto ran = on_.run(text); !ran)
      return std::unexpected(ran.error());
  return {};
}

inbox::expected<void> mysql_stage::clear() {
  return on_.run("DROP TABLE IF EXISTS " + mysql_table)
    .transform([](const auto&) {});
}

inbox::expected<std::size_t> mysql_stage::left() {
  return ask("SELECT count(*) FROM " + mysql_table)
    .transform([](const std::string& n) { return std::stoul(n); });
}

std::optional<inbox::duration> mysql_stage::server_cpu() {
  if (server_ == 0)
    return std::nullopt;
  return family_cpu(server_);
}

inbox::expected<facts> mysql_stage::about() {
  facts all;
  for (const auto* setting : told) {
    auto now = ask(std::string{"SELECT @@"} + setting);
    if (!now)
      return std::unexpected(now.error());
    all.emplace_back(setting, *now);
  }
  all.emplace_back("server CPU", server_ ? "read" : "not on this machine");
  return all;
}

} // namespace bench
