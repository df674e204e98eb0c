// A password in a URL is shown nowhere, whatever goes wrong with it.
#define CAF_SUITE inboxctl_secrets
#include "inbox/test/unit.hpp"
#include "samples.hpp"
#include "user.hpp"

#include <fstream>

#include "inbox/test/server.hpp"

using namespace inbox::test;

namespace {

using words = std::vector<std::string>;

/// Parts of the passwords below, as they are and percent-encoded.
void check_hidden(const finished& ended, int code) {
  CAF_MESSAGE(ended.err);
  CAF_CHECK_EQUAL(ended.code, code);
  for (const char* part : {"hunter2", "xyzzy", "wr@ng", "wr%40ng"}) {
    CAF_CHECK_EQUAL(ended.out.find(part), std::string::npos);
    CAF_CHECK_EQUAL(ended.err.find(part), std::string::npos);
  }
}

/// Every command that opens the database, with all it can be made to say.
const std::vector<words> commands{
  {"stats"},
  {"stats", "--json"},
  {"list", "emails"},
  {"enqueue", "emails", "--payload", "x"},
  {"serve", "--log-level", "debug", "--exec", "true"},
  {"serve", "--log-level", "debug", "--log-json", "--exec", "true"},
  {"serve", "--wait", "--until-empty", "--exec", "true"},
};

words with_url(words command, const std::string& url) {
  command.insert(command.begin() + 1, {"--db", url});
  return command;
}

} // namespace

CAF_TEST(a refused login shows no password) {
  const auto server = postgres_url();
  if (!server)
    return;
  const auto at = sqlite_place();
  at->configure(lease_queue());
  // The tests' server wants a password of this user alone.
  const auto settings = server->substr(server->find("/inbox?"));
  for (const auto& url :
       {"postgres://locked:wr%40ng%2Fhunter2" + ("@" + settings),
        "postgres://locked@" + settings + "&password=wr%40ng%26hunter2"})
    for (const auto& command : commands) {
      const auto ended = at->run(with_url(command, url));
      check_hidden(ended, 1);
      CAF_CHECK(ended.says("check user, password"));
    }
}

CAF_TEST(a password in a configuration shows no more than one on the line) {
  const auto server = postgres_url();
  if (!server)
    return;
  const auto at = sqlite_place();
  std::ofstream{at->folder() / "inboxctl.toml"}
    << "[database]\nurl = \"postgres://locked:wr%40ng%2Fhunter2@"
    << server->substr(server->find("/inbox?")) << "\"\n"
    << lease_queue();
  for (const auto& command : commands)
    check_hidden(at->run(command), 1);
}

CAF_TEST(a server that cannot be reached ends with 1 and shows no password) {
  const auto at = sqlite_place();
  at->configure(lease_queue());
  for (const std::string scheme : {"postgres", "mysql"}) {
    const auto ended = at->run(
      {"stats", "--db", scheme + "://mailer:hunter2@127.0.0.1:1/mail"});
    check_hidden(ended, 1);
    CAF_CHECK(ended.says(scheme + " at 127.0.0.1:1"));
    CAF_CHECK(!ended.says("mailer"));
  }
}

CAF_TEST(a password that needs an escape and has none is not shown) {
  const auto at = sqlite_place();
  at->configure(lease_queue());
  for (const char* url : {
         "postgres://mailer:hunter2/xyzzy@127.0.0.1:1/mail",
         "postgres://mailer:hunter2@xyzzy@127.0.0.1:1/mail",
         "postgres://mailer:hunter2/xyzzy",
         "postgres://mailer:hunter2%xyzzy@127.0.0.1:1/mail",
         "postgres://mailer@127.0.0.1:1/mail?passwort=hunter2",
         "postgres:/mailer:hunter2@127.0.0.1:1/mail",
         "mysql://mailer:hunter2/xyzzy@127.0.0.1:1/mail",
         "mysql://mailer:hunter2?xyzzy@127.0.0.1:1/mail",
         "mysql://mailer@127.0.0.1:1/mail?passwort=hunter2",
       }) {
    const auto ended = at->run({"stats", "--db", url});
    check_hidden(ended, 2);
    CAF_CHECK(ended.says("URL"));
  }
}

CAF_TEST(a password on a wrong command line is not repeated) {
  const auto at = sqlite_place();
  for (const char* url : {
         "postgres://mailer:hunter2@127.0.0.1/mail",
         "postgres://mailer:hunter2@xyzzy@127.0.0.1/mail",
         "postgres://mailer:hunter2 xyzzy@127.0.0.1/mail",
         "postgres://mailer@127.0.0.1/mail?password=hunter2",
         "mailer:hunter2@127.0.0.1/mail",
       })
    for (const auto& line :
         {words{"stats", "--dbx", url}, words{url},
          words{"stats", "--log-level", url}, words{"serve", "--workers", url}})
      check_hidden(at->run(line), 2);
}

CAF_TEST(a URL that stands where something else is expected is not repeated) {
  const auto at = sqlite_place();
  at->configure(lease_queue());
  for (const char* url : {
         "postgres://mailer:hunter2@h/mail",
         "postgres://mailer:hunter2 xyzzy@h/mail",
         "sqlite://mailer:hunter2@h/mail",
         "mailer:hunter2@xyzzy@h/mail",
       })
    for (const auto& line : {
           words{"stats", url},
           words{"--config", url, "stats"},
           words{"--db", url, "stats"},
           words{"list", "emails", "--state", url},
           words{"enqueue", "emails", "--payload", "x", "--header", url},
           words{"enqueue", "emails", "--payload", "x", "--delay", url},
           words{"enqueue", "emails", "--file", url},
           words{"serve", "--exec", url},
           words{"serve", "--log-json", url, "--exec", "true"},
         }) {
      const auto ended = at->run(line);
      CAF_CHECK(ended.code != 0);
      check_hidden(ended, ended.code);
    }
}

CAF_TEST(a password that a program prints is not logged) {
  const auto at = sqlite_place(lease_queue());
  at->run({"enqueue", "emails", "--payload", "x"});
  const auto ended = at->run(
    {"serve", "--until-empty", "--exec", "echo",
     "no answer from smtp://mailer:hunter2@relay, told ada@example.org"});
  check_hidden(ended, 0);
  CAF_CHECK(ended.says("smtp://mailer:***@relay, told ada@example.org"));
}
