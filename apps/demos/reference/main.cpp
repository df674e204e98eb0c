// Runs the examples of the manual's reference pages on temporary SQLite databases.

#include "examples.hpp"

int main() {
  try {
    handler_examples::run();
    description_examples::run();
    workflow_examples::run();
    actor_examples::run();
#ifdef REFERENCE_WITH_MONITOR
    monitor_example::run();
#endif
#ifdef REFERENCE_WITH_NODES
    node_examples::run();
#endif
  } catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
