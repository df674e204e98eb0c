#include "inbox/admin/doctor/old_snapshot.hpp"

#include "inbox/store/claims/old_snapshot.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr double long_hold_seconds = 60;
constexpr std::int64_t long_hold_transactions = 10'000;
constexpr std::int64_t many_dead_versions = 1000;
constexpr std::size_t longest_holder_name = 200;

/// Fewer rows keep few pages. The index's other pages are empty, and reused.
constexpr std::int64_t many_rows = 1000;
constexpr std::int64_t megabyte = 1'000'000;
constexpr std::int64_t large_index_bytes = 8 * megabyte;
/// A row needs 22 bytes.
constexpr std::int64_t sparse_bytes_per_row = 500;

std::string how_to_release(const snapshot_holder& holder) {
  const auto id = sql::quoted_text(
    to_printable(holder.id, longest_holder_name));
  if (holder.kind == "transaction")
    return "let it finish, or end it: SELECT pg_terminate_backend(" + id + ");";
  if (holder.kind == "prepared transaction")
    return "ask its coordinator, then COMMIT PREPARED or ROLLBACK PREPARED "
           + id;
  return "end the long query on the replica, or turn hot_standby_feedback off "
         "there"
         + (holder.kind == "slot" ? "; if the replica is gone: SELECT "
                                    "pg_drop_replication_slot("
                                      + id + ");"
                                  : "");
}

std::string describe_holder(const snapshot_holder& holder) {
  const bool is_process = holder.kind == "transaction"
                          || holder.kind == "replica";
  auto text = "the " + holder.kind + (is_process ? " with pid " : " ")
              + to_printable(holder.id, longest_holder_name);
  if (!holder.client.empty())
    text += " (" + to_printable(holder.client, longest_holder_name) + ")";
  text += " has held vacuum back for ";
  if (holder.seconds)
    text += in_words(std::chrono::floor<std::chrono::seconds>(
              std::chrono::duration<double>{*holder.seconds}))
            + " and ";
  text += std::to_string(holder.transactions) + " transactions";
  if (holder.kind == "transaction" && !holder.seconds)
    text += "; its age is hidden from users without the role pg_read_all_stats";
  return text;
}

} // namespace

void check_vacuum(const detail::admin_call& call, findings& into) {
  const auto holder
    = store::find_snapshot_holder(call.tables()).value_or(std::nullopt);
  if (!holder)
    return;
  const auto dead = store::count_dead_versions(call.tables()).value_or(0);
  finding found{.check = "vacuum",
                .how = finding::level::fine,
                .text = describe_holder(*holder)};
  if (dead >= many_dead_versions
      && (holder->seconds >= long_hold_seconds
          || holder->transactions >= long_hold_transactions)) {
    found.how = finding::level::advice;
    found.text += "; the table keeps " + std::to_string(dead)
                  + " dead rows, and grows until that ends";
    found.fix = how_to_release(*holder);
  }
  into.push_back(std::move(found));
}

void check_primary_key(const detail::admin_call& call, findings& into) {
  const auto index
    = store::read_primary_key_size(call.tables()).value_or(std::nullopt);
  if (!index || index->rows < many_rows || index->bytes < large_index_bytes
      || index->bytes / index->rows < sparse_bytes_per_row)
    return;
  const auto name = escape_controls(index->name);
  into.push_back({.check = "sparse",
                  .how = finding::level::advice,
                  .text = "the primary key " + name + " takes "
                          + std::to_string(index->bytes / megabyte)
                          + " MB for about " + std::to_string(index->rows)
                          + " rows; its pages are nearly empty, and each "
                            "vacuum reads them all",
                  .fix = "REINDEX INDEX CONCURRENTLY " + name + ";"});
}

expected<std::optional<snapshot_holder>>
admin::oldest_snapshot(const subscription& queue) {
  return run(queue, [](const detail::admin_call& call) {
    return store::find_snapshot_holder(call.tables());
  });
}

} // namespace inbox
