// One process of the fault run:
// fault_workload produce|serve|bank|start-schedules.
// It reads inboxctl.toml and the variables that processes.py sets.

#include "history.hpp"

int main(int argc, char** argv) {
  const std::string_view role = argc == 2 ? argv[1] : "";
  const auto& config = workload::run_configuration();
  if (role == "produce")
    workload::produce(config);
  else if (role == "serve")
    inbox::or_exit(workload::serve(config));
  else if (role == "bank")
    inbox::or_exit(workload::serve_bank(config));
  else if (role == "start-schedules")
    inbox::or_exit(workload::start_schedules(config));
  else
    return 2;
}
