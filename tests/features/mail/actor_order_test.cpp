// An actor's mail has one order, by whichever way it comes.
#define CAF_SUITE actor_order
#include "inbox/test/script_fixture.hpp"

#include "inbox/store/mail/signals.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

/// A text "KEY<TEXT" is passed on to that actor.
void pass_on(machine& /*self*/, const std::string& text, effects& out) {
  if (const auto at = text.find('<'); at != std::string::npos)
    out.send(text.substr(0, at), poke{text.substr(at + 1)});
}

std::string mail_row(const std::string& partition, const std::string& key,
                     const std::string& text) {
  return "('inbox.signals', '" + partition + R"(', '{"queue": "jobs", "key": ")"
         + "jobs/" + key + R"(", "topic": "call", "start": {}, "value": )"
         + R"({"poke": {"text": ")" + text + R"("}}}'))";
}

void insert_rows(const workflow_shop& shop, const std::string& rows) {
  shop.db->run("INSERT INTO inbox_jobs (queue, partition_key, payload) VALUES "
               + rows);
}

/// Inserts the texts 1 to `count` as the manual does. @returns their log.
std::string insert_mail(const workflow_shop& shop, const std::string& key,
                        int count) {
  std::string rows;
  std::string log;
  for (int number = 1; number <= count; ++number) {
    rows.append(number == 1 ? "" : ", ")
      .append(mail_row("jobs/" + key, key, std::to_string(number)));
    log += std::to_string(number) + ";";
  }
  insert_rows(shop, rows);
  return log;
}

/// Without a router, no test depends on a race with one.
void serve_without_router(workflow_shop& shop) {
  shop.server.reset();
  shop.server.emplace(
    shop.make_pool(),
    service_settings{.log = [](const log_entry&) {}, .routes_signals = false});
  unbox(shop.server->serve(machines_of(shop), script{pass_on}, quick_settings())
          .start());
}

std::string ask_service(workflow_shop& shop, const std::string& key,
                        const std::string& text) {
  return unbox(machines_of(shop).ask(*shop.server, key, poke{text}, 2min));
}

/// An application's open transaction.
class application {
public:
  explicit application(const workflow_shop& shop)
    : shop_{shop}, source_{shop.database()}, link_{source_->connect()} {
    unbox(link_->open());
    unbox(link_->begin());
  }

  signal_result send(const std::string& key, const std::string& text,
                     const send_options& options = {}) {
    auto message = unbox(machines_of(shop_).to_message(key, poke{text}));
    message.message_key = options.request_key;
    message.queued = options.queued;
    return unbox(write_signal(signals_on(*link_, source_->speaks()),
                              shop_.queue, message, host_now()));
  }
  void commit() { unbox(link_->commit()); }

private:
  const workflow_shop& shop_;
  shared_database source_;
  std::unique_ptr<connection> link_;
};

void on_each_server(void (*body)(workflow_shop&)) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    run_in(where, body);
}

} // namespace

CAF_TEST(no request overtakes a message that was inserted before it) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop);
    insert_mail(shop, "ada", 2);
    CAF_CHECK_EQUAL(ask(shop, "ada", "new"), "1;2;new;");
    insert_mail(shop, "bob", 2);
    CAF_CHECK_EQUAL(ask_service(shop, "bob", "new"), "1;2;new;");
    insert_mail(shop, "bob", 1);
    CAF_CHECK_EQUAL(ask_service(shop, "bob", "idle"), "1;2;new;1;idle;");
    await_routed(shop);
  });
}

CAF_TEST(a request queues behind more mail than one transaction moves) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop);
    const auto log = insert_mail(shop, "ada", 300);
    CAF_CHECK_EQUAL(ask(shop, "ada", "last"), log + "last;");
    await_routed(shop);
  });
}

CAF_TEST(without a router neither large mail nor a lock stalls queued mail) {
  on_each_server([](workflow_shop& shop) {
    serve_without_router(shop);
    const std::string large(5000, 'x');
    insert_rows(shop, mail_row("jobs/ada", "ada", large));
    CAF_CHECK(ask(shop, "ada", "a") == large + ";a;");
    application locker{shop};
    locker.send("ada", "b");
    application other{shop};
    for (int count = 0; count < 100; ++count)
      other.send("ada", "c", {.queued = true});
    other.send("bob", "d", {.queued = true});
    other.commit();
    await_log(shop, "bob", "d;");
  });
}

CAF_TEST(mail that cannot be delivered yet holds up no request) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop);
    insert_rows(shop, "('inbox.signals', 'jobs/ada', 'not JSON')");
    insert_mail(shop, "ada", 1);
    CAF_CHECK_EQUAL(ask(shop, "ada", "a"), "1;a;");
    insert_mail(shop, "bob", 300);
    shop.db->run("UPDATE inbox_jobs SET run_at = '2099-01-01 00:00:00' WHERE "
                 "partition_key = 'jobs/bob'");
    CAF_CHECK_EQUAL(ask(shop, "bob", "a"), "a;");
    CAF_CHECK_EQUAL(ask_service(shop, "bob", "b"), "a;b;");
  });
}

CAF_TEST(a claim of the router moves a run of messages) {
  on_each_database([](workflow_shop& shop) {
    const auto log = insert_mail(shop, "ada", 600);
    const running served{shop, pass_on};
    await_log(shop, "ada", log);
    await_routed(shop);
    CAF_CHECK_EQUAL(shop.db->count("SELECT sum(attempts) FROM inbox_jobs WHERE "
                                   "queue = 'inbox.signals'"),
                    3);
  });
}

CAF_TEST(an idle actor gets its mail with the commit of the sender) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop);
    ask(shop, "bob", "a");
    bank::await_jobs(shop, 0, "status = 'running'");
    ask(shop, "ada", "bob<b");
    CAF_CHECK_EQUAL(ask_service(shop, "bob", "c"), "a;b;c;");
    if (shop.url().starts_with("sqlite")) // elsewhere a claim may lock it
      bank::await_jobs(shop, 0, "queue = 'inbox.signals'");
  });
}

CAF_TEST(the mail of actors keeps its order beside that of an earlier release) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop);
    ask(shop, "ada", "new<1");
    insert_rows(shop, mail_row(id_text(bank::id_of(shop, "ada")) + ">jobs/new",
                               "new", "2"));
    ask(shop, "cy", "new<3");
    ask(shop, "ada", "new<4");
    CAF_CHECK_EQUAL(ask(shop, "new", "5"), "1;2;3;4;5;");
    insert_rows(shop, mail_row(id_text(bank::id_of(shop, "ada")) + ">jobs/new",
                               "new", "6"));
    ask(shop, "ada", "new<7");
    CAF_CHECK_EQUAL(ask(shop, "new", "8"), "1;2;3;4;5;6;7;8;");
  });
}

CAF_TEST(a locked receiver delays neither its sender nor its own order) {
  on_each_server([](workflow_shop& shop) {
    const running served{shop, pass_on};
    ask(shop, "bob", "a");
    const auto locker = shop.client();
    locker->run("BEGIN");
    locker->run("SELECT id FROM inbox_jobs WHERE id = "
                + id_text(bank::id_of(shop, "bob")) + " FOR UPDATE");
    ask(shop, "ada", "bob<1");
    application other{shop};
    CAF_CHECK(other.send("bob", "2") == signal_result::stored);
    other.commit();
    locker->run("COMMIT");
    ask(shop, "ada", "bob<3");
    CAF_CHECK_EQUAL(ask_service(shop, "bob", "4"), "a;1;2;3;4;");
  });
}

CAF_TEST(transactions send to the same actors in opposite orders) {
  on_each_server([](workflow_shop& shop) {
    serve_without_router(shop);
    ask(shop, "ada", "a");
    ask(shop, "bob", "a");
    application first{shop};
    application second{shop};
    first.send("ada", "1");
    second.send("bob", "2");
    first.send("bob", "1");
    second.send("ada", "2");
    for (auto* sender : {&first, &second})
      for (const auto* key : {"cy", "di"})
        sender->send(key, "once", {.request_key = "k", .queued = true});
    first.commit();
    second.commit();
    for (const auto* key : {"ada", "bob"})
      CAF_CHECK(eventually([&] { return log_of(shop, key).size() == 6; }));
    await_routed(shop);
    CAF_CHECK_EQUAL(ask(shop, "cy", "b"), "once;b;");
  });
}

CAF_TEST(a send in a transaction follows waiting mail and knows a duplicate) {
  on_each_database([](workflow_shop& shop) {
    unbox(machines_of(shop).send(shop.operators, "ada", poke{"a"},
                                 {.request_key = "k"}));
    insert_mail(shop, "ada", 1);
    application sender{shop};
    CAF_CHECK(sender.send("ada", "a", {.request_key = "k"})
              == signal_result::duplicate);
    sender.send("ada", "b");
    sender.commit();
    const running served{shop, pass_on};
    await_log(shop, "ada", "a;1;b;");
  });
}
