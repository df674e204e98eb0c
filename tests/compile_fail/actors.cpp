#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/steps/ask.hpp"

namespace SQLite {
class Database;
}

void serve(inbox::service& service, inbox::worker_node& node,
           const inbox::job_queue<std::string>& mails) {
  service.serve(mails, inbox::job_handler<std::string>{});
  node.serve(mails, inbox::handler_actor{});

#ifdef INBOX_REFUSED_CASES // the linter needs a file that compiles
  // refused: inbox: a handler actor must respond with inbox::outcome to (Job,
  service.serve(mails, inbox::job_handler<int>{});

  using silent
    = inbox::actors::interface<caf::result<void>(std::string, inbox::job_info)>;
  // refused: inbox: a handler actor must respond with inbox::outcome to (Job,
  node.serve(mails, inbox::supervised([] { return silent{}; }));
#endif
}

#ifdef INBOX_REFUSED_CASES
void ask_in(SQLite::Database& transaction, const inbox::job_queue<int>& carts) {
  // refused: inbox: ask through an admin or a service; a request in a
  inbox::ask<int>(transaction, carts, {"ada"}, "total", 1, {});
}
#endif
