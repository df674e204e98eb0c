#include "inbox/actors/outbox/outbox_core.hpp"
#include "inbox/actors/outbox/record_message.hpp"
#include "inbox/actors/outbox/tracker.hpp"
#include "inbox/actors/service/send_by.hpp"

namespace inbox {

bool has_outbox() {
  static const char* const told = std::getenv("INBOX_OUTBOX");
  return !detail::is_test_build || (told && std::string_view{told} == "on");
}

outbox::outbox(outbox_settings settings)
  : core_{std::make_shared<actors::outbox_core>(std::move(settings))} {}

outbox::outbox(pool over, outbox_settings settings)
  : outbox{std::move(settings)} {
  (void)core_->open(std::move(over)); // the first one is taken
}

expected<void> outbox::open(pool over) {
  return core_->open(std::move(over));
}

outbox& outbox::track(std::string name, expected<table> records) {
  core_->track(std::move(name), std::move(records));
  return *this;
}

outbox& outbox::relay_to(expected<shared_sink> target) {
  core_->relay_to(std::move(target));
  return *this;
}

expected<const subscription*> outbox::records_of(std::string_view name) const {
  return core_->find(name);
}

new_row outbox::row_of(const outgoing& message, const subscription& to) const {
  return actors::record_for(message, to.description, core_->settings().clock());
}

publisher outbox::wrap(publisher to) const {
  publisher next{[to = std::move(to)](const outgoing& message) {
    return actors::send_by(to, message);
  }};
  if (!core_->settings().enabled)
    return next;
  return publisher{[core = core_, next = std::move(next)](const outgoing& m) {
    return actors::publish_recorded(
      *core->names(), [&core] { return core->client(true); }, m, next);
  }};
}

expected<std::uint64_t> outbox::republish(const publisher& to) const {
  if (const auto client = core_->client(false))
    return client->republish(to, false);
  return refuse(errc::not_recorded,
                "the outbox has no database yet; call outbox::open");
}

expected<std::uint64_t> outbox::prune(time_point before) const {
  const auto client = core_->client(false);
  return client ? client->prune(before) : 0;
}

} // namespace inbox
