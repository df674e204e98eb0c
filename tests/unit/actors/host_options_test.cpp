#define CAF_SUITE host_options
#include "inbox/test/unit.hpp"

#include <fstream>
#include <sstream>

#include <unistd.h>

#include "inbox/actors/caf_error.hpp"
#include "inbox/actors/caf_reports.hpp"
#include "inbox/actors/host_options.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

namespace {

struct config : caf::actor_system_config {
  explicit config(const std::string& file,
                  std::vector<std::string> flags = {}) {
    std::istringstream text{file};
    CAF_REQUIRE_EQUAL(parse(std::move(flags), text), caf::none);
  }

  host_options options{*this, custom_options_, {"orders", "mails.eu"}};
};

} // namespace

CAF_TEST(flags override the file and the file overrides the program) {
  const config host{R"(inbox {
      url = "sqlite:shop.db"
      pool = 3
      password_file = "no-such-secret"
      prepared_statements = false
      queue {
        orders {
          workers = 2
          lease = 2min
          backoff {
            first = 250ms
          }
        }
      }
    })",
                    {"--inbox.queue.orders.workers=6",
                     "--inbox.queue.mails_eu.timeout=5s", "--inbox.wal"}};
  const auto database = unbox(host.options.database());
  CAF_CHECK(database.password().error().message().find("no-such-secret")
            != std::string::npos);
  CAF_CHECK_EQUAL(database.url, "sqlite:shop.db");
  CAF_CHECK_EQUAL(database.pool, 3U);
  CAF_CHECK(!database.prepared_statements && database.wal);
  const auto orders = unbox(
    host.options.queue("orders", {.prefetch = 7, .lease = 1s}));
  CAF_CHECK_EQUAL(orders.workers, 6U);
  CAF_CHECK_EQUAL(orders.prefetch, 7U);
  CAF_CHECK(orders.lease == 2min);
  CAF_CHECK(orders.on_failure.wait.value_or(backoff{}).first == 250ms);
  CAF_CHECK(unbox(host.options.queue("mails.eu")).timeout == 5s);
}

CAF_TEST(the command line can turn each flag off) {
  const config host{"inbox {\nwal = true\nlisten_notify = true\n}",
                    {"--inbox.url=sqlite:a", "--inbox.no_prepared_statements",
                     "--inbox.no_wal", "--inbox.no_listen_notify",
                     "--inbox.queue.orders.no_ordered_by_key",
                     "--inbox.queue.orders.no_fair_by_key"}};
  const auto database = unbox(host.options.database());
  CAF_CHECK(!database.prepared_statements && !database.wal);
  CAF_CHECK(!database.listen_notify.value());
  subscription_settings by_key;
  by_key.ordered_by_key = by_key.fair_by_key = true;
  const auto orders = unbox(host.options.queue("orders", by_key));
  CAF_CHECK(!orders.ordered_by_key && !orders.fair_by_key);
}

CAF_TEST(a flag whose opposite is false keeps its value) {
  const config host{
    "inbox {\nno_wal = false\nno_prepared_statements = false\n}",
    {"--inbox.url=sqlite:a"}};
  const auto database = unbox(host.options.database());
  CAF_CHECK(database.prepared_statements && !database.wal);
}

CAF_TEST(a queue without options keeps the policy of the program) {
  const config host{""};
  const failure_policy at_once{.what = failure_policy::kind::retry, .wait = {}};
  CAF_CHECK(!unbox(host.options.queue("orders", {.on_failure = at_once}))
               .on_failure.wait);
  CAF_CHECK(host.options.queue("orders", {.on_failure = keep_row}));
}

CAF_TEST(a mistake is named) {
  const auto names = [](const auto& result, const char* part) {
    CAF_MESSAGE(refusal(result).message());
    return refusal(result).message().find(part) != std::string::npos;
  };
  CAF_CHECK(names(config{""}.options.database(), "--inbox.url"));
  CAF_CHECK(names(config{""}.options.queue("labels"), "inbox.queue.labels"));
  const config host{
    "inbox {\nqueue {\norder {\nworkers = 2\n}\norders {\nworker = 2\n}\n}\n}",
    {"--inbox.url=sqlite:a", "--inbox.queue.mails_eu.workers=-1"}};
  CAF_CHECK(names(host.options.database(), "unknown key \"order\""));
  CAF_CHECK(names(host.options.queue("orders"), "unknown key \"worker\""));
  CAF_CHECK(names(host.options.queue("mails.eu"), "workers"));
  CAF_CHECK(names(config{"inbox {\nno_pool = true\n}", {"--inbox.url=sqlite:a"}}
                    .options.database(),
                  "unknown key \"no_pool\""));
}

CAF_TEST(the log reaches the file of the logger at its level) {
  const auto path = std::filesystem::temp_directory_path()
                    / ("inbox-caf-log-" + std::to_string(::getpid()));
  {
    config host{
      "",
      CAF_MAJOR_VERSION > 0
        ? std::vector<std::string>{"--caf.logger.file.verbosity=warning",
                                   "--caf.logger.file.path=" + path.string()}
        : std::vector<std::string>{"--logger.file-verbosity=warning",
                                   "--logger.file-name=" + path.string()}};
    caf::actor_system system{host};
    const auto log = log_to(system);
    log({.level = log_level::info, .text = "too quiet", .fields = {}});
    log({.level = log_level::warning,
         .text = "a {} failed",
         .fields = {{"queue", "orders"}}});
  }
  std::ostringstream text;
  text << std::ifstream{path}.rdbuf();
  std::filesystem::remove(path);
  CAF_CHECK(text.str().find("inbox WARN") != std::string::npos);
  CAF_CHECK(text.str().find("a {} failed queue=orders") != std::string::npos);
  CAF_CHECK(text.str().find("too quiet") == std::string::npos);
}

CAF_TEST(a failure survives as a CAF error) {
  for (const auto code : {errc::invalid_description, errc::overloaded}) {
    const failure why{code, "the reason"};
    CAF_CHECK(to_error(why) != caf::none);
    CAF_CHECK(to_failure(to_error(why)) == why);
  }
  CAF_CHECK(to_failure(caf::sec::request_timeout).is_outcome_unknown());
}
