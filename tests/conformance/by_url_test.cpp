#define CAF_SUITE conformance_by_url
#include "inbox/test/conformance.hpp"

#include "inbox/any/by_url.hpp"
#include "inbox/test/handler_sql.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// The refusal of a service over that URL.
failure refusal_over(stand& s, const std::string& url) {
  auto& served = s.make_service(any::pool(url));
  served.serve(s.queue(), writes_with_row(s.where(), [](const auto&, context&) {
                 return ack();
               }));
  return refusal(served.start());
}

} // namespace

CONFORMANCE("C-101", "a database is reached by its URL alone") {
  stand s{where};
  auto& served = s.make_service(any::pool(s.address()));
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(served.start());
  s.add({.payload = "by hand"});
  const auto id = unbox(
    served.enqueue("emails", {.payload = "by the service"}));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 2);
  CAF_CHECK(s.settlements(id.view().as_integer()) == 1);
}

CONFORMANCE("C-101", "a URL of no database ends the start and tells nothing") {
  stand s{where};
  for (const auto* url : {"oracle://scott:t1ger@db/x", "t1ger", "",
                          "POSTGRES://scott:t1ger@db/x"}) {
    const auto why = refusal_over(s, url);
    check_refused(why, errc::unknown_database, {"sqlite:PATH", "postgres://"});
    CAF_CHECK(!says(why, "t1ger"));
  }
}

CONFORMANCE("C-108", "how a transaction opens is checked when it starts") {
  stand s{where};
  s.opens = s.is_sqlite() ? transaction_mode::serializable
                          : transaction_mode::immediate;
  const auto level = refusal_over(s, s.address());
  check_refused(level, errc::unsupported_opening, {to_string(s.opens), "jobs"});
  CAF_CHECK_EQUAL(level.subscription(), "emails");
  if (!s.is_postgres())
    return;
  s.opens = transaction_mode::read_uncommitted;
  check_refused(refusal_over(s, s.address()), errc::unsupported_opening,
                {"read_uncommitted"});
}
