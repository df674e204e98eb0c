#define CAF_SUITE adopt
#include "inbox/test/unit.hpp"

#include "inbox/admin/adopt/constraints.hpp"
#include "inbox/admin/adopt/plan.hpp"

using namespace inbox;
using namespace inbox::adopt;
using inbox::test::unbox;

namespace {

using texts = std::vector<std::string>;

column_survey text_column(std::string name, const texts& values = {},
                          std::string declared = "text") {
  column_survey column{.stored = {.name = std::move(name),
                                  .declared = std::move(declared),
                                  .type = column_type::text}};
  for (const auto& text : values)
    column.values.push_back({.text = text, .rows = 1});
  return column;
}

plan plan_for(std::vector<column_survey> columns,
              const std::vector<choice>& choices = {}) {
  columns.push_back({.stored = {.name = "id",
                                .type = column_type::integer,
                                .is_unique = true}});
  auto proposed = unbox(propose({.name = unbox(table_name::parse("jobs")),
                                 .columns = std::move(columns),
                                 .primary_key = {"id"}},
                                choices));
  review_markers(proposed);
  return proposed;
}

/// The subject of each question's first answer.
texts subjects_of(const plan& proposed) {
  texts subjects;
  for (const auto& asked : proposed.questions)
    subjects.push_back(asked.answers.front().decision.name);
  return subjects;
}

} // namespace

CAF_TEST(labels come only from constraints that list the values of one column) {
  const std::pair<const char*, texts> cases[] = {
    {"CHECK (((s)::text = ANY ((ARRAY['a'::character varying, "
     "'it''s'::character varying])::text[])))",
     {"a", "it's"}},
    {"CHECK ((`s` in (_utf8mb4'a',_utf8mb4'b')))", {"a", "b"}},
    {"CREATE TABLE t (S int check (\"S\" = -1 OR s = 2), x text DEFAULT 'y')",
     {"-1", "2"}},
    {"CHECK (s NOT IN ('a'))", {}},
    {"CHECK (s <> 'a')", {}},
    {"CHECK (s IN ('a') OR finished_at IS NULL)", {}},
    {"s text, -- CHECK (s IN ('a'))\n x text DEFAULT 'CHECK (s IN (1))'", {}},
    {"CHECK", {}},
  };
  for (const auto& [sql, labels] : cases) {
    std::vector columns{text_column("s")};
    read_checks(sql, columns);
    CAF_CHECK_EQUAL(columns.front().labels, labels);
  }
}

CAF_TEST(a default is a constant in the notation of any database) {
  for (const auto* sql : {"'new'::app.state", "'new'", "new", "('new')"})
    CAF_CHECK_EQUAL(constant_of(sql).value_or("none"), "new");
  for (const auto* sql : {"", "NULL", "NULL::text", "now()"})
    CAF_CHECK(!constant_of(sql));
}

CAF_TEST(a status is guessed only where one value can have that meaning) {
  const std::pair<texts, texts> cases[] = {
    {{"queued", "in progress", "Completed", "cancelled"}, {}},
    {{"pending", "queued", "running", "done", "failed"}, {"ready"}},
    {{"pending", "running", "done", "failed", "dead"}, {"dead"}},
    {{"pending", "running", "shipped", "failed"}, {"done"}},
    {{"pending", "running", "done", "failed", "review"}, {"review"}},
    {{}, {"ready", "running", "done", "dead"}},
  };
  for (const auto& [values, subjects] : cases)
    CAF_CHECK_EQUAL(subjects_of(plan_for({text_column("status", values)})),
                    subjects);
}

CAF_TEST(a new status value must fit the column) {
  CAF_CHECK_EQUAL(
    subjects_of(plan_for({text_column("status", {"new"}, "varchar(5)")})),
    texts{"dead"});
}

CAF_TEST(a column that only resembles a status is asked about) {
  CAF_CHECK_EQUAL(subjects_of(plan_for({text_column("phase", {"done"})})),
                  texts{"status"});
  CAF_CHECK_EQUAL(subjects_of(plan_for({text_column("status", {"new"}),
                                        text_column("state", {"Ohio"})})),
                  (texts{"status", "status"}));
}

CAF_TEST(text that holds epoch numbers is not a due time) {
  for (const std::string time : {"2026-01-02 03:04:05", "1767323045"}) {
    auto due = text_column("runAt", {time});
    due.stored.holds = {value_kind::text, value_kind::time};
    const auto proposed = plan_for({text_column("status", {"new"}), due});
    CAF_CHECK_EQUAL(subjects_of(proposed),
                    time.starts_with("2026") ? texts{} : texts{"runAt"});
  }
}

CAF_TEST(a name that a configuration would expand is refused) {
  const auto proposed = plan_for(
    {text_column("status", {"new"}), text_column("queue", {"${HOME}"})});
  CAF_CHECK(!to_configuration(proposed));
}

CAF_TEST(a time that claims success is not guessed as the end of every job) {
  for (const std::string name : {"finished_at", "sent_at", "succeeded_at"}) {
    auto time = text_column(name);
    time.stored.may_be_null = true;
    time.stored.holds = {value_kind::text, value_kind::time};
    const auto proposed = plan_for({text_column("status", {"new"}), time});
    CAF_CHECK_EQUAL(proposed.find(column_role::processed_at) != nullptr,
                    name == "finished_at");
    // Without a status, the rows that have the time must not run unasked.
    CAF_CHECK_EQUAL(subjects_of(plan_for({time})), texts{"processed_at"});
  }
}

CAF_TEST(one job with a low limit does not set the limit of the queue) {
  const auto status = text_column("status", {"new"});
  auto limit = text_column("max_attempts", {"1", "10", "3"});
  limit.stored.type = column_type::integer;
  CAF_CHECK_EQUAL(plan_for({status, limit}).max_attempts.value_or(0), 10u);
  limit.default_value = "5";
  CAF_CHECK_EQUAL(plan_for({status, limit}).max_attempts.value_or(0), 5u);

  auto attempt = text_column("attempt");
  attempt.stored.type = column_type::integer;
  attempt.default_value = "0";
  attempt.is_checked = true;
  limit.is_checked = true;
  const auto checked = plan_for({status, attempt, limit});
  CAF_CHECK(checked.find(column_role::max_attempts) != nullptr);
  CAF_CHECK(std::ranges::any_of(checked.notes, [](const std::string& note) {
    return note.find("drop that constraint") != std::string::npos;
  }));
}

CAF_TEST(a column for errors is suggested if the table has none) {
  const auto suggests = [](const plan& proposed) {
    return std::ranges::any_of(proposed.notes, [](const std::string& note) {
      return note.find("--add last_error") != std::string::npos;
    });
  };
  CAF_CHECK(suggests(plan_for({})));
  CAF_CHECK(!suggests(
    plan_for({}, {{.what = choice::kind::add, .name = "last_error"}})));
}

CAF_TEST(a new status differs from a status that is left in more than case) {
  const auto proposed = plan_for(
    {text_column("status", {"Pending", "Running"})},
    {{.what = choice::kind::leave, .name = "Running"}});
  CAF_CHECK_EQUAL(proposed.statuses[running_state], "processing");
}
