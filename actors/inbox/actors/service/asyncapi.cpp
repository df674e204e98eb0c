#include "inbox/asyncapi.hpp"

#include "inbox/actors/service/body.hpp"

namespace inbox {

std::string service::asyncapi(const service_title& title) const {
  std::vector<documented_queue> all;
  for (const auto& d : body_->queues.declared().all()) {
    handler_types types;
    if (const auto* one = std::get_if<handler>(&d.target))
      types = one->types();
    else if (const auto* many = std::get_if<batch_handler>(&d.target))
      types = many->types;
    all.push_back(
      {d.queue, types.schema, types.replies, types.reply_schema, types.sends});
  }
  const auto& source = body_->queues.declared().source().to;
  return to_asyncapi(title, source ? (*source)->description() : "unknown", all);
}

} // namespace inbox
