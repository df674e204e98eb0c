#include "inbox/sqlite/file_facts.hpp"

#include "inbox/sqlite/prepared.hpp"

namespace inbox::sqlite {

namespace {

expected<std::string> text_of(open_file& in, std::string_view query) {
  auto asked = prepared::make(in, query);
  if (!asked)
    return std::unexpected(asked.error());
  auto row = asked->step();
  if (!row)
    return std::unexpected(row.error());
  return *row ? asked->at(0).to_display() : std::string{};
}

} // namespace

expected<server_facts> facts_of(open_file& in, bool wal) {
  auto mode = text_of(in, wal ? "PRAGMA journal_mode = WAL"
                              : "PRAGMA journal_mode");
  if (!mode)
    return std::unexpected(mode.error());
  if (wal && *mode != "wal" && *mode != "memory")
    return refuse(
      errc::invalid_setting,
      "the file cannot be switched to WAL and stays in journal "
      "mode "
        + *mode + "; it may be on a network file system; remove wal = true");
  server_facts facts{"SQLite", sqlite3_libversion()};
  if (*mode != "wal" && *mode != "memory")
    facts.notes.push_back("the file is in journal mode " + *mode
                          + ", in which readers and writers wait for each "
                            "other; wal = true switches it to WAL");
  return facts;
}

} // namespace inbox::sqlite
