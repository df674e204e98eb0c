// The shop's front node, from config/site/guide-10-front-node.md.

// [types]
#include <caf/all.hpp>

#include "inbox/caf.hpp"
#include "stock.hpp"

auto inspect(auto& f, restock& x) { return inbox::inspect_fields(f, "restock", x.count); }
auto inspect(auto& f, reserve& /*x*/) { return inbox::inspect_fields(f, "reserve"); }
auto inspect(auto& f, mail& x) { return inbox::inspect_fields(f, "mail", x.to, x.text); }

CAF_BEGIN_TYPE_ID_BLOCK(shop, caf::first_custom_type_id)
  CAF_ADD_TYPE_ID(shop, (restock))
  CAF_ADD_TYPE_ID(shop, (reserve))
  CAF_ADD_TYPE_ID(shop, (mail))
  CAF_ADD_TYPE_ID(shop, (std::vector<mail>))
CAF_END_TYPE_ID_BLOCK(shop)

struct config : caf::actor_system_config {
  config() {
    inbox::add_types<caf::id_block::shop>(*this);
    opt_group{custom_options_, "global"}.add(item, "buy", "the item").add(sale, "sale", "a unique name for this sale");
  }

  inbox::node_options nodes{*this, custom_options_}; // --inbox.nodes.services and others
  std::string item;
  std::string sale;
};
// [types]

// [main]
void caf_main(caf::actor_system& system, const config& cfg) {
  const auto front = inbox::or_exit(inbox::front_node::open(system, inbox::or_exit(cfg.nodes.front())));
  const auto shelves = front.handle(stock);
  const auto post = front.handle(mails);

  const caf::scoped_actor self{system};
  const auto fail = [](const caf::error& why) { inbox::or_exit(caf::expected<void>{why}); };
  inbox::actors::ask(self.ptr(), shelves, 1min, cfg.item, reserve{}, cfg.sale)
    .receive([](int left) { std::cout << "sold, " << left << " left\n"; }, fail);

  const mail receipt{.to = "zoe", .text = "your " + cfg.item};
  inbox::actors::ask(self.ptr(), post, 1min, caf::put_atom_v, receipt, inbox::job_options{.request_key = cfg.sale})
    .receive([](inbox::enqueued_job job) { std::cout << (job.is_new() ? "mailed\n" : "mailed before\n"); }, fail);
}

CAF_MAIN()
// [main]
