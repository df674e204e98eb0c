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
  : type_{type},
    stored_(detail::parse_stored(std::string{stored})),
    decoded_{type.behavior().decode_state(stored_)} {}

/// The default state is stored with its first message, because later code may
/// have other defaults.
turn_state::change turn_state::call(const detail::named_handler& handler,
                                    const nlohmann::json& body, effects& out) {
  const auto& code = type_.behavior();
  const auto state = decoded_ ? std::exchange(decoded_, nullptr)
                              : code.decode_state(text_ ? changed_ : stored_);
  if (!text_ && !handler.is_query)
    known_ = is_initial(stored_) ? stored_ : code.encode_state(state.get());
  change next{
    .reply = handler.call(state.get(), body, out, code.dependencies.get())};
  if (!next.reply || handler.is_query)
    return next;
  const auto after = code.encode_state(state.get());
  if (after == (text_ ? changed_ : known_))
    return next;
  if (is_initial(after) && !is_initial(code.default_state()))
    throw permanent_error<>{"the state {} stands for the default state; give "
                            "its JSON a field that is always there"};
  try {
    next.parsed = detail::parse_stored(next.text.emplace(after.dump()));
    next.decoded = code.decode_state(next.parsed);
  } catch (const std::exception& error) {
    throw permanent_error<>{error.what()};
  }
  return next;
}

void turn_state::apply(change next) {
  if (!next.text)
    return;
  const bool is_restored = text_ && next.parsed == known_;
  text_ = is_restored ? std::nullopt : std::move(next.text);
  changed_ = std::move(next.parsed);
  decoded_ = is_restored ? nullptr : std::move(next.decoded);
}

std::string turn_state::find_dropped_field() const {
  return text_ ? find_unknown_field(stored_, known_) : "";
}

} // namespace inbox
