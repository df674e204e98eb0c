#include "user.hpp"

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "inbox/any/by_url.hpp"
#include "inbox/test/server.hpp"

namespace inbox::test {

namespace {

std::string fresh_name() {
  static int made = 0;
  return std::to_string(getpid()) + "_" + std::to_string(++made);
}

int spawn(std::vector<std::string> words, const fs::path& folder,
          const fs::path& in, const fs::path& out, const fs::path& err) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  const auto writes = O_WRONLY | O_CREAT | O_TRUNC;
  posix_spawn_file_actions_addopen(&files, 0, in.c_str(), O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&files, 1, out.c_str(), writes, 0600);
  posix_spawn_file_actions_addopen(&files, 2, err.c_str(), writes, 0600);
  posix_spawn_file_actions_addchdir_np(&files, folder.c_str());
  std::vector<char*> argv;
  for (auto& word : words)
    argv.push_back(word.data());
  argv.push_back(nullptr);
  int pid = -1;
  const auto failed = posix_spawn(&pid, argv[0], &files, nullptr, argv.data(),
                                  environ);
  posix_spawn_file_actions_destroy(&files);
  if (failed != 0)
    CAF_FAIL("cannot start " << words[0]);
  return pid;
}

class sqlite_file final : public place {
public:
  sqlite_file() : place{"", ""} {}
  std::string product() const override { return "SQLite"; }
};

/// A schema of its own; MariaDB and MySQL call it a database.
class server_schema final : public place {
public:
  server_schema(std::string product, std::string url, const char* with_tables)
    : place{std::move(url), "apps_" + fresh_name() + "."},
      product_{std::move(product)},
      with_tables_{with_tables} {
    sql("CREATE SCHEMA " + name());
  }
  ~server_schema() override { sql("DROP SCHEMA " + name() + with_tables_); }
  std::string product() const override { return product_; }

private:
  std::string name() const {
    const auto qualified = table("");
    return qualified.substr(0, qualified.size() - 1);
  }

  std::string product_;
  std::string with_tables_;
};

/// "MariaDB" or "MySQL", as the server says.
std::string product_at(const std::string& url) {
  const auto pool = any::pool(url);
  return unbox(unbox(pool.to)->connect()->open()).product;
}

void test_at(const std::vector<std::unique_ptr<place>>& all,
             const std::string& queues,
             const std::function<void(const place&)>& test) {
  for (const auto& at : all) {
    CAF_MESSAGE(at->product());
    at->configure(queues);
    at->create_tables();
    test(*at);
  }
}

} // namespace

under_way::under_way(std::vector<std::string> words, const fs::path& folder,
                     const std::string& input) {
  const auto base = folder / ("run_" + fresh_name());
  out_ = base.string() + ".out";
  err_ = base.string() + ".err";
  const fs::path in = base.string() + ".in";
  write_file(in, input);
  pid_ = spawn(std::move(words), folder, in, out_, err_);
}

under_way::~under_way() {
  if (pid_ < 0)
    return;
  send(SIGKILL);
  waitpid(pid_, nullptr, 0);
}

void under_way::send(int signal) const {
  kill(pid_, signal);
}

std::string under_way::out() const {
  return contents(out_);
}

std::string under_way::err() const {
  return contents(err_);
}

bool under_way::says(const std::string& text) const {
  return eventually([&] { return err().find(text) != std::string::npos; });
}

finished under_way::wait() {
  int status = 0;
  const bool ended = eventually(
    [&] { return waitpid(pid_, &status, WNOHANG) == pid_; });
  if (!ended)
    CAF_FAIL("the program did not end; it said: " << err());
  pid_ = -1;
  const int code = WIFEXITED(status) ? WEXITSTATUS(status)
                                     : 128 + WTERMSIG(status);
  return {code, contents(out_), contents(err_)};
}

std::size_t count_of(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos;
       at = text.find(part, at + 1))
    ++count;
  return count;
}

std::string contents(const fs::path& file) {
  std::ifstream in{file, std::ios::binary};
  return {std::istreambuf_iterator<char>{in}, {}};
}

void write_file(const fs::path& file, const std::string& octets) {
  std::ofstream{file, std::ios::binary} << octets;
}

place::place(std::string url, std::string schema)
  : folder_{fs::temp_directory_path() / ("inboxctl_" + fresh_name())},
    url_{std::move(url)},
    schema_{std::move(schema)} {
  fs::create_directories(folder_);
  if (!url_.empty())
    return;
  url_ = "sqlite:" + (folder_ / "jobs.db").string();
  write_file(folder_ / "jobs.db", "");
}

place::~place() {
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
}

std::string place::fill_in(std::string text) const {
  for (auto at = text.find('@'); at != std::string::npos;
       at = text.find('@', at + 1))
    text.replace(at, 1, schema_);
  return text;
}

void place::configure(const std::string& queues) const {
  write_file(folder_ / "inboxctl.toml",
             "[database]\nurl = \"" + url_ + "\"\n" + fill_in(queues));
}

std::string place::script(const std::string& name,
                          const std::string& body) const {
  const auto file = folder_ / name;
  write_file(file, "#!/bin/sh\n" + body);
  fs::permissions(file, fs::perms::owner_all);
  return file.string();
}

std::unique_ptr<under_way> place::start(std::vector<std::string> words) const {
  words.insert(words.begin(), INBOXCTL);
  return std::make_unique<under_way>(std::move(words), folder_, "");
}

std::unique_ptr<under_way>
place::start_by_shell(const std::string& text) const {
  return std::make_unique<under_way>(
    std::vector<std::string>{"/bin/sh", "-c", text, INBOXCTL}, folder_, "");
}

finished place::run(std::vector<std::string> words,
                    const std::string& input) const {
  words.insert(words.begin(), INBOXCTL);
  return under_way{std::move(words), folder_, input}.wait();
}

shared_rows place::sql(const std::string& text) const {
  // The server finishes a killed command's statement, which a DROP must await.
  const auto pool = any::pool(
    url_, {.sessions = {.statement_timeout = 3min, .busy_timeout = 2min}});
  if (!pool.to)
    CAF_FAIL(pool.to.error().to_string());
  const auto on = (*pool.to)->connect();
  unbox(on->open());
  return unbox(on->execute(fill_in(text), {})).rows;
}

void place::create_tables() const {
  const auto ddl = run({"ddl"});
  CAF_REQUIRE_EQUAL(ddl.code, 0);
  const auto pool = any::pool(url_);
  const auto on = (*pool.to)->connect();
  unbox(on->open());
  // One statement at a time; those of a function's body belong together.
  std::istringstream statements{ddl.out};
  std::string one;
  for (std::string part; std::getline(statements, part, ';');) {
    one += (one.empty() ? "" : ";") + part;
    const auto opened = one.find("$announce$");
    if (opened != std::string::npos && opened == one.rfind("$announce$"))
      continue;
    if (one.find_first_not_of(" \n") != std::string::npos)
      unbox(on->execute(one, {}));
    one.clear();
  }
}

std::unique_ptr<place> sqlite_place(const std::string& queues) {
  auto at = std::make_unique<sqlite_file>();
  if (!queues.empty()) {
    at->configure(queues);
    at->create_tables();
  }
  return at;
}

std::vector<std::unique_ptr<place>> places() {
  std::vector<std::unique_ptr<place>> all;
  all.push_back(sqlite_place());
  if (const auto url = postgres_url())
    all.push_back(
      std::make_unique<server_schema>("Postgres", *url, " CASCADE"));
  if (const auto url = mysql_url())
    all.push_back(std::make_unique<server_schema>(product_at(*url), *url, ""));
  return all;
}

void for_each_place(const std::string& queues,
                    const std::function<void(const place&)>& test) {
  test_at(places(), queues, test);
}

void for_each_server(const std::string& queues,
                     const std::function<void(const place&)>& test) {
  auto all = places();
  all.erase(all.begin());
  test_at(all, queues, test);
}

} // namespace inbox::test
