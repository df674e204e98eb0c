#define CAF_SUITE subscription
#include "inbox/test/unit.hpp"

#include <cmath>
#include <span>

#include "inbox/table/subscription.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

namespace {

using role = column_role;

/// A description with these roles, each column named after its role.
table jobs(std::initializer_list<column_role> roles) {
  table_spec spec;
  spec.schema = "app";
  spec.name = "jobs";
  for (const auto r : roles)
    spec.columns.push_back({std::string{to_string(r)}, r});
  return unbox(table::make(spec));
}

subscription emails(table of, void (*change)(subscription_settings&)) {
  subscription s{"emails", std::move(of), {}};
  change(s.settings);
  return s;
}

/// Rows that failed three times go there.
subscription giving_up(table of, const char* destination) {
  subscription s{"emails", std::move(of), {}};
  s.settings.max_attempts = 3;
  s.settings.dead_letter = destination;
  return s;
}

/// A declaration that is refused, and the whole message.
struct refused {
  subscription broken;
  const char* message;
};

void check_refused(std::span<const refused> cases, errc code) {
  for (const auto& c : cases) {
    const auto why = refusal(check(c.broken));
    CAF_CHECK_EQUAL(why.message(), c.message);
    CAF_CHECK(why.code() == code);
    CAF_CHECK_EQUAL(why.subscription(), "emails");
    CAF_CHECK_EQUAL(why.table(), "app.jobs");
  }
}

const auto everything = jobs(
  {role::id, role::group, role::attempt, role::locked_until});
const auto groupless = jobs({role::id, role::attempt});
const auto uncounted = jobs({role::id, role::group});
const auto dated = jobs({role::id, role::created_at});

} // namespace

CAF_TEST(the defaults serve every form) {
  for (const auto& t : {everything, groupless, uncounted})
    unbox(check(emails(t, [](auto&) {})));
}

CAF_TEST(C-127 a dead letter goes to a group where there is one and to a table else) {
  const auto grouped = giving_up(everything, "emails.dead");
  unbox(check(grouped));
  CAF_CHECK_EQUAL(grouped.dead_letter_group(), "emails.dead");
  CAF_CHECK(!grouped.dead_letter_table());
  const auto tabled = giving_up(groupless, "emails.dead");
  unbox(check(tabled));
  CAF_CHECK(!tabled.dead_letter_group());
  CAF_CHECK_EQUAL(tabled.dead_letter_table()->schema(), "emails");
}

CAF_TEST(C-105 half a retry declaration is refused and the missing half is named) {
  const refused cases[] = {
    {emails(everything, [](auto& s) { s.max_attempts = 3; }),
     "max_attempts is set without dead_letter; say where a job goes after its "
     "last attempt"},
    {emails(everything, [](auto& s) { s.dead_letter = "dead"; }),
     "dead_letter is set without max_attempts; set max_attempts or max_age"},
    {emails(dated, [](auto& s) { s.max_age = 48h; }),
     "max_age is set without dead_letter; say where an older job goes"},
    {emails(everything,
            [](auto& s) {
              s.max_age = 48h;
              s.dead_letter = "dead";
            }),
     "max_age is set and no column of the table has the role created_at; name "
     "the column that says when a row was added"},
    {giving_up(uncounted, "dead"),
     "max_attempts is set and no column of the table has the role attempt; "
     "name the column that counts attempts"},
    {giving_up(groupless, "a.b.c"),
     "dead_letter must name the table that dead jobs move to, as there is no "
     "group column: \"a.b.c\" contains more than one dot; write \"table\" or "
     "\"schema.table\""},
    {giving_up(groupless, "app.jobs"),
     "dead_letter names the queue's own table; name another table with the "
     "same columns"},
    {giving_up(everything, "emails"),
     "dead_letter names the queue's own group, which would run the job again; "
     "name another group"},
    {giving_up(everything, ""),
     "dead_letter is empty; name the group that dead jobs move to"},
  };
  check_refused(cases, errc::declaration);
}

CAF_TEST(a greatest age needs no cap beside it) {
  unbox(check(emails(dated, [](auto& s) {
    s.max_age = 48h;
    s.dead_letter = "dead";
  })));
}

CAF_TEST(C-017 a setting out of its range or without its column is refused) {
  const refused cases[] = {
    {emails(everything, [](auto& s) { s.workers = 0; }),
     "workers is 0; at least 1 is needed"},
    {emails(everything, [](auto& s) { s.batch = 0; }),
     "batch is 0; at least 1 is needed"},
    {emails(everything, [](auto& s) { s.prefetch = 0; }),
     "prefetch is 0; at least 1 is needed"},
    {emails(everything, [](auto& s) { s.most_at_once = 0; }),
     "most_at_once is 0; at least 1 is needed"},
    {emails(everything, [](auto& s) { s.most_a_minute = 60001; }),
     "most_a_minute is 60001; no more than 60000 can be counted, so remove it"},
    {emails(everything, [](auto& s) { s.most_at_once = 2; }),
     "most_at_once is set and no column of the table has the role retry_after, "
     "which jobs over the limit need to wait; name the column, or remove "
     "most_at_once"},
    {emails(everything, [](auto& s) { s.handler_pool = 0; }),
     "handler_pool is 0; at least 1 is needed"},
    {emails(everything, [](auto& s) { s.poll_interval = 0s; }),
     "poll_interval is 0s; it must be between 1ms and 3650d"},
    {emails(everything, [](auto& s) { s.lease = 999ms; }),
     "lease is 999ms; it must be between 1s and 3650d"},
    {emails(everything, [](auto& s) { s.timeout = -1s; }),
     "timeout is -1s; it must be between 0s and 3650d"},
    {emails(groupless, [](auto& s) { s.lease = 30s; }),
     "lease is set and no column of the table has the role locked_until; "
     "remove lease or name the column"},
    {emails(groupless, [](auto& s) { s.group = "other"; }),
     "group is set and no column of the table has the role group; remove group "
     "or name the column"},
    {emails(everything,
            [](auto& s) {
              s.max_attempts = 0;
              s.dead_letter = "dead";
            }),
     "max_attempts is 0; at least 1 is needed"},
    {emails(everything, [](auto& s) { s.on_failure.wait->factor = 0.5; }),
     "backoff.factor is 0.5; it must be 1 or more"},
    {emails(everything, [](auto& s) { s.on_failure.wait->factor = NAN; }),
     "backoff.factor is nan; it must be 1 or more"},
    {emails(everything, [](auto& s) { s.on_failure.wait->jitter = 1.5; }),
     "backoff.jitter is 1.5; it must be between 0 and 1"},
    {emails(everything, [](auto& s) { s.on_failure.wait->cap = 1ms; }),
     "backoff.cap is 1ms; it must be between 1s and 3650d"},
    {emails(everything, [](auto& s) { s.on_failure.wait->step = -1s; }),
     "backoff.step is -1s; it must be between 0s and 3650d"},
    {emails(
       everything,
       [](auto& s) { s.on_error = {on(errc::busy, retry_by({.first = 1h}))}; }),
     "backoff.cap is 10m; it must be between 1h and 3650d"},
    {emails(dated, [](auto& s) { s.max_age = 0s; }),
     "max_age is 0s; it must be between 1ms and 3650d"},
    {emails(everything, [](auto& s) { s.workers_by_key = true; }),
     "workers_by_key is set and no column of the table has the role "
     "partition_key; name the column, or remove workers_by_key"},
  };
  check_refused(cases, errc::invalid_setting);
}

CAF_TEST(rows share a commit where nothing else has a say in it) {
  const auto sharing = [](auto& s) { s.commit_every = 10; };
  unbox(check(emails(groupless, sharing)));
  auto writing = emails(groupless, sharing);
  writing.transactional = true;
  const refused cases[] = {
    {emails(everything, sharing),
     "commit_every is for the row lock form, and this table is in the lease "
     "form, which commits by itself; remove commit_every"},
    {emails(groupless, [](auto& s) { s.commit_every = 0; }),
     "commit_every is 0; at least 1 is needed"},
    {emails(groupless,
            [](auto& s) {
              s.commit_every = 10;
              s.batch = 10;
            }),
     "commit_every and batch are both set; the jobs of a batch already share a "
     "commit, so remove commit_every"},
    {emails(jobs({role::id, role::partition_key}),
            [](auto& s) {
              s.commit_every = 10;
              s.workers_by_key = true;
            }),
     "commit_every and workers_by_key are both set, which could reorder the "
     "jobs of one key; remove commit_every"},
    {writing, "commit_every is set, but the handler writes in its job's "
              "transaction, which no other job can share; remove commit_every"},
  };
  check_refused(cases, errc::invalid_setting);
}

CAF_TEST(C-214 a level or mode is refused where no transaction is open) {
  const auto opened = [](const table_spec& shape, transaction_mode how) {
    auto spec = shape;
    spec.schema = "app";
    spec.name = "jobs";
    spec.columns.push_back({"id", role::id});
    spec.opens = how;
    return subscription{"emails", unbox(table::make(spec)), {}};
  };
  table_spec leased;
  leased.columns = {{"until", role::locked_until}};
  table_spec keyed;
  keyed.lock_key = "{id}";
  const refused cases[] = {
    {opened(leased, transaction_mode::serializable),
     "isolation is serializable, and in the lease form no transaction is open "
     "for a job unless its handler takes one; make it take "
     "inbox::transaction<Db>&, or remove isolation"},
    {opened(keyed, transaction_mode::immediate),
     "mode is immediate, and in the advisory form no transaction is open for a "
     "job unless its handler takes one; make it take inbox::transaction<Db>&, "
     "or remove mode"},
  };
  check_refused(cases, errc::invalid_setting);
  for (const auto& c : cases) {
    auto writes = c.broken;
    writes.transactional = true;
    unbox(check(writes));
  }
  unbox(check(opened({}, transaction_mode::serializable)));
}
