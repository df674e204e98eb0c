#pragma once

#include "inbox/actors/caf.hpp"
#include "inbox/actors/detail/json_inspector.hpp"
#include "inbox/delivery/handler_adapt.hpp"

/// Defines `to_json` and `from_json` by a type's `inspect` function, so that it
/// can be a job, a result or a published message. Use it in the type's
/// namespace. The types of its fields need only `inspect`, or a specialization
/// of `caf::inspector_access`.
#define INBOX_JSON_FROM_INSPECT(Type)                                          \
  [[maybe_unused]] inline void to_json(nlohmann::json& json,                   \
                                       const Type& value) {                    \
    ::inbox::detail::json_inspector{json}.run(                                 \
      const_cast<std::add_lvalue_reference_t<Type>>(value));                   \
  }                                                                            \
  [[maybe_unused]] inline void from_json(                                      \
    const nlohmann::json& json, std::add_lvalue_reference_t<Type> value) {     \
    ::inbox::detail::json_inspector{json}.run(value);                          \
  }

namespace inbox {

/// A handler's input of a type that CAF inspects, here or in a worker node:
///
///   node.serve("resize", [](const inbox::inspected<picture>& of) {
///     resize(*of);
///   });
///
/// The payload is the value in CAF's binary format, as `to_payload` writes it.
/// Whoever writes it and whoever reads it use the same version of CAF.
/// It needs a binary column. For the standard table, see
/// `INBOX_JSON_FROM_INSPECT`.
template <class T>
struct inspected {
  T value{}; ///< what the payload holds

  /// The value.
  const T& operator*() const noexcept { return value; }
  const T* operator->() const noexcept { return &value; }
};

template <class T>
struct input_of<inspected<T>> {
  /// @returns `errc::undecodable`.
  static expected<inspected<T>> read(const delivery& d) {
    const auto payload = input_of<std::span<const std::byte>>::read(d);
    if (!payload)
      return std::unexpected(payload.error());
    inspected<T> into;
    if (actors::from_octets(*payload, into.value))
      return into;
    return refuse(errc::undecodable, "cannot decode the payload: it is not a "
                                     "CAF serialization of the handler's type");
  }
};

/// The payload of a row for such a handler.
/// @returns `errc::wrong_type` when the type refuses to be written.
template <class T>
expected<std::string> to_payload(const T& value) {
  if (auto octets = actors::to_octets(value))
    return std::move(*octets);
  return refuse(errc::wrong_type, "CAF cannot serialize the value");
}

} // namespace inbox
