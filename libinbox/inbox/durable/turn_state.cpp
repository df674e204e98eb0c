#include "inbox/durable/turn_state.hpp"

#include "inbox/commit/durable/permanent_error.hpp"

namespace inbox {

namespace {

bool is_initial(const nlohmann::json& state) {
  return state.is_object() && state.empty();
}

/// The first field or array element of `stored` that `known` lacks.
std::string find_unknown_field(const nlohmann::json& stored,
                               const nlohmann::json& known) {
  if (!stored.is_structured() || stored.type() != known.type())
    return {};
  std::size_t index = 0;
  for (const auto& field : stored.items()) {
    const auto at = index++;
    if (stored.is_array() ? at >= known.size() : !known.contains(field.key()))
      return "/" + field.key();
    if (const auto inner = find_unknown_field(
          field.value(), stored.is_array() ? known[at] : known[field.key()]);
        !inner.empty())
      return "/" + field.key() + inner;
  }
  return {};
}

} // namespace

turn_state::turn_state(const detail::actor_type& type, std::string_view stored)
  : type_{type}, stored_(detail::parse_stored(std::string{stored})) {
  type.behavior().check_state(stored_);
}

/// The default state is stored with its first message, because later code may
/// have other defaults.
turn_state::change turn_state::call(const detail::named_handler& handler,
                                    const nlohmann::json& body,
                                    effects& out) const {
  const auto& state = text_ ? changed_ : stored_;
  change next{.call = handler.call(state, body, out,
                                   type_.behavior().dependencies.get())};
  const auto& after = next.call.after;
  if (!next.call.reply
      || after == (is_initial(state) ? state : next.call.before))
    return next;
  if (is_initial(after) && !is_initial(type_.behavior().default_state()))
    throw permanent_error<>{"the state {} stands for the default state; give "
                            "its JSON a field that is always there"};
  try {
    next.parsed = detail::parse_stored(next.text.emplace(after.dump()));
    type_.behavior().check_state(next.parsed);
  } catch (const std::exception& error) {
    throw permanent_error<>{error.what()};
  }
  return next;
}

void turn_state::apply(change next) {
  if (!next.text)
    return;
  if (!text_)
    known_ = std::move(next.call.before);
  const bool is_restored = text_ && !is_initial(stored_)
                           && next.call.after == known_;
  text_ = is_restored ? std::nullopt : std::move(next.text);
  changed_ = std::move(next.parsed);
}

std::string turn_state::find_dropped_field() const {
  return text_ ? find_unknown_field(stored_, known_) : "";
}

} // namespace inbox
