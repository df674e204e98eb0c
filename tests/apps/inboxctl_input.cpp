// Input as people save it, input past the limits, and control characters.
#define CAF_SUITE inboxctl_input
#include "inbox/test/unit.hpp"

#include "inbox/test/sanitizer.hpp"
#include "samples.hpp"
#include "user.hpp"

using namespace inbox::test;
using namespace std::string_literals;

namespace {

using texts = std::vector<std::string>;

std::string replaced(std::string text, const std::string& from,
                     const std::string& to) {
  for (auto at = text.find(from); at != std::string::npos;
       at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return text;
}

/// Text in the forms that editors save as UTF-8.
texts saved_forms(const std::string& text) {
  return {"\xef\xbb\xbf" + text, replaced(text, "\n", "\r\n"),
          replaced(text, "\n", "\r")};
}

/// Latin-1 text as UTF-16LE, without a byte order mark.
std::string as_utf16(const std::string& text) {
  std::string utf16;
  for (const char next : text)
    utf16 += {next, '\0'};
  return utf16;
}

/// Reads and deletes the jobs of the queue "bare".
texts take_payloads(const place& at) {
  const auto rows = at.sql("SELECT body FROM @bare_jobs ORDER BY id");
  texts payloads;
  for (std::size_t i = 0; i < rows->size(); ++i)
    payloads.emplace_back(rows->at(i, 0).as_octets().value_or(""));
  at.sql("DELETE FROM @bare_jobs");
  return payloads;
}

/// Runs a shell command, in which $0 is inboxctl, with limited memory.
finished run_within(const place& at, const std::string& limit,
                    const std::string& command) {
  if (has_address_sanitizer) // which reserves terabytes
    return at.start_by_shell(command)->wait();
  return at.start_by_shell("ulimit -s 8192; ulimit " + limit + "; " + command)
    ->wait();
}

void check_escaped(const std::string& output) {
  CAF_MESSAGE(output);
  for (const char* raw : {"\x1b", "\u009b", "\x80\xae"})
    CAF_CHECK_EQUAL(count_of(output, raw), 0U);
  CAF_CHECK_GREATER(count_of(output, "\\u009b\\u202e"), 0U);
}

} // namespace

CAF_TEST(JSON lines give the same jobs however they were saved) {
  for_each_place(bare_queue(), [](const place& at) {
    for (const auto& input : saved_forms("{\"a\":1}\n\n \t\n [2] \n3")) {
      CAF_CHECK_EQUAL(at.run({"enqueue", "bare", "--jsonl"}, input).code, 0);
      CAF_CHECK_EQUAL(take_payloads(at), (texts{R"({"a":1})", "[2]", "3"}));
    }
  });
}

CAF_TEST(a bad line is named and no job is enqueued) {
  const auto at = sqlite_place(bare_queue());
  write_file(at->folder() / "jobs.jsonl", "1\r\n\r\n  [1,]\r\n4\r\n");
  const auto ended = at->run(
    {"enqueue", "bare", "--jsonl", "--file", "jobs.jsonl"});
  CAF_CHECK_EQUAL(ended.code, 1);
  CAF_CHECK(ended.says(
    "jobs.jsonl: line 3 is not valid JSON (syntax error at byte 6)"));
  CAF_CHECK(ended.says("No job was enqueued"));
  CAF_CHECK_EQUAL(take_payloads(*at), texts{});
}

CAF_TEST(a line that the database rejects rolls back the earlier inserts) {
  std::string input;
  for (int line = 1; line <= 2000; ++line)
    input += std::to_string(line) + "\n";
  for_each_place(bare_queue(), [&](const place& at) {
    const bool is_mysql = at.product().starts_with('M');
    at.sql("CREATE UNIQUE INDEX one_body ON @bare_jobs (body"s
           + (is_mysql ? "(20))" : ")"));
    const auto ended = at.run({"enqueue", "bare", "--jsonl"}, input + "\n1\n");
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 1);
    CAF_CHECK(ended.says("No job was enqueued; check line 2002"));
    CAF_CHECK_EQUAL(take_payloads(at), texts{});
  });
}

CAF_TEST(a commit that is not confirmed is reported as unknown) {
  for_each_server(bare_queue(), [](const place& at) {
    if (at.product() != "Postgres") // only its triggers can run in the commit
      return;
    at.sql("CREATE FUNCTION @disconnect() RETURNS trigger LANGUAGE plpgsql AS "
           "'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); "
           "PERFORM pg_sleep(3600); RETURN NULL; END'");
    at.sql("CREATE CONSTRAINT TRIGGER in_commit AFTER INSERT ON @bare_jobs "
           "INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION @disconnect()");
    const auto ended = at.run({"enqueue", "bare", "--jsonl"}, "1\n2\n");
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 1);
    CAF_CHECK(ended.says(
      "all jobs were enqueued or none; check for the job with id 1"));
  });
}

CAF_TEST(an error after the commit says that the jobs were enqueued) {
  const auto at = sqlite_place(bare_queue());
  const auto ended = at->start_by_shell(
                         "echo 1 | \"$0\" enqueue bare --jsonl > /dev/full")
                       ->wait();
  CAF_CHECK_EQUAL(ended.code, 1);
  CAF_CHECK(ended.says("All jobs were enqueued"));
  CAF_CHECK_EQUAL(take_payloads(*at), texts{"1"});
}

CAF_TEST(lines of text give the same jobs however they were saved) {
  const auto at = sqlite_place(bare_queue());
  for (const auto& input : saved_forms(" x\u00e9 \n\ny\n")) {
    CAF_CHECK_EQUAL(at->run({"enqueue", "bare", "--lines"}, input).code, 0);
    CAF_CHECK_EQUAL(take_payloads(*at), (texts{" x\u00e9 ", "", "y"}));
  }
  CAF_CHECK_EQUAL(at->run({"enqueue", "bare", "--lines"}, "\ufeff").code, 0);
  CAF_CHECK_EQUAL(take_payloads(*at), texts{});
}

CAF_TEST(binary lines and whole payloads keep every byte) {
  const auto at = sqlite_place(bare_queue());
  const auto first = "\ufeffx\0\xff\r"s;
  at->run({"enqueue", "bare", "--lines", "--binary"}, first + "\n\ny");
  at->run({"enqueue", "bare"}, first + "\n");
  CAF_CHECK(take_payloads(*at) == (texts{first, "", "y", first + "\n"}));
}

CAF_TEST(lines in another encoding need its name) {
  const auto at = sqlite_place(bare_queue());
  const std::string latin1 = "1\r\n\"Zo\xeb\"\r\n";
  const std::tuple<std::string, std::string, std::string> cases[] = {
    {latin1, "WINDOWS-1252", "standard input: line 2 is not UTF-8"},
    {"\xff\xfe" + as_utf16(latin1), "UTF-16", "as UTF-16 does"},
    {"\xff\xfe" + as_utf16(latin1), "utf-16le", "as UTF-16 does"},
    {as_utf16(latin1), "UTF-16LE", "as UTF-16 does"},
  };
  for (const auto* format : {"--lines", "--jsonl"})
    for (const auto& [input, encoding, error] : cases) {
      const auto ended = at->run({"enqueue", "bare", format}, input);
      CAF_CHECK_EQUAL(ended.code, 1);
      CAF_CHECK(ended.says(error) && ended.says("--encoding"));
      at->run({"enqueue", "bare", format, "--encoding", encoding}, input);
      CAF_CHECK_EQUAL(take_payloads(*at), (texts{"1", "\"Zo\u00eb\""}));
    }
}

CAF_TEST(a whole payload is converted with its line ends) {
  const auto at = sqlite_place(bare_queue());
  const std::string padding(100'000, 'x');
  at->run({"enqueue", "bare", "--encoding", "UTF-16LE"},
          "\xff\xfe" + as_utf16(padding + "\xeb\r\n"));
  // This encoding waits for an accent after each letter.
  at->run({"enqueue", "bare", "--encoding", "WINDOWS-1258"}, "a");
  CAF_CHECK(take_payloads(*at) == (texts{padding + "\u00eb\r\n", "a"}));
}

CAF_TEST(a wrong encoding is named and no job is enqueued) {
  const auto at = sqlite_place(bare_queue());
  const auto run = [&](const char* encoding, const std::string& input) {
    return at->run({"enqueue", "bare", "--lines", "--encoding", encoding},
                   input);
  };
  for (const auto* name : {"klingon", ""}) {
    const auto unknown = run(name, "x\n");
    CAF_CHECK_EQUAL(unknown.code, 2);
    CAF_CHECK(unknown.says("is unknown; use a name that `iconv --list`"));
  }
  CAF_CHECK(
    run("ASCII", "x\ny\xe9\n").says("line 2 is not valid ASCII (at byte 4 "));
  CAF_CHECK(run("UTF-16LE", as_utf16("x\n") + "y")
              .says("line 2 is not valid UTF-16LE (at byte 5 "));
  CAF_CHECK_EQUAL(take_payloads(*at), texts{});
}

CAF_TEST(more lines than fit into memory are enqueued in order) {
  const auto at = sqlite_place(bare_queue());
  const auto ended = run_within(
    *at, "-d 65536",
    "seq -f %0300.0f 300000 | \"$0\" enqueue bare --lines --json");
  CAF_MESSAGE(ended.err);
  CAF_REQUIRE_EQUAL(ended.code, 0);
  CAF_CHECK_EQUAL(count_of(ended.out, ","), 300'000U);
  CAF_CHECK(ended.out.ends_with(",299999,300000]}\n"));
  const auto in_order = at->sql(
    "SELECT count(*) FROM bare_jobs WHERE id = CAST(body AS INTEGER)");
  CAF_CHECK(in_order->at(0, 0).as_integer() == 300'000);
}

CAF_TEST(large lines repeat with or without a temporary directory) {
  const auto at = sqlite_place(bare_queue());
  const std::string large(5 << 20, 'x');
  write_file(at->folder() / "lines", large + "\ny\n");
  for (const std::string directory : {".", "missing"}) {
    at->start_by_shell("TMPDIR=" + directory
                       + " \"$0\" enqueue bare --lines --count 2 < lines")
      ->wait();
    CAF_CHECK(take_payloads(*at) == (texts{large, "y", large, "y"}));
  }
}

CAF_TEST(input without an end is refused with the limit and its option) {
  const auto at = sqlite_place(bare_queue());
  for (const std::string format : {"", "--lines", "--jsonl"}) {
    const auto ended = run_within(
      *at, "-v 2000000", "\"$0\" enqueue bare --file /dev/zero " + format);
    CAF_CHECK_EQUAL(ended.code, 1);
    CAF_CHECK(
      ended.says("limit of 256 MiB; raise the limit with --max-payload-size"));
  }
  CAF_CHECK(run_within(*at, "-v 2000000", "\"$0\" stats --config /dev/zero")
              .says("limit of 64 MiB"));
  CAF_CHECK(
    run_within(*at, "-v 2000000", "\"$0\" check --offline --saved /dev/zero")
      .says("limit of 64 MiB"));
}

CAF_TEST(the limits for size and nesting are adjustable) {
  const auto at = sqlite_place(bare_queue());
  const texts sized{"enqueue", "bare", "--lines", "--max-payload-size", "1KiB"};
  CAF_CHECK_EQUAL(at->run(sized, std::string(1024, 'x') + "\n").code, 0);
  CAF_CHECK(at->run(sized, "\n" + std::string(1025, 'x'))
              .says("line 2 is larger than the limit of 1 KiB"));
  CAF_CHECK(at->start_by_shell(
                "INBOXCTL_MAX_PAYLOAD_SIZE=2 \"$0\" enqueue bare --payload abc")
              ->wait()
              .says("limit of 2 bytes"));
  CAF_CHECK_EQUAL(at->run({"enqueue", "bare", "--max-payload-size=-1"}).code,
                  2);
  const auto deep = std::string(1001, '[') + std::string(1001, ']');
  CAF_CHECK(at->run({"enqueue", "bare", "--jsonl"}, deep)
              .says("1000 levels; raise the limit with --max-depth"));
  CAF_CHECK_EQUAL(
    at->run({"enqueue", "bare", "--jsonl", "--max-depth", "1001"}, deep).code,
    0);
}

CAF_TEST(a program that answers a batch without end is stopped) {
  const auto at = sqlite_place(lease_queue("batch = 2\n"));
  at->run({"enqueue", "emails", "--payload", "x"});
  const auto ended = at->run(
    {"serve", "--until-empty", "--max-output-size", "1MiB", "--exec", "yes"});
  CAF_CHECK(ended.says("output is larger than the limit of 1 MiB"));
  CAF_CHECK(ended.says("--max-output-size"));
  CAF_CHECK_EQUAL(at->sql("SELECT id FROM jobs WHERE done_at IS NULL")->size(),
                  1U);
}

CAF_TEST(the configuration and saved tables load however they were saved) {
  const auto at = sqlite_place(lease_queue());
  CAF_REQUIRE_EQUAL(at->run({"check", "--saved", "tables.json"}).code, 0);
  for (const char* name : {"tables.json", "inboxctl.toml"}) {
    const auto file = at->folder() / name;
    for (const auto& text : saved_forms(contents(file))) {
      write_file(file, text);
      CAF_CHECK_EQUAL(
        at->run({"check", "--saved", "tables.json", "--offline"}).code, 0);
    }
  }
}

CAF_TEST(the configuration and saved tables in another encoding are refused) {
  const auto at = sqlite_place(lease_queue());
  CAF_REQUIRE_EQUAL(at->run({"check", "--saved", "tables.json"}).code, 0);
  for (const std::string name : {"tables.json", "inboxctl.toml"}) {
    const auto file = at->folder() / name;
    const auto text = contents(file);
    for (const auto& bytes :
         {"\xff\xfe" + as_utf16(text), as_utf16(text), "# Zo\xeb\n" + text}) {
      write_file(file, bytes);
      const auto ended = at->run(
        {"check", "--saved", "tables.json", "--offline"});
      CAF_CHECK_EQUAL(ended.code, 2);
      CAF_CHECK(ended.says(name + ": line 1 is not UTF-8"));
      CAF_CHECK(ended.says("save the file as UTF-8"));
    }
  }
}

CAF_TEST(control and bidi characters are escaped in all output) {
  const std::string name = "q\x1b[2J\u009b" + "\xe2\x80"s + "\xae";
  const auto key = nlohmann::json(name).dump();
  const auto at = sqlite_place(replaced(lease_queue(), "emails", key));
  check_escaped(at->run({"enqueue", name, "--payload", name}).out);
  for (const texts& command : std::vector<texts>{{"list", name},
                                                 {"show", name, "1"},
                                                 {"stats"},
                                                 {"doctor"},
                                                 {"pause", name},
                                                 {"resume", name}})
    check_escaped(at->run(command).out);
  // In the queue's name, and in the preview of the payload.
  CAF_CHECK_EQUAL(count_of(at->run({"list", name}).out, "q\\x1b[2J"), 2U);
  const auto as_json = at->run({"show", name, "1", "--json"});
  check_escaped(as_json.out);
  CAF_CHECK(as_json.json()["body"] == name);
  const auto top = at->start({"top"});
  CAF_CHECK(eventually([&] { return count_of(top->out(), "\n\n") > 0; }));
  check_escaped(top->out());
  check_escaped(at->run({"stats", "unknown"}).err);
  check_escaped(at->run({"serve", "--until-empty", "--exec", "cat"}).err);
  check_escaped(
    at->run({"serve", "--until-empty", "--log-json", "--exec", "cat"}).err);
}

CAF_TEST(printed SQL keeps a name with a direction mark) {
  const auto at = sqlite_place();
  at->configure(replaced(bare_queue(), "body", "body\u200f"));
  CAF_CHECK_EQUAL(count_of(at->run({"ddl"}).out, "body\u200f"), 1U);
}

CAF_TEST(serving until empty ends when the head of a FIFO group is delayed) {
  for_each_place(lease_queue() + "fifo = true\n", [](const place& at) {
    const auto enqueue = [&](const char* priority, const char* delay) {
      at.run({"enqueue", "emails", "--payload", "x", "--priority", priority,
              "--delay", delay});
    };
    enqueue("1", "0s");
    enqueue("1", "0s");
    enqueue("2", "1h");
    enqueue("3", "0s");
    CAF_CHECK_EQUAL(at.run({"serve", "--until-empty", "--exec", "true"}).code,
                    0);
    const auto left = at.sql(
      "SELECT urgency FROM @jobs WHERE done_at IS NULL ORDER BY id");
    CAF_REQUIRE_EQUAL(left->size(), 2U);
    CAF_CHECK(left->at(0, 0).as_integer() == 2);
  });
}
