#include "inbox/commit/durable/actor_agenda.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "inbox/commit/durable/actor_mail.hpp"
#include "inbox/commit/durable/permanent_error.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// A parked timer is stored as one that is due in the year 8307. So 0.4.0 also
/// removes it when it is replaced or cancelled.
constexpr time_point parked_time{duration{200'000'000'000'000'000}};

step_record describe_entry(const agenda_entry& entry) {
  step_record record{.kind = step_kind::sleep,
                     .state = step_state::waiting,
                     .due_at = entry.due,
                     .result = entry.message.dump()};
  if (entry.what == agenda_entry::kind::call) {
    record.name = "reply for " + entry.message_name();
  } else if (entry.what == agenda_entry::kind::promise) {
    record.name = "promise " + std::to_string(entry.serial);
    record.result.reset();
  } else {
    record.name = "timer " + entry.name
                  + (entry.repeats() ? ", every " + to_string(entry.period)
                                     : "");
  }
  if (entry.failures > 0) {
    record.state = step_state::retrying;
    record.result = nlohmann::json{
      {"tries", entry.failures},
      {"error",
       entry.error}}.dump();
  }
  return record;
}

} // namespace

actor_agenda::actor_agenda(std::string_view run_id, std::string_view stored)
  : id_prefix_{std::string{run_id.substr(0, 8)} + "-"}, bytes_{stored.size()} {
  if (stored.empty())
    return;
  try {
    last_ = parse_agenda(stored,
                         [this](agenda_entry& one) { keep(std::move(one)); });
  } catch (const std::exception& error) {
    clear();
    damage_ = "its timers and open requests cannot be read: "
              + to_printable(error.what(), 200);
  }
  has_changed_ = false;
}

std::optional<std::string> actor_agenda::save() const {
  if (!has_changed_)
    return std::nullopt;
  auto stored = nlohmann::json::array();
  for (const auto* list : {&entries_, &parked_})
    for (const auto& one : *list)
      stored.push_back(write_agenda_entry(*one));
  return nlohmann::json{{"last", last_}, {"entries", std::move(stored)}}.dump();
}

std::vector<step_record> actor_agenda::describe() const {
  if (!damage_.empty())
    return {{.name = store::agenda_record,
             .kind = step_kind::signal,
             .state = step_state::rejected,
             .result = nlohmann::json(damage_).dump()}};
  std::vector<step_record> records;
  records.reserve(entries_.size());
  for (const auto& one : entries_)
    records.push_back(describe_entry(*one));
  std::ranges::stable_sort(records, {}, &step_record::due_at);
  return records;
}

actor_agenda::entry actor_agenda::first(const filter& counts) const {
  entry found;
  for (const auto& one : entries_)
    if ((!found
         || std::tie(one->due, one->serial)
              < std::tie(found->due, found->serial))
        && counts(*one))
      found = one;
  return found;
}

std::vector<actor_agenda::entry> actor_agenda::all(const filter& counts) const {
  std::vector<entry> found;
  for (const auto& one : entries_)
    if (counts(*one))
      found.push_back(one);
  return found;
}

std::vector<actor_agenda::entry> actor_agenda::promises() const {
  return all([](const agenda_entry& one) {
    return one.what == agenda_entry::kind::promise;
  });
}

actor_agenda::entry
actor_agenda::promise_for(std::string_view request_key) const {
  if (request_key.empty())
    return nullptr;
  return first([request_key](const agenda_entry& one) {
    return one.target.request_key == request_key;
  });
}

void actor_agenda::skip_serial() {
  ++last_;
  has_changed_ = true;
}

std::string actor_agenda::id_of(std::int64_t serial) const {
  return id_prefix_ + std::to_string(serial);
}

actor_agenda::entry actor_agenda::find(agenda_entry::kind what,
                                       std::string_view id) const {
  if (!id.starts_with(id_prefix_))
    return nullptr;
  const auto serial
    = leading_number<std::int64_t>(id.substr(id_prefix_.size())).value_or(0);
  return first([&](const agenda_entry& one) {
    return one.serial == serial && one.what == what;
  });
}

std::int64_t actor_agenda::add(agenda_entry added) {
  added.serial = ++last_;
  insert(std::move(added));
  if (bytes_ > max_step_value_size && !make_room())
    throw permanent_error<std::length_error>{
      "an actor's timers, open requests and promises take at most "
      + std::to_string(max_step_value_size)
      + " bytes; keep large data in its state, or use more actors"};
  return last_;
}

/// What is kept only for an operator's resend gives way, the largest first.
bool actor_agenda::make_room() {
  std::multimap<std::size_t, entry, std::greater<>> dispensable;
  bytes_ = 0;
  for (const auto* list : {&entries_, &parked_})
    for (const auto& one : *list) {
      const auto bytes = one->save().size();
      bytes_ += bytes;
      if (list == &parked_
          || !(one->target.message.is_null() || one->target.sender.is_array()))
        dispensable.emplace(bytes, one);
    }
  for (const auto& [bytes, one] : dispensable) {
    if (bytes_ <= max_step_value_size)
      break;
    bytes_ -= bytes;
    auto smaller = *one;
    smaller.target.message = nullptr;
    if (!unpark(smaller.serial))
      replace(std::move(smaller));
  }
  return bytes_ <= max_step_value_size;
}

void actor_agenda::remove(std::int64_t serial) {
  const auto is_it = [serial](const entry& one) {
    return one->serial == serial;
  };
  has_changed_ |= std::erase_if(entries_, is_it) > 0;
}

void actor_agenda::remove_timer(std::string_view name) {
  const auto is_it = [name](const entry& one) {
    return one->what == agenda_entry::kind::timer && one->name == name;
  };
  has_changed_ |= std::erase_if(entries_, is_it) + std::erase_if(parked_, is_it)
                  > 0;
}

void actor_agenda::clear() {
  has_changed_ |= !entries_.empty() || !parked_.empty();
  entries_.clear();
  parked_.clear();
}

/// The ticks stay at whole periods after the timer was set, however late one
/// is.
void actor_agenda::finish(const agenda_entry& done, time_point now) {
  if (!done.repeats())
    return remove(done.serial);
  auto next = done;
  const auto missed = std::max<std::int64_t>((now - done.tick) / done.period,
                                             0);
  next.tick = after_delay(done.tick + (missed * done.period), done.period);
  next.due = next.tick;
  next.failures = 0;
  next.trace.clear();
  next.unknown_since.reset();
  replace(std::move(next));
}

agenda_entry actor_agenda::postpone(agenda_entry timer, const failure& why,
                                    time_point now, duration least) {
  constexpr std::uint32_t most_doublings = 12; // about an hour
  const duration pause = 1s * (1 << std::min(timer.failures, most_doublings));
  timer.due = now + std::max(least, std::min(pause, timer.period));
  ++timer.failures;
  timer.error = to_ascii(to_printable(why.message(), 300));
  replace(timer);
  return timer;
}

void actor_agenda::replace(agenda_entry changed) {
  remove(changed.serial);
  insert(std::move(changed));
}

void actor_agenda::park(const agenda_entry& timer) {
  insert({.serial = timer.serial, .due = parked_time, .name = timer.name});
}

std::optional<std::string> actor_agenda::unpark(std::int64_t serial) {
  const auto found = std::ranges::find(parked_, serial, &agenda_entry::serial);
  if (found == parked_.end())
    return std::nullopt;
  auto name = (*found)->name;
  parked_.erase(found);
  has_changed_ = true;
  return name;
}

void actor_agenda::insert(agenda_entry added) {
  bytes_ += added.save().size();
  has_changed_ = true;
  keep(std::move(added));
}

void actor_agenda::keep(agenda_entry stored) {
  auto& list = stored.due == parked_time ? parked_ : entries_;
  list.push_back(std::make_shared<const agenda_entry>(std::move(stored)));
}

} // namespace inbox
