// The results of a request that fails, and the rule for writing a batch.
#define CAF_SUITE trip_answers
#include "inbox/test/unit.hpp"

#include <deque>

#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"
#include "inbox/sql/conflict_retries.hpp"

using namespace inbox;
using how = settled::how;

CAF_TEST(a look that the database refuses is not repeated without end) {
  trip asked;
  asked.settlements.resize(1);
  asked.extensions.resize(1);
  asked.read_backs.resize(1);
  asked.claim = claim_order{1, 1, {}};
  const struct {
    errc code;
    how written;
    how looked;
  } cases[] = {{errc::schema, how::failed, how::failed},
               {errc::busy, how::failed, how::failed},
               {errc::connection_lost, how::failed, how::unknown},
               {errc::outcome_unknown, how::unknown, how::unknown}};
  for (const auto& c : cases) {
    const auto all = all_failed(asked, failure{c.code, "it failed"});
    CAF_CHECK(all.settlements.at(0).went == c.written);
    CAF_CHECK(all.extensions.at(0).went == c.written);
    CAF_CHECK(all.read_backs.at(0).went == c.looked);
    CAF_CHECK(all.claim && all.claim->error().code() == c.code);
  }
}

namespace {

/// A database that fails commits by a script, and logs what it is asked.
struct scripted_port {
  std::map<std::string, std::deque<errc>> errors; ///< by the batch's name
  int retries = 2;
  bool is_lost = false;
  std::string log{};

  /// "12c" for the rows 1 and 2 with a claim.
  static std::string name_of(const sql::row_batch& batch) {
    std::string name;
    for (const auto& alike : batch.rows)
      for (const auto& row : alike.rows)
        name += std::to_string(*row.id.as_integer());
    return batch.claims ? name + 'c' : name;
  }

  expected<void> commit(const sql::row_batch& batch) {
    log += name_of(batch) + ' ';
    auto& left = errors[name_of(batch)];
    if (left.empty())
      return {};
    const auto code = left.front();
    left.pop_front();
    return refuse(code, "scripted");
  }

  /// Allows more than a driver would, so that only the rule can refuse.
  bool may_retry(const sql::row_batch&, const failure& why) {
    return (why.code() == errc::conflict || why.is_outcome_unknown())
           && retries-- > 0;
  }

  bool may_split(const sql::row_batch&, const failure&) const {
    return !is_lost;
  }

  static auto split(const sql::row_batch& batch) {
    return sql::parts_of(batch);
  }

  void report(const sql::row_batch& batch, how went, const failure& why) {
    log += went == how::unknown ? "unknown:" : "failed:";
    log += name_of(batch) + ':' + std::string{to_string(why.code())} + ' ';
  }
};

/// Writes the rows 1 and 2 with a claim.
std::string written_by(scripted_port port) {
  const value ids[] = {value{1}, value{2}};
  sql::write_batch(
    port, sql::row_batch{
            sql::gather({{.id = ids[1].view()}, {.id = ids[0].view()}}), true});
  return port.log;
}

/// Records its pauses instead of waiting.
struct pausing_session {
  static constexpr sql::conflict_policy conflicts{3, 1ms, 3ms};

  struct {
    std::vector<duration> pauses;
    bool lost = false;
    bool is_lost() const { return lost; }
    expected<void> pause(duration span) {
      pauses.push_back(span);
      return {};
    }
  } on;
  std::minstd_rand random{1};
};

} // namespace

CAF_TEST(a batch that is committed is sent once) {
  CAF_CHECK_EQUAL(written_by({}), "12c ");
}

CAF_TEST(a conflict repeats the whole batch) {
  CAF_CHECK_EQUAL(written_by({{{"12c", {errc::conflict, errc::conflict}}}}),
                  "12c 12c 12c ");
}

CAF_TEST(a batch that runs out of retries is written part by part) {
  CAF_CHECK_EQUAL(written_by({{{"12c", {errc::conflict, errc::conflict}},
                               {"1", {errc::conflict}}},
                              1}),
                  "12c 12c 1 failed:1:conflict 2 c ");
}

CAF_TEST(after a refusal only the part that causes it fails) {
  CAF_CHECK_EQUAL(written_by({{{"12c", {errc::constraint}},
                               {"1", {errc::constraint}},
                               {"2", {errc::conflict}}}}),
                  "12c 1 failed:1:constraint 2 2 c ");
}

CAF_TEST(an unknown commit is neither repeated nor split) {
  CAF_CHECK_EQUAL(written_by({{{"12c", {errc::outcome_unknown}}}}),
                  "12c unknown:12c:outcome_unknown ");
  CAF_CHECK_EQUAL(
    written_by({{{"12c", {errc::constraint}}, {"2", {errc::outcome_unknown}}}}),
    "12c 1 2 unknown:2:outcome_unknown c ");
}

CAF_TEST(an error that no part causes fails the whole batch) {
  CAF_CHECK_EQUAL(written_by({{{"12c", {errc::connection_lost}}}, 2, true}),
                  "12c failed:12c:connection_lost ");
}

CAF_TEST(conflicts are retried up to the limit with pauses that double) {
  pausing_session session;
  sql::conflict_retries retries{session};
  CAF_CHECK(!retries.allow({errc::constraint, "no conflict"}));
  session.on.lost = true;
  CAF_CHECK(!retries.allow({errc::conflict, "deadlock"}));
  session.on.lost = false;
  int calls = 0;
  CAF_CHECK(!retries.run([&]() -> expected<void> {
    ++calls;
    return refuse(errc::conflict, "deadlock");
  }));
  CAF_CHECK_EQUAL(calls, 4);
  CAF_REQUIRE_EQUAL(session.on.pauses.size(), 3u);
  for (int factor = 1; const auto pause : session.on.pauses) {
    CAF_CHECK(pause >= 1ms * factor && pause <= 3ms * factor);
    factor *= 2;
  }
}
