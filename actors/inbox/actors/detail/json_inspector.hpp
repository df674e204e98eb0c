#pragma once

// Runs a type's `inspect` function, in the style of CAF 0.17 or of 1.x, on
// nlohmann_json. CAF's own JSON writer rounds numbers, and 0.17 has none.

#include <any>
#include <functional>

#include "inbox/actors/caf.hpp"
#include "inbox/actors/detail/json_values.hpp"

namespace caf::meta { // defined only in 0.17
struct annotation;
template <class F>
struct load_callback_t;
template <class F>
struct save_callback_t;
} // namespace caf::meta

namespace inbox::detail {

/// Calls user code that returns nothing, a `bool` or a `caf::error`.
template <class F>
void require_success(F&& call) {
  constexpr auto refused = "the type's inspect function refuses the value";
  if constexpr (std::is_void_v<decltype(call())>)
    call();
  else if constexpr (std::is_same_v<decltype(call()), bool>)
    require_json(call(), refused);
  else
    require_json(caf::error{call()} == caf::none, refused);
}

/// What `f.field(...)` returns.
template <class T>
struct inspected_field {
  std::string_view name;
  /// Passes the field's value to a function that reads or writes it.
  std::function<void(const std::function<void(T&)>&)> access;
  std::function<void(T&)> set_default{};
  std::function<bool(const T&)> is_valid{};

  template <class U>
  inspected_field fallback(U value) && {
    set_default = [value](T& field) { field = value; };
    return std::move(*this);
  }

  inspected_field invariant(std::function<bool(const T&)> check) && {
    is_valid = std::move(check);
    return std::move(*this);
  }
};

/// Reads from a `const nlohmann::json`, or writes to a mutable one. Named
/// fields form an object, and unnamed ones an array. Errors are exceptions.
template <class Json>
class json_inspector {
public:
  using result_type = caf::error;
  static constexpr bool is_loading = std::is_const_v<Json>;
  static constexpr bool writes_state = is_loading;
  static constexpr bool reads_state = !is_loading;

  explicit json_inspector(Json& json) : json_(json) {}

  static constexpr bool has_human_readable_format() { return true; }

  template <class T>
  void run(T& value) {
    using access = caf::inspector_access<T>;
    if constexpr (requires { inspect(*this, value); })
      require_success([&] { return inspect(*this, value); });
    else if constexpr (custom_optional<T>)
      convert_custom_optional<typename access::traits>(json_, value);
    else if constexpr (custom_variant<T>)
      convert_custom_variant<typename access::traits>(json_, value);
    else
      require_success([&] {
        whole_ = std::addressof(value);
        return access::apply(*this, value);
      });
  }

  /// The caller returns false afterwards, which reports the field.
  void set_error(const caf::error&) {}
  void emplace_error(const auto&...) {}

  template <class... Fields>
  caf::error operator()(Fields&&... all) {
    (visit_unnamed(all), ...);
    return {};
  }

  template <class T>
  bool apply(T&& value) {
    convert_part(json_, value);
    return true;
  }

  template <class Get, class Set>
  bool apply(Get get, Set set) {
    field({}, get, set).access([this](auto& value) { this->apply(value); });
    return true;
  }

  template <class T>
  bool value(T&& plain) {
    return apply(plain);
  }

  template <class T>
  bool tuple(T& values) {
    return apply(values);
  }

  template <class T>
  static inspected_field<T> field(std::string_view name, T& value) {
    return {name, [&value](const auto& use) { use(value); }};
  }

  template <class Get, class Set>
  static auto field(std::string_view name, Get get, Set set) {
    return inspected_field<std::decay_t<decltype(get())>>{
      name, [get, set](const auto& use) mutable {
        auto value = get();
        use(value);
        if (is_loading)
          require_success([&] { return set(std::move(value)); });
      }};
  }

  json_inspector& object(const auto&) { return *this; }
  json_inspector& virtual_object(std::string_view) { return *this; }
  json_inspector& pretty_name(std::string_view) { return *this; }
  json_inspector& on_load(auto call) { return after_fields(is_loading, call); }
  json_inspector& on_save(auto call) { return after_fields(!is_loading, call); }

  template <class... T>
  bool fields(const inspected_field<T>&... all) {
    (visit(all), ...);
    if (after_fields_)
      after_fields_();
    return true;
  }

private:
  /// An `inspector_access` whose `apply` passes on the value itself relies on
  /// its `save_field` and `load_field`. Here it would recurse without end.
  template <class T>
  void convert_part(Json& json, T& part) const {
    const auto* whole = std::any_cast<T*>(&whole_);
    require_json(!whole || *whole != std::addressof(part),
                 "the type's inspector_access needs save_field and load_field; "
                 "define to_json and from_json for it");
    convert_json(json, part);
  }

  json_inspector& after_fields(bool applies, auto call) {
    if (applies)
      after_fields_ = [call]() mutable { require_success(call); };
    return *this;
  }

  template <class T>
  void visit_unnamed(T& value) {
    if constexpr (is_loading ? is_instance<T, caf::meta::load_callback_t>
                             : is_instance<T, caf::meta::save_callback_t>)
      require_success(value.fun);
    else if constexpr (!std::is_convertible_v<T*, const caf::meta::annotation*>)
      visit(field({}, value));
  }

  template <class T>
  void visit(const inspected_field<T>& one) {
    const auto name = one.name.empty() ? std::to_string(position_)
                                       : std::string{one.name};
    try {
      auto* member = next_member(one.name);
      one.access([&](T& value) {
        if (member)
          convert_part(*member, value);
        else if (one.set_default)
          one.set_default(value);
        else
          require_json(optional_value<T>, "it is missing");
        require_json(!one.is_valid || one.is_valid(value),
                     "its invariant does not hold");
      });
    } catch (const std::exception& error) {
      throw std::invalid_argument{"field " + name + ": " + error.what()};
    }
  }

  /// Named fields can also be read from an array, which a 0.17 program stored.
  Json* next_member(std::string_view name) {
    const auto position = position_++;
    if constexpr (is_loading) {
      if (json_.is_array())
        return position < json_.size() ? &json_[position] : nullptr;
      require_json(json_.is_object() && !name.empty(),
                   name.empty() ? "expected an array" : "expected an object");
      const auto found = json_.find(std::string{name});
      return found == json_.end() ? nullptr : &*found;
    } else {
      return name.empty() ? &json_[position] : &json_[std::string{name}];
    }
  }

  Json& json_;
  std::any whole_; ///< Points to the value that `inspector_access` converts.
  std::size_t position_ = 0;
  std::function<void()> after_fields_;
};

} // namespace inbox::detail
