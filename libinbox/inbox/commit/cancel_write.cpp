#include "inbox/commit/cancel_write.hpp"

#include "inbox/commit/job_end.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/cancel_record.hpp"

namespace inbox {

namespace {

class cancel_write final : public job_write {
public:
  write_stage stage() const noexcept override { return write_stage::outcome; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    for (const auto& job : writes) {
      const auto cleans_up = request(batch, *job.id);
      if (!cleans_up)
        return std::unexpected(cleans_up.error());
      if (*cleans_up) {
        job.end->what = event::release;
        job.end->error = {};
      }
    }
    return {};
  }

private:
  static expected<bool> request(const write_batch& batch, const value& id) {
    return store::read_job(batch.tables(), id)
      .and_then([&](const std::vector<row>& found) -> expected<bool> {
        if (found.empty())
          return false;
        return store::request_cleanup(
          batch.tables(), id, store::text_at(found.front(), 0), batch.now);
      });
  }
};

} // namespace

void add_cancel_write(settlement& end, const delivery& job) {
  if (may_have_run(job) && job.of().description.kind() == form::lease)
    add_write(end, std::make_shared<cancel_write>());
}

} // namespace inbox
