#include "inbox/monitor/looks/shown_queue.hpp"

namespace inbox::actors {

expected<shown_queue> shown_queue::make(subscription of, const database& in) {
  return in.speaks().look(of).map([&of](look_statements by) {
    return shown_queue{std::move(of), std::move(by)};
  });
}

expected<shared_rows> ask(connection& on, const shown_queue& queue,
                          const statement& what, const value& id) {
  using meaning = placeholder::meaning;
  std::vector<value> values;
  for (const auto& p : what.params)
    switch (p.what) {
      case meaning::now: values.emplace_back(host_now()); break;
      case meaning::group: values.emplace_back(queue.of.group()); break;
      case meaning::destination:
        values.emplace_back(queue.of.dead_letter_group().value_or(""));
        break;
      default: values.push_back(id);
    }
  return on.execute(what.text, values).map([](const execution& answer) {
    return answer.rows;
  });
}

} // namespace inbox::actors
