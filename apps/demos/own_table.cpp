// Serves an existing job table that other programs also write to.
//
//   own_table app.db        the table is in own_table.sql

#include <iostream>
#include <syncstream>

#include "inbox/inbox.hpp"
#include "inbox/json.hpp"
#include "inbox/sqlite/pool.hpp"

// [table]
struct job { std::int64_t id; std::string kind, args; };

consteval auto inbox_table(std::type_identity<job>) {
  using namespace inbox::role;
  return inbox::describe<job, "jobs">(
    id<&job::id>(generated), group<&job::kind>(), payload<&job::args>(),
    retry_after<"run_at">(generated), attempt<"tries">(generated), attempts_from<0>(),
    processed_at<"done_at">(generated), locked_until<"locked_until">(generated));
}
// [table]

// [serve]
void send_mail(const nlohmann::json& args) { // an exception is a failure
  std::osyncstream{std::cout} << "mail to " << args.at("to") << std::endl;
}

void write_invoice(const nlohmann::json& args) {
  std::osyncstream{std::cout} << "invoice " << args.at("order") << std::endl;
}

int main(int, char** argv) {
  inbox::service service{inbox::sqlite::pool(argv[1])};
  service.serve<job>("mail", send_mail, {.workers = 4});
  service.serve<job>("invoice", write_invoice);
  if (auto ran = service.run(); !ran) { // until Ctrl-C or SIGTERM
    std::cerr << ran.error() << '\n';
    return 1;
  }
}
// [serve]
