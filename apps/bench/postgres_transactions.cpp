#include <functional>

#include "databases.hpp"
#include "furnished_stage.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/postgres/transaction.hpp"
#include "library.hpp"
#include "postgres_loops.hpp"

namespace bench {

namespace {

constexpr serving transactions_serving{.form = inbox::form::row_lock,
                                       .workers = 4};

/// A row for each that is worked off, in the same transaction.
void serve_with_notes(inbox::service& by,
                      inbox::expected<inbox::subscription> queue, tally& rows) {
  by.serve(
    std::move(queue),
    inbox::adapt([&rows](std::span<const std::byte>, inbox::context& about,
                         inbox::transaction<inbox::postgres_db>& in) {
      const auto id = *about.id().as_integer();
      inbox::postgres::exec_prepared(in, insert_note, id);
      rows.mark(id);
    }));
}

} // namespace

inbox::expected<scenario>
postgres_transactions_scenario(const std::shared_ptr<stage>& on,
                               const std::string& url) {
  auto by = pg_link::open(url);
  if (!by)
    return std::unexpected(by.error());
  auto set = statements(inbox::postgres::dialect{}, transactions_serving);
  if (!set)
    return std::unexpected(set.error());
  const auto link = std::make_shared<pg_link>(std::move(*by));
  const subject library{
    "inbox", transactions_serving.workers + 1,
    [=](stopwatch& watch, tally& rows) {
      return drain_by_library(
        inbox::postgres::pool(url, {.size = transactions_serving.workers + 1}),
        transactions_serving, watch, rows, {std::string{group_name}},
        serve_with_notes);
    }};
  const pg_loop loop{url, *set, transactions_serving.workers};
  const subject same{"same_statements", transactions_serving.workers,
                     std::bind_front(row_lock_as_handler, loop)};
  const subject raw{"rowlock_pipe1", transactions_serving.workers,
                    std::bind_front(row_lock_with_notes, loop)};
  const auto create_notes = [link] {
    return link
      ->run("SET client_min_messages = warning; DROP TABLE IF EXISTS "
            "inbox_bench_notes; CREATE TABLE inbox_bench_notes (id bigint)")
      .transform([](const pg_result&) {});
  };
  const auto drop_notes = [link] {
    return link->run("DROP TABLE IF EXISTS inbox_bench_notes")
      .transform([](const pg_result&) {});
  };
  const auto with_notes = std::make_shared<furnished_stage>(on, create_notes,
                                                            drop_notes);
  return scenario{
    "postgres.transactions.w4", with_notes, {library, same, raw}, true};
}

} // namespace bench
