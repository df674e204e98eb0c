#include "inbox/admin/durable/failure_groups.hpp"

#include <algorithm>
#include <ranges>

#include "inbox/values/utf8.hpp"

namespace inbox {

std::string error_pattern(std::string_view error) {
  constexpr std::string_view word_letters
    = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-";
  constexpr std::size_t longest_pattern = 500;
  std::string pattern;
  while (!error.empty()) {
    const auto word = error.substr(
      0, std::max(error.find_first_not_of(word_letters), 1UZ));
    error.remove_prefix(word.size());
    if (word.find_first_of("0123456789") == std::string_view::npos)
      pattern += word;
    else if (pattern.ends_with("#.") || pattern.ends_with("#,"))
      pattern.pop_back(); // "1.5" and "1,000" are one number each.
    else
      pattern += '#';
  }
  return to_printable(pattern, longest_pattern);
}

bool failure_groups::add(const mail_item& message) {
  const auto pattern = error_pattern(message.reason);
  auto& group = by_pattern_[pattern];
  group = {
    .reason = message.reason,
    .messages = group.messages + 1,
    .key = message.actor_key,
    .pattern = pattern,
    .is_mixed = group.is_mixed
                || (group.messages > 0 && group.reason != message.reason),
    .last_number = std::max(group.last_number, message.number)};
  return ++counted_ < actor_report::sample_size;
}

std::vector<message_failure>
failure_groups::largest(std::uint64_t total) const {
  constexpr std::size_t most_groups = 20;
  auto all = std::ranges::to<std::vector>(std::views::values(by_pattern_));
  std::ranges::stable_sort(all, std::greater{}, &message_failure::messages);
  all.resize(std::min(all.size(), most_groups));
  for (auto& group : all)
    group.out_of = std::max(total, counted_);
  return all;
}

bool failure_filter::operator()(const mail_item& message) {
  return ++seen <= actor_report::sample_size
         && message.number <= group->last_number
         && error_pattern(message.reason) == group->pattern;
}

} // namespace inbox
