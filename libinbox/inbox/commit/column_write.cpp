#include "inbox/commit/column_write.hpp"

#include <nlohmann/json.hpp>

#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::size_t max_progress_message = 1000;

template <column_role Role>
class column_write final : public job_write {
public:
  explicit column_write(std::string text) : text_{std::move(text)} {}

  write_stage stage() const noexcept override { return write_stage::job_row; }

  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    if (!batch.is_last_try)
      return set(batch, writes);
    return store::write_optional(batch.database,
                                 [&] { return set(batch, writes); })
      .and_then([&](const std::optional<failure>& refusal) {
        return refusal ? on_refused(batch, writes, *refusal) : expected<void>{};
      });
  }

private:
  static expected<void> set(write_batch& batch,
                            std::span<const pending_write> writes) {
    std::vector<value> ids;
    std::vector<value> texts;
    // The first value of an id wins, and so the latest write goes first.
    for (auto at = writes.size(); at-- > 0;) {
      ids.push_back(*writes[at].id);
      texts.emplace_back(writes[at].as<column_write>().text_);
    }
    return store::set_column(batch.tables(), Role, ids, texts);
  }

  expected<void> on_refused(write_batch& batch,
                            std::span<const pending_write> writes,
                            const failure& why) const {
    expected<void> done;
    if (writes.size() > 1) {
      for (std::size_t at = 0; done && at < writes.size(); ++at)
        done = apply(batch, writes.subspan(at, 1));
    } else if (Role == column_role::result
               && batch.queue.description.has(column_role::last_error)) {
      const column_write<column_role::last_error> note{
        std::string{result_not_stored}
        + to_ascii(to_printable(why.message(), max_refusal_text))};
      const pending_write write{.write = &note, .id = writes.front().id};
      done = note.apply(batch, {&write, 1});
    }
    return done;
  }

  std::string text_;
};

} // namespace

shared_write result_write(std::string result) {
  return std::make_shared<column_write<column_role::result>>(std::move(result));
}

shared_write last_error_write(std::string error) {
  return std::make_shared<column_write<column_role::last_error>>(
    std::move(error));
}

shared_write progress_write(const job_progress& progress) {
  const nlohmann::json fields{
    {"done", progress.done},
    {"total", progress.total},
    {"message", to_printable(progress.message, max_progress_message)}};
  return std::make_shared<column_write<column_role::progress>>(fields.dump());
}

} // namespace inbox
