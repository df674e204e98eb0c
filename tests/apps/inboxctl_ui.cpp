// What a browser gets from the page, and what it may not do.
#define CAF_SUITE inboxctl_ui
#include "inbox/test/unit.hpp"

#include "inbox/test/sanitizer.hpp"
#include "samples.hpp"
#include "ui_page.hpp"

using namespace inbox::test;
using namespace std::chrono_literals;
using nlohmann::json;

namespace {

constexpr auto keeps_dead = "max_attempts = 5\ndead_letter = \"emails.dead\"\n";

using ids = std::vector<std::string>;

std::chrono::milliseconds quickest_of(int runs,
                                      const std::function<void()>& work) {
  auto quickest = std::chrono::steady_clock::duration::max();
  for (int n = 0; n < runs; ++n) {
    const auto begun = std::chrono::steady_clock::now();
    work();
    quickest = std::min(quickest, std::chrono::steady_clock::now() - begun);
  }
  return std::chrono::ceil<std::chrono::milliseconds>(quickest);
}

} // namespace

CAF_TEST(the page tells how a queue is and lists its rows by state) {
  for_each_place(lease_queue(keeps_dead), [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x", "--count", "7"});
    at.sql("UPDATE @jobs SET due = '2026-01-01 00:00:00' WHERE id <= 2");
    at.sql("UPDATE @jobs SET due = '2099-01-01 00:00:00' WHERE id = 3");
    at.sql("UPDATE @jobs SET locked_until = '2099-01-01 00:00:00' WHERE id = "
           "4");
    at.sql("UPDATE @jobs SET done_at = '2026-01-01 00:00:00' WHERE id IN "
           "(5, 6)");
    at.sql("UPDATE @jobs SET queue = 'emails.dead' WHERE id = 7");
    page seen{at};
    const auto queue = seen.until([](const json& q) {
      return q["now"]["processed"] == 2 && q["now"]["dead"] == 1;
    });
    CAF_CHECK_EQUAL(queue["name"], "emails");
    CAF_CHECK_EQUAL(queue["trouble"], "");
    CAF_CHECK_EQUAL(queue["is"], "lags"); // one is in work, and others wait
    CAF_CHECK_EQUAL(queue["now"]["ready"], 2);
    CAF_CHECK_EQUAL(queue["now"]["in_work"], 1);
    CAF_CHECK_EQUAL(queue["now"]["delayed"], 1);
    CAF_CHECK_GREATER(queue["now"]["oldest_ready_seconds"].get<double>(),
                      86'400);
    CAF_CHECK_GREATER_OR_EQUAL(queue["points"].size(), 1u);
    const auto newest = queue["points"].back()[0].get<std::int64_t>();
    CAF_CHECK(
      seen.read("queues?after=" + std::to_string(newest))["queues"][0]["points"]
        .empty());
    CAF_CHECK(seen.rows("emails&state=ready") == (ids{"1", "2"}));
    CAF_CHECK(seen.rows("emails&state=in-work") == (ids{"4"}));
    CAF_CHECK(seen.rows("emails&state=delayed") == (ids{"3"}));
    CAF_CHECK(seen.rows("emails&state=processed") == (ids{"6", "5"}));
    CAF_CHECK(seen.rows("emails&state=dead") == (ids{"7"}));
    CAF_CHECK_EQUAL(seen.search("emails&state=ready", 1), (ids{"1", "2"}));
    CAF_CHECK_EQUAL(seen.search("emails&state=in-work"), ids{"4"});
    CAF_CHECK_EQUAL(seen.search("emails&state=delayed"), ids{"3"});
    CAF_CHECK_EQUAL(seen.search("emails&state=processed"), (ids{"6", "5"}));
    CAF_CHECK_EQUAL(seen.search("emails&state=dead"), ids{"7"});
    CAF_CHECK_EQUAL(seen.search("emails"),
                    (ids{"1", "2", "4", "3", "7", "6", "5"}));
    CAF_CHECK_EQUAL(seen.get("/api/jobs?queue=emails&error=x")->status, 400);
    CAF_CHECK_EQUAL(seen.get("/api/rows?queue=emails&state=x")->status, 400);
    CAF_CHECK_EQUAL(seen.get("/api/rows?queue=others")->status, 404);
    CAF_CHECK_EQUAL(seen.end().code, 0);
  });
}

CAF_TEST(rows in work are told from ready ones in each form) {
  for (const std::string form : {"", "lock_key = \"@mail_jobs-{id}\"\n"})
    for_each_server(row_lock_queue(form), [](const place& at) {
      at.run({"enqueue", "mail", "--payload", "x", "--count", "3"});
      const auto program = at.script(
        "wait", "while ! [ -e go ]; do sleep 0.05; done\n");
      const auto serve = at.start({"serve", "mail", "--exec", program});
      const page seen{at};
      const auto queue = seen.until([](const json& q) {
        return q["now"]["in_work"] == 1 && q["now"]["ready"] == 2;
      });
      CAF_CHECK(queue["now"]["processed"].is_null());
      CAF_CHECK(queue["now"]["dead"].is_null());
      CAF_CHECK(seen.rows("mail&state=in-work") == (ids{"1"}));
      CAF_CHECK(seen.rows("mail&state=ready") == (ids{"2", "3"}));
      CAF_CHECK_EQUAL(seen.search("mail&state=in-work"), ids{"1"});
      CAF_CHECK_EQUAL(seen.search("mail&state=ready"), (ids{"2", "3"}));
      at.script("go", "");
    });
}

CAF_TEST(services say how quickly rows are finished that a table deletes) {
  for_each_server(row_lock_queue(), [](const place& at) {
    const auto port = std::to_string(10'000 + ::getpid() % 2'000);
    const page seen{at, {"--monitor", port}};
    CAF_CHECK(eventually([&] {
      return seen.log().find("monitor=127.0.0.1:" + port) != std::string::npos;
    }));
    const auto serve = at.start(
      {"serve", "mail", "--monitor", port, "--exec", "true"});
    const auto rate = [](const json& q) {
      return q["now"]["finished_a_second"];
    };
    seen.until([&](const json& q) { return rate(q) == 0; });
    at.run({"enqueue", "mail", "--payload", "x", "--count", "30"});
    const auto queue = seen.until(
      [&](const json& q) { return rate(q).is_number() && rate(q) > 0; });
    CAF_CHECK(queue["now"]["processed"].is_null());
  });
}

CAF_TEST(dead letters go back for whoever has the token) {
  for_each_place(lease_queue(keeps_dead), [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x", "--count", "3"});
    at.sql("UPDATE @jobs SET queue = 'emails.dead', attempt = 6");
    const page seen{at};
    const auto redrive = [&](const json& what, httplib::Headers with) {
      return seen.post("redrive?queue=emails", what, std::move(with))->status;
    };
    const json two{{"ids", {"2", 3, "77"}}};
    CAF_CHECK_EQUAL(redrive(two, {}), 401);
    CAF_CHECK_EQUAL(redrive(two, {{"Authorization", "Bearer wrong"}}), 401);
    auto from_afar = seen.with_token();
    from_afar.emplace("Origin", "http://evil.example");
    CAF_CHECK_EQUAL(redrive(two, from_afar), 403);
    for (const json& none : {json{}, json{{"ids", json::array()}}, json{17}})
      CAF_CHECK_EQUAL(redrive(none, seen.with_token()), 400);
    const auto deep = json::parse(std::string(1000, '[')
                                  + std::string(1000, ']'));
    const auto refused = seen.post("redrive?queue=emails", {{"ids", deep}},
                                   seen.with_token());
    CAF_CHECK_EQUAL(refused->status, 400);
    CAF_CHECK_EQUAL(count_of(refused->body, "limit of 1000 levels"), 1u);
    CAF_CHECK_EQUAL(seen.rows("emails&state=dead").size(), 3u);
    const auto done = seen.post("redrive?queue=emails", two, seen.with_token());
    CAF_CHECK_EQUAL(json::parse(done->body)["redriven"], 2);
    CAF_CHECK(seen.rows("emails&state=dead") == (ids{"1"}));
    CAF_CHECK_EQUAL(
      at.sql("SELECT id FROM @jobs WHERE queue = 'emails' AND attempt = 1")
        ->size(),
      2u);
  });
}

CAF_TEST(a search of the standard table finds each job once) {
  for (const auto& at : places()) {
    at->configure("[standard_table]\nname = \"@inbox_jobs\"\n");
    at->run({"migrate"});
    at->run({"enqueue", "q", "--payload", "x", "--count", "8"});
    at->run({"enqueue", "other", "--payload", "x"});
    for (const std::string change :
         {"run_at = '2026-01-01 00:00:00'", "priority = -1 WHERE id = 2",
          "run_at = '2099-01-01 00:00:00' WHERE id = 3",
          "status = 'done' WHERE id IN (4, 5)",
          "status = 'failed' WHERE id IN (6, 7, 8)",
          "finished_at = '2026-02-01 00:00:00' WHERE id IN (4, 5, 6)",
          "finished_at = '2026-03-01 00:00:00' WHERE id = 7",
          "last_error = 'Disk 100% full!' WHERE id IN (3, 4, 6, 9)",
          "last_error = 'disk 1000 full!' WHERE id = 5",
          "unique_key = 'k''1' WHERE id IN (1, 5)",
          "partition_key = 'k''1' WHERE id IN (1, 3, 7, 9)"})
      at->sql("UPDATE @inbox_jobs SET " + change);
    const page seen{*at};
    const std::pair<std::string, ids> cases[] = {
      {"", {"2", "1", "3", "7", "6", "5", "4", "8"}},
      {"state=ready", {"2", "1"}},
      {"state=delayed", {"3"}},
      {"state=processed", {"5", "4"}},
      {"state=dead", {"6", "7", "8"}},
      {"id=6", {"6"}},
      {"id=9", {}},
      {"key=k%271", {"1", "3", "5", "7"}},
      {"key=k%271&state=dead", {"7"}},
      {"error=dISK%20100%25%20full!", {"3", "6", "4"}},
      {"error=_", {}},
      {"from=2026-01-15T00:00:00Z&until=2026-02-15", {"6", "5", "4"}},
      {"from=2026-02-15", {"3", "7"}}};
    for (const auto& [query, found] : cases) {
      CAF_MESSAGE(at->product() << ": " << query);
      CAF_CHECK_EQUAL(seen.search("q&" + query), found);
    }
    for (const std::string bad :
         {"state=x", "id=1,2", "from=noon", "limit=0", "limit=1001", "limit=x",
          "key=%FF", "error=%00", "cursor=x", "cursor=0.i1", "cursor=0..sz"})
      CAF_CHECK_EQUAL(seen.get("/api/jobs?queue=q&" + bad)->status, 400);
  }
}

CAF_TEST(a search finds jobs without a due time and dead letters in a table) {
  for_each_place(dead_letters_queue(), [](const place& at) {
    at.run({"enqueue", "bare", "--payload", "x"});
    at.sql("INSERT INTO @dead (id, attempt, body) VALUES (1, 6, 'y')");
    const page seen{at};
    CAF_CHECK_EQUAL(seen.search("bare", 1), (ids{"1", "1"}));
    CAF_CHECK_EQUAL(seen.read("job?queue=bare&id=1")["job"]["payload"], "x");
    CAF_CHECK_EQUAL(
      seen.read("job?queue=bare&id=1&state=dead")["job"]["payload"], "y");
  });
  for (const auto& at : places()) {
    at->configure(row_lock_queue());
    if (at->product() == "SQLite") // which has no row lock form
      continue;
    at->sql("CREATE TABLE @mail_jobs (id bigint PRIMARY KEY, attempt int, "
            "body text, due "
            + std::string{at->product() == "Postgres" ? "timestamptz)"
                                                      : "datetime)"});
    at->sql("INSERT INTO @mail_jobs (id, due) VALUES (1, '2026-01-01'), "
            "(2, NULL), (3, NULL), (4, '2025-01-01')");
    CAF_CHECK_EQUAL(page{*at}.search("mail&state=ready", 1),
                    (ids{"2", "3", "4", "1"}));
  }
}

CAF_TEST(an action changes only jobs in the state that it expects) {
  for_each_place(lease_queue(), [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x", "--count", "5"});
    at.sql("UPDATE @jobs SET due = '2099-01-01 00:00:00', attempt = 3");
    at.sql("UPDATE @jobs SET due = '2026-01-01 00:00:00' WHERE id = 2");
    at.sql("UPDATE @jobs SET done_at = due WHERE id = 3");
    at.sql("UPDATE @jobs SET locked_until = due WHERE id = 4");
    at.sql("UPDATE @jobs SET queue = 'other' WHERE id = 5");
    const page seen{at};
    const auto retried = seen.change("retry?queue=emails", {1, 2, 3, 4, 5, 6});
    CAF_CHECK_EQUAL(retried.dump(),
                    R"({"missing":["2","3","4","5","6"],"retried":1})");
    CAF_CHECK_EQUAL(seen.search("emails&state=ready"), (ids{"2", "1"}));
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @jobs WHERE attempt = 3")->size(),
                    5u);
    CAF_CHECK_EQUAL(seen.change("cancel?queue=emails", {1, 3, 5}).dump(),
                    R"({"cancelled":["1"],"missing":["3","5"],"running":[]})");
    for (const std::string action : {"pause", "resume"})
      for (const bool is_first : {true, false})
        CAF_CHECK_EQUAL(seen.change(action + "?queue=emails", {})["changed"],
                        is_first);
  });
}

CAF_TEST(a cancel leaves the advisory locks of a file to its service) {
  const auto at = sqlite_place(row_lock_queue("lock_key = \"mail-{id}\"\n"));
  at->run({"enqueue", "mail", "--payload", "x", "--count", "2"});
  const page seen{*at};
  CAF_CHECK_EQUAL(seen.change("cancel?queue=mail", {1})["cancelled"].size(),
                  1u);
  CAF_CHECK_EQUAL(seen.search("mail"), ids{"2"});
  CAF_CHECK_EQUAL(
    at->run({"serve", "mail", "--until-empty", "--exec", "true"}).code, 0);
}

CAF_TEST(every action needs the token and this origin and a writable page) {
  const auto at = sqlite_place(lease_queue(keeps_dead));
  at->run({"enqueue", "emails", "--payload", "x"});
  const page writable{*at};
  const page read_only{*at, {"--read-only"}};
  auto foreign = writable.with_token();
  foreign.emplace("Origin", "http://other.example");
  const json one{{"ids", {"1"}}};
  for (const std::string action :
       {"pause", "resume", "cancel", "retry", "redrive", "erase"}) {
    const auto path = action + "?queue=emails";
    CAF_CHECK_EQUAL(writable.post(path, one, {})->status, 401);
    CAF_CHECK_EQUAL(writable.post(path, one, foreign)->status, 403);
    CAF_CHECK_EQUAL(writable.get("/api/" + path, writable.with_token())->status,
                    404);
    CAF_CHECK_EQUAL(read_only.post(path, one, read_only.with_token())->status,
                    403);
  }
  for (const auto* path : {"cancel?queue=emails", "retry?queue=emails"})
    for (const auto& selection : {ids{}, ids(1001, "1")})
      CAF_CHECK(writable.change(path, selection).contains("error"));
  CAF_CHECK_EQUAL(read_only.search("emails&state=ready"), ids{"1"});
}

CAF_TEST(an erase deletes only the job that a valid request names) {
  const auto at = sqlite_place(lease_queue(keeps_dead));
  at->run({"enqueue", "emails", "--payload", "x", "--count", "2"});
  const page seen{*at};
  const auto erase = [&seen](const json& body) {
    return seen.post("erase?queue=emails", body, seen.with_token());
  };
  for (const auto* body :
       {"{}", "[]", R"({"id": 1})", R"({"key": ""})", R"({"key": "a\u0000"})",
        R"({"id": "1", "key": "1"})", R"({"id": "1", "dry_run": "true"})"})
    CAF_CHECK_EQUAL(erase(json::parse(body))->status, 400);
  const auto counted = erase({{"id", "1"}, {"dry_run", true}});
  CAF_CHECK_EQUAL(json::parse(counted->body)["jobs"], 1);
  CAF_CHECK_EQUAL(seen.search("emails"), (ids{"1", "2"}));
  CAF_CHECK_EQUAL(erase({{"id", "1"}})->body, counted->body);
  CAF_CHECK_EQUAL(seen.search("emails"), ids{"2"});
  CAF_CHECK_EQUAL(erase({{"id", "1"}})->status, 404);
}

CAF_TEST(a page whose name leads here reads nothing) {
  const auto at = sqlite_place(lease_queue());
  const page seen{*at};
  const httplib::Headers evil{{"Host", "evil.example"}};
  for (const char* path :
       {"/api/queues", "/api/rows?queue=emails&state=ready",
        "/api/row?queue=emails&id=1", "/api/jobs?queue=emails",
        "/api/job?queue=emails&id=1", "/api/schedules",
        "/api/outbox?name=emails"})
    CAF_CHECK_EQUAL(seen.get(path, evil)->status, 401);
}

CAF_TEST(what a row holds comes as data whatever it is) {
  const std::string hostile = "<script>alert(1)</script>\"\\\n";
  for_each_place(lease_queue(keeps_dead), [&](const place& at) {
    at.run({"enqueue", "emails"}, hostile);
    at.run({"enqueue", "emails"}, "\xff\xfe");
    at.run({"enqueue", "emails"}, std::string(100'000, 'x'));
    const page seen{at};
    const auto body = [&](const std::string& id) {
      const auto told = seen.read("row?queue=emails&state=ready&id=" + id);
      for (const auto& c : told["columns"])
        if (c["name"] == "body")
          return c;
      return json{};
    };
    CAF_CHECK_EQUAL(body("1")["text"], hostile);
    CAF_CHECK_EQUAL(body("1")["role"], "payload");
    CAF_CHECK_EQUAL(body("2")["octets"], "fffe");
    CAF_CHECK_EQUAL(body("3")["text"].get<std::string>().size(), 16'384u);
    CAF_CHECK_EQUAL(body("3")["size"], 100'000);
    CAF_CHECK_EQUAL(seen.get("/api/row?queue=emails&id=9")->status, 400);
    CAF_CHECK_EQUAL(seen.get("/api/job?queue=emails&id=9")->status, 404);
    const auto jobs = seen.read("jobs?queue=emails")["jobs"];
    CAF_CHECK_EQUAL(jobs[0]["payload"], hostile);
    CAF_CHECK_EQUAL(jobs[1]["payload"], "fffe");
    CAF_CHECK_EQUAL(jobs[1]["payload_is_binary"], true);
    CAF_CHECK_EQUAL(jobs[2]["payload"], std::string(200, 'x'));
    const auto listed = at.run({"list", "emails"}).out;
    CAF_CHECK_EQUAL(count_of(listed, "\n"), 4u);
    CAF_CHECK_EQUAL(count_of(listed, " 0xfffe\n"), 1u);
    CAF_CHECK_EQUAL(count_of(listed, " " + std::string(40, 'x') + "...\n"), 1u);
  });
}

CAF_TEST(the page runs its own scripts alone) {
  const auto at = sqlite_place(lease_queue());
  const page seen{*at};
  for (const char* path : {"/", "/page.js", "/page.css"}) {
    const auto answer = seen.get(path);
    CAF_CHECK_EQUAL(answer->status, 200);
    const auto policy = answer->get_header_value("Content-Security-Policy");
    CAF_CHECK(policy.starts_with("default-src 'none'; script-src 'self'; "));
    CAF_CHECK_EQUAL(policy.find("unsafe"), std::string::npos);
  }
  CAF_CHECK_EQUAL(seen.get("/")->body.find("://"), std::string::npos);
}

CAF_TEST(a database that is away shows and comes back) {
  const auto at = sqlite_place(lease_queue());
  at->run({"enqueue", "emails", "--payload", "x"});
  const auto file = at->folder() / "jobs.db";
  fs::rename(file, at->folder() / "away");
  const page seen{*at};
  CAF_CHECK(eventually([&] {
    const auto why = seen.read("queues")["trouble"].get<std::string>();
    return why.find("jobs.db") != std::string::npos;
  }));
  CAF_CHECK_EQUAL(seen.get("/api/rows?queue=emails&state=ready")->status, 503);
  fs::rename(at->folder() / "away", file);
  seen.until([](const json& q) { return q["now"]["ready"] == 1; });
  CAF_CHECK_EQUAL(seen.read("queues")["trouble"], "");
}

CAF_TEST(other hosts need a token and a token is no word) {
  const auto at = sqlite_place(lease_queue());
  write_file(at->folder() / "word", "sesame\n");
  write_file(at->folder() / "bom", "\xef\xbb\xbfonly 15 letters\r\n");
  const struct {
    std::vector<std::string> more;
    const char* says;
  } cases[] = {
    {{"--listen", "0.0.0.0:0"}, "token"},
    {{"--token-file", "word"}, "at least 16 characters"},
    {{"--token-file", "bom"}, "at least 16 characters"},
    {{"--token-file", "gone"}, "gone"},
    {{"--token-file", "/dev/zero"}, "limit of 64 MiB"},
    {{"--listen", "here"}, "127.0.0.1:9188"},
    {{"--monitor", "there"}, "--monitor \"there\""},
  };
  for (const auto& c : cases) {
    std::vector<std::string> words{"ui"};
    words.insert(words.end(), c.more.begin(), c.more.end());
    const auto ended = at->run(words);
    CAF_CHECK_EQUAL(ended.code, 2);
    CAF_CHECK(ended.says(c.says));
  }
}

CAF_TEST(a million rows do not slow the page) {
  for_each_place(lease_queue(), [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x"});
    // Doubles them up to 2^17, and then adds as many seven times.
    for (int added = 0; added < 24; ++added)
      at.sql("INSERT INTO @jobs (queue, body) SELECT queue, body FROM @jobs "
             "LIMIT 131072");
    const page seen{at};
    seen.until([](const json& q) { return q["now"]["ready"] == 1 << 20; });
    // No index has the running jobs, so this search stops at its time limit.
    const auto running = seen.read("jobs?queue=emails&state=in-work");
    CAF_CHECK_EQUAL(running["timed_out"], true);
    CAF_CHECK_NOT_EQUAL(running["next"], "");
    // A busy machine slows the page and a scan of the table alike.
    const auto scan = quickest_of(
      1, [&] { at.sql("SELECT max(length(body)) FROM @jobs"); });
    for (const char* path : {"queues", "rows?queue=emails&state=ready",
                             "rows?queue=emails&state=in-work"}) {
      const auto quickest = quickest_of(20, [&] { seen.read(path); });
      CAF_MESSAGE(path << ": " << quickest.count()
                       << " ms; a scan: " << scan.count() << " ms");
      const auto limit = has_address_sanitizer ? 500ms : 100ms;
      CAF_CHECK_LESS_OR_EQUAL(quickest.count(),
                              std::max(limit, scan / 4).count());
    }
  });
}
