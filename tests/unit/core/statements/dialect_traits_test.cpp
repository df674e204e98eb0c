#define CAF_SUITE dialect_traits
#include "inbox/statements/detail/dialect_traits.hpp"
#include "inbox/test/unit.hpp"

#include "inbox/statements/plan_hints.hpp"
#include "inbox/statements/text_parameter.hpp"
#include "inbox/statements/user_statement.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/table/standard_table.hpp"

using namespace inbox;

namespace {

/// A custom dialect. It overrides only the functions that it must.
class named_dialect final : public dialect {
public:
  explicit named_dialect(std::string_view name) : name_{name} {}

  [[nodiscard]] std::string_view name() const noexcept override {
    return name_;
  }
  [[nodiscard]] std::string quote(std::string_view identifier) const override {
    return "<" + std::string{identifier} + ">";
  }
  [[nodiscard]] std::string placeholder(std::size_t) const override {
    return "?";
  }
  [[nodiscard]] expected<shared_statements>
  build(const subscription&) const override {
    return refuse(errc::unsupported_form, "builds nothing");
  }
  [[nodiscard]] expected<statement> insert(const table&,
                                           std::span<const std::uint16_t>,
                                           std::size_t) const override {
    return refuse(errc::unsupported_form, "builds nothing");
  }
  [[nodiscard]] std::size_t insert_limit(std::size_t) const noexcept override {
    return 1;
  }
  [[nodiscard]] expected<std::string> ddl(const subscription&) const override {
    return refuse(errc::unsupported_form, "builds nothing");
  }

private:
  std::string_view name_;
};

/// Has each piece of SQL that the store takes from the traits.
std::string sample_text(std::string_view database) {
  const named_dialect speaks{database};
  const auto queue = test::unbox(standard_queue("emails"));
  return store::write(speaks, queue, "??{options}{spare_room}???",
                      {store::allow_skip_locked(speaks),
                       inbox::sql::unique_key_column(speaks, queue.description),
                       store::by_primary_key(speaks),
                       store::for_update(speaks, true),
                       store::on_conflict(speaks, "a = a", "DO NOTHING")})
    .text;
}

std::string native_text(std::string_view database, std::string_view text) {
  return to_native_statement(named_dialect{database}, text, 1)
    .value_or("refused");
}

} // namespace

CAF_TEST(a custom dialect gets the SQL of the database that it names) {
  CAF_CHECK_EQUAL(sample_text("postgres"),
                  "<unique_key> WITH (fillfactor = 45) FOR NO KEY UPDATE SKIP "
                  "LOCKED ON CONFLICT DO NOTHING");
  CAF_CHECK_EQUAL(sample_text("mysql"),
                  "/*M! SET STATEMENT innodb_lock_wait_timeout = 1 FOR */ "
                  "active_key ENGINE = InnoDB FORCE INDEX (PRIMARY) FOR UPDATE "
                  "SKIP LOCKED ON DUPLICATE KEY UPDATE a = a");
  CAF_CHECK_EQUAL(sample_text("sqlite"), "<unique_key> ON CONFLICT DO NOTHING");
  CAF_CHECK_EQUAL(sample_text("other"), "<unique_key> ON CONFLICT DO NOTHING");
}

CAF_TEST(a custom dialect has the capabilities of the database that it names) {
  const auto databases_with = [](auto trait) {
    std::string names;
    for (const auto* name : {"postgres", "mysql", "sqlite", "other"})
      if (std::invoke(trait, traits_of(named_dialect{name})))
        names.append(names.empty() ? "" : " ").append(name);
    return names;
  };
  using traits = dialect_traits;
  for (const auto trait :
       {&traits::has_arrays, &traits::has_writable_ctes,
        &traits::has_privilege_functions, &traits::has_notifications,
        &traits::prefers_returning, &traits::pipelines_reads,
        &traits::error_ends_transaction})
    CAF_CHECK_EQUAL(databases_with(trait), "postgres");
  CAF_CHECK_EQUAL(databases_with(&traits::equality_hides_range), "mysql");
  CAF_CHECK_EQUAL(databases_with(&traits::has_row_locks), "postgres mysql");
  CAF_CHECK_EQUAL(databases_with(&traits::keeps_dead_index_entries),
                  "postgres mysql");
  CAF_CHECK_EQUAL(databases_with(&traits::can_defer_payloads),
                  "postgres mysql sqlite");
  CAF_CHECK_EQUAL(databases_with(&traits::has_partial_indexes),
                  "postgres sqlite other");
  CAF_CHECK_EQUAL(databases_with([](const traits& database) {
                    return database.reset_value == "DEFAULT";
                  }),
                  "postgres mysql other");
}

CAF_TEST(numbers and times are bound as the database reads them) {
  const auto jobs = test::unbox(standard_queue("emails")).description;
  const auto bound = [&jobs](std::string_view database, const value& cell) {
    const auto parameter = test::unbox(
      to_text_parameter(named_dialect{database}, jobs, jobs.id(), cell.view()));
    return parameter.prefix + parameter.text.value_or("") + parameter.suffix;
  };
  const value integer{std::int64_t{7}};
  CAF_CHECK_EQUAL(bound("postgres", integer), "7");
  CAF_CHECK_EQUAL(bound("mysql", integer), "CAST(7 AS SIGNED)");
  CAF_CHECK_EQUAL(bound("sqlite", integer), "CAST(7 AS INTEGER)");
  CAF_CHECK_EQUAL(bound("mysql", value{0.5}), "0.5");
  CAF_CHECK_EQUAL(bound("sqlite", value{0.5}), "CAST(0.5 AS REAL)");
  const value latest{time_point::max()};
  CAF_CHECK_EQUAL(bound("postgres", latest), "infinity");
  CAF_CHECK_EQUAL(bound("other", latest), "infinity");
  CAF_CHECK_EQUAL(bound("mysql", latest), "9999-12-31 23:59:59.999999");
  CAF_CHECK_EQUAL(bound("sqlite", value{time_point{}}),
                  to_sql_text(time_point{}));
}

CAF_TEST(a statement of a user is read by the rules of its database) {
  CAF_CHECK_EQUAL(native_text("postgres", "SELECT $a$?$a$, ?"),
                  "SELECT $a$?$a$, $1 ");
  CAF_CHECK_EQUAL(native_text("other", "SELECT $a$?$a$, ?"), "refused");
  CAF_CHECK_EQUAL(native_text("mysql", "SELECT ? # ?"), "SELECT ? # ?");
  CAF_CHECK_EQUAL(native_text("sqlite", "SELECT ? # ?"), "refused");
  CAF_CHECK_EQUAL(native_text("mysql", R"(SELECT '\'', ?)"),
                  R"(SELECT '\'', ?)");
  CAF_CHECK_EQUAL(native_text("sqlite", R"(SELECT '\'', ?)"), "refused");
}
