#include "inbox/commit/job_writes.hpp"

#include <algorithm>
#include <typeinfo>

namespace inbox {

void add_write(settlement& end, shared_write write) {
  auto more = end.writes ? *end.writes : job_writes{};
  more.all.push_back(std::move(write));
  end.writes = std::make_shared<const job_writes>(std::move(more));
}

expected<void> apply_writes(write_batch& batch,
                            std::vector<pending_write> writes) {
  std::ranges::stable_sort(
    writes, {}, [](const pending_write& one) { return one.write->stage(); });
  for (auto first = writes.begin(); first != writes.end();) {
    const auto& kind = *first->write;
    const auto last = std::stable_partition(
      first, writes.end(), [&kind](const pending_write& one) {
        const auto& other = *one.write;
        return typeid(other) == typeid(kind);
      });
    if (auto done = kind.apply(batch, {first, last}); !done)
      return done;
    first = last;
  }
  return {};
}

} // namespace inbox
