// Descriptions with a status column, and the statements that they give.
#define CAF_SUITE sql_status
#include "inbox/test/statements.hpp"

#include "inbox/describe.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/settings.hpp"
#include "inbox/statements/insertion.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

enum class phase : std::uint8_t { ok, queued, active, error };

} // namespace

template <>
struct inbox::column<phase> : inbox::enum_column<phase> {};

namespace {

struct phased_job {
  std::int64_t id = 0;
  phase state{};
};

[[maybe_unused]] consteval auto
inbox_table(std::type_identity<phased_job> /*job*/) {
  using namespace inbox::role;
  return describe<phased_job, "jobs">(
    id<&phased_job::id>(), status<&phased_job::state>(),
    status_values<phase::queued, phase::active, phase::ok, phase::error>(),
    attempt<"tries">(generated), attempts_from<0>());
}

struct worded_job {
  std::int64_t id = 0;
};

[[maybe_unused]] consteval auto
inbox_table(std::type_identity<worded_job> /*job*/) {
  using namespace inbox::role;
  return describe<worded_job, "jobs">(
    id<&worded_job::id>(), status<"state">(generated),
    status_values<"queued", "active", "ok", "error", "dropped">());
}

expected<table> status_table(const std::string& columns,
                             const std::string& settings = "") {
  return parse_configuration("[queue.q]\ntable = \"jobs\"\n" + settings
                               + "\n[queue.q.columns]\nid = \"id\"\n" + columns,
                             "jobs.toml")
    .transform([](const configuration& read) {
      return read.queues.at(0).queue.description;
    });
}

} // namespace

CAF_TEST(a struct and a file describe the same status column) {
  CAF_CHECK(unbox(to_table<phased_job>())
            == unbox(status_table(R"(
    status = "state"
    status_values = { ready = 1, running = 2, done = 0, dead = 3 }
    attempt = "tries"
    attempts_from = 0
    generated = ["tries"])",
                                  "max_attempts = 3")));
  CAF_CHECK(unbox(to_table<worded_job>()) == unbox(status_table(R"(
    status = "state"
    generated = ["state"]
    [queue.q.columns.status_values]
    ready = "queued"
    running = "active"
    done = "ok"
    dead = "error"
    discarded = "dropped")")));
}

CAF_TEST(bad status settings are refused with their fix) {
  struct bad_case {
    std::string columns;
    std::string settings{};
    std::string message;
  };
  const std::string values = "status = \"s\"\nstatus_values = ";
  const std::vector<bad_case> cases{
    {.columns = values + "{ ready = 0 }",
     .message = "all text or all integers"},
    {.columns = values + "{ ready = true }", .message = "a string or a whole"},
    {.columns = values + "{ done = \"Failed\" }",
     .message = "done and dead are both"},
    {.columns = values + "{ discarded = \"pending\" }",
     .message = "ready and discarded are both"},
    {.columns = values + "{ done = 'a\\b' }", .message = "without backslashes"},
    {.columns = values + "{ done = \"\" }", .message = "1 to 63 bytes"},
    {.columns = values + "{ failed = \"x\" }", .message = "unknown key"},
    {.columns = "status_values = {}",
     .message = "no column has the role status"},
    {.columns = "attempts_from = 0",
     .message = "no column has the role attempt"},
    {.columns = "attempts_from = 2", .message = "0 or 1"},
    {.columns = "status = \"s\"",
     .settings = "dead_letter = \"dead\"",
     .message = "remove dead_letter"},
    {.columns = "status = \"s\"",
     .settings = "max_attempts = 2",
     .message = "the role attempt"},
    {.columns = "status = \"s\"",
     .settings = "keep_finished = \"1d\"",
     .message = "processed_at"}};
  for (const auto& bad : cases) {
    const auto why = refusal(status_table(bad.columns, bad.settings)).message();
    CAF_MESSAGE(why);
    CAF_CHECK(why.find(bad.message) != std::string::npos);
  }
}

CAF_TEST(an insert writes the ready status whatever the struct holds) {
  const auto values_of = []<class Job>(const Job& job) {
    const std::vector jobs{job, job};
    return unbox(insertions_of(postgres::dialect{}, unbox(to_table<Job>()),
                               rows_of(std::span<const Job>{jobs})))
      .at(0)
      .values;
  };
  CAF_CHECK((values_of(phased_job{.id = 7}) == std::vector<value>{7, 1, 7, 1}));
  CAF_CHECK((values_of(worded_job{.id = 7})
             == std::vector<value>{7, "queued", 7, "queued"}));
}

CAF_TEST(a settlement expects an unfinished status) {
  check(postgres::dialect{},
        {.why = "the status takes the place of a DELETE",
         .of = jobs({column_role::id, column_role::status}),
         .what = event::ack,
         .text = R"(UPDATE "jobs" SET "status" = 'done' WHERE "id" = $1 AND )"
                 R"(("status" IN ('pending', 'running')) IS TRUE)",
         .binds = "id"});
}

CAF_TEST(the claim index leaves the status out where it can) {
  using enum column_role;
  const auto index_of = [](const subscription& queue) {
    return postgres::dialect{}
      .claim_index(queue.description)
      .value_or(index_advice{})
      .create;
  };
  CAF_CHECK(index_of(jobs({id, group, status, processed_at}))
              .ends_with(R"( WHERE "processed_at" IS NULL;)"));
  CAF_CHECK(index_of(jobs({id, group, status}))
              .ends_with(R"( WHERE "status" IN ('pending', 'running');)"));
}
