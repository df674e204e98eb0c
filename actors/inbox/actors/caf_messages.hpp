#pragma once

// Part of "inbox/actors/caf.hpp", which includes it: what CAF has to know of
// our messages. CAF 1.x knows a message by a number, one for the whole process,
// so that each is listed here; 0.17 needs no numbers, and holds us to the lists
// all the same.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#pragma push_macro("slots") // a macro in Qt, and a name in CAF
#undef slots
#include <caf/actor_system_config.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/binary_deserializer.hpp>
#include <caf/binary_serializer.hpp>
#include <caf/config.hpp>

#if CAF_MAJOR_VERSION > 0
#include <caf/init_global_meta_objects.hpp>
#else
#include <caf/meta/type_name.hpp>
#endif
#pragma pop_macro("slots")

#include "inbox/values/type_name.hpp"

// With CAF 1.x, libinbox uses 200 type ids from this one on. The CMake option
// of the same name moves them; the library and all its users must agree.
#ifndef INBOX_FIRST_TYPE_ID
#define INBOX_FIRST_TYPE_ID 1000
#endif

namespace inbox {

enum class caf_errc : std::uint8_t;
class outcome;
struct message;
struct enqueued_job;
struct job_info;
struct job_options;
struct add_row;
struct await_result;
struct result_reply;
struct added_row;
struct drain_service;
struct publish_message;
struct publish_result;
struct service_figures;
struct signal_reply;
struct signal_workflow;
struct stop_request;
struct take_snapshot;
struct wake_queue;

namespace actors {

// Inside a list, `struct tick` would refer to a program's global `tick`.
struct add_offer;
struct add_wait;
struct admission;
struct alive;
struct announced;
struct answer_batch;
struct arrived;
struct begin;
struct begin_work;
struct borrow;
struct call_answer;
struct call_later;
struct call_order;
struct calls_ended;
struct challenge;
struct check_record;
struct check_schedules;
struct claim_failed;
struct claimed;
struct close_outbox;
struct close_pool;
struct close_session;
struct close_writer;
struct controls_read;
struct credit;
struct do_job;
struct drain;
struct drain_work;
struct end_loan;
struct finish;
struct forget_waits;
struct front_joined;
struct front_news;
struct front_order;
struct front_request;
struct greeting;
struct hold;
struct job_ended;
struct leases_lost;
struct leave;
struct leave_service;
struct lent;
struct limits_changed;
struct link_ended;
struct link_opened;
struct mark_records;
struct marks_written;
struct not_lent;
struct open_session;
struct order_batch;
struct poll;
struct pool_tick;
struct progress_report;
struct read_controls;
struct recall;
struct record_checked;
struct release_record;
struct repaid;
struct reply_batch;
struct request_batch;
struct resend_later;
struct resend_step_ended;
struct retreat;
struct row_cancelled;
struct run_job;
struct run_trip;
struct run_trips;
struct schedule_ran;
struct serve_by;
struct served_rows;
struct session_news;
struct session_opened;
struct session_over;
struct set_paused;
struct settle_now;
struct settled_rows;
struct share_polls;
struct shared_poll_ended;
struct slot_offer;
struct stop_order;
struct stop_work;
struct submit_write;
struct supervise;
struct surveyed;
struct tick;
struct trip_done;
struct waits_read;
struct wake;
struct want;
struct watcher_call;
struct withdraw;
struct work;
struct work_ended;
struct worker_free;
struct write_ended;

/// Messages and their numbers, which begin with `First`.
template <std::uint16_t First, class... Each>
struct message_list {
  /// 0 for one that is not there.
  template <class T>
  static consteval std::uint16_t number_of() {
    std::uint16_t at = First;
    return ((std::is_same_v<T, Each> || (++at, false)) || ...) ? at : 0;
  }

  /// Tells CAF of them, before anybody sends one.
  static void make_known() {
#if CAF_MAJOR_VERSION > 0
    [[maybe_unused]] static const bool once = [] {
      caf::core::init_global_meta_objects();
      const caf::detail::meta_object all[] = {
        caf::detail::make_meta_object<Each>(caf::type_name_v<Each>)...};
      caf::detail::set_global_meta_objects(caf::type_id_t{First}, all);
      return true;
    }();
#endif
  }
};

/// Whatever worker nodes and the services that they join say to each other.
/// Messages that cross nodes are first, and stay where they are: both sides
/// have to number them alike.
using node_messages = message_list<
  INBOX_FIRST_TYPE_ID, greeting, challenge, slot_offer, admission, call_order,
  stop_order, call_answer, alive, retreat,
  // none of these leaves its process
  begin_work, leave_service, work_ended, link_opened, link_ended,
  // these cross nodes; they are last so that the numbers above stay
  order_batch, answer_batch, request_batch, reply_batch,
  // none of these leaves its process
  front_request, front_order, front_news, front_joined, add_offer>;

/// What the actors of a service take and answer. These numbers are the higher
/// ones: CAF's table grows for them when the program is loaded, and has room
/// for the others once a system runs.
using service_messages = message_list<
  INBOX_FIRST_TYPE_ID + 100, message, outcome, stop_request,
  // none of these leaves its process
  add_row, added_row, drain_service, service_figures, take_snapshot, wake_queue,
  announced, arrived, begin, borrow, calls_ended, claim_failed, claimed,
  close_pool, close_session, credit, do_job, drain, drain_work, end_loan,
  finish, hold, leave, leases_lost, lent, not_lent, open_session, poll,
  pool_tick, recall, repaid, row_cancelled, run_job, run_trip, run_trips,
  serve_by, served_rows, session_news, session_opened, session_over, settle_now,
  settled_rows, supervise, tick, trip_done, wake, want, withdraw, work,
  worker_free, publish_message, publish_result, check_record, check_schedules,
  close_outbox, controls_read, mark_records, marks_written, close_writer,
  read_controls, record_checked, call_later, release_record, resend_later,
  resend_step_ended, schedule_ran, set_paused, watcher_call, shared_poll_ended,
  stop_work, await_result, result_reply, signal_workflow, signal_reply,
  // these cross nodes
  caf_errc, job_info, progress_report, job_options, enqueued_job,
  std::vector<enqueued_job>,
  // none of these leaves its process
  limits_changed, surveyed, submit_write, write_ended>;

/// A message that never leaves its process carries `using local = void;`.
template <class T>
concept local_message = requires {
  typename T::local;
};

template <class T>
constexpr std::uint16_t message_number = node_messages::number_of<T>()
                                         + service_messages::number_of<T>();

template <class T>
concept numbered_message = (message_number<T> != 0);

} // namespace actors
} // namespace inbox

template <inbox::actors::local_message T>
struct caf::allowed_unsafe_message_type<T> : std::true_type {
  static_assert(inbox::actors::numbered_message<T>,
                "add this message to service_messages or node_messages");
};

#if CAF_MAJOR_VERSION > 0

template <inbox::actors::numbered_message T>
struct caf::type_id<T> {
  static constexpr type_id_t value{inbox::actors::message_number<T>};
};

template <inbox::actors::numbered_message T>
struct caf::type_name<T> {
  static constexpr std::string_view value = inbox::detail::type_name<T>();
};

#endif

namespace inbox::actors {

/// Tells CAF of the messages of services. It happens when the program is
/// loaded, and before that for a service that is a global object itself.
void make_service_messages_known();

/// Lets a message cross nodes; CAF 1.x knows it by its number.
template <class Message>
void add_message([[maybe_unused]] caf::actor_system_config& config,
                 [[maybe_unused]] const char* type) {
#if CAF_MAJOR_VERSION == 0
  config.add_message_type<Message>(type);
#endif
}

#if CAF_MAJOR_VERSION > 0

namespace detail {

template <class Inspector, class Field>
auto field(Inspector& f, Field& of) {
  if constexpr (std::is_enum_v<Field>)
    return f.field(
      "", [&of] { return static_cast<std::underlying_type_t<Field>>(of); },
      [&of](auto read) { of = static_cast<Field>(read); });
  else
    return f.field("", of);
}

} // namespace detail

/// Makes a type's fields known to CAF, for messages that cross nodes.
template <class Inspector, class... Fields>
auto inspect_fields(Inspector& f, const char* type, Fields&... fields) {
  return f.virtual_object(type).fields(detail::field(f, fields)...);
}

#else

template <class Inspector, class... Fields>
auto inspect_fields(Inspector& f, const char* type, Fields&... fields) {
  return f(caf::meta::type_name(type), fields...);
}

#endif

/// Whether an inspector of CAF 1.x or 0.17 writes to the fields.
template <class Inspector>
concept loading_inspector = Inspector::is_loading || Inspector::writes_state;

/// A value in CAF's binary format; nothing when its type refuses.
template <class T>
std::optional<std::string> to_octets(const T& value) {
#if CAF_MAJOR_VERSION > 0
  caf::byte_buffer octets;
  caf::binary_serializer to{octets};
  if (!to.apply(value))
    return std::nullopt;
  return std::string{reinterpret_cast<const char*>(octets.data()),
                     octets.size()};
#else
  std::vector<char> octets;
  caf::binary_serializer to{nullptr, octets};
  if (to(const_cast<T&>(value))) // an error
    return std::nullopt;
  return std::string{octets.begin(), octets.end()};
#endif
}

/// Reads such a value. @returns false when the octets are anything else.
template <class T>
bool from_octets(std::span<const std::byte> octets, T& into) {
#if CAF_MAJOR_VERSION > 0
  caf::binary_deserializer from{
    caf::const_byte_span{octets.data(), octets.size()}};
  std::byte surplus{};
  return from.apply(into) && !from.value(surplus);
#else
  caf::binary_deserializer from{
    nullptr, reinterpret_cast<const char*>(octets.data()), octets.size()};
  return !from(into) && from.remaining() == 0;
#endif
}

namespace detail {

#if CAF_MAJOR_VERSION > 0
template <class T>
concept serializable = !std::is_same_v<
  decltype(caf::inspect_access_type<caf::binary_serializer, T>()),
  caf::inspector_access_type::none>;
#else
template <class T>
concept serializable
  = caf::is_allowed_unsafe_message_type<T>::value || requires(
    caf::serializer& to, T& value) {
  to.apply(value);
};
#endif

/// Judges plain structs only, and leaves all other types to CAF. The compiler
/// names `T` in the error.
template <class T>
consteval bool check_inspect() {
  constexpr bool is_valid = !std::is_aggregate_v<T> || serializable<T>;
  static_assert(is_valid,
                "inbox: a CAF message needs an inspect function in its "
                "namespace: auto inspect(auto& f, T& x) { return "
                "inbox::inspect_fields(f, \"T\", x.first, x.second); }");
  return is_valid;
}

template <class IdBlock, int... Offset>
consteval bool check_types(std::integer_sequence<int, Offset...>) {
  // Not a fold expression, which clang limits to 256 operands.
  return std::min(
    {true, check_inspect<
             typename caf::type_by_id<IdBlock::begin + Offset>::type>()...});
}

} // namespace detail

} // namespace inbox::actors

namespace inbox {

using actors::inspect_fields; // for the core's own types, which know no CAF

/// Registers a block of type ids, with CAF 0.17 or 1.x. Call it before the
/// actor system exists.
template <class IdBlock>
void add_types([[maybe_unused]] caf::actor_system_config& config) {
  using offsets
    = std::make_integer_sequence<int, IdBlock::end - IdBlock::begin>;
  // CAF's own error for a missing `inspect` has hundreds of lines.
  if constexpr (actors::detail::check_types<IdBlock>(offsets{})) {
#if CAF_MAJOR_VERSION > 0
    caf::init_global_meta_objects<IdBlock>();
#else
    config.add_message_types<IdBlock>();
#endif
  }
}

} // namespace inbox
