#pragma once

#include <functional>
#include <map>
#include <string>

#include "inbox/values/value.hpp"

namespace inbox::actors {

/// Receives the id of each job of a queue that a service of this process ends,
/// after the commit. That is only a reason to read the job: another table or
/// database may have a queue of the same name. Thread-safe.
class ended_jobs {
public:
  /// Called on any thread. It must not block.
  using listener = std::function<void(const value& id)>;
  using listeners = std::multimap<std::string, listener>;

  ended_jobs(std::string queue, listener on_end);
  ~ended_jobs();
  ended_jobs(const ended_jobs&) = delete;
  ended_jobs& operator=(const ended_jobs&) = delete;

  /// Without listeners, this costs one atomic load.
  static void report(const std::string& queue, const value& id);

private:
  listeners::iterator entry_;
};

} // namespace inbox::actors
