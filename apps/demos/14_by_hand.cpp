// Describes tables at run time. They produce the same SQL as tables that are
// described with a struct or in TOML.
//
//   14_by_hand shop.db        the tables are in 01_first_queue.sql

#include <iostream>

#include "inbox/inbox.hpp"
#include "inbox/memory/broker.hpp"
#include "inbox/sqlite/pool.hpp"

// [by hand]
inbox::expected<inbox::table> mail_jobs() {
  using enum inbox::column_role;
  inbox::table_spec spec;
  spec.name = "mail_jobs";
  spec.columns = {{"id", id, true}, // true: the database fills it in
                  {"queue", group},
                  {"due", retry_after, true},
                  {"attempt", attempt, true},
                  {"locked_until", locked_until, true},
                  {"body", payload}};
  return inbox::table::make(spec); // fails if the description is invalid
}

inbox::expected<inbox::table> order_records() {
  using enum inbox::column_role;
  inbox::table_spec spec;
  spec.name = "outbox";
  spec.columns = {{"id", id, true},
                  {"name", group},
                  {"payload", payload},
                  {"processed_at", processed_at, true}};
  return inbox::table::make(spec);
}
// [by hand]

void tell(std::string_view what) {
  std::cout << "got " + std::string{what} + "\n" << std::flush;
}

int main(int, char** argv) {
  const auto file = inbox::sqlite::pool(argv[1]);
  inbox::service mails{file};
  mails.serve(mail_jobs().transform([](inbox::table t) {
    return inbox::subscription{"mails", std::move(t), {.workers = 4}};
  }),
              inbox::adapt(tell));
  inbox::outbox records{file};
  records.track("orders", order_records());
  inbox::service shop{inbox::memory::broker{}};
  shop.use(records).serve("orders", tell);
  shop.at(inbox::stage::started, [&] {
    return shop.publish(inbox::outgoing{"orders", "an order"});
  });
  if (auto started = mails.start(); !started) {
    std::cerr << started.error() << '\n';
    return 1;
  }
  if (auto ran = shop.run(); !ran) {
    std::cerr << ran.error() << '\n';
    return 1;
  }
}
