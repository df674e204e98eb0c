#include "inbox/store/schema/index_step_run.hpp"

namespace inbox {

namespace {

/// With the time to notice and end a stall, this stays below a second.
constexpr auto longest_writer_stall = 500ms;
constexpr auto pause_for_writers = 2s;

} // namespace

index_step_run::index_step_run(index_step step, connection& builder,
                               connection& watcher, migration_waits& waits)
  : step_{std::move(step)},
    builder_{builder},
    watcher_{watcher},
    waits_{waits},
    result_{std::async(std::launch::async,
                       [&builder, text = step_.limits + step_.sql] {
                         return builder.execute(text, {});
                       })} {}

bool index_step_run::ends_soon() const {
  return result_.wait_for(1s) == std::future_status::ready;
}

/// A user who may not read the server's views can migrate all the same.
std::string index_step_run::read_text(const std::string& query) const {
  if (query.empty())
    return {};
  const auto found = watcher_.execute(query, {});
  if (!found || found->rows->size() == 0)
    return {};
  return std::string{found->rows->at(0, 0).as_octets().value_or("")};
}

bool index_step_run::watch() {
  if (step_.find_stall.empty()) {
    while (!ends_soon())
      waits_.report(read_text(step_.find_blockers));
    return false;
  }
  using clock = std::chrono::steady_clock;
  auto last_free = clock::now();
  while (result_.wait_for(100ms) != std::future_status::ready) {
    if (read_text(step_.find_stall).empty()) {
      last_free = clock::now();
    } else if (clock::now() - last_free >= longest_writer_stall) {
      builder_.interrupt();
      return true;
    }
  }
  return false;
}

expected<void> index_step_run::finish() {
  const bool was_interrupted = watch();
  const auto done = result_.get();
  if (done)
    return {};
  if (!was_interrupted && done.error().code() != errc::busy)
    return std::unexpected(done.error());
  const auto blockers = read_text(step_.find_blockers);
  std::this_thread::sleep_for(pause_for_writers);
  return refuse(errc::busy, "an open transaction uses the table"
                              + (blockers.empty() ? "" : "; " + blockers));
}

} // namespace inbox
