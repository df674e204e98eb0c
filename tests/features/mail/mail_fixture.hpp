#pragma once

// Mail that waits in `inbox.signals`. Included after CAF_SUITE.

#include "inbox/test/script_fixture.hpp"

namespace inbox::test::scripted {

inline std::string mail_row(const std::string& partition,
                            const std::string& key, const std::string& text) {
  return "('inbox.signals', '" + partition + R"(', '{"queue": "jobs", "key": ")"
         + "jobs/" + key + R"(", "topic": "call", "start": {}, "value": )"
         + R"({"poke": {"text": ")" + text + R"("}}}'))";
}

inline void insert_rows(const workflow_shop& shop, const std::string& rows) {
  shop.db->run("INSERT INTO inbox_jobs (queue, partition_key, payload) VALUES "
               + rows);
}

/// Inserts the texts 1 to `count` as the manual does. @returns their log.
inline std::string insert_mail(const workflow_shop& shop,
                               const std::string& key, int count) {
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

/// Adds a trigger that refuses to store a message with the text "poison".
inline void refuse_poison(const workflow_shop& shop) {
  const std::string trigger
    = "CREATE TRIGGER rule BEFORE INSERT ON inbox_messages FOR EACH ROW ";
  const std::string is_poison = "new.body LIKE '%poison%'";
  if (shop.url().starts_with("sqlite"))
    shop.db->run(trigger + "WHEN " + is_poison
                 + " BEGIN SELECT RAISE(ABORT, 'no'); END");
  else if (shop.url().starts_with("postgres"))
    shop.db->run("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS "
                 "'BEGIN RAISE ''no''; END'; "
                 + trigger + "WHEN (" + is_poison
                 + ") EXECUTE FUNCTION refuse()");
  else
    shop.db->run(trigger + "IF " + is_poison
                 + " THEN SIGNAL SQLSTATE '45000'; END IF");
}

/// Without a router, no test depends on a race with one.
inline service& restart_without_router(workflow_shop& shop) {
  shop.server.reset();
  return shop.server.emplace(
    shop.make_pool(),
    service_settings{
      .log = [](const log_entry&) {},
      .clock = [&shop] { return host_now() + shop.ahead.load(); },
      .routes_signals = false});
}

inline void serve_without_router(workflow_shop& shop, script run) {
  unbox(restart_without_router(shop)
          .serve(machines_of(shop), std::move(run), quick_settings())
          .start());
}

} // namespace inbox::test::scripted
