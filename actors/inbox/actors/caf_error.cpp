#include "inbox/actors/caf_error.hpp"

namespace inbox {

namespace {

errc to_errc(std::uint8_t caf_code) {
  return static_cast<errc>(caf_code - 1);
}

caf::error make_inbox_error(errc code, std::string text) {
  const auto number = static_cast<std::uint8_t>(static_cast<int>(code) + 1);
  auto context = caf::make_message(std::move(text));
#if CAF_MAJOR_VERSION > 0
  return {caf_errc{number}, std::move(context)};
#else
  return {number, caf::atom("inbox"), std::move(context)};
#endif
}

std::string caf_error_text(const caf::error& why) {
#if CAF_MAJOR_VERSION > 0
  return to_string(why);
#else
  return caf::actor_system_config::render(why);
#endif
}

/// Released nodes accept only a text as the context. So an unusual fate follows
/// that text, as a refusal's code does.
std::string fate_mark(request_fate fate) {
  return " [" + std::string{to_string(fate)} + "]";
}

failure read_inbox_error(errc code, std::string text) {
  auto fate = failure{code, ""}.fate();
  for (const auto marked : {request_fate::not_sent, request_fate::may_have_run,
                            request_fate::ended})
    if (const auto mark = fate_mark(marked); text.ends_with(mark)) {
      fate = marked;
      text.resize(text.size() - mark.size());
      break;
    }
  const auto open = text.rfind(" (");
  if (code != errc::refused || open == std::string::npos || text.back() != ')')
    return failure{code, std::move(text)}.with_fate(fate);
  return failure{code, text.substr(0, open)}.with_native(
    text.substr(open + 2, text.size() - open - 3));
}

} // namespace

std::string to_string(caf_errc code) {
  return std::string{to_string(to_errc(static_cast<std::uint8_t>(code)))};
}

caf::error to_error(const failure& why) {
  const auto text = why.to_string();
  const bool is_plain = read_inbox_error(why.code(), text).fate() == why.fate();
  return make_inbox_error(why.code(),
                          is_plain ? text : text + fate_mark(why.fate()));
}

failure to_failure(const caf::error& why) {
  if (why == caf::none)
    return {errc::closed, "the actor has ended"};
  if (why.category() == make_inbox_error({}, {}).category()
      && why.context().match_elements<std::string>())
    return read_inbox_error(to_errc(why.code()),
                            why.context().get_as<std::string>(0));
  if (why == caf::sec::request_timeout)
    return {errc::outcome_unknown, caf_error_text(why)};
  const bool has_ended = why == caf::sec::request_receiver_down;
  return {has_ended ? errc::closed : errc::internal, caf_error_text(why)};
}

} // namespace inbox
