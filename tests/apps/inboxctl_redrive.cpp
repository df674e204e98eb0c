#define CAF_SUITE inboxctl_redrive
#include "inbox/test/unit.hpp"
#include "samples.hpp"
#include "user.hpp"

#include "inbox/admin.hpp"
#include "inbox/any/by_url.hpp"

using namespace inbox::test;

namespace {

constexpr auto to_group = "max_attempts = 5\ndead_letter = \"emails.dead\"\n";

using words = std::vector<std::string>;

/// Runs a test at each place, with this many jobs in the standard queue "q".
void with_jobs(int count, const std::function<void(const place&)>& test) {
  for (const auto& at : places()) {
    CAF_MESSAGE(at->product());
    at->configure("[standard_table]\nname = \"@inbox_jobs\"\n");
    at->run({"migrate"});
    at->run(
      {"enqueue", "q", "--payload", "x", "--count", std::to_string(count)});
    test(*at);
  }
}

void update(const place& at, const std::string& change) {
  at.sql("UPDATE @inbox_jobs SET " + change);
}

std::size_t jobs_where(const place& at, const std::string& condition) {
  return at.sql("SELECT id FROM @inbox_jobs WHERE " + condition)->size();
}

std::string listed_ids(const place& at, words filter) {
  filter.insert(filter.begin(), {"list", "q", "--json"});
  const auto listed = at.run(filter).json();
  std::string ids;
  for (const auto& job : listed["rows"])
    ids += (ids.empty() ? "" : " ") + job["id"].dump();
  return ids;
}

} // namespace

CAF_TEST(dead letters are listed and redriven by their cause) {
  with_jobs(1210, [](const place& at) {
    update(at, "status = 'failed', finished_at = '2020-01-02 00:00:00', "
               "last_error = 'a Timeout' WHERE id > 1");
    update(at, "last_error = '100%', partition_key = 'ada' WHERE id IN (2, 3)");
    update(at, "finished_at = '2020-01-04 00:00:00' WHERE id = 3");
    update(at, "unique_key = 'taken' WHERE id IN (1, 500)");
    CAF_CHECK_EQUAL(listed_ids(at, {"--error", "%"}), "3 2");
    CAF_CHECK_EQUAL(listed_ids(at, {"--key", "ada", "--limit", "1"}), "3");
    CAF_CHECK_EQUAL(listed_ids(at, {"--since", "2020-01-03", "--until", "1d"}),
                    "3");
    CAF_CHECK_EQUAL(at.run({"redrive", "q", "--error", "other"}).out,
                    "redrove 0 dead letters into q\n");
    CAF_CHECK_EQUAL(at.run({"redrive", "q", "--until", "1d", "--dry-run"}).out,
                    "would redrive 1209 dead letters into q\n");
    const auto ended = at.run({"redrive", "q", "--error", "timeout"});
    CAF_CHECK_EQUAL(ended.out, "redrove 1206 dead letters into q\n");
    CAF_CHECK(ended.says("1 dead letter stays"));
    CAF_CHECK_EQUAL(jobs_where(at, "status = 'failed'"), 3u);
  });
}

CAF_TEST(a cancel of many jobs ends only unclaimed ones of its queue at once) {
  with_jobs(300, [](const place& at) {
    update(at, "partition_key = 'ada' WHERE id > 120");
    update(at, "status = 'failed' WHERE id = 200");
    update(at, "unique_key = 'ada' WHERE id = 7");
    CAF_CHECK_EQUAL(listed_ids(at, {"--unique", "ada"}), "7");
    CAF_CHECK_EQUAL(at.run({"cancel", "q", "--key", "bob"}).out,
                    "cancelled 0 jobs of q\n");
    CAF_CHECK_EQUAL(at.run({"cancel", "q", "--key", "ada", "--dry-run"}).out,
                    "would cancel 179 jobs of q\n");
    CAF_CHECK_EQUAL(at.run({"cancel", "q", "--key", "ada"}).out,
                    "cancelled 179 jobs of q\n");
    // These jobs change between a search and its cancel.
    update(at, "queue = 'other' WHERE id = 1");
    update(
      at,
      "status = 'running', locked_until = '2099-01-01 00:00:00' WHERE id = 2");
    inbox::admin admin{inbox::any::pool(at.url())};
    const auto queue = unbox(
      inbox::standard_queue("q", {}, at.table("inbox_jobs")));
    const auto states = unbox(admin.cancel(
      queue, {1, 2, 3}, {.wait = {}, .in_bulk = true, .skips_running = true}));
    using enum inbox::cancel_state;
    CAF_CHECK((states == std::vector{not_found, not_found, cancelled}));
    CAF_CHECK_EQUAL(jobs_where(at, "status = 'discarded' AND attempts = 0"),
                    180u);
  });
}

CAF_TEST(each state that is printed selects its jobs) {
  with_jobs(5, [](const place& at) {
    at.run({"cancel", "q", "1"});
    update(at, "status = 'discarded', finished_at = '2020-01-02 00:00:00', "
               "last_error = 'expired at noon' WHERE id = 2");
    update(at, "status = 'done', finished_at = run_at WHERE id = 3");
    update(at, "run_at = '2099-01-01 00:00:00' WHERE id = 4");
    update(at, "status = 'discarded', finished_at = '2020-01-01 00:00:00', "
               "last_error = 'the card has expired' WHERE id = 5");
    at.run({"enqueue", "parts", "--payload", "x", "--then", "q"});
    const auto parent = at.sql(
                            "SELECT max(id) FROM @inbox_jobs WHERE queue = 'q'")
                          ->at(0, 0)
                          .to_display();
    CAF_CHECK_EQUAL(listed_ids(at, {"--state", "cancelled"}), "1");
    CAF_CHECK_EQUAL(listed_ids(at, {"--state", "expired"}), "2");
    CAF_CHECK_EQUAL(listed_ids(at, {"--state", "dropped"}), "5");
    CAF_CHECK_EQUAL(listed_ids(at, {"--state", "discarded"}), "1 2 5");
    CAF_CHECK_EQUAL(listed_ids(at, {"--state", "waiting"}), parent);
    CAF_CHECK_EQUAL(listed_ids(at, {"--state", "unfinished"}), parent + " 4");
    CAF_CHECK_EQUAL(
      at.run({"move", "q", "--to", "r", "--state", "waiting"}).out,
      "moved 1 job of q into r\n");
  });
}

CAF_TEST(a mistaken filter is refused with its cause) {
  const auto at = sqlite_place(lease_queue(to_group));
  const std::vector<std::pair<words, std::string>> mistakes{
    {{"cancel", "emails"}, "or one of --state"},
    {{"cancel", "emails", "1", "--key", "k"}, "excludes"},
    {{"cancel", "emails", "--since", "noon"}, "an age such as 2h"},
    {{"list", "emails", "--since", "now", "--until", "1h 30m"}, "swap them"},
    {{"redrive", "emails", "--since", "1h", "--until", "1h"}, "a later end"},
    {{"cancel", "emails", "--since", "1h"}, "add --until"},
    {{"cancel", "emails", "--error", "x", "--since", "1h"}, "omit --since"},
    {{"redrive", "emails", "--children", "--key", "k"}, "excludes"},
    {{"redrive", "emails", "--key", ""}, "is a variable unset?"},
    {{"redrive", "emails", "--id", "1", "--key", "k"}, "excludes"},
    {{"redrive", "emails", "--error", "x"}, "no last_error column"}};
  for (const auto& [line, cause] : mistakes) {
    const auto ended = at->run(line);
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 2);
    CAF_CHECK(ended.says(cause));
  }
}

CAF_TEST(dead letters of a group are listed and go back) {
  for_each_place(lease_queue(to_group), [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x", "--count", "4"});
    at.sql("UPDATE @jobs SET queue = 'emails.dead', attempt = 6, due = "
           "'2099-01-01 00:00:00' WHERE id > 1");
    const auto listed
      = at.run({"list", "emails", "--state", "dead", "--json"}).json();
    CAF_REQUIRE_EQUAL(listed["rows"].size(), 3u);
    CAF_CHECK_EQUAL(listed["rows"][0]["id"], 2);
    CAF_CHECK_EQUAL(listed["rows"][0]["state"], "dead");
    CAF_CHECK_EQUAL(listed["rows"][0]["attempt"], 6);
    CAF_CHECK_EQUAL(
      at.run({"list", "emails", "--state", "failed", "--json"}).json(), listed);
    CAF_CHECK(at.run({"list", "emails"}).says("add --state dead"));
    CAF_CHECK_EQUAL(
      at.run({"redrive", "emails", "2", "--id", "3", "--dry-run"}).out,
      "would redrive 2 dead letters into emails\n");
    CAF_CHECK_EQUAL(at.run({"redrive", "emails", "--dry-run"}).out,
                    "would redrive 3 dead letters into emails\n");
    const auto named = at.run(
      {"redrive", "emails", "--id", "2", "--id", "77", "--json"});
    CAF_CHECK_EQUAL(named.out,
                    "{\"queue\":\"emails\",\"redriven\":1,\"kept\":0}\n");
    CAF_CHECK_EQUAL(named.code, 1);
    CAF_CHECK(named.says("77 is not a dead letter of emails"));
    const auto rest = at.run({"redrive", "emails", "--to", "letters"});
    CAF_MESSAGE(rest.err);
    CAF_CHECK_EQUAL(rest.out, "redrove 2 dead letters into letters\n");
    const auto ready
      = at.run({"list", "emails", "--state", "ready", "--json"}).json();
    CAF_REQUIRE_EQUAL(ready["rows"].size(), 2u);
    CAF_CHECK_EQUAL(ready["rows"][1]["attempt"], 1);
    CAF_CHECK_EQUAL(
      at.sql("SELECT id FROM @jobs WHERE queue = 'letters'")->size(), 2u);
  });
}

CAF_TEST(an id that is in the queue already keeps none of the others back) {
  for_each_place(dead_letters_queue(), [](const place& at) {
    at.run({"enqueue", "bare", "--payload", "alive"}); // id 1
    for (const std::string id : {"1", "2", "9007199254740993"})
      at.sql("INSERT INTO @dead (id, body) VALUES (" + id + ", 'dead')");
    const auto ended = at.run({"redrive", "bare", "--json"});
    CAF_CHECK_EQUAL(ended.code, 1);
    CAF_CHECK(ended.out.starts_with(
      R"({"queue":"bare","redriven":2,"kept":1,"rejected":[{"id":1,)"));
    CAF_CHECK(ended.says("1 dead letter stays"));
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @dead")->size(), 1u);
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @bare_jobs")->size(), 3u);
    at.sql("DELETE FROM @bare_jobs");
    CAF_CHECK_EQUAL(at.run({"redrive", "bare", "--id", "1"}).out,
                    "redrove 1 dead letter into bare\n");
    CAF_CHECK_EQUAL(at.run({"redrive", "bare", "--to", "x"}).code, 2);
  });
}

CAF_TEST(X-9 a dead letter brings back its id and what nobody described) {
  for_each_place(dead_letters_queue(), [](const place& at) {
    for (const std::string table : {"@bare_jobs", "@dead"})
      at.sql("ALTER TABLE " + table + " ADD tenant varchar(9)");
    if (at.product() == "Postgres")
      at.sql("ALTER TABLE @bare_jobs ALTER id SET GENERATED ALWAYS");
    at.sql("INSERT INTO @dead (id, body, tenant) VALUES (70, 'x', 'ada')");
    const auto ended = at.run({"redrive", "bare"});
    CAF_MESSAGE(ended.err);
    const auto back = at.sql("SELECT id, tenant FROM @bare_jobs");
    CAF_REQUIRE_EQUAL(back->size(), 1u);
    CAF_CHECK_EQUAL(back->at(0, 0).to_display(), "70");
    CAF_CHECK_EQUAL(back->at(0, 1).to_display(), "ada");
  });
}

CAF_TEST(a queue without dead letters is told where to name them) {
  const auto at = sqlite_place(lease_queue());
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"redrive", "emails"},
        {"list", "emails", "--state", "dead"}}) {
    const auto ended = at->run(words);
    CAF_CHECK_EQUAL(ended.code, 2);
    CAF_CHECK(ended.says("dead_letter"));
  }
}
