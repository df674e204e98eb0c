#include "inbox/asyncapi.hpp"

#include "inbox/actors/service/body.hpp"

namespace inbox {

std::string service::body::asyncapi(const service_title& title) const {
  std::vector<documented_queue> all;
  for (const auto& d : declared_) {
    handler_types types;
    if (const auto* one = std::get_if<handler>(&d.target))
      types = one->types();
    else if (const auto* many = std::get_if<batch_handler>(&d.target))
      types = many->types;
    all.push_back(
      {d.queue, types.schema, types.replies, types.reply_schema, types.sends});
  }
  return to_asyncapi(
    title, over_.to ? (*over_.to)->description() : std::string{"unknown"}, all);
}

std::string service::asyncapi(const service_title& title) const {
  return body_->asyncapi(title);
}

} // namespace inbox
