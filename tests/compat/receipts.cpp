// Writes and reads the stored data that only the library can: outbox records
// and seen_messages. The same source writes the dumps and checks them.
//
//   receipts CONFIG COUNT [PAYLOAD...]
//
// Handles COUNT jobs of the queue "receipts", whose payloads are message ids,
// and prints whether each id was seen before. Then records a message "orders"
// for each payload, which no consumer receives.

#include <iostream>
#include <span>
#include <stdexcept>
#include <string>

#include "inbox/any/by_url.hpp"
#include "inbox/delivery/seen.hpp"
#include "inbox/inbox.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/settings.hpp"
#include "inbox/sqlite/transaction.hpp"

namespace {

template <class T>
T must(inbox::expected<T> result) {
  if (!result)
    throw std::runtime_error{result.error().to_string()};
  return std::move(*result);
}

void must(const inbox::expected<void>& result) {
  if (!result)
    throw std::runtime_error{result.error().to_string()};
}

void record(const inbox::configuration& config, std::span<char*> payloads) {
  const auto pool = inbox::any::pool(config.database.url);
  inbox::outbox records{pool};
  records.track("orders", config.outboxes.at(0).records.queue.description);
  inbox::service service{pool};
  service.use(records).route(
    "orders", [](const inbox::outgoing&) { return inbox::expected<void>{}; });
  service.serve(config.find("receipts")->queue,
                inbox::adapt([](std::string_view) {}));
  must(service.start());
  for (const auto* payload : payloads)
    must(service.publish(
      {.name = "orders", .payload = payload, .headers = {{"shop", "north"}}}));
  must(service.stop());
}

template <class Db>
void remember(const inbox::configuration& config, int count) {
  inbox::service service{inbox::any::pool(config.database.url)};
  const auto handler = [&](std::string id, inbox::transaction<Db>& in) {
    const bool seen = must(inbox::seen_before(in, id));
    std::cout << id << (seen ? " seen\n" : " new\n");
    if (--count == 0)
      service.drain();
  };
  service.serve(config.find("receipts")->queue, inbox::adapt(handler));
  must(service.run());
}

} // namespace

int main(int argc, char** argv) {
  if (argc < 3) {
    std::cerr << "usage: receipts CONFIG COUNT [PAYLOAD...]\n";
    return 2;
  }
  const auto config = must(inbox::read_configuration(argv[1]));
  const auto count = std::stoi(argv[2]);
  if (config.database.url.starts_with("postgres"))
    remember<inbox::postgres_db>(config, count);
  else if (config.database.url.starts_with("mysql"))
    remember<inbox::mysql_db>(config, count);
  else
    remember<inbox::sqlite_db>(config, count);
  if (argc > 3)
    record(config, std::span<char*>{argv + 3, argv + argc});
}
