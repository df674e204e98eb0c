// Handlers that take rows: one struct describes the table, and messages hold it
// beside what is their own.
#define CAF_SUITE conformance_row_mode
#include "inbox/test/conformance.hpp"

#include "inbox/describe.hpp"
#include "inbox/handler.hpp"
#include "inbox/json.hpp"

using namespace inbox;
using namespace inbox::test;

namespace shop {

struct order_headers {
  std::int64_t job_id = 0;
  std::string name;
  std::int64_t attempt = 1;
  std::string tenant;
  std::optional<std::string> trace;
  std::int64_t order_id = 0;
  bool urgent = false;
};

consteval auto inbox_table(std::type_identity<order_headers>) {
  using namespace inbox::role;
  return inbox::describe<order_headers, "order_jobs">(
    id<&order_headers::job_id>(generated), group<&order_headers::name>(),
    attempt<&order_headers::attempt>(generated), retry_after<"due">(generated),
    header<&order_headers::tenant>(), header<&order_headers::trace>(),
    header<&order_headers::order_id>(), header<&order_headers::urgent>());
}

/// A job and its note, which lies in the same table.
struct order_job {
  order_headers headers;
  std::optional<std::string> note;
};

consteval auto inbox_table(std::type_identity<order_job>) {
  using namespace inbox::role;
  return inbox::describe_with<&order_job::headers>(data<&order_job::note>());
}

/// A job and who ordered it, by a fetch over a join.
struct order_mail {
  order_headers headers;
  std::string customer;
};

consteval auto inbox_table(std::type_identity<order_mail>) {
  using namespace inbox::role;
  return inbox::describe_with<&order_mail::headers>(
    fetched<&order_mail::customer>());
}

} // namespace shop

namespace {

/// A stand with the table of the orders' jobs.
struct orders : stand {
  explicit orders(cell where) : stand{where} {
    create(jobs<shop::order_job>());
  }

  template <class Message>
  subscription jobs(subscription_settings how = {}) const {
    const auto said = unbox(to_table<Message>());
    table_spec spec;
    spec.schema = schema();
    spec.name = said.name().name();
    spec.columns = {said.columns().begin(), said.columns().end()};
    if (is_lease())
      spec.columns.push_back(
        {"locked_until", column_role::locked_until, true, column_type::time});
    if (is_advisory())
      spec.lock_key = key_of("{order_id}", spec.name);
    spec.custom = custom;
    how.poll_interval = 50ms;
    return {"packing", unbox(table::make(std::move(spec))), how};
  }

  void order(int number, const std::string& trace = "NULL",
             const std::string& note = "NULL") {
    db().run("INSERT INTO " + name("order_jobs")
             + " (name, tenant, trace, order_id, urgent, note) VALUES "
               "('packing', 'acme', "
             + trace + ", " + std::to_string(number) + ", TRUE, " + note + ")");
  }

  std::int64_t left() {
    return db().count("SELECT count(*) FROM " + name("order_jobs"));
  }

  /// Reads who ordered from a table beside the jobs.
  void fetch_customers() {
    db().run("CREATE TABLE customers (order_no bigint, customer varchar(99))");
    db().run("INSERT INTO customers VALUES (1, 'ada'), (3, 'grace')");
    custom.push_back(
      {event::fetch,
       {},
       {"SELECT j.*, c.customer FROM " + name("order_jobs") + " AS j JOIN "
        + name("customers")
        + " AS c ON c.order_no = j.order_id WHERE j.job_id = :id"}});
  }
};

/// What handlers have told, from any thread.
class told {
public:
  void add(std::string what) {
    const std::lock_guard lock{mutex_};
    all_.push_back(std::move(what));
  }
  std::vector<std::string> all() const {
    const std::lock_guard lock{mutex_};
    return all_;
  }

private:
  mutable std::mutex mutex_;
  std::vector<std::string> all_;
};

using texts = std::vector<std::string>;

} // namespace

CONFORMANCE("C-270", "a handler takes the row as it is stored") {
  told seen;
  orders s{where};
  s.order(7, "'t-1'", "'fragile'");
  s.serve(s.jobs<shop::order_job>(),
          adapt([&](const shop::order_job& job, context& about) {
            seen.add(job.headers.tenant + " " + *job.headers.trace + " "
                     + std::to_string(job.headers.order_id) + " " + *job.note
                     + " " + std::to_string(about.attempt()));
            return about.attempt() == 1 ? retry() : ack();
          }));
  INBOX_UNTIL(s, s.left() == 0);
  CAF_CHECK_EQUAL(seen.all(),
                  (texts{"acme t-1 7 fragile 1", "acme t-1 7 fragile 2"}));
}

CONFORMANCE("C-271", "a handler of payloads is told that there are none") {
  orders s{where};
  s.order(7);
  s.serve(s.jobs<shop::order_headers>({.on_decode_failure = drop_it}),
          adapt([](const std::vector<int>&) {}));
  INBOX_UNTIL(s, s.left() == 0);
  CAF_CHECK_EQUAL(
    s.logged("the handler reads a payload, and ", log_level::warning), 1u);
}

CONFORMANCE("C-281", "columns are headers by their names, and NULL is none") {
  std::atomic<bool> good{false};
  orders s{where};
  s.order(7);
  s.serve(s.jobs<shop::order_job>(),
          adapt([&](const shop::order_job&, context& about) {
            const header_map expected{
              {"tenant", "acme"}, {"order_id", "7"}, {"urgent", "true"}};
            const auto trace = header<std::optional<std::string>>(about,
                                                                  "trace");
            good = about.headers() == expected
                   && header<std::int64_t>(about, "order_id") == 7
                   && header<bool>(about, "urgent") == true && trace && !*trace
                   && !header<std::string>(about, "trace");
          }));
  INBOX_UNTIL(s, s.left() == 0);
  CAF_CHECK(good.load());
}

CONFORMANCE("C-283", "a message takes columns from elsewhere by its fetch") {
  told seen;
  orders s{where};
  s.fetch_customers();
  for (const int number : {1, 2, 3})
    s.order(number);
  const auto& served = s.serve(
    s.jobs<shop::order_mail>({.on_decode_failure = drop_it}),
    adapt([&](const shop::order_mail& mail, context& about) {
      seen.add(mail.customer + " " + about.headers()->at("order_id"));
    }));
  INBOX_UNTIL(s, s.left() == 0);
  CAF_CHECK_EQUAL(seen.all(), (texts{"ada 1", "grace 3"}));
  CAF_CHECK_EQUAL(s.figures(served).undecodable, 1u);
}

CONFORMANCE("C-640", "a batch has the messages that the fetch found") {
  told seen;
  orders s{where};
  s.fetch_customers();
  for (const int number : {1, 2, 3})
    s.order(number);
  s.serve(s.jobs<shop::order_mail>({.batch = 3, .on_decode_failure = drop_it}),
          adapt([&](batch<shop::order_mail>& mails) {
            for (auto& mail : mails)
              seen.add(mail.value().customer);
          }));
  INBOX_UNTIL(s, s.left() == 0);
  CAF_CHECK_EQUAL(seen.all(), (texts{"ada", "grace"}));
}

CONFORMANCE("C-284", "a published header has its column, or is refused") {
  told seen;
  orders s{where};
  auto& shop = s.make_service();
  const auto queue = s.jobs<shop::order_headers>();
  shop.route("packing", queue.description);
  shop.serve(queue, adapt([&](const shop::order_headers& job) {
               seen.add(job.tenant + " " + std::to_string(job.order_id));
             }));
  unbox(shop.start());
  const header_map whole{
    {"Tenant", "acme"}, {"order_id", "9"}, {"urgent", "false"}};
  auto strange = whole;
  strange.emplace("colour", "red");
  check_refused(refusal(shop.publish(outgoing{"packing", {}, strange})),
                errc::missing_role, {"\"colour\""});
  auto wrong = whole;
  wrong["order_id"] = "nine";
  check_refused(refusal(shop.publish(outgoing{"packing", {}, wrong})),
                errc::wrong_type, {"\"order_id\"", "nine"});
  unbox(shop.publish(outgoing{"packing", {}, whole}));
  INBOX_UNTIL(s, seen.all().size() == 1 && s.left() == 0);
  CAF_CHECK_EQUAL(seen.all(), texts{"acme 9"});
}
