#pragma once

#include <atomic>
#include <span>
#include <stdexcept>
#include <utility>
#include <vector>

#include "inbox/describe/new_rows.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/trip.hpp"
#include "inbox/table/database_tag.hpp"

namespace inbox {

/// Names the object by which a database's client library writes, and adds rows
/// by it. "inbox/postgres/transaction.hpp", and its like for each database,
/// defines it.
template <class Db>
struct client_of;

/// The transaction that ends a handler's row. What the handler writes in it is
/// committed together with the acknowledgement. After every other outcome, an
/// exception or a lost lease it is undone.
///
/// A handler takes it as `inbox::transaction<inbox::postgres_db>&`. It is lent
/// until the handler returns, and so it cannot be copied. One that somebody has
/// kept a pointer to throws when it is used later.
template <class Db>
class transaction {
public:
  /// The client library's object for a transaction.
  using client = typename client_of<Db>::type;

  /// Made by the service, for each call.
  explicit transaction(lent_client& on) noexcept : on_{&on} {}
  transaction(const transaction&) = delete;
  transaction& operator=(const transaction&) = delete;

  /// The transaction, lent until the handler returns.
  /// @throws std::logic_error when it has returned.
  client& operator*() const { return *static_cast<client*>(lent().native()); }
  client* operator->() const { return &**this; }

  /// The session it belongs to.
  /// @throws std::logic_error when the handler has returned.
  lent_client& lent() const {
    if (auto* on = on_.load())
      return *on;
    throw std::logic_error{"an inbox::transaction was used after its handler "
                           "had returned and the job was settled"};
  }

  /// The handler has returned. Called by the service.
  void end_call() noexcept { on_ = nullptr; }

private:
  std::atomic<lent_client*> on_;
};

/// How a description's function is called that ends a row; see `role::custom`.
template <class Db, auto Function>
struct event_caller {
  /// Within the transaction that settles the row.
  static expected<void> call(lent_client& by, const settlement& row) {
    static_assert(
      std::is_invocable_r_v<expected<void>, decltype(Function),
                            const transaction<Db>&, const settlement&>,
      "inbox::describe: a function that settles jobs takes const "
      "inbox::transaction<Db>& and const inbox::settlement&, and returns "
      "inbox::expected<void>");
    const transaction<Db> in{by};
    return Function(in, row);
  }
};

/// How a description's function is called that returns a result.
template <class Db, auto Function, class Result>
struct query_caller {
  /// Within a transaction that the library ends.
  static expected<Result> call(lent_client& by, const event_request& request) {
    static_assert(
      std::is_invocable_r_v<expected<Result>, decltype(Function),
                            const transaction<Db>&, const event_request&>,
      "inbox::describe: this function takes const inbox::transaction<Db>& and "
      "const inbox::event_request&, and returns an inbox::expected of "
      "std::vector<inbox::value> (claim), inbox::shared_rows (fetch, recover) "
      "or bool (extend, lock, unlock)");
    const transaction<Db> in{by};
    return Function(in, request);
  }
};

/// Adds rows to a queue by a handler's transaction, all or none. They can be
/// claimed after its commit, which also wakes the service that serves them.
/// @returns the new rows' ids, in the order of `rows`; what the database's own
///          `enqueue_many` refuses.
template <class Db>
expected<std::vector<row_id>>
enqueue_many(const transaction<Db>& in, const subscription& queue,
             std::span<const new_row> rows, time_point now = host_now()) {
  return add_rows(in.lent(), queue.description, rows_of(queue, rows, now),
                  [&](const new_rows& all) {
                    return client_of<Db>::add(*in, queue.description, all,
                                              in.lent().announces);
                  });
}

/// The same for described structs, into their own table.
template <class Db, described_rows Rows>
expected<std::vector<row_id>> enqueue_many(const transaction<Db>& in,
                                           const Rows& rows) {
  using row = std::ranges::range_value_t<Rows>;
  return to_table<row>().and_then([&](const table& to) {
    return add_rows(in.lent(), to, rows_of(std::span<const row>{rows}),
                    [&](const new_rows& all) {
                      return client_of<Db>::add(*in, to, all,
                                                in.lent().announces);
                    });
  });
}

/// The same for one described struct.
template <class Db, described Row>
expected<row_id> enqueue(const transaction<Db>& in, const Row& row) {
  return enqueue_many(in, std::span<const Row>{&row, 1})
    .transform([](std::vector<row_id> ids) { return std::move(ids.front()); });
}

} // namespace inbox
