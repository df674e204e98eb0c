// On Postgres, the commit of a transactional job shares its round trip with the
// next claim. Each still has its own result.
#define CAF_SUITE conformance_commit_and_claim
#include "inbox/test/standard_stand.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Two jobs, and a connection that has the open transaction of the first.
class first_job : public standard_stand {
public:
  first_job() : standard_stand{cell::postgres_lease} {
    add_backlog("", 2);
    db().run("CREATE TABLE written (n int UNIQUE DEFERRABLE INITIALLY "
             "DEFERRED)");
    auto queue = standard();
    queue.transactional = true;
    request_.statements = unbox(database_->speaks().build(queue));
    request_.claim = claim_order{};
    unbox(link_->open());
    const auto rows = unbox(*link_->run(request_, host_now()).claim);
    const auto job = unbox(delivery::from_row(request_.statements, rows, 0, 1));
    request_.settlements = {{.id = job.shared_id(), .held = job.held()}};
  }

  void write() {
    unbox(link_->execute("INSERT INTO " + name("written") + " VALUES (1)", {}));
  }
  trip_result acknowledge() { return link_->run(request_, host_now()); }
  std::int64_t written() { return db().count("SELECT count(*) FROM written"); }

private:
  shared_database database_ = unbox(make_pool().to);
  std::unique_ptr<connection> link_ = database_->connect();
  trip request_;
};

} // namespace

CAF_TEST(the next job is claimed and locked after the commit) {
  first_job place;
  place.write();
  const auto result = place.acknowledge();
  CAF_CHECK(result.settlements.at(0).went == settled::how::done);
  CAF_CHECK_EQUAL(unbox(*result.claim).rows->size(), 1U);
  CAF_CHECK_EQUAL(place.written(), 1);
  CAF_CHECK_EQUAL(place.jobs_where("id = 2 AND status = 'running'"), 1);
  CAF_CHECK_EQUAL(place.jobs_where("id IN (SELECT id FROM inbox_jobs WHERE id "
                                   "= 2 FOR UPDATE SKIP LOCKED)"),
                  0);
}

CAF_TEST(a refused commit claims nothing) {
  first_job place;
  place.write();
  place.write();
  const auto result = place.acknowledge();
  CAF_CHECK(result.settlements.at(0).went == settled::how::held);
  CAF_CHECK(!result.claim);
  CAF_CHECK_EQUAL(place.written(), 0);
  CAF_CHECK_EQUAL(place.jobs_where("id = 1 AND status = 'running'"), 1);
  CAF_CHECK_EQUAL(place.jobs_where("id = 2 AND status = 'pending'"), 1);
}

CAF_TEST(a refused claim does not undo the commit) {
  first_job place;
  place.db().run("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS "
                 "$$ BEGIN RAISE 'not this job'; END $$; CREATE TRIGGER refuse "
                 "BEFORE UPDATE ON inbox_jobs FOR EACH ROW WHEN (NEW.id = 2) "
                 "EXECUTE FUNCTION refuse()");
  place.write();
  const auto result = place.acknowledge();
  CAF_CHECK(result.settlements.at(0).went == settled::how::done);
  CAF_CHECK(result.claim && !*result.claim);
  CAF_CHECK_EQUAL(place.written(), 1);
  CAF_CHECK_EQUAL(place.jobs_where("id = 1 AND status = 'done'"), 1);
  CAF_CHECK_EQUAL(place.jobs_where("id = 2 AND status = 'pending'"), 1);
}
