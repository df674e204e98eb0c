#pragma once

// Sales go through a queue's typed handle to a supervised actor, which acks
// them with follow-ups.

#include <filesystem>

#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/caf_config.hpp"
#include "inbox/actors/queue_actor.hpp"

#include "../../../support/inbox/test/shop_types.hpp"
#include "handlers.hpp"

namespace workload {

struct host_config : caf::actor_system_config {
  /// The default scheduler polls, which takes time from the other processes.
  host_config() {
    inbox::actors::share_one_thread(inbox::test::configure_shop(*this));
  }
};

/// The application's actor system.
struct actor_host {
  host_config config;
  caf::actor_system system{config};
};

/// Few sales have one, because the queue "received" is the slowest of the run.
inline bool has_message(const std::string& sale) {
  return is_one_in(7, sale);
}

/// One sale in 8 ends the actor, at its first attempt. Each run has a receipt
/// of its own, which is both the job's result and a follow-up.
inline inbox::job_handler<std::string>::behavior_type clerk() {
  return {[](const std::string& job, const inbox::job_info& info) {
    const bool dies = info.attempt == 1 && is_one_in(8, job);
    for (const auto* event : {"start", "end"})
      record(event, {{"queue", "sales"}, {"job", job}, {"succeeded", !dies}});
    if (dies)
      throw std::runtime_error{"as planned"};
    const auto receipt = job + "@" + std::to_string(monotonic_seconds());
    auto done = inbox::ack_with(receipt).then(text_queue{"receipts"}, receipt);
    if (has_message(job))
      done.then({.name = "received", .payload = job, .partition_key = job});
    return done;
  }};
}

/// Adds sales until the file "enough" exists. Each is an offer of its own, and
/// the handle must answer it under any fault.
inline void produce_sales(const inbox::configuration& config) {
  actor_host host;
  const auto sales = inbox::spawn_queue(host.system, pool_of(config),
                                        text_queue{"sales"});
  const caf::scoped_actor self{host.system};
  while (!std::filesystem::exists("enough")) {
    const auto job = "sale-" + std::to_string(monotonic_seconds())
                     + variable("FAULT_PROCESS").back();
    auto jobs = json::array({{"sales", job, ""}});
    if (has_message(job))
      jobs.push_back({"received", job, job});
    record("offer", {{"offer", job}, {"jobs", jobs}});
    const char* result = "unknown";
    inbox::actors::ask(self.ptr(), sales, caf::infinite, caf::put_atom{}, job)
      .receive([&result](std::int64_t) { result = "confirmed"; },
               [](const caf::error&) {});
    record("result", {{"offer", job}, {"result", result}});
    spend(500ms);
  }
  caf::anon_send_exit(sales, caf::exit_reason::user_shutdown);
}

} // namespace workload
