#pragma once

#include <algorithm>
#include <concepts>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/table/table.hpp"

namespace inbox {

struct subscription;

/// A dialect of a service's own, for a database that is reached by the driver
/// of another one and differs from it. It says its name, the forms that it
/// serves, and the SQL that it has in place of the driver's database's, by the
/// rules of `custom_event`; nothing for an event in which they agree.
///
///   struct by_id {
///     static constexpr std::string_view name = "by id";
///     static constexpr std::array forms{inbox::form::row_lock};
///     static std::string write(inbox::event what, const inbox::table& of);
///   };
///
///   inbox::service service{inbox::postgres::pool<by_id>(url)};
///
/// A description that names it, by `role::spoken_by<by_id>()`, does not
/// compile in a form that it lacks.
template <class D>
concept own_dialect = requires(event what, const table& of) {
  { D::name } -> std::convertible_to<std::string_view>;
  { *std::begin(D::forms) } -> std::convertible_to<form>;
  { D::write(what, of) } -> std::convertible_to<std::string>;
};

/// Whether it serves tables of that form.
template <class D, form In>
concept serves = own_dialect<D> && std::ranges::find(D::forms, In)
!= std::ranges::end(D::forms);

/// The same as data, for whoever builds statements.
struct dialect_words {
  std::string_view name;   ///< as messages name it
  std::vector<form> forms; ///< those it serves
  /// What `own_dialect` calls `write`.
  std::string (*write)(event what, const table& of) = nullptr;
};

/// Says so of a type.
template <own_dialect D>
dialect_words words_of() {
  return {D::name,
          {std::begin(D::forms), std::end(D::forms)},
          [](event what, const table& of) -> std::string {
            return D::write(what, of);
          }};
}

/// The queue with what the dialect writes in it, which the service's own events
/// go before.
/// @returns `errc::unsupported_form`, and what `table::with_custom` refuses.
expected<subscription> written_by(const dialect_words& speaks,
                                  const subscription& queue);

} // namespace inbox
