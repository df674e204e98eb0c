// Examples of described tables and messages.

#include "examples.hpp"
#include "inbox/asyncapi.hpp"

namespace description_examples {

// [flatten]
struct address { std::string city, zip; };
struct parcel { std::int64_t id; address to; };

consteval auto inbox_table(std::type_identity<parcel>) {
  using namespace inbox::role;
  return inbox::describe<parcel, "parcels">(
    id<&parcel::id>(generated), locked_until<"locked_until">(generated),
    flatten<&parcel::to>(data<&address::city, "to_city">(),
                         data<&address::zip, "to_zip">()));
}

void ship(const parcel& job) {
  std::cout << "ship to " << job.to.zip << ' ' << job.to.city << '\n';
}
// [flatten]

void an_address_has_two_columns() {
  fixture test;
  inbox::or_exit(inbox::create_table<parcel>(test.database.pool()));
  test.database.run("INSERT INTO parcels (to_city, to_zip) VALUES ('Berlin', '10115')");
  address destination;
  test.service->serve<parcel>("parcels", [&destination](const parcel& job) {
    ship(job);
    destination = job.to;
  });
  test.service.start();
  test.service.run_until_idle();
  test.service.stop();
  check(destination.city == "Berlin" && destination.zip == "10115", "the whole address");
}

// [function]
struct mail_job { std::int64_t id; std::string body; };

inbox::expected<void> keep_recipient(const inbox::transaction<inbox::sqlite_db>& tx,
                                     const inbox::settlement& job) {
  SQLite::Statement removal{*tx, "DELETE FROM mail_jobs WHERE id = ? RETURNING body"};
  removal.bind(1, inbox::id_text(job.id));
  while (removal.executeStep()) {
    const auto mail = nlohmann::json::parse(removal.getColumn(0).getString());
    SQLite::Statement entry{*tx, "INSERT INTO recipients (address) VALUES (?)"};
    entry.bind(1, mail.at("to").get<std::string>());
    entry.exec();
  }
  return {};
}

consteval auto inbox_table(std::type_identity<mail_job>) {
  using namespace inbox::role;
  return inbox::describe<mail_job, "mail_jobs">(
    id<&mail_job::id>(generated), payload<&mail_job::body>(),
    locked_until<"locked_until">(generated),
    custom<inbox::event::ack, inbox::sqlite_db, keep_recipient>());
}
// [function]

void a_function_completes_the_job() {
  fixture test;
  inbox::or_exit(inbox::create_table<mail_job>(test.database.pool()));
  test.database.run(R"(CREATE TABLE recipients (address TEXT);
    INSERT INTO mail_jobs (body) VALUES ('{"to": "ada@example.org", "text": "Hello"}'))");
  test.service->serve<mail_job>("mails", [](const std::string&) {});
  test.service.start();
  test.service.run_until_idle();
  check(test.database.count("SELECT count(*) FROM mail_jobs") == 0, "the job is deleted");
  check(test.connection.execAndGet("SELECT address FROM recipients").getString()
          == "ada@example.org", "the recipient is kept");
}

// [schema]
struct signup {
  std::string email;
  int seats = 1;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(signup, email, seats)
};

consteval std::string_view inbox_schema(std::type_identity<signup>) {
  return inbox::json_schema<&signup::email, &signup::seats>;
}
// [schema]

void the_document_has_the_schema() {
  const inbox::job_queue<signup> signups{"signups"};
  fixture test;
  test.service->serve(signups, [](const signup&) {});
  const auto document = test.service->asyncapi();
  check(document.find("\"seats\"") != std::string::npos, "the document names the members");
}

void run() {
  an_address_has_two_columns();
  a_function_completes_the_job();
  the_document_has_the_schema();
}

} // namespace description_examples
