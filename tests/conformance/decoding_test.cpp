#define CAF_SUITE conformance_decoding
#include "inbox/test/conformance.hpp"

#include "inbox/json.hpp"

using namespace inbox;
using namespace inbox::test;

namespace narrow {

/// The stand's table as a struct whose attempt is too small for some rows.
struct job {
  std::int64_t id = 0;
  std::int16_t attempt = 0;
};

consteval auto inbox_table(std::type_identity<job>) {
  using namespace inbox::role;
  return inbox::describe<job, "jobs">(id<&job::id>(generated),
                                      attempt<&job::attempt>(generated));
}

} // namespace narrow

namespace {

subscription_settings on_decode_failure(failure_policy p) {
  return {.poll_interval = 50ms, .on_decode_failure = p};
}

/// A handler that takes a JSON array of numbers and notes how many it got.
handler numbers_to(std::atomic<int>& seen) {
  return adapt([&seen](const std::vector<int>& in) {
    seen += static_cast<int>(in.size());
  });
}

} // namespace

CONFORMANCE("C-140", "an undecodable row goes by its policy, the next runs") {
  std::atomic<int> seen{0};
  stand s{where};
  const auto bad = s.add({.payload = "no array"});
  s.add({.payload = "[1,2]"});
  const auto& served = s.serve(s.queue(on_decode_failure(drop_it)),
                               numbers_to(seen));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(seen.load(), 2);
  CAF_CHECK_EQUAL(s.settlements(bad), 1);
  INBOX_UNTIL(s, s.figures(served).undecodable == 1);
  CAF_CHECK(s.logged("cannot decode the job", log_level::warning) == 1);
}

CONFORMANCE("C-140", "a row that does not fit its struct ends unrun") {
  std::atomic<int> seen{0};
  stand s{where};
  const auto wide = s.add({.attempt = 70'000});
  const auto good = s.add();
  s.serve(s.queue(on_decode_failure(drop_it)),
          adapt([&](const narrow::job& j) { seen += j.id == good ? 1 : 100; }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(seen.load(), 1);
  CAF_CHECK_EQUAL(s.settlements(wide), 1);
}

CONFORMANCE("C-141", "an undecodable row still reports its attempt") {
  std::atomic<int> seen{0};
  stand s{where};
  const auto id = s.add({.payload = "no array"});
  auto how = on_decode_failure(retry_it);
  how.max_attempts = 2;
  how.dead_letter = "dead";
  s.serve(s.queue(how), numbers_to(seen));
  INBOX_UNTIL(s, s.find(id)->group == "dead");
  for (const char* attempt : {" attempt=1", " attempt=2"})
    CAF_CHECK_EQUAL(s.logged("cannot decode the job queue=emails id="
                             + std::to_string(id) + attempt),
                    1u);
}

CONFORMANCE("C-146", "columns are found by name wherever the table has them") {
  stand s{where};
  s.db().run("DROP TABLE jobs");
  const auto [id_type, octets, instant] = s.types();
  s.db().run("CREATE TABLE jobs (payload " + octets + ", extra integer, "
             + (s.is_lease() ? "locked_until " + instant + ", " : "")
             + "attempt integer DEFAULT 1, retry_after " + instant
             + ", name text, id " + id_type + ")");
  const auto id = s.add({.payload = "p", .id = 77});
  s.serve(s.queue(), once(retry()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(id).size(), 2u);
  CAF_CHECK_EQUAL(s.seen.of(id)[1].payload, "p");
}

CONFORMANCE("C-148", "drop, skip, retry and retry_after settle as they say") {
  using kind = failure_policy::kind;
  for (const auto what : {kind::drop, kind::skip}) {
    std::atomic<int> seen{0};
    stand s{where};
    s.add({.payload = "?"});
    const auto& served = s.serve(s.queue(on_decode_failure({what, {}, {}})),
                                 numbers_to(seen));
    INBOX_UNTIL(s, s.count() == 0);
    INBOX_UNTIL(s, (what == kind::drop ? s.figures(served).dropped
                                       : s.figures(served).acked)
                     == 1);
  }
  for (const auto what : {kind::retry, kind::retry_after}) {
    std::atomic<int> seen{0};
    stand s{where};
    const auto id = s.add({.payload = "?"});
    const auto& served = s.serve(s.queue(on_decode_failure({what, 1h, {}})),
                                 numbers_to(seen));
    if (what == kind::retry)
      INBOX_UNTIL(s, s.figures(served).undecodable >= 3);
    else
      INBOX_UNTIL(s, s.find(id)->due > host_now() + 50min
                       && !s.find(id)->locked_until);
    CAF_CHECK_EQUAL(s.settlements(), 0);
  }
}

CONFORMANCE("C-148", "stop leaves the row and ends the service with a reason") {
  std::atomic<int> seen{0};
  stand s{where};
  const auto id = s.add({.payload = "?"});
  auto& served = s.serve(s.queue(on_decode_failure(fail_fast)),
                         numbers_to(seen));
  INBOX_UNTIL(s, served.wait(0s));
  check_refused(refusal(served.stop()), errc::undecodable);
  CAF_CHECK(!s.find(id)->locked_until);
  CAF_CHECK_EQUAL(s.settlements(), 0);
}

CONFORMANCE("B31", "a failing handler's text never keeps a row from settling") {
  stand s{where};
  const std::string octets{"\0\xff\xfe", 3};
  const auto id = s.add({.payload = octets});
  s.serve(s.queue({.poll_interval = 50ms,
                   .max_attempts = 2,
                   .dead_letter = "dead",
                   .on_failure = retry_it}),
          adapt([&](const std::string& in) {
            if (in == octets)
              throw std::runtime_error{std::string(1 << 20, '\xff')};
          }));
  INBOX_UNTIL(s, s.find(id)->group == "dead");
  CAF_CHECK(s.logged("the handler failed", log_level::warning) == 2);
  CAF_CHECK(s.logged(" event=", log_level::warning) == 2);
  CAF_CHECK(s.whole_log().find('\xff') == std::string::npos);
  CAF_CHECK(s.whole_log().size() < 100'000);
}

CONFORMANCE("B31", "what no column can keep is refused before the insert") {
  stand s{where, {.headers = true}};
  auto& served = s.serve(s.queue(), ack());
  const std::string octets{"\0\xff", 2};
  CAF_CHECK(served.enqueue("emails", {.payload = octets}).has_value());
  INBOX_UNTIL(s, s.seen.size() == 1 && s.count() == 0);
  CAF_CHECK(s.seen.all()[0].payload == octets);
  const auto bad = refusal(
    served.enqueue("emails", {.headers = {{"k", "\xff"}}}));
  CAF_CHECK(bad.code() == errc::undecodable);
  CAF_CHECK(bad.message().find("k") != std::string::npos);
  CAF_CHECK_EQUAL(s.count(), 0);
}
