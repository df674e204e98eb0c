#define CAF_SUITE failure_groups
#include "inbox/test/unit.hpp"

#include "inbox/admin/durable/failure_groups.hpp"

using namespace inbox;

namespace {

std::vector<mail_item> failed_with(const std::vector<std::string>& reasons) {
  std::vector<mail_item> all;
  all.reserve(reasons.size());
  for (const auto& reason : reasons)
    all.push_back({.number = std::ssize(all) + 1, .reason = reason});
  return all;
}

std::vector<message_failure> groups_of(const std::vector<mail_item>& messages) {
  failure_groups groups;
  for (const auto& message : messages)
    if (!groups.add(message))
      break;
  return groups.largest(messages.size());
}

std::uint64_t selected(const message_failure& group,
                       const std::vector<mail_item>& messages) {
  return static_cast<std::uint64_t>(
    std::ranges::count_if(messages, failure_filter{.group = &group}));
}

} // namespace

CAF_TEST(a pattern has no ids and no numbers) {
  CAF_CHECK_EQUAL(error_pattern("timeout (request 7130)"),
                  "timeout (request #)");
  CAF_CHECK_EQUAL(
    error_pattern("no order 0b9e6c1a-beef-4d2f-face-5a1c09d7e3b2."),
    "no order #.");
  CAF_CHECK_EQUAL(error_pattern("req_8fH2 took 1,200.5s, not -3"),
                  "# took #, not #");
  CAF_CHECK_EQUAL(error_pattern("Zürich: time-out"), "Zürich: time-out");
  CAF_CHECK_EQUAL(error_pattern(""), "");
  CAF_CHECK_LESS(error_pattern(std::string(9000, 'x')).size(), 510U);
}

CAF_TEST(errors that differ in a number are one group) {
  const auto groups = groups_of(
    failed_with({"code 7", "code 7", "timeout 1", "timeout 2", "timeout 2"}));
  CAF_REQUIRE_EQUAL(groups.size(), 2U);
  CAF_CHECK_EQUAL(groups[0].pattern, "timeout #");
  CAF_CHECK_EQUAL(groups[0].reason, "timeout 2");
  CAF_CHECK_EQUAL(groups[0].messages, 3U);
  CAF_CHECK(groups[0].is_mixed);
  CAF_CHECK(!groups[1].is_mixed);
}

CAF_TEST(the total includes the groups that are not listed) {
  std::vector<std::string> reasons;
  for (std::size_t size = 1; size <= 25; ++size)
    reasons.emplace_back(size, 'x');
  const auto groups = groups_of(failed_with(reasons));
  CAF_REQUIRE_EQUAL(groups.size(), 20U);
  CAF_CHECK_EQUAL(groups[0].out_of, 25U);
}

CAF_TEST(a filter selects only what its group has counted) {
  auto messages = failed_with(
    {"timeout 1", "timeout 2", "timeout 3 again", "Timeout 4"});
  const auto group = groups_of(messages).front();
  messages.push_back({.number = 5, .reason = "timeout 5"});
  CAF_CHECK_EQUAL(selected(group, messages), 2U);
}

CAF_TEST(a filter ends where the sample ends) {
  auto messages = failed_with(
    std::vector<std::string>(actor_report::sample_size + 5, "down"));
  std::ranges::reverse(messages);
  const auto group = groups_of(messages).front();
  CAF_CHECK_EQUAL(group.messages + 5, group.out_of);
  CAF_CHECK_EQUAL(selected(group, messages), group.messages);
}
