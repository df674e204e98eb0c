#pragma once

#include <functional>
#include <memory>

#include "inbox/commit/durable/agenda_entry.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// A typed actor's timers, open calls and open promises. They are stored in one
/// record, and the actor's job is due with the first of them. Copies are cheap.
class actor_agenda {
public:
  /// Valid for as long as one holds it.
  using entry = std::shared_ptr<const agenda_entry>;
  using filter = std::function<bool(const agenda_entry&)>;

  actor_agenda() = default;
  /// @param stored what `save` has written, or nothing.
  actor_agenda(std::string_view run_id, std::string_view stored);

  /// Why the stored agenda cannot be read; empty if it can. The actor must not
  /// run then, because it would overwrite its deadlines.
  [[nodiscard]] const std::string& damage() const noexcept { return damage_; }

  /// Nothing if it is unchanged.
  [[nodiscard]] std::optional<std::string> save() const;

  /// The entries as an operator sees them, in the order in which they are due.
  [[nodiscard]] std::vector<step_record> describe() const;

  [[nodiscard]] bool has_due(time_point now) const {
    return first([now](const auto& one) { return one.due <= now; }) != nullptr;
  }
  /// The entry that is due first, or null.
  [[nodiscard]] entry first(const filter& counts) const;
  [[nodiscard]] std::vector<entry> all(const filter& counts) const;
  [[nodiscard]] std::vector<entry> promises() const;
  /// The open promise that answers a request key, or null.
  [[nodiscard]] entry promise_for(std::string_view request_key) const;

  /// The serial that `add` or `skip_serial` uses next.
  [[nodiscard]] std::int64_t next_serial() const noexcept { return last_ + 1; }
  void skip_serial();
  /// Names an entry outside of this actor. An erased actor's ids match nothing.
  [[nodiscard]] std::string id_of(std::int64_t serial) const;
  /// Null if there is no such entry any more.
  [[nodiscard]] entry find(agenda_entry::kind what, std::string_view id) const;

  /// Throws if the agenda would be too large. @returns the entry's serial.
  std::int64_t add(agenda_entry added);
  void remove(std::int64_t serial);
  void remove_timer(std::string_view name);
  void clear();

  /// An entry's message has been handled, or set aside.
  void finish(const agenda_entry& done, time_point now);
  /// A tick of a repeating timer has failed, and is tried again.
  /// @param least the shortest pause. @returns the timer as it is now.
  agenda_entry postpone(agenda_entry timer, const failure& why, time_point now,
                        duration least);
  void replace(agenda_entry changed);

  /// Remembers the name of a timer that is set aside, until that name is set or
  /// cancelled.
  void park(const agenda_entry& timer);
  /// Forgets such a timer. @returns its name; nothing if it has ended.
  std::optional<std::string> unpark(std::int64_t serial);

private:
  void insert(agenda_entry added);
  void keep(agenda_entry stored);
  bool make_room();

  std::string id_prefix_;
  std::string damage_;
  std::vector<entry> entries_;
  std::vector<entry> parked_;
  /// At least the size of all entries as JSON. It spares `add` from encoding
  /// them until the agenda may be full.
  std::size_t bytes_ = 0;
  std::int64_t last_ = 0;
  bool has_changed_ = false;
};

} // namespace inbox
