#include "commands/enqueued_jobs.hpp"

#include <iostream>

#include "json_text.hpp"
#include "octets.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

std::string job_id_json(const inbox::value_view& id) {
  if (const auto number = id.as_integer())
    return std::to_string(*number);
  return id.is_null() ? "null" : json_string(id_text(id));
}

} // namespace

expected<void> enqueued_jobs::add(std::span<const inbox::row_id> ids) {
  for (const auto& id : ids) {
    const auto text = job_id_json(id);
    auto& list = id.is_new()                              ? added_
                 : id.became == inbox::row_id::fate::kept ? kept_
                                                          : replaced_;
    auto added = all_.add(text, settings_.as_json);
    if (added)
      added = list.add(text, settings_.as_json && !id.is_new());
    if (!added)
      return added;
  }
  return {};
}

expected<void> enqueued_jobs::print() {
  expected<void> printed;
  if (settings_.as_json)
    printed = print_json();
  else
    print_text();
  if (!std::cout.flush())
    return inbox::refuse(inbox::errc::statement,
                         "the results could not be written to standard output");
  return printed;
}

void enqueued_jobs::print_text() const {
  const auto queue = printable(settings_.queue);
  added_.print_summary("enqueued", queue);
  if (replaced_.count > 0)
    replaced_.print_summary("replaced", queue);
  if (kept_.count > 0)
    kept_.print_summary("kept", queue);
}

expected<void> enqueued_jobs::print_json() {
  std::cout << R"({"queue":)" << json_string(settings_.queue);
  auto printed = all_.print_member("ids");
  if (printed && settings_.has_unique_key)
    printed = replaced_.print_member("replaced").and_then([this] {
      return kept_.print_member("kept");
    });
  std::cout << "}\n";
  return printed;
}

expected<void> enqueued_jobs::id_list::add(const std::string& id,
                                           bool is_printed) {
  if (count++ == 0)
    first = id;
  last = id;
  return is_printed ? ids.add(id) : expected<void>{};
}

expected<void> enqueued_jobs::id_list::print_member(const char* name) {
  std::cout << ",\"" << name << "\":[";
  std::string id;
  for (std::uint64_t i = 0; i < count; ++i) {
    if (const auto read = ids.read_next(id); !read)
      return std::unexpected{read.error()};
    std::cout << (i == 0 ? id : "," + id);
  }
  std::cout << ']';
  return {};
}

void enqueued_jobs::id_list::print_summary(const char* verb,
                                           const std::string& queue) const {
  std::cout << verb << ' ' << count << (count == 1 ? " job" : " jobs") << " in "
            << queue;
  if (count > 0 && first == last) // one job may be kept twice
    std::cout << ", id " << first;
  else if (count > 0)
    std::cout << ", ids " << first << " to " << last;
  std::cout << '\n';
}

} // namespace inboxctl
