// The calls of `admin` that treat set-aside messages by their reason.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/set_aside.hpp"

namespace inbox {

namespace {

struct resend_plan {
  /// The number and the job of each message, in the order of their failures.
  std::set<std::pair<std::int64_t, std::string>> messages{};
  std::uint64_t undone = 0; ///< left out, because `on_failed` has run
};

/// The list comes first, so that a message that fails again is not sent twice.
expected<resend_plan> plan_resend(const store::executor& tables,
                                  const std::string& error) {
  if (error.empty())
    return refuse(errc::invalid_setting,
                  "the error text is empty; name a part of the reason");
  resend_plan plan;
  const auto add = [&](const store::stored_aside& stored) {
    const auto& message = stored.message;
    if (!store::has_reason(message, error))
      return true;
    if (message.reason.starts_with(store::sender_was_told))
      ++plan.undone;
    else
      plan.messages.emplace(message.number, message.job);
    return true;
  };
  return store::scan_aside(tables, add).map([&] { return std::move(plan); });
}

bool concerns_one_message(const failure& why) {
  return why.code() == errc::invalid_setting || why.code() == errc::no_such_job
         || why.code() == errc::busy || why.code() == errc::constraint;
}

} // namespace

expected<std::vector<message_failure>>
admin::message_failures(const subscription& queue) {
  constexpr std::size_t most_reasons = 20;
  std::map<std::string, message_failure> by_reason;
  std::size_t left = actor_report::sample_size;
  const auto add = [&](const store::stored_aside& stored) {
    auto& alike = by_reason[stored.message.reason];
    alike = {.reason = stored.message.reason,
             .messages = alike.messages + 1,
             .key = stored.message.actor_key};
    return --left > 0;
  };
  const auto read = [&add](const detail::admin_call& call) {
    return store::can_read_mail(call.tables())
             ? store::scan_aside(call.tables(), add)
             : expected<void>{};
  };
  return run(queue, read).map([&] {
    std::vector<message_failure> all;
    all.reserve(by_reason.size());
    for (auto& [reason, alike] : by_reason)
      all.push_back(std::move(alike));
    std::ranges::stable_sort(all, std::greater{}, &message_failure::messages);
    all.resize(std::min(all.size(), std::size_t{most_reasons}));
    return all;
  });
}

/// A message that stays holds back the later ones of its actor.
expected<change_result> admin::resend_messages(const subscription& queue,
                                               const std::string& error,
                                               const change_options& options) {
  const auto plan = run(queue, [&error](const detail::admin_call& call) {
    return plan_resend(call.tables(), error);
  });
  if (!plan)
    return tl::make_unexpected(plan.error());
  change_result result{.kept = plan->undone};
  if (plan->undone > 0)
    result.why = {errc::conflict,
                  "a sender was told of the failure, and may have undone its "
                  "part; resend or discard such a message by its number"};
  std::set<std::string> held_back;
  for (const auto& [number, job] : plan->messages) {
    const auto sent = options.dry_run || held_back.contains(job)
                        ? signal_result::stored
                        : resend_message(queue, job, number);
    if (!sent && !concerns_one_message(sent.error()))
      return tl::make_unexpected(sent.error());
    if (!sent && held_back.insert(job).second && !result.why)
      result.why = sent.error();
    ++(held_back.contains(job) ? result.kept : result.rows);
    if (options.progress && !options.progress(result.rows))
      break;
  }
  return result;
}

} // namespace inbox
