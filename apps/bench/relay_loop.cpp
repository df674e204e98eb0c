#include "relay_loop.hpp"

#include <array>
#include <format>

namespace bench {

namespace {

constexpr int records_per_read = 100;

} // namespace

inbox::expected<relay_loop> relay_loop::open(const relay_route& route) {
  auto link = pg_link::open(route.database_url);
  if (!link)
    return std::unexpected(link.error());
  return link
    ->prepare("read", std::format("SELECT id, payload, partition_key, headers "
                                  "FROM {} WHERE id > $1 ORDER BY id LIMIT {}",
                                  outbox_name, records_per_read))
    .and_then([&] {
      return link->prepare(
        "mark", std::format("DELETE FROM {} WHERE id = ANY($1)", outbox_name));
    })
    .and_then([&] { return route.open(route.broker_url); })
    .transform([&](std::unique_ptr<broker_client> broker) {
      return relay_loop{std::move(*link), std::move(broker)};
    });
}

inbox::expected<void> relay_loop::drain(const on_confirmed& confirmed) {
  for (;;) {
    const auto records = database_.run_prepared("read",
                                                std::array{last_id_.c_str()});
    if (!records)
      return std::unexpected(records.error());
    const int count = PQntuples(records->get());
    if (count == 0)
      return {};
    if (auto done = relay(*records, confirmed);
        !done || count < records_per_read)
      return done;
  }
}

inbox::expected<void> relay_loop::relay(const pg_result& records,
                                        const on_confirmed& confirmed) {
  const int count = PQntuples(records.get());
  std::vector<raw_message> batch;
  batch.reserve(count);
  std::string ids;
  for (int i = 0; i < count; ++i) {
    last_id_ = std::to_string(integer_at(records, i, 0));
    ids.append(i == 0 ? "{" : ",").append(last_id_);
    batch.push_back({.id = source_ + ":" + last_id_,
                     .payload = {PQgetvalue(records.get(), i, 1),
                                 static_cast<std::size_t>(
                                   PQgetlength(records.get(), i, 1))}});
  }
  if (auto sent = broker_->publish(batch); !sent)
    return sent;
  for (int i = 0; i < count; ++i)
    confirmed(integer_at(records, i, 0));
  return database_.run_prepared("mark", std::array{ids.append("}").c_str()})
    .transform([](const pg_result&) {});
}

} // namespace bench
