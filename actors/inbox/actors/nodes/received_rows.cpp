#include "inbox/actors/nodes/received_rows.hpp"

#include <algorithm>

#include "inbox/actors/nodes/wire_roles.hpp"

namespace inbox::actors {

namespace {

bool is_described(const call_order& order, const table& description) {
  return std::ranges::equal(
    order.row, description.columns(),
    [&](const message_column& c, const table_column& by) {
      return c.name == by.name && c.role == wire_number(description, by);
    });
}

} // namespace

/// A service that was started anew may describe the table in another way.
expected<shared_statements> received_rows::describe(const call_order& order) {
  auto& known = by_queue_[order.queue];
  if (known && is_described(order, known->description()))
    return known;
  table_spec spec;
  spec.name = order.queue;
  for (const auto& c : order.row) {
    if (c.role >= wire_roles.size())
      return refuse(errc::undecodable,
                    "the job has a column with the unknown role "
                      + std::to_string(c.role)
                      + "; upgrade this worker node to the service's release");
    const auto& sent = wire_roles[c.role];
    spec.columns.push_back({.name = c.name,
                            .role = sent.role,
                            .type = sent.type,
                            .is_header = sent.is_header});
    if (sent.counts_from_zero)
      spec.attempts_from = 0;
  }
  return table::make(std::move(spec)).transform([&](table made) {
    subscription queue{order.queue, std::move(made), {}};
    // The service knows the timeout, and sends a stop order when it passes.
    queue.settings.timeout = {};
    queue.on_progress = on_progress_;
    return known = std::make_shared<const statement_set>(std::move(queue));
  });
}

expected<shared_delivery> received_rows::read(const call_order& order) {
  const auto of = describe(order);
  if (!of)
    return refuse(errc::undecodable, of.error().to_string());
  claimed_rows rows;
  rows.rows = to_row(order.row).set();
  rows.claimed_at = host_now();
  return delivery::from_row(*of, rows, 0, order.call).transform([](delivery d) {
    return std::make_shared<const delivery>(std::move(d));
  });
}

} // namespace inbox::actors
