// The table of config/site/failure.md. A row is a job's life so far, a column
// is the event in it, and a cell is what the next worker makes of the job.
#define CAF_SUITE conformance_job_life
#include "job_life.hpp"

#include "inbox/test/server.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::job_life;

namespace {

// "run N": the job runs at its attempt N, and is then done.
// "renewed": it runs with the newer payload, at attempt 1.
// Otherwise it does not run again, and has ended in that way.
// The deadline passes after the last step, or at the step "late".
// clang-format off
// NOLINTBEGIN(modernize-use-designated-initializers): it is a table
const life lives[] = {
  // steps                          no event     cancel        expiry       replacement  redrive
  {"EVENT",                        {"run 1",     "cancelled",  "expired",   "renewed",   "run 1"}},
  {"delay EVENT",                  {"run 1",     "cancelled",  "expired",   "renewed",   "run 1"}},

  {"start EVENT ack",              {"done",      "done",       "done",      "done",      "done"}},
  {"start EVENT retry",            {"run 2",     "cancelled",  "expired",   "replaced",  "run 2"}},
  {"start EVENT snooze",           {"run 1",     "cancelled",  "expired",   "replaced",  "run 1"}},
  {"start EVENT drain",            {"run 1",     "cancelled",  "run 1",     "replaced",  "run 1"}},
  {"claim EVENT crash",            {"run 2",     "cancelled",  "run 2",     "replaced",  "run 2"}},
  {"late claim EVENT crash",       {"run 2",     "cancelled",  "expired",   "replaced",  "run 2"}},
  {"start EVENT die late redrive", {"run 1",     "cancelled",  "dead",      "dead",      "run 1"}},

  {"start retry EVENT",            {"run 2",     "cancelled",  "expired",   "renewed",   "run 2"}},
  {"start snooze EVENT",           {"run 1",     "cancelled",  "expired",   "renewed",   "run 1"}},
  {"start drain EVENT",            {"run 1",     "cancelled",  "run 1",     "renewed",   "run 1"}},
  {"claim crash EVENT",            {"run 2",     "cancelled",  "run 2",     "renewed",   "run 2"}},
  {"start die redrive EVENT",      {"run 1",     "cancelled",  "expired",   "renewed",   "run 1"}},

  {"wait EVENT",                   {"run 1",     "cancelled",  "run 1",     "run 1",     "run 1"}},
  {"saga wait EVENT",              {"run 1",     "cleaned up", "run 1",     "run 1",     "run 1"}},

  {"start ack EVENT",              {"done",      "done",       "done",      "done",      "done"}},
  {"start drop EVENT",             {"dropped",   "dropped",    "dropped",   "dropped",   "dropped"}},
  {"start die EVENT",              {"dead",      "dead",       "dead",      "dead",      "run 1"}},
  {"cancel EVENT",                 {"cancelled", "cancelled",  "cancelled", "cancelled", "cancelled"}},
};
// NOLINTEND(modernize-use-designated-initializers)
// clang-format on

/// What differs outside the lease form. An empty cell does not apply.
life in_form(life row, cell where) {
  if (is_lease(where))
    return row;
  // The advisory form refuses a replacement. A row lock makes it wait.
  if (is_advisory(where) || row.fates[replacement] != "renewed")
    row.fates[replacement] = "";
  // A crash rolls back a row lock's claim, and leaves no trace of the start.
  if (!counts_at_claim(where) && row.has("crash")) {
    row.fates[no_event] = row.fates[redriving] = "run 1";
    row.fates[expiry] = "expired";
  }
  return row;
}

} // namespace

CAF_TEST(each event has its effect in each state of a job) {
  for (const auto where : cells) {
    if (!is_there(where))
      continue;
    life_stand s{where};
    for (const auto& row : lives)
      if (is_lease(where) || !row.has("wait"))
        life_run{s, in_form(row, where)}.check();
  }
}
