#include "inbox/actors/service/router.hpp"

#include <ranges>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/service/send_by.hpp"
#include "inbox/delivery/argument.hpp"
#include "inbox/delivery/tracer.hpp"
#include "inbox/transport/settings.hpp"

namespace inbox::actors {

namespace {

std::unexpected<failure> no_route(std::string_view name) {
  return refuse(errc::no_route,
                "no route maps the name \"" + std::string{name}
                  + "\" to a table; add one with service::route before "
                    "publishing, or track the name in an outbox");
}

} // namespace

/// The innermost publisher, which messages that are being sent keep alive.
class router::destinations : public std::enable_shared_from_this<destinations> {
public:
  struct destination {
    std::optional<subscription> queue;
    publisher::function send;
  };

  expected<void> send(const outgoing& message) const {
    const auto* target = by_name.find(message.name);
    if (!target)
      return broker ? broker->send(message) : no_route(message.name);
    return target->queue ? insert(*target->queue, message)
                         : send_by(target->send, message);
  }

  expected<staged_message> stage(const outgoing& message) const {
    const auto* target = by_name.find(message.name);
    if (!target && !broker)
      return no_route(message.name);
    if (!target || !target->queue)
      return staged_message{.send = [self = shared_from_this(), message] {
        return self->send(message);
      }};
    return staged_message{.queue = {shared_from_this(), &*target->queue},
                          .row = job_in(target->queue->description, message),
                          .database = source};
  }

  routes<destination> by_name;
  shared_database source;
  const database* broker = nullptr; ///< the source, where that is one
  std::shared_ptr<const batch_writer> writer;

private:
  /// The message's name becomes the job's group, where the table has groups.
  static new_row job_in(const table& target, const outgoing& message) {
    auto job = job_for_message(message);
    if (target.has(column_role::group))
      job.group = message.name;
    // A record's key orders the relay, and the target need not keep it.
    if (message.headers.contains(outbox_id_header)
        && !message.message_id.empty()
        && !target.has(column_role::partition_key))
      job.partition_key.reset();
    if (!target.has(column_role::headers))
      for (const auto header :
           {outbox_id_header, message_id_header, record_check_header})
        job.headers.erase(std::string{header});
    return job;
  }

  expected<void> insert(const subscription& queue,
                        const outgoing& message) const {
    const auto& target = queue.description;
    const auto job = job_in(target, message);
    if (const auto* reply = inbox::detail::reply_scope::within(source.get()))
      return reply->insert(queue, job, writer->jobs().now());
    return writer
      ->add_and_wait(queue, target,
                     rows_of(queue, {&job, 1}, writer->jobs().now()))
      .transform([](const auto&) {});
  }
};

router::router(shared_database database,
               std::shared_ptr<const batch_writer> writer)
  : destinations_{std::make_shared<destinations>()},
    publisher_{[active = active_](const outgoing& message) -> expected<void> {
      if (const auto path = active->load())
        return path->send(message);
      return refuse(errc::closed, "the service is not running");
    }} {
  if (database && database->messages())
    destinations_->broker = database.get();
  destinations_->source = std::move(database);
  destinations_->writer = std::move(writer);
}

void router::add_route(std::string name, expected<table> target) {
  if (target) {
    subscription queue{
      .name = name, .description = std::move(*target), .settings = {}};
    destinations_->by_name.add(std::move(name),
                               {.queue = std::move(queue), .send = {}});
  } else if (!invalid_) {
    invalid_ = std::move(target.error());
  }
}

void router::add_route(std::string name, publisher::function send) {
  destinations_->by_name.add(std::move(name),
                             {.queue = std::nullopt, .send = std::move(send)});
}

const database* router::broker() const noexcept {
  return destinations_->broker;
}

bool router::has_route(std::string_view name) const {
  return destinations_->by_name.find(name) != nullptr;
}

const table* router::table_for(std::string_view name) const {
  const auto* target = destinations_->by_name.find(name);
  return target && target->queue ? &target->queue->description : nullptr;
}

expected<subscription> router::queue_for(std::string name,
                                         subscription_settings settings) const {
  if (name.ends_with('*'))
    return refuse(
      errc::no_route,
      "\"" + name + "\" is a pattern, but a queue needs a single name");
  const auto* target = broker() && !has_route(name) ? broker()->messages()
                                                    : table_for(name);
  if (!target)
    return no_route(name);
  return subscription{.name = std::move(name),
                      .description = *target,
                      .settings = std::move(settings)};
}

expected<void> router::check() {
  if (invalid_)
    return std::unexpected(*invalid_);
  return {};
}

message_stager router::row_stager() const {
  return
    [active = active_](const outgoing& message) -> expected<staged_message> {
      if (const auto path = active->load())
        return path->stage(message);
      return refuse(errc::closed, "the service is not running");
    };
}

expected<void> router::start() {
  message_path path{
    .send = publisher{std::bind_front(&destinations::send, destinations_)},
    .stage = std::bind_front(&destinations::stage, destinations_)};
  for (const auto& outbox : outboxes_ | std::views::reverse)
    path = outbox(std::move(path));
  path.send = traced(wrap(layers_, std::move(path.send)));
  active_->store(std::make_shared<const message_path>(std::move(path)));
  return {};
}

} // namespace inbox::actors
