#pragma once

#include <string>

#include "inbox/statements/driver.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/table/own_dialect.hpp"
#include "inbox/values/log.hpp"

/// SQLite, over SQLiteCpp.
namespace inbox::sqlite {

/// How a pool of SQLite sessions is kept.
struct pool_settings {
  /// Sessions at most. Only one of them writes at a time.
  std::uint32_t size = 8;
  /// Switches the file to write-ahead logging. Otherwise its journal mode stays
  /// as it is.
  bool wal = false;
  /// How each is opened and bounded.
  session_settings sessions{};
  /// Hears of due times that cannot be read, with the row's id and the value.
  /// Any thread.
  log_sink log{};
};

/// Sessions on an SQLite file, which has to exist. This does not open it yet.
/// @param path_or_url a path, "sqlite:PATH" or a "file:" URI.
/// @returns a pool that holds `errc::unknown_database` for another URL, and
///          `errc::invalid_setting` for a database in memory with more than one
///          session (B53).
inbox::pool pool(std::string path_or_url, pool_settings settings = {});

/// A pool whose queues use a custom dialect in place of the driver's.
inbox::pool pool(std::string path_or_url, pool_settings settings,
                 dialect_words speaks);
/// A pool with the custom dialect `D`.
template <own_dialect D>
inbox::pool pool(std::string path_or_url, pool_settings settings = {}) {
  return pool(std::move(path_or_url), std::move(settings), words_of<D>());
}

} // namespace inbox::sqlite
