// [main]
#include <iostream>

#include "bank.hpp"
#include "inbox/inbox.hpp"
#include "inbox/sqlite/jobs.hpp"

int main() {
  using namespace std::chrono_literals;
  const auto pool = inbox::sqlite::pool("bank.db", {.wal = true});
  inbox::or_exit(inbox::migrate(pool));
  inbox::service service{pool};
  service.serve(accounts);
  inbox::or_exit(service.start());

  // However often this program runs, the deposit with this request key happens once.
  const balance reply = inbox::or_exit(accounts.ask(service, "ada", deposit{100}, 1min, "gift-1"));
  inbox::admin reader{pool};
  const account stored = inbox::or_exit(accounts.state(reader, "ada"));
  std::cout << "reply " << reply.cents << ", state " << stored.cents << '\n';
}
// [main]
