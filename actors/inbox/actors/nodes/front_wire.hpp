#pragma once

// What a front node and a service say to each other after the handshake of
// wire.hpp. A front node offers no slots there.

#include <map>

#include "inbox/actors/message.hpp"

namespace inbox::actors {

/// A service that takes requests puts this into `admission::why`.
inline constexpr std::string_view requests_offered = "requests";

/// The limit on the size of one request, as `size_of` counts it.
inline constexpr std::size_t max_request_bytes = std::size_t{64} << 20U;
/// A batch ends once it has so many bytes.
inline constexpr std::size_t full_batch_bytes = std::size_t{1} << 20U;

/// The numbers cross nodes.
enum class front_call : std::uint8_t {
  ask = 0,    ///< returns the reply's JSON
  put = 1,    ///< returns a JSON array of each job's id and fate
  get = 2,    ///< returns the job's result
  signal = 3, ///< returns the `signal_result` as a number
};

struct front_request {
  std::uint64_t number = 0; ///< differs for each send
  front_call call = front_call::ask;
  std::string queue{};
  std::string key{};         ///< the receiver's unique key
  std::string request_key{}; ///< of a request, a message or jobs
  std::int64_t job = 0;      ///< its id, in place of a key
  std::int64_t wait_us = 0;  ///< for a job's result
  /// An actor's message or a signal's value as JSON, or the jobs' payloads.
  std::vector<std::string> payloads{};
  /// The options of jobs, or of a signal. A service ignores unknown ones.
  std::map<std::string, std::string> fields{};

  template <class Inspector>
  friend auto inspect(Inspector& f, front_request& m) {
    return inspect_fields(f, "inbox::front_request", m.number, m.call, m.queue,
                          m.key, m.request_key, m.job, m.wait_us, m.payloads,
                          m.fields);
  }
};

/// About the memory that it takes.
std::size_t size_of(const front_request& request);
/// @returns `errc::too_large` past `max_request_bytes`.
expected<void> check_size(const front_request& request);

struct front_reply {
  enum class kind : std::uint8_t {
    done = 0,
    failed = 1,
    stored = 2, ///< It has its place in the mailbox, and a reply will follow.
  };

  std::uint64_t number = 0;
  kind what = kind::done;
  std::string text{};    ///< the result, or the error's message
  std::uint8_t code = 0; ///< an `errc`
  std::uint8_t fate = 0; ///< a `request_fate`
  std::string native{};

  static front_reply of(std::uint64_t number, expected<std::string> result);
  [[nodiscard]] expected<std::string> read() const;

  template <class Inspector>
  friend auto inspect(Inspector& f, front_reply& m) {
    return inspect_fields(f, "inbox::front_reply", m.number, m.what, m.text,
                          m.code, m.fate, m.native);
  }
};

struct request_batch {
  std::uint64_t ticket = 0;
  std::vector<front_request> requests{};

  template <class Inspector>
  friend auto inspect(Inspector& f, request_batch& m) {
    return inspect_fields(f, "inbox::request_batch", m.ticket, m.requests);
  }
};

struct reply_batch {
  std::uint64_t ticket = 0;
  std::vector<front_reply> replies{};
  /// The service's clock, in a heartbeat; otherwise zero.
  std::int64_t unix_us = 0;
  std::vector<std::string> offered{}; ///< its queues, in a heartbeat
  bool is_last = false; ///< The node was silent, and has to join again.

  template <class Inspector>
  friend auto inspect(Inspector& f, reply_batch& m) {
    return inspect_fields(f, "inbox::reply_batch", m.ticket, m.replies,
                          m.unix_us, m.offered, m.is_last);
  }
};

/// What the gate also takes if it has offered requests.
using request_gate = interface<caf::result<void>(request_batch)>;

/// Where a front node gets its replies.
using reply_link = interface<caf::result<void>(reply_batch)>;

} // namespace inbox::actors
