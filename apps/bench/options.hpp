#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace bench {

/// The command line.
struct options {
  std::string url;                    ///< Empty: Postgres is left out.
  std::string mysql_url;              ///< Empty: MariaDB is left out.
  std::filesystem::path dir;          ///< Where SQLite's file goes.
  std::vector<std::string> scenarios; ///< Beginnings of names; empty: all.
  std::size_t rows = 20'000;
  std::uint32_t rounds = 5;
  bool is_quick = false;
  bool json = false;
  std::filesystem::path json_to; ///< Empty: no file.
  bool check_raw = false;
  bool list = false;
  std::uint32_t long_run_seconds = 0; ///< Zero: the scenarios run instead.
  std::string load = "mixed";         ///< of the long run
  // Brokers for the relay. Those without a URL are left out.
  std::string redis_url;
  std::string nats_url;
  std::string rabbitmq_url;
};

/// Reads the command line.
/// @returns the exit code instead, when the program is to end at once.
struct parsed {
  options given;
  std::optional<int> exit;
};
parsed parse(int argc, char** argv);

} // namespace bench
