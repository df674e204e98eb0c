#pragma once

#include <algorithm>
#include <concepts>
#include <optional>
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
/// `mysql::pool<D>` and `sqlite::pool<D>` take one too. Two members are
/// optional; see `server_rules`:
///
///     static bool accepts(std::string_view banner);
///     static constexpr std::array set_up{"SET TimeZone = 'UTC'"};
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

/// What a custom dialect changes in how connections open.
struct server_rules {
  std::string_view dialect{}; ///< its name, for messages
  /// Decides whether the server is supported, in place of the driver's check of
  /// product and version. The banner is the result of `SELECT version()`, or
  /// SQLite's version number. Null keeps the driver's check.
  bool (*accepts)(std::string_view banner) = nullptr;
  /// Statements for each new connection, in place of the driver's session
  /// settings. They must leave it in UTC and at READ COMMITTED. On SQLite they
  /// run in addition to the driver's.
  std::optional<std::vector<std::string>> set_up{};

  /// @pre `accepts` is set.
  /// @returns `errc::server_too_old` if the dialect rejects the server.
  expected<void> check(std::string_view banner) const;
};

/// The same as data, for whoever builds statements.
struct dialect_words {
  std::string_view name;   ///< as messages name it
  std::vector<form> forms; ///< those it serves
  /// What `own_dialect` calls `write`.
  std::string (*write)(event what, const table& of) = nullptr;
  server_rules server{}; ///< how connections open
};

/// Says so of a type.
template <own_dialect D>
dialect_words words_of() {
  server_rules server{D::name};
  if constexpr (requires(std::string_view banner) { D::accepts(banner); })
    server.accepts = [](std::string_view banner) -> bool {
      return D::accepts(banner);
    };
  if constexpr (requires { std::string{*std::begin(D::set_up)}; })
    server.set_up.emplace(std::begin(D::set_up), std::end(D::set_up));
  else
    static_assert(
      !requires { std::string_view{D::set_up}; },
      "inbox: a dialect's set_up is an array of statements");
  return {D::name,
          {std::begin(D::forms), std::end(D::forms)},
          [](event what, const table& of) -> std::string {
            return D::write(what, of);
          },
          std::move(server)};
}

/// The queue with what the dialect writes in it, which the service's own events
/// go before.
/// @returns `errc::unsupported_form`, and what `table::with_custom` refuses.
expected<subscription> written_by(const dialect_words& speaks,
                                  const subscription& queue);

} // namespace inbox
