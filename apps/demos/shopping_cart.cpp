// Serves shopping carts until Ctrl-C. shopping_cart.py fills them, with SQL alone.
//
//   shopping_cart URL [--pooler] &
//   python3 shopping_cart.py URL
//
// --pooler is for PgBouncer in transaction mode.
#include "shopping_cart.hpp"

#include <iostream>

#include "inbox/any/by_url.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"

int main(int argc, char** argv) {
  using namespace cart_demo;
  const bool has_pooler = argc == 3 && std::string_view{argv[2]} == "--pooler";
  if (argc != 2 && !has_pooler) {
    std::cerr << "usage: shopping_cart URL [--pooler]\n";
    return 2;
  }
  const std::string url = argv[1];
  const auto pool = inbox::any::pool(url, {.prepared_statements = !has_pooler, .wal = url.starts_with("sqlite:")});
  inbox::or_exit(inbox::migrate(pool));
  const auto on_this_database = url.starts_with("sqlite:") ? shop<inbox::sqlite_db>
                                : url.starts_with("postgres") ? shop<inbox::postgres_db>
                                                              : shop<inbox::mysql_db>;
  inbox::service service{pool};
  service.serve(carts.to_subscription({.poll_interval = 50ms}), inbox::workflow_handler{on_this_database});
  inbox::or_exit(service.run());
}
