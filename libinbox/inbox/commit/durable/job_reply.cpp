#include "inbox/commit/durable/job_reply.hpp"

#include "inbox/commit/durable/actor_mail.hpp"
#include "inbox/commit/follow_up_write.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox {

namespace {

class job_reply final : public outside_write {
public:
  job_reply(mail_address to, expected<std::string> result)
    : to_{std::move(to)}, result_{std::move(result)} {}

  /// The job ends also if its reply is rejected. The actor then times out.
  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override {
    follow_up_write replies;
    for (const auto& job : writes)
      if (!comes_back(job.end->what))
        if (auto row = route_job(job.as<job_reply>().mail_for(*job.end)))
          replies.rows.push_back(std::move(*row));
    const pending_write all{.write = &replies, .id = writes.front().id};
    const auto insert = [&] { return replies.apply(batch, {&all, 1}); };
    return batch.is_last_try ? store::write_optional(batch.database, insert)
                                 .transform([](const auto&) {})
                             : insert();
  }

private:
  [[nodiscard]] follow_up_job mail_for(const settlement& end) const {
    const auto id = id_text(end.id);
    if (end.what == event::ack)
      return reply_mail(to_,
                        result_ ? nlohmann::json{{"text", *result_}}
                                : error_result(result_.error()),
                        id);
    const auto* ending = end.what == event::dead_letter ? " is a dead letter"
                                                        : " was dropped";
    return reply_mail(
      to_,
      error_result(
        {errc::job_failed,
         "job " + id + ending + (end.error.empty() ? "" : ": " + end.error)}),
      id);
  }

  mail_address to_;
  expected<std::string> result_;
};

} // namespace

shared_write job_reply_write(const delivery& job,
                             expected<std::string> result) {
  try {
    const auto headers = job.headers().value_or(header_map{});
    const auto address = headers.find(store::reply_header);
    if (address == headers.end())
      return nullptr;
    return std::make_shared<job_reply>(
      nlohmann::json::parse(address->second).get<mail_address>(),
      std::move(result));
  } catch (const nlohmann::json::exception&) {
    return nullptr;
  }
}

} // namespace inbox
