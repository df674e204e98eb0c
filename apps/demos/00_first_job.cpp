// Enqueues a job in a transaction, then runs jobs until Ctrl-C.
#include <iostream>

#include "inbox/inbox.hpp"
#include "inbox/sqlite/jobs.hpp"

// [first job]
struct mail { std::string to; NLOHMANN_DEFINE_TYPE_INTRUSIVE(mail, to) };
const inbox::job_queue<mail> mails{"mails"};
void send_mail(const mail& job) { std::clog << "mail to " << job.to << '\n'; }

int main() {
  const auto pool = inbox::sqlite::pool("jobs.db", {.wal = true});
  inbox::or_exit(inbox::migrate(pool)); // creates the file and the job table
  SQLite::Database db{"jobs.db", SQLite::OPEN_READWRITE, 5000};
  SQLite::Transaction transaction{db, SQLite::TransactionBehavior::IMMEDIATE};
  inbox::or_exit(mails.enqueue(db, {.to = "ada@example.org"}));
  transaction.commit(); // your writes and the job, or neither
  inbox::or_exit(inbox::service{pool}.serve(mails, send_mail).run());
}
// [first job]
