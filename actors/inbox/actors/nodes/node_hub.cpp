#include "inbox/actors/nodes/node_hub.hpp"

#include "inbox/actors/nodes/wire_roles.hpp"
#include "inbox/actors/workers/async_line.hpp"
#include "inbox/decisions/expiry.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/decisions/suspects.hpp"
#include "inbox/table/new_row.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::actors {

namespace {

/// A batch is sent once its columns have this many bytes.
constexpr std::size_t full_batch_size = std::size_t{1} << 20U;

/// A node does not know `expires_after`, so it gets the deadline as a header.
void add_deadline(std::vector<message_column>& columns, const delivery& job) {
  const auto stored = role_text(job, column_role::headers);
  if (!job.of().settings.expires_after || stored.empty())
    return;
  const auto expiry = expiry_of(job).value_or(std::nullopt);
  const auto column = job.of().description.position(column_role::headers);
  auto headers = parse_headers(stored);
  if (!expiry || !column || !headers)
    return;
  (*headers)[std::string{expiry_header}] = to_rfc3339(*expiry);
  if (auto text = to_json(*headers))
    columns[*column].octets = std::move(*text);
}

std::vector<message_column> wire_columns(const delivery& job) {
  const auto& description = job.of().description;
  auto columns = columns_of(job);
  add_deadline(columns, job);
  for (std::size_t i = 0; i < columns.size(); ++i)
    columns[i].role = wire_number(description, description.columns()[i]);
  return columns;
}

constexpr std::uint8_t wire_index(column_role role) {
  return static_cast<std::uint8_t>(
    std::ranges::find(wire_roles, role, &wire_role::role) - wire_roles.begin());
}

/// A node that takes no batches may know only the roles up to `fetched`, and
/// counts attempts from 1. It gets header columns as data.
call_order for_earlier_release(call_order order) {
  for (auto& column : order.row)
    if (wire_roles[column.role].counts_from_zero) {
      column.role = wire_index(column_role::attempt);
      ++column.number;
    } else if (wire_roles[column.role].is_header) {
      column.role = wire_index(column_role::data);
    }
  std::erase_if(order.row, [](const message_column& column) {
    return column.role > wire_index(column_role::fetched);
  });
  return order;
}

void send_orders(const node_book::node& node, std::vector<call_order> orders) {
  order_batch batch;
  std::size_t bytes = 0;
  for (auto& order : orders) {
    if (!node.takes_batches) {
      tell_anonymously(node.link, for_earlier_release(std::move(order)));
      continue;
    }
    for (const auto& column : order.row)
      bytes += column.octets.size();
    batch.orders.push_back(std::move(order));
    if (bytes >= full_batch_size) {
      tell_anonymously(node.link, std::exchange(batch, {}));
      bytes = 0;
    }
  }
  if (!batch.orders.empty())
    tell_anonymously(node.link, std::move(batch));
}

} // namespace

/// Sends one queue's jobs. The hub passes their answers to the queue itself.
class node_hub::node_calls final : public async_handler {
public:
  node_calls(std::shared_ptr<node_hub> owner, line_number line)
    : hub{std::move(owner)}, number{line} {}
  ~node_calls() override { hub->close(number); }

  void start(std::vector<shared_delivery> jobs, async_reply) override {
    hub->run(number, jobs);
  }
  void stop(const shared_delivery& job, stop_reason why) override {
    hub->stop(number, job->number(), why);
  }

  const std::shared_ptr<node_hub> hub;
  const line_number number;
};

/// Workers whose number is that of the nodes' slots.
class node_hub::node_line final : public async_line {
public:
  node_line(const std::shared_ptr<node_calls>& calls, std::string queue)
    : async_line{calls, 0, nullptr}, calls_{*calls}, queue_{std::move(queue)} {}

  std::uint32_t room(std::uint32_t) const override {
    return calls_.hub->slots(queue_, true);
  }
  std::optional<std::uint32_t> places() const override {
    return calls_.hub->slots(queue_, false);
  }
  /// A call's time depends on its node, so nothing is claimed ahead.
  std::uint32_t pace(duration) const override { return 0; }

  std::vector<shared_delivery> stop_older(instant begun,
                                          stop_reason why) override {
    auto jobs = unanswered(begun);
    for (const auto& job : jobs)
      stop(job->number(), why);
    return jobs;
  }

  std::vector<shared_delivery> abandon() override {
    auto jobs = unanswered();
    for (const auto& job : jobs)
      calls_.hub->leave_alone(calls_.number, *job);
    return jobs;
  }

private:
  node_calls& calls_;
  std::string queue_;
};

std::shared_ptr<worker_line>
node_hub::open_line(std::string queue, std::shared_ptr<call_ends> ends) {
  const std::lock_guard lock{mutex_};
  lines_[++last_] = {queue, std::move(ends)};
  return std::make_shared<node_line>(
    std::make_shared<node_calls>(shared_from_this(), last_), std::move(queue));
}

void node_hub::join(node_ticket ticket, node_book::node joined) {
  const std::lock_guard lock{mutex_};
  book_.join(ticket, std::move(joined));
}

/// Their queues may claim more now, or less.
///
/// A node's queues share its slots. A queue whose jobs wait for one has no call
/// that could end, so it has to hear of the others'. It hears first, which
/// makes the queues take turns.
void node_hub::tell_lines(const node_book::node& changed, line_number except) {
  std::vector<call_end> none;
  for (const auto& [number, l] : lines_)
    if (number != except && changed.queues.contains(l.queue))
      l.ends->put(none, 0);
}

void node_hub::on_alive(node_ticket ticket, instant now) {
  const std::lock_guard lock{mutex_};
  if (!book_.on_alive(ticket, now))
    return;
  const auto& joined = *book_.find(ticket);
  log_({log_level::info,
        "worker node " + joined.name + " has joined",
        {{"slots", std::to_string(joined.slots)},
         {"queues", comma_list(joined.queues)}}});
  tell_lines(joined);
  unchecked_.insert(ticket);
}

/// A service opens its port before its queues, so the check waits until no
/// queue has been added since the last call.
void node_hub::check_offers() {
  if (std::exchange(last_at_check_, last_) != last_ || lines_.empty())
    return;
  std::set<std::string, std::less<>> served;
  for (const auto& [number, l] : lines_)
    served.insert(l.queue);
  for (const auto ticket : std::exchange(unchecked_, {}))
    if (const auto* node = book_.find(ticket)) {
      order_batch notice{.orders = {},
                         .served = {served.begin(), served.end()}};
      std::ranges::set_difference(node->queues, served,
                                  std::back_inserter(notice.unserved));
      if (!notice.unserved.empty())
        warn_of_unserved(*node, std::move(notice));
    }
}

void node_hub::warn_of_unserved(const node_book::node& node,
                                order_batch notice) {
  log_({log_level::warning,
        "worker node " + node.name
          + " offers queues that this service does not run on nodes",
        {{"queues", comma_list(notice.unserved)}}});
  if (node.takes_batches)
    tell_anonymously(node.link, std::move(notice));
}

std::optional<node_book::call> node_hub::end_call(node_ticket ticket,
                                                  const call_answer& answer) {
  const auto ended = book_.end(ticket, answer.call);
  if (!ended)
    return ended;
  const bool has_run = answer.has_outcome
                       || static_cast<errc>(answer.error) != errc::not_started;
  if (has_run)
    book_.on_ran(*ended);
  else if (book_.on_returned(*ended))
    log_({log_level::warning,
          "worker node " + book_.find(ticket)->name
            + " returns jobs without running them, and now gets jobs only when "
              "other nodes are full: "
            + answer.why,
          {{"queue", lines_.at(ended->line).queue}}});
  return ended;
}

void node_hub::on_answer(const call_answer& a) {
  const std::lock_guard lock{mutex_};
  pass_on(a.ticket, {&a, 1});
}

void node_hub::set_offer(node_ticket ticket, const std::string& queue,
                         bool is_open) {
  if (!book_.set_offer(ticket, queue, is_open))
    return;
  log_({is_open ? log_level::info : log_level::warning,
        "worker node " + book_.find(ticket)->name
          + (is_open ? " has a handler actor again"
                     : " has no handler actor, and gets no jobs of this queue; "
                       "see its log"),
        {{"queue", queue}}});
  tell_lines({.name = {}, .queues = {queue}});
}

void node_hub::report_progress(const answer_batch& batch) {
  for (const auto& [call, progress] : batch.progress) {
    std::unique_lock lock{mutex_};
    if (call == offer_change)
      set_offer(batch.ticket, progress.message, progress.done != 0);
    const auto job = book_.job_of(batch.ticket, call);
    lock.unlock();
    if (job && job->of().on_progress)
      job->of().on_progress(*job, progress);
  }
}

void node_hub::on_batch(const answer_batch& batch) {
  report_progress(batch);
  const std::lock_guard lock{mutex_};
  if (auto* node = book_.find(batch.ticket))
    node->takes_batches = true;
  pass_on(batch.ticket, batch.answers);
}

/// An answer is too late, and is dropped, once its job has gone back.
void node_hub::pass_on(node_ticket ticket,
                       std::span<const call_answer> answers) {
  std::map<line_number, std::vector<call_end>> by_line;
  for (const auto& a : answers)
    if (const auto ended = end_call(ticket, a))
      by_line[ended->line].push_back(
        {ended->row, a.read(), static_cast<stop_reason>(a.asked)});
  for (auto& [number, ends] : by_line) {
    tell_lines(*book_.find(ticket), number);
    if (const auto by = lines_.find(number); by != lines_.end())
      by->second.ends->put(ends);
  }
}

void node_hub::retreat(node_ticket ticket) {
  const std::lock_guard lock{mutex_};
  const auto* leaving = book_.find(ticket);
  if (!leaving)
    return;
  log_({log_level::info,
        "worker node " + leaving->name + " takes no more jobs",
        {}});
  book_.retreat(ticket);
  tell_lines(*book_.find(ticket));
}

void node_hub::lose(node_ticket ticket, const std::string& why) {
  const std::lock_guard lock{mutex_};
  const auto* known = book_.find(ticket);
  if (!known)
    return;
  const auto gone = *known;
  const auto had = book_.remove(ticket);
  if (!had.empty() || gone.slots > 0)
    log_({log_level::warning,
          "worker node " + gone.name + " is lost: " + why,
          {{"returned_jobs", std::to_string(had.size())}}});
  for (const auto& call : had)
    if (const auto by = lines_.find(call.line); by != lines_.end())
      by->second.ends->put(
        {call.row,
         node_lost("worker node " + gone.name + " was lost: " + why,
                   had.size() == 1),
         stop_reason::none});
  tell_lines(gone);
}

void node_hub::look(instant silent_since) {
  std::vector<node_ticket> silent;
  {
    const std::lock_guard lock{mutex_};
    for (const auto& [ticket, node] : book_.nodes()) {
      if (node.heard < silent_since)
        silent.push_back(ticket);
      tell_anonymously(node.link, alive{ticket});
    }
    check_offers();
  }
  for (const auto ticket : silent)
    lose(ticket, "it has been silent for too long");
}

std::uint32_t node_hub::slots(const std::string& queue, bool free) const {
  const std::lock_guard lock{mutex_};
  return book_.slots(queue, free);
}

void node_hub::run(line_number by, const std::vector<shared_delivery>& jobs) {
  const std::lock_guard lock{mutex_};
  const auto& from = lines_.at(by);
  std::map<node_ticket, std::vector<call_order>> by_node;
  for (const auto& job : jobs)
    if (const auto given = book_.begin(from.queue, by, job))
      by_node[given->second].push_back(
        {given->second, given->first, from.queue, wire_columns(*job)});
    else
      from.ends->put({job->number(),
                      refuse(errc::not_started, "every worker node left"),
                      stop_reason::none});
  for (auto& [ticket, orders] : by_node)
    send_orders(*book_.find(ticket), std::move(orders));
}

void node_hub::stop(line_number by, delivery_number row, stop_reason why) {
  const std::lock_guard lock{mutex_};
  if (const auto at = book_.find(by, row))
    tell_anonymously(
      book_.find(at->second)->link,
      stop_order{at->second, at->first, static_cast<std::uint8_t>(why)});
}

void node_hub::leave_alone(line_number by, const delivery& row) {
  const std::lock_guard lock{mutex_};
  if (const auto at = book_.find(by, row.number()))
    book_.end(at->second, at->first);
  lines_.at(by).ends->put(left_alone(row));
}

void node_hub::close(line_number by) {
  const std::lock_guard lock{mutex_};
  book_.close(by);
  lines_.erase(by);
}

} // namespace inbox::actors
