// Custom dialects over each driver.
#define CAF_SUITE conformance_own_dialect
#include "inbox/test/conformance.hpp"

#include "inbox/mysql/pool.hpp"
#include "inbox/mysql/server.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/postgres/set_up.hpp"
#include "inbox/sqlite/pool.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Claims the newest rows first, so that a test sees who wrote the claim.
struct newest_first {
  static constexpr std::string_view name = "newest first";
  static constexpr std::array forms{form::row_lock};

  static std::string write(event what, const table& of) {
    if (what != event::claim)
      return {};
    return "SELECT id FROM " + of.name().qualified()
           + " WHERE name = :group ORDER BY id DESC LIMIT :limit FOR UPDATE "
             "SKIP LOCKED";
  }
};

/// Keeps finished rows, and accepts any server that has a version number.
struct archiving {
  static constexpr std::string_view name = "archiving";
  static constexpr std::array forms{form::row_lock, form::lease,
                                    form::advisory};
  static constexpr std::array set_up{
    "CREATE TEMPORARY TABLE archive AS SELECT 'archived' AS name"};

  static bool accepts(std::string_view banner) {
    return banner.find('.') != std::string_view::npos;
  }
  static std::string write(event what, const table& of) {
    if (what != event::ack)
      return {};
    return "UPDATE " + of.name().qualified()
           + " SET name = (SELECT name FROM archive) WHERE id = :id";
  }
};

struct choosy : archiving {
  static constexpr std::string_view name = "choosy";
  static bool accepts(std::string_view) { return false; }
};

template <class Dialect>
pool pool_of(const stand& s) {
  return s.is_postgres()  ? postgres::pool<Dialect>(s.address())
         : s.is_mariadb() ? mysql::pool<Dialect>(s.address())
                          : sqlite::pool<Dialect>(s.address());
}

} // namespace

CONFORMANCE("C-245", "a queue runs what its dialect writes and else the driver's") {
  stand s{where};
  std::vector<std::int64_t> ids;
  for (int i = 0; i < 5; ++i)
    ids.push_back(s.add());
  auto& served = s.make_service(pool_of<newest_first>(s));
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(served.start());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(),
                  (std::vector<std::int64_t>{ids.rbegin(), ids.rend()}));
}

CONFORMANCE("C-245", "a form that the dialect does not serve is refused") {
  stand s{where};
  auto& served = s.make_service(pool_of<newest_first>(s));
  served.serve(s.queue(), s.seen.answering(ack()));
  check_refused(refusal(served.start()), errc::unsupported_form,
                {"newest first serves the row lock form"});
}

CONFORMANCE("C-245", "a dialect sets up each connection that runs its statements") {
  stand s{where};
  const auto id = s.add();
  auto& served = s.make_service(pool_of<archiving>(s));
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(served.start());
  INBOX_UNTIL(s, s.figures(served).acked == 1);
  CAF_CHECK_EQUAL(s.find(id).value().group.value(), "archived");
}

CONFORMANCE("C-245", "a dialect decides which server is accepted") {
  stand s{where};
  auto& served = s.make_service(pool_of<choosy>(s));
  served.serve(s.queue(), s.seen.answering(ack()));
  check_refused(refusal(served.start()), errc::server_too_old,
                {"\"choosy\" does not accept", s.is_postgres() ? "\"PostgreSQL "
                                               : s.is_mariadb() ? "-MariaDB"
                                                                : "\"3."});
}

CONFORMANCE("C-245", "a dialect accepts a server that the driver refuses") {
  const auto rules = words_of<archiving>().server;
  if (is_postgres(where)) {
    const auto* banner = "CockroachDB CCL v23.1.11";
    CAF_CHECK(!postgres::check_server(110000, "11.0", banner));
    CAF_CHECK(
      postgres::check_server(110000, "11.0", banner, rules).has_value());
  } else {
    const auto* banner = "5.7.25-TiDB-v7.5.0";
    CAF_CHECK(!mysql::check_server(banner));
    CAF_CHECK(mysql::check_server(banner, rules).has_value());
  }
}
