// Follow-ups in each form and database. `call_path_test.cpp` has them for each
// kind of handler.
#define CAF_SUITE follow_ups
#include "inbox/commit/follow_ups.hpp"

#include "inbox/actors/caf.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/test/proxy.hpp"
#include "inbox/test/stand.hpp"
#include "inbox/test/workflow_checks.hpp"

namespace inbox::test::follow_ups {

using codec = inbox::detail::follow_up_codec;
using workflow_checks::check_has;
using workflow_checks::text;

struct sale {
  text item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(sale, item)
};

consteval std::string_view inbox_message(std::type_identity<sale>) {
  return "sold";
}

/// A queue in the cell's form, and a standard table for its follow-ups.
struct site : stand {
  explicit site(cell where) : stand{where, {.last_error = true}} {
    CAF_MESSAGE(to_string(where));
    unbox(admin{make_pool()}.migrate(name("inbox_jobs")));
  }

  std::int64_t added(const text& condition = "1 = 1") {
    return db().count("SELECT count(*) FROM inbox_jobs WHERE " + condition);
  }

  job_queue<text> labels{"labels", name("inbox_jobs")};
  job_queue<text> missing{"missing", name("missing_jobs")};
};

/// Adds a label, and for the payload "bad" also a job that the database
/// refuses.
handler labelling(const site& at, handler_needs needs = {}) {
  return {
    [labels = at.labels, missing = at.missing](const delivery& job, context&) {
      auto done = ack().then(labels, text{job.payload()});
      return job.payload() == "bad" ? done.then(missing, "x") : done;
    },
    needs};
}

/// Runs one bad job before five good ones.
void check_refusal_is_isolated(site& at, subscription_settings settings,
                               handler_needs needs = {}) {
  at.db().run("DELETE FROM jobs");
  at.db().run("DELETE FROM inbox_jobs");
  const auto logged = at.logged("cannot insert a follow-up into");
  const auto bad = at.add({.payload = "bad"});
  at.add_many(5);
  settings.poll_interval = 50ms;
  auto& server = at.serve(at.queue(settings), labelling(at, needs));
  INBOX_UNTIL(at, at.count() == 1
                    && at.logged("cannot insert a follow-up into") > logged);
  CAF_CHECK(server.stop().has_value());
  CAF_CHECK(at.find(bad).has_value());
  CAF_CHECK_EQUAL(at.added("payload <> 'bad' AND queue = 'labels'"), 5);
  CAF_CHECK_EQUAL(at.added(), 5);
}

/// Another process takes the lease, or in the advisory form deletes the job.
void check_lost_job_adds_nothing(site& at) {
  at.db().run("DELETE FROM jobs");
  const auto id = at.add();
  const auto gate = std::make_shared<door>();
  auto& server = at.serve(
    at.queue(),
    [gate, late = ack().then(at.labels, "late")](const call&, context&) {
      gate->wait();
      return handled{late};
    });
  INBOX_UNTIL(at, at.seen.size() == 1);
  if (at.is_lease())
    at.take_over(id);
  else
    at.db().run("DELETE FROM jobs");
  gate->open();
  at.stop(server);
  CAF_CHECK_EQUAL(at.added("payload = 'late'"), 0);
}

/// An outcome as the releases without follow-ups read it.
struct released_outcome {
  outcome::kind what{};
  duration delay{};
  text reason{};

  template <class Inspector>
  friend auto inspect(Inspector& f, released_outcome& read) {
    return inspect_fields(f, "inbox::outcome", read.what, read.delay,
                          read.reason);
  }
};

template <class Target, class Source>
Target across_nodes(const Source& sent) {
  const auto bytes = *actors::to_octets(sent);
  Target received;
  CAF_REQUIRE(actors::from_octets(std::as_bytes(std::span{bytes}), received));
  return received;
}

CAF_TEST(an older service reads follow ups as a retry) {
  const text binary{"1,\0\xff", 4};
  const auto sent = ack_with("42").then(
    {.name = "sold", .payload = binary, .priority = -1});
  const auto received = across_nodes<outcome>(sent);
  CAF_CHECK(received.what() == outcome::kind::ack && received.result() == "42");
  const auto message = std::get<outgoing>(unbox(codec::read(received)).at(0));
  CAF_CHECK(message.payload == binary && message.priority == -1);
  auto old = across_nodes<released_outcome>(sent);
  CAF_CHECK(old.what == outcome::kind::retry_after);
  check_has(old.reason, "upgrade the service");
  CAF_CHECK(!retry_after(10s, old.reason).has_follow_ups());
  CAF_CHECK(!ack_with(old.reason).has_follow_ups());
  while (old.reason.find("sold") != text::npos) {
    old.reason.pop_back();
    CAF_CHECK(!codec::read(across_nodes<outcome>(old)));
  }
}

CAF_TEST(follow ups commit with the ack or not at all) {
  for (const auto where : cells) {
    if (!has_server(where))
      continue;
    site at{where};
    check_refusal_is_isolated(at, {.workers = 2});
    check_refusal_is_isolated(
      at, {.workers = 2},
      {.writes_in = unbox(at.make_pool().to)->speaks().name()});
    if (where == cell::postgres_row_lock)
      check_refusal_is_isolated(at, {.commit_every = 6});
    if (at.counts_at_claim())
      check_lost_job_adds_nothing(at);
  }
}

CAF_TEST(a refused commit is repeated without the handler) {
  site at{cell::sqlite_advisory};
  at.add();
  at.serve(at.queue({.poll_interval = 50ms}),
           ack().then(at.labels, "x").then(at.missing, "x"));
  INBOX_UNTIL(at, at.logged("cannot insert a follow-up into missing_jobs") > 0);
  unbox(admin{at.make_pool()}.migrate("missing_jobs"));
  INBOX_UNTIL(at, at.count() == 0);
  CAF_CHECK_EQUAL(at.added(), 1);
  CAF_CHECK_EQUAL(at.count("missing_jobs"), 1);
  CAF_CHECK_EQUAL(at.seen.size(), 1U);
}

CAF_TEST(a mistake fails the attempt and gives its reason) {
  site at{cell::sqlite_lease};
  const auto good = [&at] { return ack().then(at.labels, "x"); };
  const std::map<text, outcome> mistakes{
    {"only an ack", drop().then(at.labels, "x").then(at.labels, "y")},
    {"as JSON",
     good().then(job_queue<sale>{"sales"}, {"\xff"}).then(at.labels, "y")},
    {"UTF-8", good().then(sale{"\xff"})},
    {"valid queue name", good().then(job_queue<text>{""}, "x")},
    {"would expire", good().then(at.labels, "x", {.delay = 2s, .expires = 1s})},
    {"no route", good().then({.name = "nowhere"})},
    {"cannot share a commit", good().then({.name = "function"})},
    {"not allowed", good().then({.name = "secret"})}};
  auto& server = at.make_service();
  server.route("function", [](const outgoing&) { return expected<void>{}; });
  server.layer([](const outgoing& message, const publisher& next) {
    return message.name == "secret" ? refuse(errc::no_route, "not allowed")
                                    : next(message);
  });
  server.serve(at.queue({.poll_interval = 50ms}),
               adapt([mistakes](const text& job) { return mistakes.at(job); }));
  unbox(server.start());
  for (const auto& mistake : mistakes) {
    const auto id = at.add({.payload = mistake.first});
    INBOX_UNTIL(at, at.find(id).value().last_error.has_value());
    check_has(*at.find(id)->last_error, "the follow-ups cannot be written: ");
    check_has(*at.find(id)->last_error, mistake.first);
  }
  CAF_CHECK_EQUAL(at.added(), 0);
}

CAF_TEST(messages reach routes and the relay) {
  on_each_database([](workflow_shop& at) {
    const auto records = standard_outbox(at.name_of("inbox_outbox"));
    unbox(at.operators.create_tables(
      {.name = "sold", .description = unbox(records), .settings = {}}));
    outbox box{at.make_pool(),
               {.enabled = true,
                .when = processed::when_sent,
                .relay = true,
                .resend_after = 1h,
                .relaying = {.poll_interval = 1h}}};
    at.server->use(box.track("sold", records)).route("*", at.queue.description);
    at.server->serve(
      at.jobs,
      [](const text& item) {
        return ack().then(sale{item}).then({.name = "noted"});
      },
      workflow_shop::settings());
    unbox(at.server->start());
    at.await_end(at.add("tea"));
    const text count = "SELECT count(*) FROM inbox_jobs WHERE ";
    CAF_CHECK_EQUAL(at.db->count(count + "queue = 'noted'"), 1);
    CAF_CHECK(eventually([&] {
      return at.db->count(count
                          + "queue = 'sold' AND payload LIKE '%tea%' AND "
                            "CAST(headers AS char(250)) LIKE '%x-outbox-id%'")
             == 1;
    }));
  });
}

CAF_TEST(a job hands its unique key on and wakes the queue) {
  on_each_database([](workflow_shop& at) {
    const job_options options{.unique_key = "k"};
    for (const auto* queue : {&at.jobs, &at.helpers})
      at.server->serve(
        *queue,
        [&at, options](const text& job) {
          const auto& next = job.size() % 2 == 0 ? at.jobs : at.helpers;
          return job.size() == 8 ? ack() : ack().then(next, job + "x", options);
        },
        {.poll_interval = 1h});
    unbox(at.server->start());
    // On InnoDB, two queues' first claims can hide a job until a wake or poll.
    unbox(at.jobs.enqueue(*at.server, "x", options));
    CAF_CHECK(eventually([&] {
      return at.db->count(
               "SELECT count(*) FROM inbox_jobs WHERE status = 'done'")
             == 8;
    }));
  });
}

CAF_TEST(many jobs share one insert which other services hear of) {
  if (!has_server(cell::postgres_row_lock))
    return;
  site at{cell::postgres_row_lock};
  at.listen_notify = true;
  at.create("other", {});
  const auto other = at.queue({.poll_interval = 1h}, "sold", "other");
  auto& listener = at.serve(other, ack());
  INBOX_UNTIL(at, listener.snapshot().listener_connected
                    && site::figures(listener).empty_claims > 0);
  at.add_many(20);
  auto& server = at.make_service().route("sold", other.description);
  server.serve(
    at.queue({.batch = 20}),
    batch_handler{.call = [done = ack().then(at.labels, "x").then(sale{})](
                            auto jobs, const auto&) {
      return std::vector<handled>(jobs.size(), done);
    }});
  unbox(server.start());
  INBOX_UNTIL(at, at.seen.size() == 20);
  CAF_CHECK_EQUAL(at.added(), 20);
  CAF_CHECK_EQUAL(
    at.db().count(
      "SELECT count(DISTINCT (xmin::text, cmin::text)) FROM inbox_jobs"),
    1);
}

CAF_TEST(a commit without a response adds them once) {
  for (const auto where : {cell::postgres_lease, cell::postgres_row_lock,
                           cell::mariadb_lease, cell::mariadb_advisory})
    for (const auto cut : {fault::cut_before, fault::cut_after}) {
      if (!has_server(where))
        continue;
      site at{where};
      const auto between = std::make_shared<proxy>(at.server_port());
      at.other_url = at.over_tcp(between->port());
      at.prepared_statements = false;
      at.add();
      auto& server = at.serve(
        at.queue({.poll_interval = 50ms}),
        [&at, between, cut, done = ack().then(at.labels, "x")](const call&,
                                                               context&) {
          if (at.seen.size() == 1)
            between->arm(cut, "COMMIT");
          return handled{done};
        });
      INBOX_UNTIL(at, server.snapshot().sessions_lost > 0);
      between->heal();
      INBOX_UNTIL(at, at.count() == 0 && site::figures(server).held == 0);
      at.stop(server);
      CAF_CHECK_EQUAL(at.added(), 1);
    }
}

} // namespace inbox::test::follow_ups
