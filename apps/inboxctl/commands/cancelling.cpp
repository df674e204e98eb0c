#include "commands/cancelling.hpp"

#include "inbox/actors/pass_time.hpp"
#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/admin/cancel.hpp"

#include "inspector.hpp"
#include "progress.hpp"
#include "who.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::row_cancel;

namespace {

using namespace std::chrono_literals;

constexpr auto look_apart = 200ms;

std::string word_for(row_cancel::state now) {
  switch (now) {
    case row_cancel::state::ended: return "ended";
    case row_cancel::state::in_work: return "in-work";
    case row_cancel::state::unknown: break;
  }
  return "unknown";
}

expected<row_found> find_row(const workspace& work, inbox::connection& on,
                             const inbox::value& id) {
  auto queue = work.queues.front().queue;
  queue.description = queue.description.with_row_alone(id);
  const auto by = inspector::make(work.database().speaks(), queue);
  return by.and_then([&](const inspector& in) { return in.list(on, {}, 1); })
    .map([&](const std::vector<row_summary>& rows) -> row_found {
      if (rows.empty() || rows.front().state == "processed")
        return {id, "unknown"};
      const auto& state = rows.front().state;
      return {id, state == "ready" && by->hides_work() ? "due" : state};
    });
}

/// Rows that are cancelled through one connection.
class cancelling {
public:
  cancelling(const workspace& work, inbox::connection& on,
             const std::vector<inbox::value>& ids, const reporter& tell)
    : bar_{tell, "rows cancelled", ids.size()} {
    for (const auto& id : ids) {
      open_.push_back(std::make_unique<row_cancel>(on, work.database().speaks(),
                                                   work.queues.front().queue,
                                                   id, who_asks()));
      found.push_back({id, "untouched"});
    }
  }

  /// Looks at those that are open, until somebody says stop.
  expected<void> look(const std::stop_token& told) {
    for (std::size_t i = 0; i < open_.size() && !told.stop_requested(); ++i) {
      if (!open_[i])
        continue;
      const auto now = open_[i]->look();
      if (!now)
        return tl::unexpected{now.error()};
      found[i].state = word_for(*now);
      if (!found[i].is_in_work()) {
        open_[i].reset(); // with its line, before a new row gets the id
        ++done_;
      }
      bar_.at(done_);
    }
    return {};
  }

  bool is_done() const noexcept { return done_ == open_.size(); }

  std::vector<row_found> found;

private:
  std::vector<std::unique_ptr<row_cancel>> open_; ///< null once it is done
  std::size_t done_ = 0;
  progress bar_;
};

} // namespace

expected<std::vector<row_found>>
find_rows(const workspace& work, inbox::connection& on,
          const std::vector<inbox::value>& ids) {
  std::vector<row_found> rows;
  for (const auto& id : ids) {
    auto row = find_row(work, on, id);
    if (!row)
      return tl::unexpected{std::move(row.error())};
    rows.push_back(std::move(*row));
  }
  return rows;
}

expected<std::vector<row_found>>
cancel_rows(const workspace& work, inbox::connection& on,
            const std::vector<inbox::value>& ids, inbox::duration wait,
            const reporter& tell) {
  const auto until = std::chrono::steady_clock::now() + wait;
  std::stop_source told; // before the first row is told of
  const inbox::actors::signal_watch signals{
    [&told](int) { told.request_stop(); }};
  cancelling rows{work, on, ids, tell};
  while (true) {
    if (const auto looked = rows.look(told.get_token()); !looked)
      return tl::unexpected{looked.error()};
    if (rows.is_done() || std::chrono::steady_clock::now() >= until
        || !inbox::actors::pass_time(look_apart, told.get_token()))
      return rows.found;
  }
}

} // namespace inboxctl
