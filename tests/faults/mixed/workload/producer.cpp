// Adds jobs and messages in transactions of the application's own connection.
// The history gets what each transaction offered, and how it ended.

#include <filesystem>
#include <iostream>
#include <random>
#include <thread>

#include <mysql_driver.h>

#include "inbox/actors/outbox.hpp"

#include "bank.hpp"
#include "history.hpp"
#include "sales.hpp"

namespace workload {

namespace {

/// Enough jobs at once that a queue's claims begin to use low-water marks.
constexpr int burst_size = 1200;

// Each client closes its connection, and so rolls back, when it is destroyed.

struct postgres_client {
  explicit postgres_client(const std::string& url) : connection{url} {}
  pqxx::work& begin() { return work.emplace(connection); }
  void end(bool commits) { commits ? work->commit() : work->abort(); }

  pqxx::connection connection;
  std::optional<pqxx::work> work;
};

struct mysql_client {
  explicit mysql_client(const std::string& url)
    : connection{sql::mysql::get_mysql_driver_instance()->connect(
      "tcp://" + url.substr(url.find('@') + 1), "inbox", "")} {
    connection->setAutoCommit(false);
  }
  sql::Connection& begin() const { return *connection; }
  /// The connector's `commit()` returns normally when the commit has failed.
  void end(bool commits) const {
    execute(*connection, commits ? "COMMIT" : "ROLLBACK");
  }

  std::unique_ptr<sql::Connection> connection;
};

struct sqlite_client {
  explicit sqlite_client(const std::string& url)
    : file{url.substr(url.find(':') + 1), SQLite::OPEN_READWRITE, 5000} {}
  SQLite::Database& begin() {
    file.exec("BEGIN IMMEDIATE");
    return file;
  }
  void end(bool commits) { file.exec(commits ? "COMMIT" : "ROLLBACK"); }

  SQLite::Database file;
};

/// Fills one transaction, and lists the work that must follow from it.
template <class Transaction>
class offer {
public:
  offer(Transaction& transaction, std::string name, std::mt19937& random)
    : transaction_{transaction}, name_{std::move(name)}, random_{random} {}

  /// @param owner makes keys that no other process uses.
  json fill(const inbox::configuration& config, const std::string& owner,
            int number) {
    execute(transaction_, "INSERT INTO offers VALUES ('" + name_ + "')");
    const auto key = [&](int keys) { return owner + "-" + below_text(keys); };
    add("plain", {.delay = below(4) == 0 ? 1s : 0s, .priority = below(3)});
    add("booked");
    add("ordered", {.partition_key = key(5)});
    add(below(2) == 0 ? "program" : "remote");
    add("unique", {.unique_key = below_text(3)});
    add_message(key(5));
    for (const auto& described : config.queues)
      if (described.queue.description.name().qualified() != "inbox_jobs"
          && below(2) == 0)
        insert(described.queue);
    if (below(3) == 0)
      add_workflow();
    if (number % 20 == 3)
      for (int n = 0; n < 8; ++n)
        add("limited", {.partition_key = "one"});
    if (number % 100 == 5 || number == 30)
      for (int n = 0; n < 40; ++n)
        add("paced", {.partition_key = "one"});
    add_jobs_with_policies(owner, number);
    return std::move(expected_);
  }

  json fill_burst(const std::string& owner) {
    execute(transaction_, "INSERT INTO offers VALUES ('" + name_ + "')");
    const bool has_keys = below(2) == 0;
    for (int n = 0; n < burst_size; ++n)
      if (has_keys)
        add("ordered", {.partition_key = owner + "-" + below_text(200)});
      else
        add("plain", {.priority = below(3)});
    return std::move(expected_);
  }

private:
  int below(int end) {
    return std::uniform_int_distribution{0, end - 1}(random_);
  }
  std::string below_text(int end) { return std::to_string(below(end)); }

  std::string next_name() const {
    return name_ + "." + std::to_string(expected_.size());
  }

  void expect(const std::string& queue, const std::string& job,
              const std::string& key = "") {
    expected_.push_back(json::array({queue, job, key}));
  }

  void add(const std::string& queue, const inbox::job_options& options = {}) {
    const auto job = next_name();
    const auto key = options.partition_key.value_or(
      options.unique_key.value_or(""));
    const auto begun = monotonic_seconds();
    if (or_throw(text_queue{queue}.enqueue(transaction_, job, options))
          .is_new())
      expect(queue, job, key);
    else
      record("refusal", {{"key", key}, {"begun", begun}});
  }

  /// In one call, because the transaction may hold the lock of a unique job.
  /// Single inserts can take so long that this job's ack times out.
  void add_backlog() {
    std::vector<std::string> jobs;
    while (jobs.size() < 400)
      expect("fair", jobs.emplace_back(next_name()), "large");
    or_throw(text_queue{"fair"}.enqueue_many(transaction_, jobs,
                                             {.partition_key = "large"}));
  }

  /// Each workflow adds its own command; see operations.hpp.
  void add_operations() {
    for (const auto* operation :
         {"cancel", "clean_up", "redrive", "children", "from_step"}) {
      const auto job = next_name() + "-" + operation;
      or_throw(text_queue{"operated"}.enqueue(transaction_, job));
      expect("commands", job, operation);
    }
  }

  /// Fair turns, an operator's commands, expiry and debounce.
  void add_jobs_with_policies(const std::string& owner, int number) {
    add("fair", {.partition_key = "small"});
    if (number % 100 == 2)
      add_backlog();
    if (number % 40 == 10 || number == 6)
      add_operations();
    add("expiring", {.partition_key = "stale",
                     .headers = {{"inbox-expires", "2020-01-01T00:00:00Z"}}});
    add("expiring", {.partition_key = "fresh", .expires = 1h});
    const auto job = next_name();
    const auto key = owner + "-" + std::to_string(number / 4);
    or_throw(text_queue{"debounced"}.enqueue(
      transaction_, job,
      {.delay = below(3) * 100ms,
       .unique_key = key,
       .on_duplicate = inbox::duplicate::replace}));
    expect("debounced", job, key);
  }

  /// As a producer in another language would.
  void insert(const inbox::subscription& queue) {
    const auto job = next_name();
    const auto key = queue.name + below_text(4);
    execute(transaction_, "INSERT INTO " + queue.description.name().qualified()
                            + " (queue, account, payload) VALUES ('"
                            + queue.name + "', '" + key + "', '" + job + "')");
    expect(queue.name, job, key);
  }

  void add_message(const std::string& key) {
    inbox::outbox records;
    const inbox::outgoing message{
      .name = "received", .payload = next_name(), .partition_key = key};
    or_throw(records.track(message.name).record(transaction_, message));
    expect(message.name, message.payload, key);
  }

  /// A job sends the signal, so that it outlives this process.
  void add_workflow() {
    const auto job = next_name();
    const auto id = or_throw(text_queue{"orders"}.enqueue(transaction_, job));
    or_throw(text_queue{"signals"}.enqueue(transaction_,
                                           job + " " + id.view().to_display(),
                                           {.delay = below(1500) * 1ms}));
    for (const auto* part : {"reserve", "charge", "signals", "close"})
      expect(part, job);
    expect("parts", job + "a");
    expect("parts", job + "b");
  }

  Transaction& transaction_;
  std::string name_;
  std::mt19937& random_;
  json expected_ = json::array();
};

template <class Client>
void produce_with(const inbox::configuration& config) {
  const auto owner = std::to_string(std::llround(monotonic_seconds() * 1000))
                     + variable("FAULT_PROCESS").back();
  std::mt19937 random{
    static_cast<std::uint32_t>(std::stoul(variable("FAULT_SEED")))};
  std::optional<Client> client;
  record("ready");
  // Some jobs are only in certain turns, so a turn repeats until it commits.
  int turn = 1;
  for (int number = 1; !std::filesystem::exists("enough"); ++number) {
    const auto name = owner + "." + std::to_string(number);
    const bool commits = random() % 10 != 0;
    const char* result = "rolled_back";
    try {
      if (!client)
        client.emplace(config.database.url);
      offer next{client->begin(), name, random};
      const auto begun = monotonic_seconds();
      const bool is_burst = std::filesystem::remove("burst");
      const auto jobs = is_burst ? next.fill_burst(owner)
                                 : next.fill(config, owner, turn);
      record("offer", {{"offer", name}, {"jobs", jobs}, {"begun", begun}});
      result = commits ? "unknown" : result;
      client->end(commits);
      result = commits ? "confirmed" : result;
      turn += commits && !is_burst ? 1 : 0;
    } catch (const std::exception& error) {
      std::cerr << name << ": " << error.what() << '\n';
      client.reset();
    }
    record("result", {{"offer", name}, {"result", result}});
    spend(150ms);
  }
}

} // namespace

void produce(const inbox::configuration& config) {
  // The connector's first call is not thread-safe, and the handle makes one.
  sql::mysql::get_mysql_driver_instance();
  const std::jthread sales{produce_sales, std::cref(config)};
  const std::jthread transfers{produce_transfers};
  if (config.database.url.starts_with("postgres"))
    produce_with<postgres_client>(config);
  else if (config.database.url.starts_with("mysql"))
    produce_with<mysql_client>(config);
  else
    produce_with<sqlite_client>(config);
}

} // namespace workload
