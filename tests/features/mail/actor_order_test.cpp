// An actor's mail has one order, by whichever way it comes.
#define CAF_SUITE actor_order
#include "mail_fixture.hpp"

#include "inbox/store/mail/signals.hpp"
#include "inbox/values/trace.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

/// A text "KEY<TEXT" is passed on to that actor.
void pass_on(machine& /*self*/, const std::string& text, effects& out) {
  if (const auto at = text.find('<'); at != std::string::npos)
    out.send(text.substr(0, at), poke{text.substr(at + 1)});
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
    auto transaction = signals_on(*link_, source_->speaks());
    transaction.run = [this, run = transaction.run](const auto& sql,
                                                    auto values) {
      ++statements_;
      return run(sql, values);
    };
    transaction.database = nullptr;
    statements_ = 0;
    if (!sees_present)
      transaction.sees_present = {};
    return unbox(write_signal(transaction, shop_.queue, message, host_now()));
  }
  /// The result, and the number of statements.
  std::string cost_of(const std::string& key,
                      const send_options& options = {}) {
    const auto result = send(key, "x", options);
    return std::string{to_string(result)} + " " + std::to_string(statements_);
  }
  std::int64_t number(const std::string& query) {
    return unbox(link_->execute(query, {}))
      .rows->at(0, 0)
      .as_integer()
      .value_or(-1);
  }
  void commit() { unbox(link_->commit()); }

  bool sees_present = true;

private:
  const workflow_shop& shop_;
  shared_database source_;
  std::unique_ptr<connection> link_;
  int statements_ = 0;
};

void on_each_server(void (*body)(workflow_shop&)) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    run_in(where, body);
}

} // namespace

CAF_TEST(no request overtakes a message that was inserted before it) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, pass_on);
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
    serve_without_router(shop, pass_on);
    const auto log = insert_mail(shop, "ada", 300);
    CAF_CHECK_EQUAL(ask(shop, "ada", "last"), log + "last;");
    await_routed(shop);
  });
}

CAF_TEST(without a router neither large mail nor a lock stalls queued mail) {
  on_each_server([](workflow_shop& shop) {
    serve_without_router(shop, pass_on);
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
    serve_without_router(shop, pass_on);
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
    serve_without_router(shop, pass_on);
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
    serve_without_router(shop, pass_on);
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
    serve_without_router(shop, pass_on);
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

CAF_TEST(a send in a transaction takes three statements at most) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    send(shop, "locked", "a");
    application locker{shop};
    locker.send("locked", "b");
    insert_mail(shop, "behind", 1);
    application sender{shop};
    const trace_scope trace{[] {
      return header_map{
        {"traceparent",
         "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"}};
    }};
    CAF_CHECK_EQUAL(sender.cost_of("new"), "delivered 3");
    CAF_CHECK_EQUAL(sender.cost_of("new"), "stored 3");
    CAF_CHECK_EQUAL(sender.cost_of("new", {.request_key = "k"}), "stored 3");
    CAF_CHECK_EQUAL(sender.cost_of("keyed", {.request_key = "k"}),
                    "delivered 3");
    CAF_CHECK_EQUAL(sender.cost_of("keyed", {.request_key = "k"}),
                    "duplicate 2");
    CAF_CHECK_EQUAL(sender.cost_of("locked"), "stored 2");
    CAF_CHECK_EQUAL(sender.cost_of("behind", {.request_key = "k"}), "stored 3");
    CAF_CHECK_EQUAL(sender.cost_of("new", {.queued = true}), "stored 1");
  });
}

CAF_TEST(a sender wakes a resting actor once and leaves it its topic) {
  on_each_database([](workflow_shop& shop) {
    send(shop, "ada", "a");
    for (const bool is_caller : {true, false}) {
      const auto send_after = [&](const std::string& change) {
        shop.db->run("UPDATE inbox_jobs SET " + change);
        application sender{shop};
        const auto sent = is_caller ? sender.send("ada", "b") : signal_result{};
        sender.commit();
        std::string facts{to_string(
          is_caller
            ? sent
            : unbox(machines_of(shop).send(shop.operators, "ada", poke{"b"})))};
        if (shop.db->count("SELECT count(*) FROM inbox_jobs WHERE run_at > "
                           "'2002-01-01' AND run_at < '2098-01-01'")
            == 1)
          facts += ", moved";
        if (shop.db->count("SELECT count(result) FROM inbox_steps") == 1)
          facts += ", waits";
        return facts;
      };
      const std::string asleep = "run_at = '2099-01-01 00:00:00', ";
      const auto park = [&] {
        shop.db->run("UPDATE inbox_steps SET result = 'call'");
      };
      park();
      CAF_CHECK_EQUAL(send_after(asleep + "attempts = 0, last_error = NULL"),
                      "delivered, moved, waits");
      CAF_CHECK_EQUAL(send_after("run_at = '2001-01-01 00:00:00'"),
                      "stored, waits");
      // 0.4.0 leaves the topic as it is when it pauses for a retry.
      for (const auto* pause :
           {"attempts = 1", "attempts = 0, last_error = 'no'"}) {
        park();
        CAF_CHECK_EQUAL(send_after(asleep + pause), "delivered, moved");
        CAF_CHECK_EQUAL(send_after(asleep + pause), "stored");
      }
    }
  });
}

CAF_TEST(a request key is found without reading the mailbox) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    send(shop, "ada", "a");
    shop.db->run(
      "ALTER TABLE inbox_messages SET (autovacuum_enabled = false); INSERT "
      "INTO "
      "inbox_messages SELECT n, 'call', 1 FROM generate_series(1, 100) AS n; "
      "ANALYZE inbox_messages; INSERT INTO inbox_messages SELECT run_id, '', "
      "n, "
      "repeat(md5(n::text), 6) FROM inbox_jobs, generate_series(1, 2000) AS n");
    application sender{shop};
    CAF_CHECK(sender.send("ada", "b", {.request_key = "k"})
              == signal_result::stored);
    CAF_CHECK_EQUAL(
      sender.number("SELECT idx_tup_fetch + seq_tup_read FROM "
                    "pg_stat_xact_user_tables WHERE relid = '"
                    + shop.name_of("inbox_messages") + "'::regclass"),
      0);
  });
}

CAF_TEST(a transaction that may not see the present queues its mail) {
  on_each_server([](workflow_shop& shop) {
    unbox(machines_of(shop).send(shop.operators, "ada", poke{"a"},
                                 {.request_key = "k"}));
    application sender{shop};
    sender.sees_present = false;
    CAF_CHECK_EQUAL(sender.cost_of("ada", {.request_key = "k"}), "duplicate 1");
    CAF_CHECK_EQUAL(sender.cost_of("ada"), "stored 1");
    sender.commit();
    bank::await_jobs(shop, 1, "queue = 'inbox.signals'");
    serve_without_router(shop, pass_on);
    await_log(shop, "ada", "a;x;");
  });
}

CAF_TEST(a repeat in a transaction starts no actor that has answered and ended) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, [](auto&, auto&, effects& out) { out.erase(); });
    unbox(machines_of(shop).ask(shop.operators, "ada", poke{"a"}, 2min, "k"));
    application sender{shop};
    CAF_CHECK(sender.send("ada", "a", {.request_key = "k"})
              == signal_result::duplicate);
    sender.commit();
    bank::await_jobs(shop, 0, "finished_at IS NULL");
  });
}

CAF_TEST(mail whose delivery has failed keeps its place) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, pass_on);
    insert_mail(shop, "ada", 2);
    shop.db->run("UPDATE inbox_jobs SET attempts = 1, errors = '[]', "
                 "last_error = 'timed out', run_at = '2099-01-01 00:00:00' "
                 "WHERE payload LIKE '%\"1\"%'");
    CAF_CHECK_EQUAL(ask(shop, "ada", "a"), "1;2;a;");
  });
}

CAF_TEST(no request overtakes a first message whose move has failed once) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    shop.db->run(
      "CREATE SEQUENCE tries; CREATE FUNCTION fail_once() RETURNS trigger "
      "LANGUAGE plpgsql AS 'BEGIN IF nextval(''"
      + shop.name_of("tries")
      + "'') = 1 THEN RAISE disk_full; END IF; RETURN new; END'; CREATE "
        "TRIGGER rule BEFORE INSERT ON inbox_messages FOR EACH ROW EXECUTE "
        "FUNCTION fail_once()");
    insert_mail(shop, "ada", 1);
    CAF_CHECK(eventually([&] {
      return machines_of(shop)
        .send(shop.operators, "ada", poke{"a"})
        .has_value();
    }));
    const running served{shop, pass_on};
    await_routed(shop);
    CAF_CHECK_EQUAL(ask(shop, "ada", "b"), "1;a;b;");
  });
}

CAF_TEST(mail that the database refuses ends at once and fails no other) {
  on_each_database([](workflow_shop& shop) {
    refuse_poison(shop);
    for (const auto* text : {"a", "poison", "b"})
      insert_rows(shop, mail_row("jobs/ada", "ada", text));
    send(shop, "ada", "c");
    const running served{shop, pass_on};
    await_log(shop, "ada", "a;b;c;");
    bank::await_jobs(shop, 1, "status = 'failed' AND attempts = 1");
  });
}

CAF_TEST(keys that are printed alike keep their own order) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, pass_on);
    const std::string start(249, 'x');
    // Each pair is a key, and that key in JSON.
    const std::vector<std::pair<std::string, std::string>> keys{
      {"a\tb", "a\\u0009b"},
      {"a\nb", "a\\u000ab"},
      {start + "1", start + "1"},
      {start + "2", start + "2"}};
    application sender{shop};
    for (const auto& [key, json] : keys)
      sender.send(key, "1", {.queued = true});
    sender.commit();
    for (const auto& [key, json] : keys)
      shop.db->run(
        "INSERT INTO inbox_jobs (queue, partition_key, payload) VALUES "
        + mail_row("jobs/" + key, json, "2"));
    for (auto next = keys.rbegin(); next != keys.rend(); ++next)
      CAF_CHECK_EQUAL(ask(shop, next->first, "3"), "1;2;3;");
  });
}

CAF_TEST(mail by id and mail that is sent again follow queued mail) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<bool> throws{true};
    serve_without_router(shop, [&](auto&, const std::string& text, auto&) {
      if (text == "again" && throws)
        throw std::runtime_error{"an outage"};
    });
    CAF_CHECK(
      !machines_of(shop).ask(shop.operators, "ada", poke{"again"}, 2min));
    throws = false;
    insert_mail(shop, "ada", 1);
    const auto aside = bank::set_aside(shop).at(0);
    unbox(shop.operators.resend_message(shop.queue, aside.job, aside.number));
    await_log(shop, "ada", "1;again;");
    insert_mail(shop, "ada", 1);
    unbox(
      shop.operators.signal(shop.queue, {.job = bank::id_of(shop, "ada"),
                                         .name = "call",
                                         .json = R"({"poke": {"text": "id"}})",
                                         .is_message = true}));
    await_log(shop, "ada", "1;again;1;id;");
    shop.server.reset();
  });
}

CAF_TEST(a queued send waits for a service that has not started) {
  on_each_database([](workflow_shop& shop) {
    application sender{shop};
    sender.send("ada", "a", {.queued = true});
    sender.commit();
    const bank::process other{shop,
                              bank::old_code{"others", {.table = shop.table}}};
    bank::await_jobs(shop, 1, "queue = 'inbox.signals' AND status = 'done'");
    CAF_CHECK_EQUAL(shop.db->count("SELECT max(attempts) FROM inbox_jobs"), 1);
  });
}
