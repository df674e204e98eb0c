// [file]
#pragma once

#include "inbox/transports/by_url.hpp"
#include "orders.hpp"

inline void ship(pqxx::work& tx, const inbox::outbox& outbox, std::int64_t order_id) {
  const auto rows = tx.exec("UPDATE orders SET shipped = true WHERE NOT shipped AND id = "
                            + tx.quote(order_id) + " RETURNING customer");
  if (rows.empty())
    throw std::runtime_error{"the order is unknown, or has been shipped"};
  const inbox::outgoing event{.name = "shipped",
                              .payload = nlohmann::json{{"order_id", order_id}}.dump(),
                              .partition_key = rows[0][0].as<std::string>()};
  inbox::or_exit(outbox.record(tx, event));
}
// [file]
