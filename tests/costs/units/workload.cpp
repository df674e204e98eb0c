// workload URL [QUEUE]
// Serves that queue. It runs each line of its input, and then prints "done":
//
//   enqueue QUEUE COUNT KEYS      in one transaction; 0 keys for none
//   enqueue_in_transaction        on the application's own connection
//   send_in_transaction ACTOR     likewise
//   ask ACTOR EFFECT [REQUEST_KEY]

#include <iostream>
#include <sstream>

#include <mysql_driver.h>

#include "inbox/any/by_url.hpp"
#include "inbox/durable.hpp"
#include "inbox/inbox.hpp"
#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/jobs.hpp"

using namespace std::chrono_literals;
using inbox::or_exit;

namespace {

struct call {
  static constexpr std::string_view message_name = "call";
  std::string effect;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(call, effect)
};
struct tick {
  static constexpr std::string_view message_name = "tick";
};
struct answered {
  static constexpr std::string_view message_name = "answered";
  using result_type = int;
};

struct counter {
  using internal_messages = inbox::message_list<tick, answered>;

  int total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(counter, total)

  int on(const call& message, inbox::effects& effects);
  void on(tick /*message*/) { ++total; }
  void on(answered /*then*/, const inbox::expected<int>& /*result*/,
          inbox::effects& /*effects*/) {
    ++total;
  }
};

const inbox::durable<counter, call> counters{"counters"};

int counter::on(const call& message, inbox::effects& effects) {
  if (message.effect == "execute")
    effects.execute("INSERT INTO notes (total) VALUES (?)", {total});
  if (message.effect == "set_timer")
    effects.set_timer("watchdog", 1h, tick{});
  for (int timer = 0; message.effect == "add_timers" && timer < 1000; ++timer)
    effects.set_timer(std::to_string(timer), 1h, tick{});
  if (message.effect == "send")
    effects.send("receiver", call{});
  if (message.effect == "ask")
    effects.ask(counters, "receiver", call{}, 1h, answered{});
  return ++total;
}

template <class Db>
void ignore_in_transaction(const std::string& /*job*/,
                           inbox::transaction<Db>& /*transaction*/) {}

void serve(inbox::service& service, const std::string& url,
           const std::string& queue) {
  const inbox::job_queue<std::string> jobs{queue};
  inbox::subscription_settings settings;
  settings.ordered_by_key = queue == "ordered";
  if (queue == "one_attempt")
    settings.max_attempts = 1;
  if (queue == "counters")
    service.serve(counters);
  else if (queue != "transactional")
    service.serve(
      jobs, [](const std::string&) {}, settings);
  else if (url.starts_with("postgres"))
    service.serve(jobs, &ignore_in_transaction<inbox::postgres_db>);
  else if (url.starts_with("sqlite"))
    service.serve(jobs, &ignore_in_transaction<inbox::sqlite_db>);
  else
    service.serve(jobs, &ignore_in_transaction<inbox::mysql_db>);
  or_exit(service.start());
}

/// The connection stays open, as an application's does.
void in_transaction(const std::string& url, const auto& write) {
  if (url.starts_with("postgres")) {
    static pqxx::connection connection{url};
    pqxx::work work{connection};
    write(work);
    work.commit();
  } else if (url.starts_with("sqlite")) {
    static SQLite::Database file{url.substr(url.find(':') + 1),
                                 SQLite::OPEN_READWRITE, 60'000};
    file.exec("BEGIN IMMEDIATE");
    write(file);
    file.exec("COMMIT");
  } else {
    const auto address = url.substr(url.find('@') + 1);
    static auto* const connection
      = sql::mysql::get_mysql_driver_instance()->connect(
        "tcp://" + address.substr(0, address.find('?')), "inbox", "");
    connection->setAutoCommit(false);
    write(*connection);
    connection->commit();
  }
}

void enqueue(auto& target, const std::string& queue, std::istream& words) {
  std::size_t count = 0;
  std::size_t keys = 0;
  words >> count >> keys;
  const auto jobs = or_exit(
    inbox::job_queue<std::string>{queue}.to_subscription());
  std::vector<inbox::new_row> rows(count, {.payload = "x"});
  for (std::size_t at = 0; keys > 0 && at < count; ++at)
    rows[at].partition_key = std::to_string(at % keys);
  or_exit(inbox::job_target<std::remove_cvref_t<decltype(target)>>::add(
    target, jobs, rows, {}));
}

void run_commands(auto& target, const std::string& url) {
  for (std::string line; std::getline(std::cin, line);) {
    std::istringstream words{line};
    std::string verb;
    std::string name;
    words >> verb >> name;
    if (verb == "enqueue") {
      enqueue(target, name, words);
    } else if (verb == "ask") {
      call message;
      std::string key;
      words >> message.effect >> key;
      or_exit(counters.ask(target, name, message, 1min,
                           key.empty() ? std::nullopt : std::optional{key}));
    } else if (!verb.empty()) {
      in_transaction(url, [&](auto& transaction) {
        if (verb == "send_in_transaction")
          or_exit(counters.send(transaction, name, call{}));
        else
          or_exit(inbox::job_queue<std::string>{"unserved"}.enqueue(transaction,
                                                                    "x"));
      });
    }
    std::cout << "done\n" << std::flush;
  }
}

} // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> arguments{argv + 1, argv + argc};
  const auto& url = arguments.at(0);
  const auto pool = inbox::any::pool(url, {.wal = url.starts_with("sqlite")});
  or_exit(inbox::migrate(pool));
  if (arguments.size() == 1) {
    inbox::admin admin{pool};
    run_commands(admin, url);
    return 0;
  }
  inbox::service service{pool};
  serve(service, url, arguments[1]);
  run_commands(service, url);
  or_exit(service.stop());
}
