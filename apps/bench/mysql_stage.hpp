#pragma once

#include "mysql_link.hpp"
#include "scenario.hpp"

namespace bench {

/// The table on a MySQL or MariaDB server. Its process' CPU is read from /proc,
/// so only on the server's own machine.
class mysql_stage final : public stage {
public:
  static inbox::expected<std::shared_ptr<mysql_stage>>
  open(const std::string& url);
  ~mysql_stage() override;

  inbox::expected<void> fill(std::size_t rows) override;
  inbox::expected<void> clear() override;
  inbox::expected<std::size_t> left() override;
  std::optional<inbox::duration> server_cpu() override;
  inbox::expected<facts> about() override;

private:
  explicit mysql_stage(mysql_link on) : on_{std::move(on)} {}
  inbox::expected<std::string> ask(const std::string& query);
  void find_server();

  mysql_link on_;
  int server_ = 0; ///< Its process; zero when it is not on this machine.
};

} // namespace bench
