// Runs the real library for the model: it reads one command as a line of JSON,
// and writes what happened. It judges nothing.

#include <unistd.h>

#include <iostream>

#include <caf/scoped_actor.hpp>
// The places of the tests need the test framework, but not its main.
#define CAF_TEST_NO_MAIN
#include <caf/test/unit_test_impl.hpp>

#include "application.hpp"
#include "inbox/actors/caf_config.hpp"
#include "inbox/actors/durable_handle.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/test/place.hpp"
#include "machine.hpp"
#include "tampered_database.hpp"

namespace inbox::model {

namespace {

using detail::value_or_throw;

json to_report(const failure& why) {
  return {{"error", to_string(why.code())},
          {"fate", to_string(why.fate())},
          {"text", why.message()}};
}

json to_report(const expected<std::string>& reply) {
  return reply ? json{{"value", *reply}} : to_report(reply.error());
}

json to_report(const expected<signal_result>& sent) {
  return sent ? json{{"value", to_string(*sent)}} : to_report(sent.error());
}

template <class T>
json to_report(const expected<T>& done) {
  return done ? json{{"value", true}} : to_report(done.error());
}

/// The database of one scenario, with its services and clients.
class world {
public:
  world(caf::actor_system& host, test::cell where)
    : host_{host},
      where_{where},
      place_{test::make_place(where, unique_name())},
      client_{place_->client(30s)},
      operators_{place_->make_pool({}), {.log = {}}},
      pool_{place_->make_pool({})},
      database_{std::make_shared<tampered_database>(
        value_or_throw(pool_.to), [this] { return shared_.now(); })} {
    pool_.to = database_;
    shared_.table = place_->table("inbox_jobs");
    shared_.journal = place_->table("journal");
    place_->create(*client_);
    value_or_throw(operators_.migrate(shared_.table));
    client_->run("CREATE TABLE journal (id " + place_->types().id
                 + ", entry text NOT NULL)");
    queue_ = actors_in(shared_).to_subscription();
  }

  ~world() {
    application_.reset();
    locker_.reset();
    services_.clear();
    operators_ = admin{pool{.to = refuse(errc::closed, "the test is over")}};
    client_.reset();
    place_->clear_away();
  }

  world(const world&) = delete;
  world& operator=(const world&) = delete;

  json perform(const json& command) {
    const auto began = shared_.now();
    auto report = (this->*commands().at(command.at("do")))(command);
    report["began"] = to_number(began);
    report["ended"] = to_number(shared_.now());
    report["busy_ticks"] = shared_.busy_ticks.load();
    const std::scoped_lock lock{shared_.mutex};
    report["calls"] = std::exchange(shared_.calls, json::array());
    return report;
  }

private:
  using handler = json (world::*)(const json&);

  static const std::map<std::string, handler>& commands() {
    static const std::map<std::string, handler> all{
      {"start", &world::start},     {"stop", &world::stop},
      {"set", &world::set},         {"sql", &world::sql},
      {"begin", &world::begin},     {"end", &world::end},
      {"send", &world::send},       {"ask", &world::ask},
      {"enqueue", &world::enqueue}, {"look", &world::look},
      {"operate", &world::operate}, {"repair", &world::repair}};
    return all;
  }

  static std::string unique_name() {
    static int count = 0;
    return "model_" + std::to_string(::getpid()) + "_"
           + std::to_string(++count);
  }

  /// Version 0 serves only jobs and workflows, and routes no mail.
  json start(const json& command) {
    const auto version = command.at("version").get<int>();
    const subscription_settings settings{
      .workers = command.value("workers", 1U),
      .poll_interval = 25ms,
      .on_failure = retry_by(fixed{.wait = 1ms}),
      .direct_requests = command.value("direct", true)};
    auto& server = *(
      services_[version] = std::make_unique<service>(
        pool_,
        service_settings{.log = [](const log_entry&) {},
                         .clock = [this] { return shared_.now(); },
                         .routes_signals = command.value("routes", false)}));
    if (version == 0)
      serve_senders(server, settings);
    else if (version == 1)
      server.serve(first_code{"machines", {.table = shared_.table}}, &shared_,
                   settings);
    else
      server.serve(actors_in(shared_), &shared_, settings);
    if (version > 0)
      server.route("tasks", queue_->description);
    return to_report(server.start());
  }

  void serve_senders(service& server, const subscription_settings& settings) {
    server.serve(
      queue_of("tasks"),
      [this](const std::string& text) { return run_task(text); }, settings);
    const auto workflows = queue_of("workflows").to_subscription(settings);
    if (is_sqlite(where_))
      server.serve(workflows, workflow_of<sqlite_db>());
    else if (is_postgres(where_))
      server.serve(workflows, workflow_of<postgres_db>());
    else
      server.serve(workflows, workflow_of<mysql_db>());
  }

  /// A task with a receiver sends its script there.
  [[nodiscard]] outcome run_task(const std::string& text) const {
    const auto script = json::parse(text);
    if (script.contains("to"))
      return with_message(script, [&](const auto& message) {
        return ack().then(actors_in(shared_), script.value("to", ""), message);
      });
    return script.value("end", "ok") == "ok"
             ? ack_with("ok " + script.at("id").dump())
             : drop("planned");
  }

  /// It asks with a time-out, or else sends in the transaction of a step.
  template <class Db>
  static workflow<std::string> run_workflow(second_code actors, json order,
                                            steps& s) {
    const auto to = order.at("message").value("to", "");
    const run message{order.at("message").dump()};
    if (!order.contains("delay"))
      co_return co_await s.step("send", [&](transaction<Db>& lent) {
        return std::string{
          to_string(value_or_throw(actors.send(lent, to, message)))};
      });
    const auto reply = co_await s.ask("ask", actors, to, message,
                                      machine::delay_of(order));
    co_return reply ? *reply : std::string{to_string(reply.error().code())};
  }

  template <class Db>
  workflow_handler workflow_of() {
    return [this](const std::string& text, steps& s) {
      return run_workflow<Db>(actors_in(shared_), json::parse(text), s);
    };
  }

  json stop(const json& command) {
    const auto server = services_.extract(command.at("version").get<int>());
    return to_report(server.mapped()->stop());
  }

  json set(const json& command) {
    shared_.ahead = shared_.ahead.load()
                    + std::chrono::milliseconds{command.value("advance", 0)};
    shared_.has_outage = command.value("outage", shared_.has_outage.load());
    if (command.contains("stall") || command.contains("blind"))
      database_->tamper({.stalled_value = command.value("stall", ""),
                         .blinded = command.value("blind", ""),
                         .blinded_after = command.value("after", "")});
    return json::object();
  }

  /// "$now" stands for the test's time, and "$soon" for 300 ms later.
  json sql(const json& command) {
    auto text = command.at("text").get<std::string>();
    for (const auto& [name, delay] : {std::pair{"$now", 0ms}, {"$soon", 300ms}})
      for (std::size_t at = 0; (at = text.find(name, at)) < text.size();)
        text.replace(at, std::string_view{name}.size(),
                     client_->instant(shared_.now() + delay));
    const bool locks = command.value("locks", false);
    if (locks && !locker_)
      locker_ = place_->client(30s);
    auto rows = json::array();
    for (const auto& found : (locks ? locker_ : client_)->ask(text)) {
      auto& cells = rows.emplace_back(json::array());
      for (const auto& cell : found)
        cells.push_back(cell.value_or(""));
    }
    return {{"rows", std::move(rows)}};
  }

  json begin(const json& command) {
    const auto url = place_->url();
    if (is_sqlite(where_))
      application_ = std::make_unique<sqlite_application>(
        url.substr(url.find('/')));
    else if (is_postgres(where_))
      application_ = std::make_unique<postgres_application>(url);
    else
      application_ = std::make_unique<mysql_application>(
        value_or_throw(mysql::read_address(url)));
    for (const auto& statement : command.at("statements"))
      application_->execute(statement);
    application_->execute("SELECT count(*) FROM "
                          + place_->table("settlements"));
    return json::object();
  }

  json end(const json& command) {
    const auto open = std::move(application_);
    try {
      if (command.at("commits"))
        open->commit();
      return {{"value", true}};
    } catch (const std::exception& error) {
      return to_report(failure{errc::conflict, error.what()});
    }
  }

  [[nodiscard]] static std::optional<std::string> key_of(const json& command) {
    const auto key = command.value("key", "");
    return key.empty() ? std::nullopt : std::optional{key};
  }

  json send(const json& command) {
    const auto& script = command.at("message");
    auto message = value_or_throw(with_message(script, [&](const auto& typed) {
      return actors_in(shared_).to_message(script.value("to", ""), typed);
    }));
    const auto way = command.value("way", "");
    message.message_key = key_of(command);
    message.queued = way == "queued";
    if (way == "admin")
      return to_report(send_signal(operators_, *queue_, message));
    if (way == "service")
      return to_report(send_signal(server_of(command), *queue_, message));
    return to_report(application_->send(*queue_, message, shared_.now()));
  }

  json ask(const json& command) {
    const auto& script = command.at("message");
    const auto way = command.value("way", "");
    const auto to = script.value("to", "");
    const auto timeout = machine::delay_of(command);
    if (way == "handle")
      return to_report(ask_handle(command));
    return to_report(with_message(script, [&](const auto& request) {
      const auto actors = actors_in(shared_);
      return way == "admin"
               ? actors.ask(operators_, to, request, timeout, key_of(command))
               : actors.ask(server_of(command), to, request, timeout,
                            key_of(command));
    }));
  }

  expected<std::string> ask_handle(const json& command) {
    const auto handle = spawn_handle(
      host_, server_of(command),
      durable<machine, run>{"machines", {.table = shared_.table}},
      {.timeout = machine::delay_of(command), .poll_after = 20ms});
    const auto to = command.at("message").value("to", "");
    const run request{command.at("message").dump()};
    caf::scoped_actor self{host_};
    expected<std::string> reply;
    const auto wait = [&](auto... key) {
      actors::ask(self.ptr(), handle, 60s, to, request, key...)
        .receive([&](const std::string& text) { reply = text; },
                 [&](const caf::error& why) {
                   reply = std::unexpected(to_failure(why));
                 });
    };
    if (const auto key = key_of(command))
      wait(*key);
    else
      wait();
    return reply;
  }

  json enqueue(const json& command) {
    return to_report(queue_of(command.value("queue", ""))
                       .enqueue(operators_, command.at("payload").dump()));
  }

  /// What an operator sees.
  json look(const json& /*command*/) {
    json report{{"set_aside", json::array()}, {"actors", json::object()}};
    for (const auto& message : set_aside())
      report["set_aside"].push_back(json::parse(message.json));
    for (const auto& actor :
         value_or_throw(actors_in(shared_).list(operators_, {.limit = 1000})))
      report["actors"][actor.key] = value_or_throw(actor.state);
    return report;
  }

  /// The commands for the whole queue, and for an actor.
  json operate(const json& command) {
    const auto name = command.value("command", "");
    const auto key = command.value("actor", "");
    const auto& queue = *queue_;
    if (name == "pause")
      return to_report(operators_.pause(queue));
    if (name == "resume")
      return to_report(operators_.resume(queue));
    if (name == "release")
      return to_report(operators_.release(queue, {}));
    if (name == "wake")
      return to_report(operators_.wake(queue, {}));
    if (name == "prune")
      return to_report(operators_.prune(queue, {}));
    if (name == "erase")
      return to_report(operators_.erase(queue, {.key = "machines/" + key}));
    const auto id = operators_.find_by_key(queue, "machines/" + key);
    if (!id)
      return to_report(id.error());
    if (name == "cancel")
      return to_report(operators_.cancel(queue, {*id}));
    if (name == "retry_now")
      return to_report(operators_.retry_now(queue, {*id}));
    if (name == "redrive")
      return to_report(operators_.redrive(queue, {.ids = {*id}}));
    for (const auto& mail :
         value_or_throw(operators_.mail(queue, *id)).messages)
      if (mail.state == mail_state::unread)
        return to_report(
          operators_.set_aside(queue, *id, {.number = mail.number}));
    return json::object();
  }

  /// The commands for messages that are set aside.
  json repair(const json& command) {
    const auto name = command.value("command", "");
    if (name == "resend_all")
      return to_report(operators_.resend_messages(*queue_, "planned"));
    // By its number, an operator could also run a committed handler again.
    for (const auto& mail : set_aside())
      if (name != "resend" || mail.reason.find("has run") == std::string::npos)
        return name == "resend" ? to_report(
                 operators_.resend_message(*queue_, mail.job, mail.number))
                                : to_report(operators_.discard_message(
                                  *queue_, mail.job, mail.number));
    return json::object();
  }

  std::vector<mail_item> set_aside() {
    return value_or_throw(operators_.mail(*queue_, {}, {.limit = 1000}))
      .messages;
  }

  [[nodiscard]] job_queue<std::string> queue_of(std::string name) const {
    return job_queue<std::string>{std::move(name), shared_.table};
  }

  service& server_of(const json& command) {
    return *services_.at(command.at("version").get<int>());
  }

  caf::actor_system& host_;
  test::cell where_;
  environment shared_;
  std::unique_ptr<test::place> place_;
  std::unique_ptr<test::raw_database> client_;
  std::unique_ptr<test::raw_database> locker_;
  admin operators_;
  pool pool_;
  std::shared_ptr<tampered_database> database_;
  expected<subscription> queue_ = refuse(errc::closed, "not set yet");
  std::unique_ptr<application> application_;
  std::map<int, std::unique_ptr<service>> services_; ///< by version
};

/// The command "open" begins a scenario.
void serve_commands(test::cell where) {
  caf::actor_system_config config;
  configure(config);
  add_types<caf::id_block::model>(config);
  actors::share_one_thread(config);
  caf::actor_system host{config};
  std::optional<world> current;
  for (std::string line; std::getline(std::cin, line);) {
    const auto command = json::parse(line);
    auto report = json::object();
    if (current && command.at("do") != "open")
      report = current->perform(command);
    else
      current.emplace(host, where);
    std::cout << report.dump(-1, ' ', true, json::error_handler_t::replace)
              << '\n'
              << std::flush;
  }
}

} // namespace

} // namespace inbox::model

int main(int count, char** arguments) try {
  using inbox::test::cell;
  const std::map<std::string, cell> cells{{"sqlite", cell::sqlite_lease},
                                          {"postgres", cell::postgres_lease},
                                          {"mariadb", cell::mariadb_lease}};
  inbox::model::serve_commands(cells.at(count > 1 ? arguments[1] : "sqlite"));
} catch (const std::exception& error) {
  std::cerr << "model_driver: " << error.what() << '\n';
  return 1;
}
