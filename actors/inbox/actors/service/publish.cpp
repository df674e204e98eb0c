#include <algorithm>

#include "inbox/actors/outbox/send_by.hpp"
#include "inbox/actors/service/body.hpp"

namespace inbox {

namespace {

tl::unexpected<failure> no_route(std::string_view name) {
  return refuse(errc::no_route, "no route leads the name \"" + std::string{name}
                                  + "\" into a table; tell it by "
                                    "service::route before it is needed");
}

} // namespace

void service::body::route(std::string name, expected<table> to) {
  if (to) {
    subscription queue{name, std::move(*to), {}};
    routes_.add(std::move(name), {std::move(queue), {}});
  } else if (!refused_)
    refused_ = std::move(to.error());
}

void service::body::route(std::string name, publisher::function by) {
  routes_.add(std::move(name), {std::nullopt, std::move(by)});
}

expected<subscription> service::body::routed(std::string name,
                                             subscription_settings how) const {
  if (name.ends_with('*'))
    return refuse(errc::no_route, "\"" + name
                                    + "\" stands for many names, and a queue "
                                      "is served by one");
  const auto* to = routes_.find(name);
  if (!to && broker())
    return subscription{std::move(name), *broker()->messages(), std::move(how)};
  if (!to || !to->queue)
    return no_route(name);
  return subscription{std::move(name), to->queue->description, std::move(how)};
}

const database* service::body::broker() const {
  const auto* over = over_.to ? over_.to->get() : nullptr;
  return over && over->messages() ? over : nullptr;
}

/// Its layers come last, when the service starts, and so are the innermost.
void service::body::use(std::shared_ptr<outbox::body> records) {
  if (std::ranges::count(outboxes_, records) > 0)
    return;
  at(stage::starting, [this, in = records, is_around = false]() mutable {
    if (!std::exchange(is_around, true)) // a start may be tried again
      put_around(in);
    return in->check().and_then([&] { return check_routes(*in); });
  });
  const auto has_begun = std::make_shared<bool>(false);
  at(stage::started, [this, in = records, has_begun] {
    return in
      ->begin(as_publisher(),
              [end = end_](const failure& why) { end->stop_by(why); })
      .map([&has_begun] { *has_begun = true; });
  });
  at(stage::stopping, [in = records, has_begun]() -> expected<void> {
    if (*has_begun) // another service may have it
      in->end();
    return {};
  });
  at(stage::stopped, [in = records]() -> expected<void> {
    in->flush();
    return {};
  });
  outboxes_.push_back(std::move(records));
}

/// Who handles a message knows its record by a header.
expected<void> service::body::check_routes(const outbox::body& in) const {
  for (const auto& name : in.names_marked_by_handlers())
    if (const auto* to = routes_.find(name);
        to && to->queue && !to->queue->description.has(column_role::headers))
      return tl::make_unexpected(
        failure{
          errc::missing_role,
          "the outbox tracks \"" + name
            + "\", whose handlers could not say which record they have "
              "processed; give the table a headers column, or let records "
              "be processed when_sent"}
          .on_table(to->queue->description.name().qualified()));
  return {};
}

void service::body::put_around(const std::shared_ptr<outbox::body>& in) {
  sent_through_.push_back([in](const outgoing& message, const publisher& next) {
    return in->publish(message, next);
  });
  handled_through_.push_back(
    [in](const delivery& d, context& about, const handler& next) {
      return in->handle(d, about, next);
    });
}

expected<void> service::body::publish(const outgoing& message) const {
  if (!sends_)
    return refuse(errc::closed, "the service has not started");
  return (*sends_)(message);
}

/// Whoever has it may ask before the start, and after the end.
publisher service::body::as_publisher() const {
  return publisher{[by = gate_](const outgoing& message) -> expected<void> {
    std::shared_lock open{by->mutex};
    if (!by->to)
      return refuse(errc::closed, "the service is not running");
    const auto out = *by->to->sends_;
    open.unlock();
    return out(message);
  }};
}

/// A function may take for ever. It must not keep the service from stopping.
publisher service::body::through_layers() const {
  return traced(
    wrap(sent_through_,
         publisher{[by = gate_](const outgoing& message) -> expected<void> {
           std::shared_lock open{by->mutex};
           if (!by->to)
             return refuse(errc::closed, "the service is not running");
           const auto* to = by->to->routes_.find(message.name);
           if (!to || to->queue)
             return by->to->send(message);
           const auto function = to->by;
           open.unlock();
           return actors::send_by(function, message);
         }}));
}

/// The message's name is the group of its row, where the table has groups.
expected<void> service::body::send(const outgoing& message) {
  const auto* to = routes_.find(message.name);
  if (!to)
    return broker() ? broker()->send(message) : no_route(message.name);
  const auto& into = to->queue->description;
  new_row row{.payload = message.payload, .headers = message.headers};
  if (into.has(column_role::group))
    row.group = message.name;
  if (!into.has(column_role::headers)) // of no use to whoever reads the row
    row.headers.erase(std::string{outbox_id_header});
  if (const auto* reply = detail::reply_scope::within(over_.to->get()))
    return reply->insert(*to->queue, row, settings_.clock());
  return write(*to->queue, into,
               rows_of(*to->queue, {&row, 1}, settings_.clock()))
    .map([](const auto&) {});
}

} // namespace inbox
