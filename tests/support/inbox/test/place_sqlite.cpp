#include <filesystem>
#include <stdexcept>

#include <SQLiteCpp/SQLiteCpp.h>

#include <sqlite3.h>

#include "inbox/sqlite/pool.hpp"
#include "inbox/test/place.hpp"

namespace inbox::test {

namespace {

class sqlite_client final : public raw_database {
public:
  sqlite_client(const std::string& path, duration busy)
    : file_{path, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE,
            int(busy / 1ms)} {}

  std::vector<raw_row> ask(const std::string& sql) override {
    std::vector<raw_row> rows;
    // One statement at a time; triggers hold semicolons of their own, so the
    // database says where each ends.
    const char* rest = sql.c_str();
    while (*rest != '\0') {
      sqlite3_stmt* one = nullptr;
      const char* next = nullptr;
      if (sqlite3_prepare_v2(file_.getHandle(), rest, -1, &one, &next)
          != SQLITE_OK)
        throw SQLite::Exception(file_.getHandle());
      const std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> owned{
        one, sqlite3_finalize};
      if (one)
        rows = rows_of(one);
      rest = next;
    }
    return rows;
  }

  std::int64_t add(const std::string& insert) override {
    return count(insert + " RETURNING id");
  }
  std::string instant(time_point t) const override {
    return "'" + to_sql_text(t) + "'";
  }
  std::string shown(const std::string& column) const override { return column; }

private:
  std::vector<raw_row> rows_of(sqlite3_stmt* of) {
    std::vector<raw_row> rows;
    int step;
    while ((step = sqlite3_step(of)) == SQLITE_ROW) {
      raw_row row;
      for (int c = 0; c < sqlite3_column_count(of); ++c) {
        const auto* text = reinterpret_cast<const char*>(
          sqlite3_column_text(of, c));
        row.push_back(text ? std::optional{std::string{text}} : std::nullopt);
      }
      rows.push_back(std::move(row));
    }
    if (step != SQLITE_DONE)
      throw SQLite::Exception(file_.getHandle());
    return rows;
  }

  SQLite::Database file_;
};

class sqlite final : public place {
public:
  explicit sqlite(const std::string& unique)
    : name_{std::filesystem::temp_directory_path() / ("inbox_" + unique)} {
    std::filesystem::remove_all(name_); // left by a test that was aborted
    std::filesystem::create_directories(name_);
  }

  const std::string& name() const override { return name_; }
  std::string url() const override { return "sqlite:" + file(); }
  std::string schema() const override { return ""; }
  std::string table(const std::string& of) const override { return of; }

  std::unique_ptr<raw_database> client(duration busy) const override {
    return std::make_unique<sqlite_client>(file(), busy);
  }

  inbox::pool make_pool(const reach& with) const override {
    inbox::sqlite::pool_settings s;
    s.size = with.sessions;
    s.sessions = with.how_connected;
    auto over = inbox::sqlite::pool(with.other_url.value_or(url()),
                                    std::move(s));
    over.listen_notify = with.listen_notify.value_or(false);
    return over;
  }

  type_names types() const override {
    return {"INTEGER PRIMARY KEY", "BLOB", "TEXT"};
  }

  std::string over_tcp(std::uint16_t, const std::string&) const override {
    throw std::runtime_error{"there is no server"};
  }
  std::uint16_t port(raw_database&) const override {
    throw std::runtime_error{"there is no server"};
  }

  void create(raw_database& by) override {
    by.run("CREATE TABLE settlements (source text, id bigint, token text, "
           "seen text)");
  }

  void audit(raw_database& by, const std::string& of, bool leased,
             bool marks) override {
    const auto note = " BEGIN INSERT INTO settlements VALUES ('" + of
                      + "', OLD.id, " + (leased ? "OLD.locked_until" : "NULL")
                      + ", CURRENT_TIMESTAMP); END";
    by.run("CREATE TRIGGER gone_" + of + " AFTER DELETE ON " + of + note);
    if (marks)
      by.run("CREATE TRIGGER marked_" + of + " AFTER UPDATE OF processed_at ON "
             + of + " WHEN NEW.processed_at IS NOT OLD.processed_at" + note);
  }

  void keep_from_ending(raw_database& by, std::int64_t id) override {
    by.run("CREATE TRIGGER refuse BEFORE DELETE ON jobs WHEN OLD.id = "
           + std::to_string(id)
           + " BEGIN SELECT RAISE(ABORT, 'not this one'); END");
  }
  void let_end(raw_database& by) override { by.run("DROP TRIGGER refuse"); }
  void keep_from_changing(raw_database& by, std::int64_t id) override {
    by.run("CREATE TRIGGER keep BEFORE UPDATE ON jobs WHEN OLD.id = "
           + std::to_string(id) + " BEGIN SELECT RAISE(IGNORE); END");
  }

  void cut_sessions(raw_database&) override {
    throw std::runtime_error{"there is no server that could end a session"};
  }

  void clear_away() override { std::filesystem::remove_all(name_); }

private:
  std::string file() const { return name_ + "/queue.db"; }

  std::string name_; ///< a directory
};

} // namespace

std::unique_ptr<place> sqlite_place(const std::string& unique) {
  return std::make_unique<sqlite>(unique);
}

} // namespace inbox::test
