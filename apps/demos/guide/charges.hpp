// [file]
#pragma once

#include <filesystem>

#include "orders.hpp"

inline const inbox::job_queue<payment> charges{"charges"};

// Stands in for a payment provider, which is down while the file "outage" exists.
inline bool call_provider(int cents, const std::string& idempotency_key) {
  if (std::filesystem::exists("outage"))
    throw std::runtime_error{"the provider is down"};
  if (cents > 10'000)
    return false;
  std::osyncstream{std::clog} << "charged " << cents << ", key " << idempotency_key << '\n';
  return true;
}

inline inbox::outcome charge(const payment& job, inbox::context& context) {
  if (!call_provider(job.cents, context.idempotency_key()))
    return inbox::drop("card declined");
  return inbox::ack().then(payments, job);
}
// [file]
