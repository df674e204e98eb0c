#pragma once

// Tenants that find their tables by a search path, and a user with few grants.

#include "../operators.hpp"

#include "inbox/admin/admin.hpp"

namespace inbox::test {

inline constexpr auto old_schedule
  = "INSERT INTO inbox_control VALUES ('schedule', "
    "'reports', '2026-01-02T06:00:00.000000Z')";
inline constexpr auto old_pause
  = "INSERT INTO inbox_control (kind, name, value) "
    "VALUES ('pause', 'jobs emails', 'then by bob')";

inline subscription respelt(subscription queue, const std::string& schema,
                            const std::string& name, bool fifo = false) {
  const auto& described = queue.description;
  table_spec spec;
  spec.schema = schema;
  spec.name = name;
  spec.columns.assign(described.columns().begin(), described.columns().end());
  spec.fifo = fifo;
  if (described.kind() == form::advisory)
    spec.lock_key = described.name().qualified() + "-{id}";
  queue.description = unbox(table::make(std::move(spec)));
  return queue;
}

/// A place whose services also find the table "jobs" by its bare name.
class tenant : public stand {
public:
  explicit tenant(cell where) : stand{where} {
    how_served.control_interval = 20ms;
    search(place_name());
  }

  void search(const std::string& path) {
    if (!is_postgres())
      return;
    session_options = {"search_path=" + path};
    db().run("SET search_path = " + path);
  }

  subscription bare(subscription_settings settings = {},
                    bool fifo = false) const {
    settings.poll_interval = 50ms;
    return respelt(queue(settings), "", "jobs", fifo);
  }

  subscription qualified(subscription_settings settings = {},
                         bool fifo = false) const {
    settings.poll_interval = 50ms;
    return is_sqlite() ? respelt(queue(settings), "main", "JOBS", fifo)
                       : respelt(queue(settings), schema(), "jobs", fifo);
  }

  void create_control_table() {
    db().run(
      control_table{operator_beside{*this}.speaks(), queue().description.name()}
        .ddl());
  }

  service& make_scheduler(const std::string& time) {
    const auto now = parse_time("2026-01-02 " + time).value();
    how_served.clock = [now] { return now; };
    auto& scheduler = make_service();
    scheduler.route("emails", bare().description);
    scheduler.schedule("@hourly", {.name = "emails"}, {.name = "reports"});
    return scheduler;
  }

  /// Runs an hourly schedule once, at that time of one day.
  void run_schedule(const std::string& time) {
    auto& scheduler = make_scheduler(time);
    unbox(scheduler.start());
    stop(scheduler);
  }

  void migrate() { unbox(admin{make_pool()}.create_tables(bare())); }

  /// The pauses in the control table that the search path leads to.
  std::int64_t stored_pauses() {
    return db().count("SELECT count(*) FROM inbox_control WHERE kind = 'pause' "
                      "AND name = 'jobs emails'");
  }
};

/// A database user with privileges on the table "jobs" alone.
class worker_login {
public:
  explicit worker_login(tenant& place)
    : place_(place),
      user_{"w"
            + std::to_string(std::hash<std::string>{}(place.place_name()))} {
    if (place.is_postgres())
      place.db().run("CREATE ROLE " + user_ + "; GRANT USAGE ON SCHEMA "
                     + place.schema() + " TO " + user_);
    else
      place.db().run("CREATE USER " + account());
    grant("SELECT, INSERT, UPDATE, DELETE", place.name());
  }
  ~worker_login() {
    if (place_.is_postgres())
      place_.db().run("DROP OWNED BY " + user_);
    place_.db().run("DROP USER " + account());
  }
  worker_login(const worker_login&) = delete;
  worker_login& operator=(const worker_login&) = delete;

  void grant(const std::string& privileges, const std::string& table) const {
    place_.db().run("GRANT " + privileges + " ON " + table + " TO "
                    + account());
  }

  const std::string& name() const { return user_; }

  /// From now on the place's services connect as this user.
  void log_in() const {
    if (place_.is_postgres())
      place_.session_options.push_back("role=" + user_);
    else
      place_.other_url = place_.over_tcp(0, user_);
  }

private:
  std::string account() const {
    return place_.is_postgres() ? user_ : user_ + "@'127.0.0.1'";
  }

  tenant& place_;
  std::string user_;
};

} // namespace inbox::test
