#pragma once

#include <memory>
#include <type_traits>
#include <utility>

#include "inbox/delivery/argument.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/store/executor.hpp"

/// Calls the functions that a description has in place of SQL.
namespace inbox::detail {

/// Calls a function in the client's open transaction. An exception, and a
/// function that ends the transaction, become failures.
/// @param client null if the connection could not be lent.
template <class Function, class Argument>
auto call_event(std::unique_ptr<lent_client> client, const Function& function,
                const Argument& argument) {
  using result = decltype(function(*client, argument));
  if (!client)
    return result{refuse(errc::connection_lost,
                         "the connection cannot be passed to a function")};
  auto done = [&]() -> result {
    try {
      return function(*client, argument);
    } catch (...) {
      return std::unexpected(
        exception_failure(errc::statement, "the custom function: "));
    }
  }();
  if (auto misuse = client->let_go(); misuse && done)
    return result{std::unexpected(std::move(*misuse))};
  if constexpr (std::is_same_v<result, expected<shared_rows>>)
    if (done && !*done)
      done = std::make_shared<const row_set>();
  return done;
}

/// Calls a function in a transaction of its own.
template <class Function, class Argument>
auto call_in_transaction(connection& database, const Function& function,
                         const Argument& argument) {
  return store::transact(
    database, [&] { return call_event(database.lend(), function, argument); });
}

} // namespace inbox::detail
