#define CAF_SUITE settings
#include "settings_text.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

queue_settings parsed(const std::string& text) {
  return unbox(parse(text)).queues.at(0);
}

std::string names(const table& t) {
  std::string all;
  for (const auto& c : t.columns())
    all += c.name + (c.generated ? "* " : " ");
  return all;
}

} // namespace

CAF_TEST(every key is read) {
  const auto c = unbox(parse(R"([database]
url = "postgres://app:${SECRET}@/db"
pool = 3
listen_notify = true
wal = true
[queue."emails.out"]
table = "app.email_jobs"
group = "emails"
clock = "host"
workers = 4
most_at_once = 2
most_a_minute = 90
handler_pool = 3
batch = 2
prefetch = 7
timeout = "5m"
poll_interval = "250ms"
lease = "10s"
max_attempts = 5
dead_letter = "emails.dead"
on_decode_failure = "retry_after:10m"
on_failure = "retry"
backoff = { first = "2s", factor = 3, cap = "1h", jitter = 0.5 }
drain_timeout = "0s"
exec = ["./send", "--fast"]
data = ["subject"]
[queue."emails.out".columns]
id = "job_id"
group = "name"
fifo = true
priority = "urgency"
partition_key = "customer"
retry_after = "due"
attempt = "tries"
locked_until = "until"
processed_at = "done"
headers = "meta"
payload = "body"
generated = ["job_id", "tries"]
[queue.second]
table = "other"
isolation = "serializable"
[queue.second.columns]
id = "id"
payload = "p"
)"));
  CAF_CHECK_EQUAL(c.database.url, "postgres://app:s3cret@/db");
  CAF_CHECK_EQUAL(c.database.pool, 3u);
  CAF_CHECK(c.database.listen_notify.value());
  CAF_CHECK(c.database.wal);
  CAF_CHECK_EQUAL(c.database.where, "jobs.toml:2");
  CAF_REQUIRE_EQUAL(c.queues.size(), 2u);
  CAF_CHECK_EQUAL(c.queues[1].queue.name, "second");
  CAF_CHECK(c.find("third") == nullptr);
  const auto* q = c.find("emails.out");
  CAF_REQUIRE(q != nullptr);
  CAF_CHECK_EQUAL(q->where, "jobs.toml:6");
  CAF_CHECK(q->exec == (std::vector<std::string>{"./send", "--fast"}));
  CAF_CHECK(!q->all_columns);
  const auto& t = q->queue.description;
  CAF_CHECK_EQUAL(t.name().qualified(), "app.email_jobs");
  CAF_CHECK_EQUAL(names(t), "job_id* name customer urgency due tries* until "
                            "done meta body subject ");
  CAF_CHECK(t.is_fifo());
  CAF_CHECK(c.queues[1].queue.description.opens()
            == transaction_mode::serializable);
  const auto& how = q->queue.settings;
  CAF_CHECK_EQUAL(q->queue.group(), "emails");
  CAF_CHECK_EQUAL(how.workers, 4u);
  CAF_CHECK_EQUAL(how.batch, 2u);
  CAF_CHECK_EQUAL(how.prefetch, 7u);
  CAF_CHECK_EQUAL(how.handler_pool, 3u);
  CAF_CHECK_EQUAL(how.most_at_once, 2u);
  CAF_CHECK_EQUAL(how.most_a_minute, 90u);
  CAF_CHECK(how.timeout == 5min);
  CAF_CHECK(how.poll_interval == 250ms);
  CAF_CHECK(how.lease == 10s);
  CAF_CHECK_EQUAL(how.max_attempts, 5u);
  CAF_CHECK_EQUAL(q->queue.dead_letter_group(), "emails.dead");
  CAF_CHECK(how.on_decode_failure.delay == 10min);
  CAF_CHECK((how.on_failure.wait == backoff{2s, 3, 1h, 0.5}));
  CAF_CHECK(how.drain_timeout == 0s);
}

CAF_TEST(waits grow by a step where the file gives one) {
  const auto waits = [](const std::string& how) {
    return parsed(queue("backoff = { " + how + " }", payload))
      .queue.settings.on_failure;
  };
  CAF_CHECK(waits("first = \"5s\", step = \"10s\"")
            == retry_by(linear{.first = 5s, .step = 10s}));
  CAF_CHECK(waits("first = \"5s\", factor = 1.0, jitter = 0.0, cap = \"3650d\"")
            == retry_by(fixed{5s}));
}

CAF_TEST(a greatest age does in place of a cap) {
  const auto q = parsed(queue("max_age = \"2d\"\ndead_letter = \"dead\"",
                              payload + "created_at = \"born\""));
  CAF_CHECK(q.queue.settings.max_age == 48h);
  CAF_CHECK(!q.queue.settings.max_attempts);
}

CAF_TEST(a key that is left out has the default of the library) {
  const auto c = unbox(parse(queue("", payload)));
  CAF_CHECK_EQUAL(c.database.pool, 8u);
  CAF_CHECK(c.database.url.empty());
  const subscription_settings standard;
  const auto& how = c.queues[0].queue.settings;
  CAF_CHECK_EQUAL(how.workers, standard.workers);
  CAF_CHECK(how.lease == standard.lease);
  CAF_CHECK(how.timeout == standard.timeout);
  CAF_CHECK(how.on_failure == standard.on_failure);
  CAF_CHECK(how.on_decode_failure == standard.on_decode_failure);
  CAF_CHECK(c.queues[0].exec.empty());
  CAF_CHECK(c.queues[0].queue.description.kind() == form::row_lock);
}

CAF_TEST(C-212 who serves a queue by a function may let it have a transaction) {
  const auto q = parsed(
    queue("isolation = \"serializable\"", payload + "locked_until = \"u\""));
  CAF_CHECK(refusal(check(q.queue)).code() == errc::invalid_setting);
  auto written = q.queue;
  written.transactional = true;
  unbox(check(written));
}

CAF_TEST(C-007 a table from a file equals the one made by hand) {
  table_spec spec;
  spec.name = "jobs";
  spec.columns = {{"body", column_role::payload},
                  {"id", column_role::id, true, column_type::integer}};
  CAF_CHECK(
    parsed(queue("", payload + "generated = [\"id\"]")).queue.description
    == unbox(table::make(spec)));
}

CAF_TEST(C-012 custom events are one text or several) {
  auto spec = table_spec{};
  spec.name = "jobs";
  spec.columns = {{"id", column_role::id}, {"body", column_role::payload}};
  spec.custom = {{event::ack, {}, {"DELETE FROM jobs WHERE id = :id"}},
                 {event::discard, {}, {"SELECT :id", "SELECT :now"}}};
  const auto q = parsed(queue("", payload) + R"([queue.q.custom]
discard = ["SELECT :id", "SELECT :now"]
ack = "DELETE FROM jobs WHERE id = :id"
)");
  CAF_CHECK(q.queue.description == unbox(table::make(spec)));
}

CAF_TEST(row mode without data leaves the other columns to the database) {
  const auto q = parsed(
    queue("", "attempt = \"n\"\ngenerated = [\"id\", \"at\"]"));
  CAF_CHECK(q.all_columns);
  const std::vector<table_column> found{
    {"to"}, {"n"}, {"id"}, {"at"}, {"subject"}};
  CAF_CHECK_EQUAL(names(unbox(list_columns(q, found)).description),
                  "id* n at* to subject ");
  CAF_CHECK(!parsed(queue("data = [\"to\"]")).all_columns);
  CAF_CHECK(!parsed(queue("", payload)).all_columns);
}

CAF_TEST(C-016 a lock key names any column of the table) {
  const auto q = parsed(queue("lock_key = \"c-{customer}\"", payload));
  CAF_CHECK(q.queue.description.kind() == form::advisory);
  CAF_CHECK_EQUAL(names(q.queue.description), "id body customer ");
}

CAF_TEST(an outbox is read as a queue over its records) {
  const auto c = unbox(parse(outbox_text(R"(processed = "when_handled"
resend_after = "5m"
unsent = "skip"
keep = "2d"
timeout = "3s"
exec = ["./publish"]
)",
                                         R"(created_at = "born"
processed_at = "done"
generated = ["id", "born"]
[outbox.o.custom]
recover = "SELECT * FROM box WHERE called = :group"
)")));
  CAF_REQUIRE_EQUAL(c.outboxes.size(), 1u);
  const auto& o = c.outboxes[0];
  CAF_CHECK(o.until_handled);
  CAF_CHECK(o.records.queue.ended_by_others);
  CAF_CHECK(o.resend_after == 5min);
  CAF_CHECK(o.keep == 48h);
  CAF_CHECK(o.records.exec == (std::vector<std::string>{"./publish"}));
  CAF_CHECK_EQUAL(o.records.where, "jobs.toml:1");
  const auto& queue = o.records.queue;
  CAF_CHECK_EQUAL(queue.group(), "o");
  CAF_CHECK(queue.settings.on_decode_failure.what
            == failure_policy::kind::drop);
  CAF_CHECK(queue.settings.on_failure.what == failure_policy::kind::retry);
  CAF_CHECK(queue.settings.timeout == 3s);
  CAF_CHECK_EQUAL(names(queue.description), "id* called done born* body ");
  CAF_CHECK(queue.description.has_custom(event::recover));
}

CAF_TEST(an outbox counts a record as processed once it is sent) {
  const auto c = unbox(parse(outbox_text("")));
  const auto& o = c.outboxes.at(0);
  CAF_CHECK(!o.until_handled);
  CAF_CHECK(o.resend_after == 30s);
  CAF_CHECK(!o.keep);
  const auto& how = o.records.queue.settings;
  CAF_CHECK(how.on_failure == subscription_settings{}.on_failure);
  CAF_CHECK(how.on_decode_failure == keep_row);
  CAF_CHECK(how.timeout == 5min);
}

CAF_TEST(a schedule has its times and what it adds to which queue) {
  const auto c = unbox(parse(queue("", payload) + R"([schedule.morning]
at = "0 7 * * 1-5 Europe/Berlin"
queue = "q"
payload = "all"
headers = { lang = "de" }
missed = "skip"
[schedule.plain]
at = "@daily"
queue = "q"
)"));
  CAF_REQUIRE_EQUAL(c.schedules.size(), 2u);
  const auto& morning = c.schedules[0];
  CAF_CHECK_EQUAL(morning.at, "0 7 * * 1-5 Europe/Berlin");
  CAF_CHECK_EQUAL(morning.message.name, "q");
  CAF_CHECK_EQUAL(morning.message.payload, "all");
  CAF_CHECK(morning.message.headers == (header_map{{"lang", "de"}}));
  CAF_CHECK_EQUAL(morning.how.name, "morning");
  CAF_CHECK(morning.how.missed == missed_slots::skip);
  CAF_CHECK_EQUAL(c.schedules[1].how.name, "plain");
  CAF_CHECK(c.schedules[1].how.missed == missed_slots::run_once);
}

CAF_TEST(a message goes by its whole name before a beginning of it) {
  const auto c = unbox(parse(R"([queue.all]
table = "a"
columns = { id = "id" }
[queue.mails]
table = "m"
columns = { id = "id" }
[queue.urgent]
table = "u"
columns = { id = "id" }
[routes]
"mails.*" = "mails"
"mails.urgent.*" = "urgent"
"mails.urgent.late" = "all"
)"));
  const auto led = [&c](std::string_view name) {
    const auto* to = c.find_route(name);
    return to ? to->queue.name : "nowhere";
  };
  CAF_CHECK_EQUAL(led("mails.welcome"), "mails");
  CAF_CHECK_EQUAL(led("mails.urgent.now"), "urgent");
  CAF_CHECK_EQUAL(led("mails.urgent.late"), "all");
  CAF_CHECK_EQUAL(led("orders"), "nowhere");
}
