#pragma once

// What the parts of the workload share.

#include <condition_variable>
#include <cstdlib>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <string>

#include <SQLiteCpp/Database.h>
#include <cppconn/connection.h>
#include <cppconn/statement.h>
#include <fcntl.h>
#include <unistd.h>

#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"
#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/settings.hpp"
#include "inbox/sqlite/jobs.hpp"

namespace workload {

using namespace std::chrono_literals;
using nlohmann::json;
using text_queue = inbox::job_queue<std::string>;

inline std::string variable(const char* name) {
  return inbox::process_environment(name).value_or("");
}

/// The same clock as Python's `time.monotonic`.
inline double monotonic_seconds() {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::duration<double>{now}.count();
}

/// Appends to the file "history". One write keeps the line whole among
/// processes. A kill can cut it short, so a tab marks where each event begins.
inline void record(const char* event, json line = json::object()) {
  static const int file = open("history", O_WRONLY | O_APPEND | O_CLOEXEC);
  line.update({{"event", event},
               {"process", variable("FAULT_PROCESS")},
               {"pid", getpid()},
               {"time", monotonic_seconds()}});
  const auto text = "\t" + line.dump() + "\n";
  if (write(file, text.data(), text.size()) != std::ssize(text))
    std::abort();
}

/// Stands for work that takes so long.
inline void spend(inbox::duration time) {
  std::mutex mutex;
  std::unique_lock lock{mutex};
  std::condition_variable{}.wait_for(lock, time, [] { return false; });
}

template <class T>
T or_throw(inbox::expected<T> result) {
  if (!result)
    throw std::runtime_error{result.error().to_string()};
  return std::move(*result);
}

inline void execute(pqxx::transaction_base& in, const std::string& text) {
  in.exec(text);
}

inline void execute(SQLite::Database& in, const std::string& text) {
  in.exec(text);
}

inline void execute(sql::Connection& in, const std::string& text) {
  std::unique_ptr<sql::Statement> {
    in.createStatement()
    } -> execute(text);
}

/// Calls time out sooner than a silence ends.
inline inbox::pool pool_of(const inbox::configuration& config) {
  return inbox::any::pool(
    config.database.url,
    {.size = 16,
     .sessions = {.connect_timeout = 2s, .statement_timeout = 5s},
     .listen_notify = config.database.listen_notify,
     .wal = config.database.wal});
}

inline const inbox::configuration& run_configuration() {
  static const auto config = inbox::or_exit(
    inbox::read_configuration("inboxctl.toml"));
  return config;
}

inline const inbox::subscription& queue_named(const std::string& name) {
  return run_configuration().find(name)->queue;
}

/// It knows the queues of children, so that a cancel uses their short lease.
inline inbox::admin make_admin() {
  return inbox::admin{pool_of(run_configuration()),
                      {.queues = {queue_named("busy"), queue_named("pieces")}}};
}

/// Adds jobs until the file "enough" exists.
void produce(const inbox::configuration& config);

/// Serves the queues in FAULT_QUEUES, the schedules and the relay, until
/// SIGTERM.
inbox::expected<void> serve(const inbox::configuration& config);

/// Serves only the second version of the accounts, until SIGTERM.
inbox::expected<void> serve_bank(const inbox::configuration& config);

/// Starts the schedules at the time of this process's clock, and returns.
inbox::expected<void> start_schedules(const inbox::configuration& config);

} // namespace workload
