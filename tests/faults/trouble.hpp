// Ways in which an application can stand in the way of some rows of a table.
#pragma once

#include <thread>

#include "inbox/test/standard_stand.hpp"
#include "inbox/test/workflow_fixture.hpp"

namespace inbox::test {

enum class trouble : std::uint8_t {
  row_lock,
  key_lock,
  foreign_key,
  rejection
};

inline constexpr std::array all_troubles{trouble::row_lock, trouble::key_lock,
                                         trouble::foreign_key,
                                         trouble::rejection};

inline const char* name_of(trouble kind) {
  constexpr std::array names{"a locked row", "a locked unique key",
                             "a foreign key's lock", "a rejected row"};
  return names.at(static_cast<std::size_t>(kind));
}

inline constexpr std::uint32_t trouble_connections = 4;
inline constexpr int troubled_rows = 2 * trouble_connections;
inline constexpr duration trouble_lease = 3s;

/// On MySQL, unlike MariaDB, each wait of a trigger takes a whole second.
inline bool has_slow_triggers(stand& place) {
  return place.is_mariadb()
         && place.db().count("SELECT version() LIKE '%MariaDB%'") == 0;
}

/// An application that locks some rows of a table, or has them rejected. For a
/// locked key, a trigger of the table inserts the key that the application has
/// inserted and not committed.
class troublemaker {
public:
  /// Changes the schema, so no service should be running.
  troublemaker(stand& place, trouble kind, std::string table,
               bool locks_by_trigger = true)
    : place_{place}, kind_{kind}, table_{std::move(table)} {
    auto& db = place.db();
    db.run("CREATE TABLE troubled (id BIGINT PRIMARY KEY)");
    db.run("CREATE TABLE taken_keys (id BIGINT PRIMARY KEY)");
    if (kind == trouble::foreign_key)
      db.run("CREATE TABLE notes (of_row BIGINT, FOREIGN KEY (of_row) "
             "REFERENCES "
             + table_ + " (id) ON DELETE CASCADE)");
    if ((kind == trouble::key_lock && locks_by_trigger)
        || kind == trouble::rejection) {
      add_trigger("UPDATE");
      add_trigger("DELETE");
    }
  }

  /// @param rows a condition on the table.
  /// @returns their ids.
  std::vector<std::string> begin(const std::string& rows) {
    std::vector<std::string> ids;
    std::string list;
    for (const auto& found :
         place_.db().ask("SELECT id FROM " + table_ + " WHERE " + rows)) {
      ids.push_back(found.at(0).value_or(""));
      list.append(list.empty() ? "(" : ", (").append(ids.back()).append(")");
    }
    if (kind_ != trouble::rejection) {
      client_ = place_.client();
      client_->run("BEGIN");
    }
    if (kind_ == trouble::key_lock)
      client_->run("INSERT INTO taken_keys VALUES " + list);
    if (kind_ == trouble::foreign_key)
      client_->run("INSERT INTO notes VALUES " + list);
    if (kind_ == trouble::row_lock)
      for (const auto& id : ids)
        lock(id);
    place_.db().run("INSERT INTO troubled VALUES " + list);
    since_ = instant::clock::now();
    return ids;
  }

  /// Inserts the job with this unique key, and does not commit.
  void take_key(const std::string& key) {
    client_->run("INSERT INTO inbox_jobs (queue, payload, unique_key) VALUES "
                 "('next', 'x', '"
                 + key + "')");
  }

  /// Ends the trouble once it has lasted that long.
  void end_after(duration length) {
    std::this_thread::sleep_until(since_ + length);
    if (client_)
      client_->run("ROLLBACK");
    place_.db().run("DELETE FROM troubled");
  }

private:
  void lock(const std::string& id) {
    client_->run("SELECT id FROM " + table_ + " WHERE id = " + id
                 + " FOR UPDATE");
  }

  void add_trigger(const std::string& event) {
    const auto head = "CREATE TRIGGER trouble_" + event + " BEFORE " + event
                      + " ON " + table_ + " FOR EACH ROW ";
    const auto known = place_.is_postgres() ? place_.name("troubled")
                                            : "troubled";
    const auto keys = place_.is_postgres() ? place_.name("taken_keys")
                                           : "taken_keys";
    const auto is_troubled = "EXISTS (SELECT 1 FROM " + known
                             + " WHERE id = OLD.id)";
    if (place_.is_sqlite())
      return place_.db().run(head + "WHEN " + is_troubled
                             + " BEGIN SELECT RAISE(ABORT, 'no'); END");
    const auto action = kind_ == trouble::key_lock
                          ? "INSERT INTO " + keys
                              + " VALUES (OLD.id); DELETE FROM " + keys
                              + " WHERE id = OLD.id;"
                        : place_.is_postgres()
                          ? "RAISE 'no';"
                          : "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'no';";
    const auto body = "BEGIN IF " + is_troubled + " THEN " + action
                      + " END IF;";
    if (!place_.is_postgres())
      return place_.db().run(head + body + " END");
    place_.db().run("CREATE OR REPLACE FUNCTION make_trouble() RETURNS trigger "
                    "LANGUAGE plpgsql AS $$ "
                    + body + " RETURN COALESCE(NEW, OLD); END $$");
    place_.db().run(head + "EXECUTE FUNCTION make_trouble()");
  }

  stand& place_;
  trouble kind_;
  std::string table_;
  std::unique_ptr<raw_database> client_;
  instant since_{};
};

/// Runs a check for each cell of the table of troubles. SQLite has no locks on
/// rows.
inline void for_each_trouble(cell where,
                             void (*check)(standard_stand&, trouble)) {
  if (!has_server(where))
    return;
  for (const auto kind : all_troubles)
    if (!is_sqlite(where) || kind == trouble::rejection) {
      standard_stand place{where};
      place.sessions = trouble_connections;
      CAF_MESSAGE(name_of(kind));
      check(place, kind);
    }
}

} // namespace inbox::test
