// A queue across several processes. Services claim the jobs, and worker nodes
// without database access run them.
//
//   cluster serve URL PORT              postgres://...; nodes join at PORT
//   cluster work NAME PORT [PORT...]    runs four jobs at once for these services
//
// apps/demos/cluster/run starts several of each, and breaks them.

#include <cstdlib>
#include <iostream>
#include <string>
#include <thread>

#include "inbox/actors/node_port.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/inbox.hpp"
#include "inbox/postgres/jobs.hpp"

using namespace std::chrono_literals;

struct job { int number; NLOHMANN_DEFINE_TYPE_INTRUSIVE(job, number) };
const inbox::job_queue<job> jobs{"jobs"};

void print_log(const inbox::log_entry& e) {
  std::cerr << e.text;
  for (const auto& [name, is] : e.fields)
    std::cerr << "  " << name << ": " << is;
  std::cerr << '\n';
}

// [serve]
inbox::expected<void> serve(const std::string& url, std::uint16_t port) {
  auto nodes = inbox::node_port::open({.port = port, .log = print_log});
  if (!nodes)
    return std::unexpected(nodes.error());
  const auto pool = inbox::postgres::pool(url);
  inbox::or_exit(inbox::migrate(pool));
  inbox::service service{pool, {.log = print_log}};
  service.serve(jobs, *nodes);
  return service.run(); // until SIGTERM
}
// [serve]

// [work]
inbox::expected<void> work(std::string name, std::vector<std::string> services) {
  inbox::worker_node node{{.services = std::move(services),
                           .slots = 4,
                           .name = std::move(name),
                           .log = print_log}};
  node.serve("jobs", [](const job&) { std::this_thread::sleep_for(5ms); });
  return node.run(); // until SIGTERM
}
// [work]

int main(int count, char** words) {
  const std::string what = count > 3 ? words[1] : "";
  inbox::expected<void> went;
  if (what == "serve") {
    went = serve(words[2], static_cast<std::uint16_t>(std::atoi(words[3])));
  } else if (what == "work") {
    std::vector<std::string> services;
    for (int i = 3; i < count; ++i)
      services.push_back("127.0.0.1:" + std::string{words[i]});
    went = work(words[2], std::move(services));
  } else {
    std::cerr << "cluster serve URL PORT | cluster work NAME PORT...\n";
    return 2;
  }
  if (!went)
    std::cerr << went.error() << '\n';
  return went ? 0 : 1;
}
