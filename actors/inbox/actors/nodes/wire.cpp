#include "inbox/actors/nodes/wire.hpp"

#include <cxxabi.h>

// for make_known
#include "inbox/actors/nodes/front_messages.hpp"
#include "inbox/actors/nodes/link.hpp"

namespace inbox::actors {

namespace {

void add_with_bases(const std::type_info& type, std::string& names) {
  names += std::string{type.name()} + " ";
#ifdef __GLIBCXX__
  if (const auto* one = dynamic_cast<const abi::__si_class_type_info*>(&type))
    add_with_bases(*one->__base_type, names);
  if (const auto* many = dynamic_cast<const abi::__vmi_class_type_info*>(&type))
    for (const auto& base : std::span{many->__base_info, many->__base_count})
      if (base.__is_public_p())
        add_with_bases(*base.__base_type, names);
#endif
}

/// As `remote_exception::types` has them.
std::string type_names(const std::exception_ptr& thrown) {
  std::string names = " ";
  try {
    std::rethrow_exception(thrown);
  } catch (...) {
    add_with_bases(*abi::__cxa_current_exception_type(), names);
  }
  return names;
}

} // namespace

call_answer call_answer::of(node_ticket ticket, call_number call,
                            const handled& came, stop_reason asked) {
  call_answer a;
  a.ticket = ticket;
  a.call = call;
  a.asked = static_cast<std::uint8_t>(asked);
  a.has_outcome = came.has_value();
  if (came) {
    a.answer = *came;
  } else {
    a.error = static_cast<std::uint8_t>(came.error().code());
    a.why = came.error().message();
    if (const auto& thrown = came.error().cause())
      a.answer = retry(type_names(thrown));
  }
  return a;
}

handled call_answer::read() const {
  if (has_outcome)
    return answer;
  failure failed{static_cast<errc>(error), why};
  if (answer.reason().empty())
    return std::unexpected(std::move(failed));
  return std::unexpected(std::move(failed).caused_by(
    std::make_exception_ptr(inbox::detail::remote_exception{answer.reason()})));
}

void make_node_messages_known() {
  make_service_messages_known();
  node_messages::make_known();
}

void add_wire_types(caf::actor_system_config& to) {
  configure(to);
  make_node_messages_known();
  add_message<greeting>(to, "inbox::greeting");
  add_message<challenge>(to, "inbox::challenge");
  add_message<slot_offer>(to, "inbox::slot_offer");
  add_message<admission>(to, "inbox::admission");
  add_message<call_order>(to, "inbox::call_order");
  add_message<stop_order>(to, "inbox::stop_order");
  add_message<call_answer>(to, "inbox::call_answer");
  add_message<alive>(to, "inbox::alive");
  add_message<retreat>(to, "inbox::retreat");
  add_message<order_batch>(to, "inbox::order_batch");
  add_message<answer_batch>(to, "inbox::answer_batch");
  add_message<request_batch>(to, "inbox::request_batch");
  add_message<reply_batch>(to, "inbox::reply_batch");
}

} // namespace inbox::actors
