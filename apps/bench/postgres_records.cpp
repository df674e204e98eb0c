#include "postgres_records.hpp"

#include "jobs.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

constexpr auto create_records
  = "SET client_min_messages = warning; DROP TABLE IF EXISTS "
    "inbox_bench_records; "
    "CREATE TABLE inbox_bench_records (id bigint GENERATED "
    "BY DEFAULT AS IDENTITY PRIMARY KEY, name text NOT NULL, "
    "payload bytea NOT NULL, due timestamptz NOT NULL "
    "DEFAULT now(), processed_at timestamptz); "
    "CREATE INDEX ON inbox_bench_records (name, due, id) WHERE "
    "processed_at IS NULL";

/// The table of records on the server of another stage.
class records_stage final : public stage {
public:
  records_stage(std::shared_ptr<stage> tells, pg_link by, bool is_full)
    : tells_{std::move(tells)}, by_{std::move(by)}, is_full_{is_full} {}

  inbox::expected<void> fill(std::size_t rows) override {
    const auto records
      = is_full_ ? "; INSERT INTO inbox_bench_records (name, payload) SELECT '"
                     + std::string{group_name}
                     + "', convert_to(repeat('x', 100), 'UTF8') FROM "
                       "generate_series(1, "
                     + std::to_string(rows) + "); ANALYZE inbox_bench_records"
                 : std::string{};
    return by_.run(create_records + records).transform([](const pg_result&) {});
  }
  inbox::expected<void> clear() override {
    return by_.run("DROP TABLE IF EXISTS inbox_bench_records")
      .transform([](const pg_result&) {});
  }
  /// Records that nobody has processed; those that were just added wait.
  inbox::expected<std::size_t> left() override {
    if (!is_full_)
      return 0;
    return by_
      .run(
        "SELECT count(*) FROM inbox_bench_records WHERE processed_at IS NULL")
      .transform([](const pg_result& all) {
        return static_cast<std::size_t>(
          std::atoll(PQgetvalue(all.get(), 0, 0)));
      });
  }
  std::optional<inbox::duration> server_cpu() override {
    return tells_->server_cpu();
  }
  inbox::expected<facts> about() override { return tells_->about(); }

private:
  std::shared_ptr<stage> tells_;
  pg_link by_;
  bool is_full_;
};

} // namespace

inbox::table bench_records(bool is_relayed) {
  using enum inbox::column_role;
  inbox::table_spec spec;
  spec.name = "inbox_bench_records";
  spec.columns = {{"id", id, true, inbox::column_type::integer},
                  {"name", group},
                  {"payload", payload, false, inbox::column_type::bytes},
                  {"processed_at", processed_at}};
  if (is_relayed)
    spec.columns.push_back({"due", retry_after, true});
  return *inbox::table::make(std::move(spec));
}

inbox::expected<std::shared_ptr<stage>>
open_records(std::shared_ptr<stage> tells, const std::string& url,
             bool is_full) {
  return pg_link::open(url).transform(
    [&](pg_link link) -> std::shared_ptr<stage> {
      return std::make_shared<records_stage>(std::move(tells), std::move(link),
                                             is_full);
    });
}

} // namespace bench
