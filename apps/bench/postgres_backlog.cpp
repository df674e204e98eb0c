// Claims beside a backlog: rows that are due behind those claimed, rows that
// are not due yet, and rows that are done and kept.
#include "databases.hpp"
#include "inbox/decisions/conclusion.hpp"
#include "inbox/decisions/low_water_mark.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "jobs.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

using clock = std::chrono::steady_clock;

const std::string crowded{table_name};
const std::string alone = crowded + "_alone";

/// More claims tell nothing more.
constexpr std::size_t most_claims = 1000;

/// The queue of a table that keeps what is done.
inbox::expected<inbox::subscription> queue_in(const std::string& table) {
  using enum inbox::column_role;
  inbox::table_spec spec;
  spec.name = table;
  spec.columns = {{"id", id, true},
                  {"name", group},
                  {"retry_after", retry_after},
                  {"attempt", attempt, true},
                  {"locked_until", locked_until},
                  {"processed_at", processed_at},
                  {"payload", payload}};
  return inbox::table::make(std::move(spec)).transform([](inbox::table t) {
    return inbox::subscription{std::string{group_name}, std::move(t), {}};
  });
}

/// Rows of a table: `count` of them from the id `first` on, due about then.
struct layer {
  std::size_t first = 1;
  std::size_t count = 0;
  const char* due = "now() - interval '1 hour'";
  const char* processed = "NULL::timestamptz";
};

std::string insert(const std::string& table, const layer& rows) {
  return "INSERT INTO " + table
         + " (id, name, retry_after, payload, processed_at) SELECT n, '"
         + std::string{group_name} + "', " + rows.due
         + " + n * interval '1 microsecond', convert_to(repeat('x', "
         + std::to_string(payload_size) + "), 'UTF8'), " + rows.processed
         + " FROM generate_series(" + std::to_string(rows.first) + ", "
         + std::to_string(rows.first + rows.count - 1) + ") AS n";
}

/// The same due rows twice: with a backlog around them, and without.
class backlog_stage final : public stage {
public:
  backlog_stage(pg_link on, std::shared_ptr<stage> tells, std::size_t backlog,
                bool is_stale)
    : on_{std::move(on)},
      tells_{std::move(tells)},
      backlog_{backlog},
      is_stale_{is_stale} {}

  ~backlog_stage() override {
    for (const auto& table : {crowded, alone})
      (void)on_.run("DROP TABLE IF EXISTS " + table);
  }

  inbox::expected<void> fill(std::size_t rows) override {
    rows_ = rows;
    const auto many = std::max(backlog_, rows);
    return fill(alone, {{1, rows}}).and_then([&] {
      return fill(
        crowded, {{1, many},
                  {many + 1, many, "now() + interval '1 day'"},
                  {2 * many + 1, many, "now() - interval '2 hours'", "now()"}});
    });
  }

  inbox::expected<void> clear() override {
    return on_.run("DROP TABLE IF EXISTS " + crowded + ", " + alone)
      .transform([](const pg_result&) {});
  }

  /// Of the two, what is left in the one that was worked on.
  inbox::expected<std::size_t> left() override {
    std::size_t least = rows_;
    for (const auto& table : {crowded, alone}) {
      auto found = on_.run("SELECT count(*) FROM " + table
                           + " WHERE processed_at IS NULL AND id <= "
                           + std::to_string(rows_));
      if (!found)
        return std::unexpected(found.error());
      least = std::min<std::size_t>(least,
                                    std::stoul(PQgetvalue(found->get(), 0, 0)));
    }
    return least;
  }

  std::optional<inbox::duration> server_cpu() override {
    return tells_->server_cpu();
  }
  inbox::expected<facts> about() override { return tells_->about(); }

private:
  /// With stale statistics the server believes the table to be empty.
  inbox::expected<void> fill(const std::string& table,
                             const std::vector<layer>& layers) {
    const auto queue = queue_in(table);
    if (!queue)
      return std::unexpected(queue.error());
    const auto ddl = inbox::postgres::dialect{}.ddl(*queue);
    if (!ddl)
      return std::unexpected(ddl.error());
    std::vector<std::string> texts{
      "DROP TABLE IF EXISTS " + table, *ddl,
      "ALTER TABLE " + table + " SET (autovacuum_enabled = off)",
      "ANALYZE " + table};
    for (const auto& l : layers)
      texts.push_back(insert(table, l));
    // The rows are read once either way, which writes their hint bits.
    texts.push_back(
      (is_stale_ ? "SELECT count(payload) FROM " : "VACUUM (ANALYZE) ")
      + table);
    for (const auto& text : texts)
      if (auto ran = on_.run(text); !ran)
        return std::unexpected(ran.error());
    return {};
  }

  pg_link on_;
  std::shared_ptr<stage> tells_;
  std::size_t backlog_;
  bool is_stale_;
  std::size_t rows_ = 0;
};

/// Claims on one session of the library's, as its claimer orders them, and
/// settles what came; the claims are timed.
class claimant {
public:
  static inbox::expected<claimant> make(const std::string& url,
                                        const std::string& table) {
    const auto over = inbox::postgres::pool(url);
    if (!over.to)
      return std::unexpected(over.to.error());
    auto set = queue_in(table).and_then([](const inbox::subscription& queue) {
      return inbox::postgres::dialect{}.build(queue);
    });
    if (!set)
      return std::unexpected(set.error());
    claimant made{(*over.to)->connect(), std::move(*set)};
    if (auto opened = made.on_->open(); !opened)
      return std::unexpected(opened.error());
    if (auto ready = made.on_->prepare(made.statements_); !ready)
      return std::unexpected(ready.error());
    return made;
  }

  inbox::expected<void> drain(std::uint32_t size, tally& rows) {
    while (rows.handled() < rows.rows()) {
      // The backlog is due too, and the tally has no place for its rows.
      const auto wanted = std::min<std::size_t>(size,
                                                rows.rows() - rows.handled());
      auto claimed = claim(static_cast<std::uint32_t>(wanted), rows);
      if (!claimed)
        return std::unexpected(claimed.error());
      if (claimed->rows->size() == 0)
        return inbox::refuse(inbox::errc::statement, "a claim found no row");
      if (auto done = settle(*claimed, rows); !done)
        return done;
    }
    return {};
  }

private:
  claimant(std::unique_ptr<inbox::connection> on,
           inbox::shared_statements statements)
    : on_{std::move(on)}, statements_{std::move(statements)} {}

  inbox::expected<inbox::claimed_rows> claim(std::uint32_t size, tally& rows) {
    inbox::trip t;
    t.statements = statements_;
    t.claim = inbox::claim_order{++claims_, size, {}};
    t.claim->since = mark_.begin(claims_, clock::now());
    const auto from = clock::now();
    auto result = on_->run(t, inbox::host_now());
    rows.note(std::chrono::duration_cast<inbox::duration>(clock::now() - from));
    auto& claimed = *result.claim;
    if (claimed)
      mark_.on_claimed(*t.claim, claimed->rows->size() >= size,
                       inbox::first_due(*claimed, statements_->description()));
    return std::move(claimed);
  }

  inbox::expected<void> settle(const inbox::claimed_rows& claimed,
                               tally& rows) {
    inbox::trip t;
    t.statements = statements_;
    for (std::size_t i = 0; i < claimed.rows->size(); ++i) {
      const auto d = inbox::delivery::from_row(statements_, claimed, i, i + 1);
      if (!d)
        return std::unexpected(d.error());
      rows.mark(*d->id().as_integer());
      t.settlements.push_back(inbox::settle(*d, inbox::ack()).end);
    }
    for (const auto& s : on_->run(t, inbox::host_now()).settlements)
      if (s.went != inbox::settled::how::done)
        return inbox::refuse(inbox::errc::statement, "a row was not settled");
    return {};
  }

  std::unique_ptr<inbox::connection> on_;
  inbox::shared_statements statements_;
  inbox::low_water_mark mark_;
  std::uint64_t claims_ = 0;
};

subject claiming(std::string name, const std::string& url,
                 const std::string& table, std::uint32_t size) {
  return {std::move(name), 1, [=](stopwatch&, tally& rows) {
            return claimant::make(url, table).and_then([&](claimant by) {
              return by.drain(size, rows);
            });
          }};
}

} // namespace

inbox::expected<std::vector<scenario>>
postgres_backlog_scenarios(std::shared_ptr<stage> tells, const std::string& url,
                           std::size_t backlog) {
  std::vector<scenario> all;
  for (const bool is_stale : {false, true})
    for (const std::uint32_t size : {1, 100}) {
      auto on = pg_link::open(url);
      if (!on)
        return std::unexpected(on.error());
      if (auto quiet = on->run("SET client_min_messages = warning"); !quiet)
        return std::unexpected(quiet.error());
      all.push_back({"postgres.backlog.k" + std::to_string(size)
                       + (is_stale ? ".stale" : ""),
                     std::make_shared<backlog_stage>(std::move(*on), tells,
                                                     backlog, is_stale),
                     {claiming("inbox", url, crowded, size),
                      claiming("without", url, alone, size)},
                     false,
                     size * most_claims});
    }
  return all;
}

} // namespace bench
