// [file]
#pragma once

#include "charges.hpp"
#include "inbox/workflow.hpp"
#include "stock.hpp"

inline const inbox::job_queue<order> checkouts{"checkouts"};

// Stands in for a parcel service.
inline std::string buy_label(const order& placed, const std::string& /*idempotency_key*/) {
  std::osyncstream{std::clog} << "label for " << placed.customer << '\n';
  return "parcel-" + std::to_string(placed.id);
}

inline inbox::workflow<std::string> check_out(order placed, inbox::steps& s) {
  const auto reserved = co_await s.ask("reserve", stock, placed.item, reserve{}, 24h);
  if (!reserved)
    co_return "not reserved: " + reserved.error().message();

  const payment price{.order_id = placed.id, .cents = placed.item == "desk" ? 25'000 : 4'000};
  const auto paid = co_await s.child<void>("charge", charges, price);
  if (!paid) {
    const auto undone = co_await s.ask("put back", stock, placed.item, restock{1}, 24h);
    co_return undone ? "not paid" : "not paid; check the stock";
  }

  const auto label = co_await s.step("label", [&] {
    return buy_label(placed, s.idempotency_key());
  });

  const auto packer = co_await s.signal<std::string>("packed", 72h);
  co_return label + (packer ? " packed by " + *packer : " is overdue");
}
// [file]
