#include "inbox/durable/mail_progress.hpp"

#include <algorithm>
#include <charconv>

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Every turn reads and writes the plain form, which needs no JSON library.
constexpr std::string_view saved_progress_start = R"(["call",)";

} // namespace

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(mail_progress::first_message,
                                                ordinal, tries, rejections,
                                                rejection, waits_since,
                                                last_chance_until, request_key)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(mail_progress, first,
                                                alone_through, follows_crash,
                                                due_by, due_after,
                                                are_due_alone, is_unstarted,
                                                expired_name, expired_through)

duration mail_progress::on_rejected(std::span<const std::int64_t> handled,
                                    const failure& why) {
  const auto [lowest, highest] = std::ranges::minmax(handled);
  are_due_alone |= lowest < 0;
  follows_crash = false;
  if (handled.size() > 1) {
    alone_through = std::max(alone_through, highest);
    return duration::zero();
  }
  if (first.ordinal != handled.front())
    first = {.ordinal = handled.front()};
  ++first.rejections;
  first.rejection = to_ascii(to_printable(why.message(), 500));
  // Not even the failure can be stored, so the cause is not the message.
  return first.next() == remedy::run ? duration{10s} : duration::zero();
}

bool mail_progress::is_plain() const noexcept {
  return first.tries == 0 && first.rejections == 0 && first.waits_since == 0
         && due_by == 0 && !is_unstarted
         && std::max(alone_through, expired_through) <= last;
}

std::string mail_progress::save() const {
  if (is_plain())
    return std::string{saved_progress_start} + std::to_string(last) + ",true]";
  return nlohmann::json::array({store::actor_topic, last, true, *this}).dump();
}

mail_progress mail_progress::read(std::string_view json) {
  if (json.starts_with(saved_progress_start)) {
    mail_progress plain;
    const auto* end = json.data() + json.size();
    const auto* rest = std::from_chars(
                         json.data() + saved_progress_start.size(), end,
                         plain.last)
                         .ptr;
    if (std::string_view{rest, end} == ",true]")
      return plain;
  }
  try {
    const auto saved = nlohmann::json::parse(json);
    if (saved.at(0) != store::actor_topic)
      return {};
    auto progress = saved.size() > 3 ? saved[3].get<mail_progress>()
                                     : mail_progress{};
    progress.last = saved.at(1).get<std::int64_t>();
    return progress;
  } catch (const nlohmann::json::exception&) {
    return {};
  }
}

} // namespace inbox
