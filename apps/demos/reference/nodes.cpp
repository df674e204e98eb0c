// The examples of config/site/nodes.md.

#include <caf/all.hpp>

#include "examples.hpp"
#include "inbox/caf.hpp"

namespace node_examples {

struct claim {
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(claim, cents)
};

auto inspect(auto& f, claim& x) { return inbox::inspect_fields(f, "claim", x.cents); }

} // namespace node_examples

CAF_BEGIN_TYPE_ID_BLOCK(node_examples, caf::first_custom_type_id)
  CAF_ADD_TYPE_ID(node_examples, (node_examples::claim))
  CAF_ADD_TYPE_ID(node_examples, (std::vector<node_examples::claim>))
CAF_END_TYPE_ID_BLOCK(node_examples)

namespace node_examples {

using namespace std::chrono_literals;

const inbox::job_queue<claim> claims{"claims"};

inbox::workflow<std::int64_t> await_approval(claim request, inbox::steps& s) {
  co_return co_await s.signal<bool>("approved") ? request.cents : 0;
}

void run() {
  const inbox::testing::temporary_sqlite database;
  inbox::or_exit(inbox::migrate(database.pool()));
  inbox::service service{database.pool()};
  inbox::or_exit(service.serve(claims, await_approval).start());
  const auto nodes = inbox::or_exit(inbox::node_port::open({}));
  inbox::or_exit(nodes.offer(service, claims));

  caf::actor_system_config config;
  inbox::configure(config);
  inbox::add_types<caf::id_block::node_examples>(config);
  caf::actor_system system{config};
  const auto front = inbox::or_exit(
    inbox::front_node::open(system, {.services = {"127.0.0.1:" + std::to_string(nodes.port())}}));
  const caf::scoped_actor self{system};
  const auto fail = [](const caf::error& why) { inbox::or_exit(caf::expected<void>{why}); };
  std::int64_t id = 0;
  std::int64_t paid = 0;
  // [signal]
  const auto desk = front.handle<std::int64_t>(claims);
  inbox::actors::ask(self.ptr(), desk, 1min, caf::put_atom_v, claim{500})
    .receive([&id](std::int64_t job) { id = job; }, fail);

  const inbox::signal_workflow approval{.signal = {.job = id, .name = "approved", .json = "true"}};
  inbox::actors::ask(self.ptr(), desk, 1min, approval)
    .receive([](const inbox::signal_reply& reply) { inbox::or_exit(reply.result); }, fail);

  inbox::actors::ask(self.ptr(), desk, 2min, caf::get_atom_v, id, caf::timespan{1min})
    .receive([&paid](std::int64_t cents) { paid = cents; }, fail);
  // [signal]
  check(paid == 500, "the workflow gets the front node's signal");
}

} // namespace node_examples
