#include <caf/scoped_actor.hpp>

#include "inbox/caf.hpp"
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

inbox::expected<inbox::node_port> open_port() {
  return inbox::node_port::open({});
}

struct deposit {
  static constexpr std::string_view message_name = "deposit";
  int cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(deposit, cents)
};

struct account {
  int cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(account, cents)
  int on(deposit request) { return cents += request.cents; }
};

CAF_BEGIN_TYPE_ID_BLOCK(bank, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(bank, (deposit))
CAF_ADD_TYPE_ID(bank, (std::vector<deposit>))
CAF_END_TYPE_ID_BLOCK(bank)

#ifdef INBOX_REFUSED_CASES
void register_types(caf::actor_system_config& config) {
  // refused: inbox: a CAF message needs an inspect function
  inbox::add_types<caf::id_block::bank>(config);
}

void pay(const caf::scoped_actor& self,
         const inbox::durable_handle<inbox::durable<account, deposit>>& bank) {
  // refused: inbox: a request to a durable actor starts with the actor's key
  inbox::actors::ask(self.ptr(), bank, std::chrono::seconds{1}, deposit{})
    .receive([](int) {}, [](const caf::error&) {});
}
#endif
