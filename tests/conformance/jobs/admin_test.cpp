// The admin API, through its installed header only.
#define CAF_SUITE conformance_admin
#include "inbox/test/conformance.hpp"

#include "inbox/admin.hpp"
#include "inbox/test/server.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using ids = std::vector<std::int64_t>;
using enum job_state;

constexpr shape full{
  .processed_at = true, .last_error = true, .created_at = true};

subscription with_dead(const stand& s, const std::string& name = "emails") {
  return s.queue(
    {.poll_interval = 50ms, .max_attempts = 3, .dead_letter = "dead"}, name);
}

void finish(stand& s, std::int64_t id, duration ago) {
  s.db().run("UPDATE jobs SET processed_at = "
             + s.db().instant(host_now() - ago)
             + " WHERE id = " + std::to_string(id));
}

/// Follows `next` to the last page.
ids list_all(admin& api, const subscription& queue, list_options options) {
  ids all;
  do {
    const auto page = unbox(api.list(queue, options));
    CAF_REQUIRE(page.jobs.size() <= options.limit && all.size() < 100);
    for (const auto& job : page.jobs)
      all.push_back(job.id.view().as_integer().value());
    options.after = page.next;
  } while (options.after);
  return all;
}

/// The text of the finding, or "none".
std::string text_of(const findings& all, const std::string& check) {
  const auto found = std::ranges::find(all, check, &finding::check);
  return found == all.end() ? "none" : found->text;
}

} // namespace

CONFORMANCE("admin", "it counts, lists and shows jobs") {
  stand s{where, full};
  const auto queue = with_dead(s);
  const auto first = s.add({.attempt = 10, .due_in = -1min});
  const auto second = s.add({.attempt = 2, .due_in = -1h});
  const auto later = s.add({.attempt = 2, .due_in = 1h});
  const auto gone = s.add({.payload = "lost", .group = "dead"});
  const auto done = s.add();
  finish(s, done, 1h);
  s.add({.group = "others"});
  admin api{s.make_pool()};
  const auto stats = unbox(api.stats(queue));
  CAF_CHECK((stats.counts == std::array<std::uint64_t, 5>{2, 1, 0, 1, 1}));
  CAF_CHECK(stats.oldest_ready_seconds >= 3599);
  CAF_CHECK((stats.attempts == decltype(stats.attempts){{"2", 2}, {"10", 1}}));
  CAF_CHECK(unbox(api.has_work(queue)));
  CAF_CHECK(!unbox(api.has_work(s.queue({}, "empty"))));
  for (const auto order : {job_order::claim, job_order::preview}) {
    CAF_CHECK_EQUAL(list_all(api, queue, {.state = ready, .order = order}),
                    (ids{second, first}));
    CAF_CHECK_EQUAL(list_all(api, queue, {.state = delayed, .order = order}),
                    ids{later});
    CAF_CHECK_EQUAL(list_all(api, queue, {.state = processed, .order = order}),
                    ids{done});
    CAF_CHECK_EQUAL(list_all(api, queue, {.state = dead, .order = order}),
                    ids{gone});
  }
  const auto shown = unbox(api.show(queue, std::to_string(gone))).value();
  CAF_CHECK(shown.at(shown.find("payload").value()).as_octets() == "lost");
  CAF_CHECK(!unbox(api.show(queue, gone, job_location::queue)));
  CAF_CHECK(!unbox(api.show(queue, first, job_location::dead_letters)));
}

CONFORMANCE("admin", "its pages hold each job once, also when jobs go") {
  stand s{where};
  const auto queue = with_dead(s);
  ids waiting;
  ids gone;
  for (int i = 1; i <= 7; ++i) { // the claim order is the reverse of the ids
    waiting.push_back(s.add({.due_in = -i * 1min}));
    gone.push_back(s.add({.group = "dead", .due_in = -i * 1min}));
  }
  admin api{s.make_pool()};
  for (const std::uint32_t limit : {1, 3, 7}) {
    CAF_CHECK(list_all(api, queue, {.limit = limit}) == waiting);
    CAF_CHECK(list_all(api, queue, {.state = ready, .limit = limit})
              == waiting);
    CAF_CHECK(list_all(api, queue, {.state = dead, .limit = limit}) == gone);
  }
  const auto page = unbox(api.list(queue, {.limit = 3}));
  s.db().run("DELETE FROM jobs WHERE id <= " + std::to_string(waiting[2]));
  CAF_CHECK_EQUAL(list_all(api, queue, {.limit = 3, .after = page.next}),
                  ids(waiting.begin() + 3, waiting.end()));
}

CONFORMANCE("admin", "it refuses bad input and changes nothing") {
  stand s{where};
  const auto queue = with_dead(s);
  s.add({.group = "dead", .id = 8});
  admin api{s.make_pool(), {.queues = {queue, with_dead(s, "others")}}};
  check_refused(refusal(api.redrive(queue, {.ids = {"8,9"}})),
                errc::invalid_setting, {"8,9", "emails"});
  check_refused(refusal(api.redrive(queue)), errc::declaration,
                {"with_others"});
  check_refused(refusal(api.prune(queue, {.dead = true})), errc::declaration,
                {"with_others"});
  check_refused(
    refusal(api.move(queue, s.queue({}, "others"), {.state = dead})),
    errc::invalid_setting, {"redrive"});
  check_refused(refusal(api.list(queue, {.limit = 0})), errc::invalid_setting);
  check_refused(
    refusal(api.list(queue, {.after = 1, .order = job_order::claim})),
    errc::invalid_setting);
  check_refused(refusal(api.list(s.queue(), {.state = dead})),
                errc::declaration, {"dead_letter"});
  check_refused(refusal(api.stats(s.queue({.workers = 0}))),
                errc::invalid_setting);
  CAF_CHECK_EQUAL(s.rows().at(0).group.value(), "dead");
  admin nowhere{pool{.to = refuse(errc::unknown_database, "no such database")}};
  check_refused(refusal(nowhere.stats(queue)), errc::unknown_database);
  check_refused(refusal(nowhere.ddl(queue)), errc::unknown_database);
}

CONFORMANCE("admin", "it adds, redrives, moves, releases and prunes jobs") {
  stand s{where, full};
  const auto queue = with_dead(s);
  const auto other = s.queue({}, "others");
  admin api{s.make_pool(), {.queues = {queue, other}}};
  const new_row jobs[] = {{.payload = "a"}, {.payload = "b", .delay = 1h}};
  const auto added = unbox(
    api.enqueue(queue, rows_of(queue, jobs, host_now())));
  CAF_REQUIRE_EQUAL(added.size(), 2u);
  const auto gone = s.add({.group = "dead", .attempt = 3});
  CAF_CHECK_EQUAL(unbox(api.redrive(queue, {}, {.dry_run = true})).rows, 1u);
  const auto back = unbox(api.redrive(queue, {.ids = {gone, -1}}));
  CAF_CHECK(back.rows == 1 && back.missing == std::vector<value>{-1});
  CAF_CHECK(s.find(gone)->group == "emails" && s.find(gone)->attempt == 1);
  CAF_CHECK_EQUAL(
    unbox(api.move(queue, other, {.ids = {added[1]}, .state = delayed})).rows,
    1u);
  CAF_CHECK_EQUAL(unbox(api.stats(other)).count(delayed), 1u);
  finish(s, gone, 2h);
  CAF_CHECK_EQUAL(unbox(api.prune(queue, {.older_than = 3h})).rows, 0u);
  CAF_CHECK_EQUAL(unbox(api.prune(queue, {.older_than = 1h})).rows, 1u);
  CAF_CHECK_EQUAL(s.count(), 2);
  if (s.is_lease()) {
    const auto held = s.add({.leased_for = 1h});
    CAF_CHECK_EQUAL(list_all(api, queue, {.state = in_work}), ids{held});
    CAF_CHECK_EQUAL(unbox(api.release(queue, {held})).rows, 1u);
    CAF_CHECK_EQUAL(unbox(api.stats(queue)).count(in_work), 0u);
  } else {
    check_refused(refusal(api.release(queue, {})), errc::form_mismatch);
  }
}

CONFORMANCE("admin", "it pauses, resumes and cancels for a running service") {
  door never;
  stand s{where};
  const auto queue = s.queue({.poll_interval = 50ms});
  admin api{s.make_pool()};
  const auto waiting = s.add();
  const auto running = s.add();
  CAF_CHECK(unbox(api.pause(queue, "ada")));
  CAF_CHECK(!unbox(api.pause(queue)));
  CAF_CHECK(unbox(api.paused_since(queue)).value().ends_with(" by ada"));
  std::stop_source stopped;
  stopped.request_stop();
  CAF_CHECK(unbox(api.cancel(queue, {waiting}, {.stop = stopped.get_token()}))
            == std::vector{cancel_state::not_tried});
  CAF_CHECK((unbox(api.cancel(queue, {waiting, -1}))
             == std::vector{cancel_state::cancelled, cancel_state::not_found}));
  s.how_served.control_interval = 20ms;
  auto& served = s.serve(queue, [&never](const call&, context& about) {
    never.wait(about);
    return retry("not yet");
  });
  INBOX_UNTIL(s, s.figures(served).paused == 1);
  CAF_CHECK(unbox(api.resume(queue)));
  CAF_CHECK(!unbox(api.paused_since(queue)));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(unbox(api.cancel(queue, {running}))
            == std::vector{cancel_state::cancelled});
  CAF_CHECK_EQUAL(s.count(), 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("admin", "it lists, drops and resends the records of an outbox") {
  stand s{where, full};
  const auto outbox = s.queue();
  const auto first = s.add({.payload = "one", .attempt = 4, .age = 1h});
  const auto second = s.add();
  const auto foreign = s.add({.group = "orders"});
  s.db().run("UPDATE jobs SET last_error = 'refused' WHERE attempt = 4");
  admin api{s.make_pool()};
  CAF_CHECK(unbox(api.record_stats(outbox)).oldest_seconds >= 3599);
  CAF_CHECK_EQUAL(unbox(api.count_failed_records(outbox)), 1u);
  const auto page = unbox(api.list_records(outbox, {.limit = 1}));
  CAF_CHECK(page.records.at(0).id == first);
  const auto rest = unbox(api.list_records(outbox, {.after = page.next}));
  CAF_CHECK(rest.records.size() == 1 && rest.records[0].id == second
            && !rest.next);
  CAF_CHECK(
    unbox(api.show_record(outbox, first)).value().payload.view().as_octets()
    == "one");
  const auto dropped = unbox(api.drop_records(outbox, {first, first, foreign}));
  CAF_CHECK(dropped.rows == 1 && dropped.kept == 1
            && dropped.missing == std::vector<value>{foreign});
  CAF_CHECK_EQUAL(unbox(api.record_stats(outbox)).processed, 1u);
  CAF_CHECK_EQUAL(unbox(api.list_records(outbox)).records.size(), 1u);
  CAF_CHECK_EQUAL(
    unbox(api.list_records(outbox, {.with_processed = true})).records.size(),
    2u);
  CAF_CHECK_EQUAL(unbox(api.resend_records(outbox, {first})).rows, 1u);
  CAF_CHECK(s.find(first)->attempt == 1 && !s.find(first)->processed_at);
  CAF_CHECK(
    text_of(unbox(api.doctor_outbox(outbox)), "names").ends_with("\"orders\""));
}

CONFORMANCE("admin", "its doctor reports why a queue is stalled") {
  stand s{where};
  const auto queue = s.queue();
  s.add({.due_in = -1h});
  s.add({.group = "emials"});
  s.add({.group = "others"});
  admin api{s.make_pool(), {.queues = {s.queue({}, "others")}}};
  const auto found = unbox(api.doctor(queue));
  CAF_CHECK(text_of(found, "waiting").ends_with("no job is running"));
  CAF_CHECK(text_of(found, "groups").ends_with("in \"emials\""));
  CAF_CHECK_NOT_EQUAL(text_of(found, "statements"), "none");
  unbox(api.pause(queue, "ada"));
  CAF_CHECK(text_of(unbox(api.doctor(queue)), "paused").ends_with("by ada"));
}

CONFORMANCE("admin", "an exception in a callback is an error and adds no job") {
  stand s{where};
  const auto queue = s.queue();
  admin api{s.make_pool()};
  const auto put = [&](std::size_t at, row_values& to) {
    if (at == 1500) // after the first insert
      throw std::runtime_error{"no more"};
    return put_values(queue, {.payload = "x"}, host_now(), to);
  };
  check_refused(refusal(api.enqueue(queue, {.count = 2000, .at = put})),
                errc::handler_failed, {"no more"});
  CAF_CHECK_EQUAL(unbox(api.stats(queue)).count(ready), 0u);
}

CAF_TEST(admin reconnects after the server closed its connection) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!is_there(where))
      continue;
    stand s{where};
    s.add();
    admin api{s.make_pool()};
    unbox(api.connect());
    s.cut_sessions();
    CAF_CHECK_EQUAL(unbox(api.stats(s.queue())).count(ready), 1u);
  }
}
