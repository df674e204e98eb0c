#include "inbox/mysql/address.hpp"
#include "inbox/postgres/address.hpp"
#include "inbox/redis/address.hpp"
#include "inbox/redis/stream_url.hpp"
#include "inbox/sqlite/location.hpp"

#include "targets.hpp"

namespace inbox::fuzz {

namespace {

/// Parses the input as a URL, as what follows a password, and as the end of a
/// password that the user did not percent-encode.
template <class Parser>
bool run_url(const std::string& scheme, std::string_view input, Parser parse) {
  const std::string password = "S3CRET";
  const std::string text{input};
  const auto login = scheme + "://user:" + password;
  for (const auto& url : {std::string{login}.append("@").append(text),
                          std::string{login}.append(text).append("@host/1")}) {
    const auto parsed = parse(url);
    const auto shown = parsed ? parsed->description : parsed.error().message();
    require(shown.find(password) == std::string::npos
              || text.find(password) != std::string::npos,
            "no message shows the password");
  }
  return parse(text).has_value();
}

bool run_postgres_url(std::string_view input) {
  return run_url("postgres", input, [](const std::string& url) {
    return postgres::read_address(url);
  });
}

bool run_mysql_url(std::string_view input) {
  return run_url("mysql", input, [](const std::string& url) {
    auto parsed = mysql::read_address(url);
    require(!parsed || (parsed->port != 0 && !parsed->database.empty()),
            "an address has a port and a database");
    return parsed;
  });
}

bool run_redis_url(std::string_view input) {
  return run_url("redis", input, [](const std::string& url) {
    return redis::read_address(url);
  });
}

bool run_stream_url(std::string_view input) {
  return run_url("redis", input, [](const std::string& url) {
    return redis::read_stream_url(url).map(
      [](const redis::stream_url& parsed) { return parsed.server; });
  });
}

bool run_sqlite_url(std::string_view input) {
  const auto parsed = sqlite::parse_location(input);
  require(!parsed || (!parsed->name.empty() && input.ends_with(parsed->name)),
          "the file name is the end of the URL");
  return parsed.has_value();
}

} // namespace

targets url_targets() {
  return {{.name = "postgres_url",
           .run = run_postgres_url,
           .seeds = {"postgres://u:p%40@a:5432,[::1]:5433/db?sslmode=require",
                     "postgresql:///db?host=/tmp"}},
          {.name = "mysql_url",
           .run = run_mysql_url,
           .seeds = {"mysql://u:p%40@[::1]:3306/db?tls=true",
                     "mariadb://u@/db?socket=/tmp/s"}},
          {.name = "redis_url",
           .run = run_redis_url,
           .seeds = {"redis://u:p%40@[::1]:6379/0", "redis:?socket=/tmp/s"}},
          {.name = "stream_url",
           .run = run_stream_url,
           .seeds = {"redis://u:p%40@[::1]:6379/2?max_length=9",
                     "redis:?socket=/tmp/s&create_streams=false"}},
          {.name = "sqlite_url",
           .run = run_sqlite_url,
           .seeds = {"sqlite:///a/b.db", "file:a?mode=memory", ":memory:"}}};
}

} // namespace inbox::fuzz
