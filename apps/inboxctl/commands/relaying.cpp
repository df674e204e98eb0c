#include "commands/relaying.hpp"

#include <fmt/format.h>

#include "inbox/actors/outbox/relay.hpp"

#include "commands/new_row.hpp"
#include "commands/served_queues.hpp"
#include "program/handler.hpp"

namespace inboxctl {

using inbox::column_role;
using inbox::expected;
using inbox::record_settings;

namespace {

/// Exit code 65 is no failure of the program: nobody will ever take the record,
/// and the policy for those that do not read says what becomes of it.
inbox::handler taken_or_refused(inbox::handler by) {
  return [by = std::move(by)](const inbox::delivery& d,
                              inbox::context& about) -> inbox::handled {
    auto answer = by(d, about);
    if (!answer || answer->what() != inbox::outcome::kind::drop)
      return answer;
    const auto& why = answer->reason();
    return inbox::refuse(inbox::errc::undecodable,
                         "exit code 65" + (why.empty() ? "" : ": " + why));
  };
}

/// What was sent waits for whoever handles it to end its record.
inbox::handler sent_again(inbox::handler by, inbox::duration after) {
  return [by = std::move(by), after](const inbox::delivery& d,
                                     inbox::context& about) {
    auto answer = by(d, about);
    if (answer && answer->what() == inbox::outcome::kind::ack)
      answer = inbox::retry_after(
        inbox::actors::wait_for_handler(after, d.attempt()));
    return answer;
  };
}

/// A table without headers takes a message that has none of its own.
inbox::publisher without_id(inbox::publisher to) {
  return inbox::publisher{[to = std::move(to)](const inbox::outgoing& m) {
    auto bare = m;
    bare.headers.erase(std::string{inbox::outbox_id_header});
    return to(bare);
  }};
}

} // namespace

inbox::outbox_settings relay_settings(const record_settings& of,
                                      const reporter& tell) {
  inbox::outbox_settings how;
  how.when = of.until_handled ? inbox::processed::when_handled
                              : inbox::processed::when_sent;
  how.resend_after = of.resend_after;
  how.log = tell.sink();
  return how;
}

/// Where a table has no due time, a record that nobody took waits in this
/// process alone, and is no reason to go on.
template <class Handler>
void relaying::serve(const inbox::subscription& queue, Handler by) {
  auto line = fmt::format("relaying {} ({})", queue.name,
                          to_string(queue.description.kind()));
  const auto left = std::make_shared<left_records>();
  serving::look has_work;
  if (!queue.description.has(column_role::retry_after))
    has_work = [&pool = work_.pool, queue, left](inbox::connection& on) {
      return inbox::admin{pool, on}.record_stats(queue).map(
        [&](const inbox::record_counts& seen) {
          return seen.waiting > left->size();
        });
    };
  run_.add(queue, noting(std::move(by), left), std::move(line),
           std::move(has_work));
  sent_.push_back({queue, left});
}

expected<void> relaying::add_program(const record_settings& of) {
  auto found = find_program(of.records.exec, work_.config.folder());
  if (!found)
    return tl::make_unexpected(
      std::move(found.error()).in_subscription(of.records.queue.name));
  if (!spawns_) {
    auto made = make_spawner();
    if (!made)
      return tl::unexpected{std::move(made.error())};
    spawns_ = std::move(*made);
  }
  auto by = taken_or_refused(
    program_handler(std::move(*found), spawns_, tell_.sink(), run_.stopping()));
  if (of.until_handled)
    by = sent_again(std::move(by), of.resend_after);
  serve(of.records.queue, std::move(by));
  return {};
}

expected<void> relaying::add_route(const record_settings& of) {
  auto queue = of.records.queue;
  const auto& to = *work_.config.find_route(queue.name);
  auto admin = admin_of(work_);
  const auto typed = with_payload_type(admin, to);
  if (!typed)
    return tl::unexpected{explain(typed.error(), to.queue)};
  run_.service().route(queue.name, typed->description);
  const auto how = relay_settings(of, tell_);
  const auto unsent = queue.settings.on_decode_failure;
  queue.settings = inbox::actors::relayed(how);
  queue.settings.on_failure = queue.settings.on_decode_failure = unsent;
  auto sends = run_.service().as_publisher();
  if (!typed->description.has(column_role::headers))
    sends = without_id(std::move(sends));
  serve(queue, inbox::actors::relay_by(std::move(sends), how));
  return {};
}

/// Where the table keeps the reasons, it knows of other runs, too.
expected<std::uint64_t> relaying::count_failed(const sent& name,
                                               inbox::admin& admin) const {
  if (!name.of.description.has(column_role::last_error))
    return name.left->size();
  return admin.count_failed_records(name.of);
}

void relaying::tell_of_failed() const {
  auto admin = open_admin(work_);
  if (!admin)
    return; // those who look will see the records
  for (const auto& name : sent_)
    if (const auto count = count_failed(name, *admin); count && *count > 0)
      tell_.say(fmt::format(
        "{} of {} still wait{}; inboxctl outbox list shows {}",
        records_in_words(*count), name.of.name, *count == 1 ? "s" : "",
        name.of.description.has(column_role::last_error) ? "why" : "them"));
}

} // namespace inboxctl
