#define CAF_SUITE settings_refusals
#include "settings_text.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

const auto lease = payload + "locked_until = \"until\"\nattempt = \"n\"\n";

/// A text that is refused, and how the message begins.
struct refused {
  std::string text;
  errc code;
  std::string message;
};

void check(const refused& expected) {
  CAF_MESSAGE(expected.text);
  const auto why = refusal(parse(expected.text));
  CAF_CHECK_EQUAL(why.message().substr(0, expected.message.size()),
                  expected.message);
  CAF_CHECK(why.code() == expected.code);
}

} // namespace

CAF_TEST(each refusal names file and line and what to do) {
  const auto roles = std::string{
    "id, group, partition_key, unique_key, priority, retry_after, attempt, "
    "locked_until, status, processed_at, created_at, last_error, history, "
    "result, progress, run_id, parent, headers, payload, max_attempts, "
    "max_retries, fifo, replaces, "
    "generated, status_values, attempts_from"};
  const refused cases[] = {
    {"[queue.q\n", errc::invalid_config, "jobs.toml:1: not readable as TOML: "},
    {"a = 1\na = 2\n", errc::invalid_config, "jobs.toml:2: not readable as "},
    {"\nqueues = 1\n", errc::invalid_config,
     "jobs.toml:2: unknown key \"queues\"; legal keys: database, "
     "standard_table, queue"},
    {"[database]\nulr = \"x\"\n", errc::invalid_config,
     "jobs.toml:2: [database] unknown key \"ulr\"; legal keys: url, pool, "
     "listen_notify, prepared_statements, wal, password_file"},
    {"[standard_table]\n[queue.q.own]\nack = \"SELECT 1\"\n",
     errc::invalid_config,
     "jobs.toml:2: [queue.q] unknown key \"own\"; custom SQL goes into "
     "[queue.q.custom]"},
    {"[!]\n", errc::invalid_config, "jobs.toml:1: not readable as TOML"},
    {"\u0436 = 1\n", errc::invalid_config, "jobs.toml:1: not readable as TOML"},
    {"a = \"\"\"\\\n \u00e9\"\"\"\n", errc::invalid_config,
     "jobs.toml:1: unknown key \"a\""},
    {"queue = 3\n", errc::invalid_config,
     "jobs.toml:1: queue must be a table; write [queue] and its keys below"},
    {"[queue]\nq = 3\n", errc::invalid_config,
     "jobs.toml:2: queue.q must be a table; write [queue.q] and its keys "
     "below"},
    {"[database]\npool = 1\n", errc::invalid_setting,
     "jobs.toml:2: [database] pool must be a whole number, 2 or more; it is 1"},
    {"[database]\nurl = 5\n", errc::invalid_setting,
     "jobs.toml:2: [database] url must be a string; put it in quotes"},
    {"[database]\nwal = \"yes\"\n", errc::invalid_setting,
     "jobs.toml:2: [database] wal must be true or false, without quotes"},
    {"[database]\nurl = \"a${PASSWORD}\"\n", errc::invalid_config,
     "jobs.toml:2: the environment variable PASSWORD is not set; set it or "
     "write the value itself"},
    {"[database]\nurl = \"a${\"\n", errc::invalid_config,
     "jobs.toml:2: a string contains ${ without a variable name and }; write "
     "${NAME}"},
    {queue("workrs = 4"), errc::invalid_config,
     "jobs.toml:3: [queue.q] unknown key \"workrs\"; legal keys: table, "
     "lock_key, clock, isolation, mode, columns, data, "
     "header_columns, custom, group, workers, "
     "batch, workers_by_key, ordered_by_key, fair_by_key, "
     "most_at_once, most_a_minute, commit_every, "
     "prefetch, handler_pool, timeout, "
     "poll_interval, lease, max_attempts, max_age, expires_after, dead_letter, "
     "on_decode_failure, on_failure, backoff, drain_timeout, keep_finished, "
     "delete_when_done, exec, long_running"},
    {queue("workers = 0"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] workers must be a whole number, 1 or more; it is "
     "0"},
    {queue("batch = -1"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] batch must be a whole number, 1 or more; it is "
     "-1"},
    {queue("prefetch = 4294967296"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] prefetch must be a whole number, 1 or more; it is "
     "4294967296"},
    {queue("workers = \"4\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] workers must be a whole number, 1 or more, "
     "without quotes"},
    {queue("timeout = \"5 minutes\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] timeout: \"5 minutes\" is not a duration; "},
    {queue("lease = \"500ms\"", lease), errc::invalid_setting,
     "jobs.toml:3: [queue.q] lease is 500ms; it must be at least 1s"},
    {queue("lease = \"30s\"", payload), errc::invalid_setting,
     "jobs.toml:3: [queue.q] lease is set and no column of the table has the "
     "role locked_until; "},
    {queue("poll_interval = \"0s\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] poll_interval is 0s; it must be at least 1ms"},
    {queue("clock = \"server\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] clock is \"server\"; legal values: host, "
     "database"},
    {queue("clock = \"database\"", lease), errc::lease_on_database_clock,
     "jobs.toml:3: [queue.q] the locked_until column \"until\" makes "},
    {queue("isolation = \"snapshot\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] isolation is \"snapshot\"; legal values: "
     "read_uncommitted, read_committed, repeatable_read, serializable"},
    {queue("isolation = \"serializable\"\nmode = \"immediate\""),
     errc::invalid_setting,
     "jobs.toml:4: [queue.q] isolation and mode are both set; "},
    {queue("isolation = \"serializable\"\nexec = [\"a\"]", lease),
     errc::invalid_setting,
     "jobs.toml:3: [queue.q] isolation is serializable, and in the lease "
     "form "},
    {queue("mode = \"immediate\"\nexec = [\"a\"]\nlock_key = \"{id}\""),
     errc::invalid_setting,
     "jobs.toml:3: [queue.q] mode is immediate, and in the advisory form "},
    {queue("\ncommit_every = 5", lease), errc::invalid_setting,
     "jobs.toml:4: [queue.q] commit_every is for the row lock form, "},
    {queue("most_at_once = 0"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] most_at_once must be a whole number, 1 or more; "},
    {queue("most_a_minute = 60"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] most_a_minute is set and no column of the table "
     "has the role retry_after, "},
    {queue("handler_pool = 0"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] handler_pool must be a whole number, 1 or more; "},
    {queue("on_failure = \"explode\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] on_failure: \"explode\" is not a policy; "},
    {queue("on_failure = \"retry_after:1m\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] on_failure must be retry, drop, ack or stop; "},
    {queue("on_failure = \"drop\"\nbackoff = { first = \"1s\" }"),
     errc::invalid_setting,
     "jobs.toml:4: [queue.q] backoff belongs to on_failure = \"retry\"; "},
    {queue("backoff = { frst = \"1s\" }"), errc::invalid_config,
     "jobs.toml:3: [queue.q.backoff] unknown key \"frst\"; legal keys: first, "
     "factor, cap, jitter, step"},
    {queue("backoff = { factor = \"2\" }"), errc::invalid_setting,
     "jobs.toml:3: [queue.q.backoff] factor must be a number, without quotes"},
    {queue("backoff = { factor = 0.5 }", "group = \"g\""),
     errc::invalid_setting, "jobs.toml:3: [queue.q] backoff.factor is 0.5; "},
    {queue("exec = \"./send\""), errc::invalid_setting,
     "jobs.toml:3: [queue.q] exec must be a list of strings, such as "},
    {queue("exec = []"), errc::invalid_setting,
     "jobs.toml:3: [queue.q] exec must be a program and its arguments, such "
     "as "},
    {queue("max_attempts = 3", lease), errc::declaration,
     "jobs.toml:3: [queue.q] max_attempts is set without dead_letter; "},
    {queue("dead_letter = \"d\"", lease), errc::declaration,
     "jobs.toml:3: [queue.q] dead_letter is set without max_attempts; "},
    {queue("max_age = \"2d\"", lease), errc::declaration,
     "jobs.toml:3: [queue.q] max_age is set without dead_letter; "},
    {queue("max_attempts = 3\ndead_letter = \"d\"", payload), errc::declaration,
     "jobs.toml:3: [queue.q] max_attempts is set and no column of the table "
     "has the role attempt; "},
    {queue("group = \"g\"", payload), errc::invalid_setting,
     "jobs.toml:3: [queue.q] group is set and no column of the table has the "},
    {"[queue.q]\n[queue.q.columns]\nid = \"id\"\n", errc::invalid_config,
     "jobs.toml:1: [queue.q] names no table; add one to this section"},
    {"[queue.q]\ntable = \"a.b.c\"\n", errc::invalid_description,
     "jobs.toml:2: [queue.q] table: \"a.b.c\" contains more than one dot; "},
    {"[queue.q]\ntable = \"jobs\"\n", errc::invalid_description,
     "jobs.toml:1: [queue.q] no column has the role id; "},
    {queue("", "atempt = \"n\""), errc::invalid_config,
     "jobs.toml:6: [queue.q.columns] unknown key \"atempt\"; legal keys: "
       + roles},
    {queue("", "attempt = \"id\""), errc::invalid_description,
     "jobs.toml:6: [queue.q.columns] the column \"id\" already has the role "
     "id; "},
    {queue("data = [\"id\"]"), errc::invalid_description,
     "jobs.toml:3: [queue.q] data names \"id\", which is already named; "},
    {queue("", payload + "generated = [\"idd\"]"), errc::invalid_description,
     "jobs.toml:7: [queue.q.columns] generated names \"idd\", which is not "},
    {queue("", payload + "generated = [\"id\", \"id\"]"), errc::invalid_setting,
     "jobs.toml:7: [queue.q.columns] generated names \"id\" twice"},
    {queue("lock_key = \"{id\"", payload), errc::invalid_description,
     "jobs.toml:3: [queue.q] the lock_key \"{id\" has a { without a } after "},
    {queue("lock_key = \"{x}\"\ndata = [\"a\"]", payload),
     errc::invalid_description,
     "jobs.toml:3: [queue.q] the lock_key \"{x}\" names {x}, which is not a "},
    {queue("lock_key = \"{id}\"", payload + "group = \"g\"\nfifo = true"),
     errc::invalid_description,
     "jobs.toml:3: [queue.q] fifo does not go with lock_key; put {g} into "},
  };
  for (const auto& c : cases)
    check(c);
}

CAF_TEST(C-012 custom events of a file are refused with their line) {
  const auto with = [](const std::string& custom) {
    return queue("", lease) + "[queue.q.custom]\n" + custom + "\n";
  };
  const refused cases[] = {
    {with("akc = \"SELECT :id\""), errc::invalid_config,
     "jobs.toml:10: [queue.q.custom] unknown key \"akc\"; legal keys: claim, "
     "fetch, ack, retry, retry_after, snooze, discard, dead_letter, extend, "
     "lock, unlock"},
    {with("ack = 1"), errc::invalid_setting,
     "jobs.toml:10: [queue.q.custom] ack must be a list of strings, such as "},
    {with("ack = [1]"), errc::invalid_setting,
     "jobs.toml:10: [queue.q.custom] ack must be a list of strings, such as "},
    {with("ack = []"), errc::invalid_description,
     "jobs.toml:9: [queue.q] the custom ack has no SQL; "},
    {with("ack = \"SELECT :di\""), errc::invalid_description,
     "jobs.toml:9: [queue.q] the custom ack names :di, which is not available "
     "in the lease form; the available values are: :id, "},
    {with("ack = \"DELETE FROM jobs\""), errc::invalid_description,
     "jobs.toml:9: [queue.q] the custom ack does not use :id; "},
    {with("lock = \"SELECT :key\""), errc::invalid_description,
     "jobs.toml:9: [queue.q] only the advisory form takes locks; "},
    {with("publish = \"SELECT 1\""), errc::invalid_setting,
     "jobs.toml:9: [queue.q] no event is called publish: "},
    {queue("custom = 3", lease), errc::invalid_config,
     "jobs.toml:3: queue.q.custom must be a table; write [queue.q.custom] and "
     "its keys below"},
  };
  for (const auto& c : cases)
    check(c);
}

CAF_TEST(an outbox and a route are refused with their line) {
  const refused cases[] = {
    {"[outbox.video.uploaded]\n", errc::invalid_config,
     "jobs.toml:1: [outbox.video] unknown key \"uploaded\"; if it is part of "
     "the name, write [outbox.\"video.uploaded\"]; legal keys: "},
    {"[queue.a.b.c]\nworkers = 2\n", errc::invalid_config,
     "jobs.toml:1: [queue.a] unknown key \"b\"; if it is part of the name, "
     "write [queue.\"a.b.c\"]; "},
    {outbox_text("prefetch = 4"), errc::invalid_config,
     "jobs.toml:3: [outbox.o] unknown key \"prefetch\"; legal keys: table, "
     "columns, custom, processed, resend_after, unsent, keep, timeout, exec, "
     "url, secrets, workers, batch, ordered, topic, source, cloudevents, "
     "type_header, poll_interval, lease"},
    {outbox_text("ordered = true"), errc::invalid_setting,
     "jobs.toml:3: [outbox.o] ordered needs columns with the roles "
     "partition_key and locked_until; "},
    {outbox_text("url = \"nats://broker\"\nexec = [\"x\"]"),
     errc::invalid_setting,
     "jobs.toml:3: [outbox.o] url and exec are both set; "},
    {outbox_text("processed = \"when_read\""), errc::invalid_setting,
     "jobs.toml:3: [outbox.o] processed is \"when_read\"; legal values: "
     "when_sent, when_handled"},
    {outbox_text("unsent = \"retry\""), errc::invalid_setting,
     "jobs.toml:3: [outbox.o] unsent is \"retry\"; legal values: fail, "
     "set_aside, skip"},
    {outbox_text("timeout = 5"), errc::invalid_setting,
     "jobs.toml:3: [outbox.o] timeout needs a unit; for seconds, write "},
    {"[outbox.\"mails.*\"]\ntable = \"t\"\n", errc::invalid_setting,
     "jobs.toml:1: [outbox.mails.*] an outbox is named after one message, and "
     "* is not a wildcard here"},
    {outbox_text("keep = \"1d\""), errc::invalid_setting,
     "jobs.toml:3: [outbox.o] keep is set and no column of the table has the "
     "role processed_at, "},
    {outbox_text("", "group = \"g\""), errc::invalid_config,
     "jobs.toml:8: [outbox.o.columns] unknown key \"group\"; legal keys: id, "
     "name, retry_after, attempt, locked_until, processed_at, created_at, "
     "last_error, history, headers, payload, partition_key, generated"},
    {outbox_text("", "headers = \"called\""), errc::invalid_description,
     "jobs.toml:8: [outbox.o.columns] the column \"called\" already has the "
     "role name; "},
    {"[outbox.o]\ntable = \"t\"\ncolumns = { id = \"id\" }\n",
     errc::invalid_description,
     "jobs.toml:3: [outbox.o] no column has the role name; "},
    {outbox_text("", "[outbox.o.custom]\nclaim = \"SELECT :limit\""),
     errc::invalid_config,
     "jobs.toml:9: [outbox.o.custom] unknown key \"claim\"; legal keys: fetch, "
     "ack, retry, discard, recover"},
    {"[routes]\n\"mails.*\" = \"mials\"\n", errc::unknown_queue,
     "jobs.toml:2: [routes] \"mails.*\" is routed to the queue \"mials\", "
     "which "},
    {"[routes]\nmails = 1\n", errc::invalid_setting,
     "jobs.toml:2: [routes] mails must be a string; put it in quotes"},
  };
  for (const auto& c : cases)
    check(c);
}

CAF_TEST(a schedule is refused with its line) {
  const auto with = [](const std::string& lines) {
    return queue("") + "[schedule.s]\n" + lines;
  };
  const refused cases[] = {
    {with("when = \"@daily\"\n"), errc::invalid_config,
     "jobs.toml:7: [schedule.s] unknown key \"when\"; legal keys: at, queue, "
     "payload, headers, missed"},
    {with("queue = \"q\"\n"), errc::invalid_setting,
     "jobs.toml:6: [schedule.s] at: \"\": expected five fields"},
    {with("queue = \"q\"\nat = \"0 25 * * *\"\n"), errc::invalid_setting,
     "jobs.toml:8: [schedule.s] at: \"0 25 * * *\": the hour \"25\" is not "},
    {with("priority = \"1\"\n"), errc::invalid_setting,
     "jobs.toml:7: [schedule.s] priority must be a whole number"},
    {with("unique_key = \"\"\n"), errc::invalid_setting,
     "jobs.toml:7: [schedule.s] unique_key is empty"},
    {with("on_duplicate = \"replace\"\n"), errc::invalid_setting,
     "jobs.toml:7: [schedule.s] on_duplicate needs a unique_key"},
    {with("at = \"@daily\"\nqueue = \"p\"\n"), errc::unknown_queue,
     "jobs.toml:8: [schedule.s] queue is \"p\", which the file does not "},
    {with("at = \"@daily\"\nqueue = \"q\"\nmissed = \"all\"\n"),
     errc::invalid_setting,
     "jobs.toml:9: [schedule.s] missed is \"all\"; legal values: run_once, "
     "run_all, skip"},
    {with("at = \"@daily\"\nqueue = \"q\"\nheaders = { n = 1 }\n"),
     errc::invalid_setting,
     "jobs.toml:9: [schedule.s.headers] n must be a string; put it in quotes"},
  };
  for (const auto& c : cases)
    check(c);
}

CAF_TEST(a key with too many parts is refused) {
  std::string key = "a";
  while (key.size() < 200'000)
    key += ".a";
  for (const auto& text :
       {key + " = 1", "[" + key + "]", "a = {b = '#', " + key + " = 1}"})
    CAF_CHECK_EQUAL(
      refusal(parse("\n" + text)).message(),
      "jobs.toml:2: a key is nested deeper than the limit of 1000 levels");
  for (const auto& text : {"a = '" + key + "'", R"(a = "\")" + key + '"',
                           "a = '''it's\n" + key + "'''", "a = 1 # " + key})
    CAF_CHECK(
      refusal(parse(text)).message().starts_with("jobs.toml:1: unknown key"));
}

CAF_TEST(a file that cannot be read is refused and named) {
  for (const auto* file : {"/no/such/inboxctl.toml", "/"}) {
    const auto why = refusal(read_configuration(file));
    CAF_CHECK(why.code() == errc::invalid_config);
    CAF_CHECK(
      why.message().starts_with(std::string{file} + ": cannot be read: "));
  }
}
