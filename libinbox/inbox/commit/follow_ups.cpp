// The reason of an outcome with follow-ups is `ack_mark`, the result, and the
// fields of each follow-up. A number is written as "42,", and a text as its
// size and its bytes. This crosses nodes: a new field needs a new kind of
// follow-up, which older services refuse.

#include "inbox/commit/follow_ups.hpp"

#include <charconv>

#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

/// An older service stores this as the job's error.
constexpr std::string_view ack_mark
  = "the handler acked with follow-ups, which this service cannot write; "
    "upgrade the service. Content: ";
constexpr std::string_view failed_mark = "the follow-ups cannot be written: ";

/// Each follow-up begins with its index in the variant, or with this tag and
/// its `run_at`. Jobs without that time stay readable for older services.
constexpr std::size_t timed_job_tag = 2;
/// A job with a request key has this tag and that key before its own tag.
constexpr std::size_t request_key_tag = 3;

struct field_writer {
  void field(std::int64_t number) { bytes += std::to_string(number) + ','; }
  void field(duration span) { field(span.count()); }
  void field(duplicate rule) { field(static_cast<std::int64_t>(rule)); }
  void field(std::string_view text) {
    field(std::ssize(text));
    bytes += text;
  }
  void field(const header_map& headers) {
    field(std::ssize(headers));
    for (const auto& [name, text] : headers) {
      field(name);
      field(text);
    }
  }
  template <class T>
  void field(const std::optional<T>& given) {
    field(std::int64_t{given.has_value()});
    if (given)
      field(*given);
  }

  std::string& bytes;
};

/// After an error it returns zeros and empty texts.
struct field_reader {
  std::int64_t number() noexcept {
    std::int64_t read = 0;
    const auto* last = rest.data() + rest.size();
    const auto [end, error] = std::from_chars(rest.data(),
                                              rest.data() + rest.size(), read);
    is_valid = is_valid && error == std::errc{} && end != last && *end == ',';
    rest = is_valid ? std::string_view{end + 1, last} : "";
    return is_valid ? read : 0;
  }
  std::size_t at_most(std::size_t limit) noexcept {
    const auto read = static_cast<std::uint64_t>(number());
    is_valid = is_valid && read <= limit;
    return is_valid ? read : 0;
  }
  std::string_view text() noexcept {
    const auto size = at_most(rest.size());
    const auto read = rest.substr(0, size);
    is_valid = is_valid && read.size() == size;
    rest.remove_prefix(read.size());
    return read;
  }

  void field(std::int64_t& target) { target = number(); }
  void field(duration& span) { span = duration{number()}; }
  void field(duplicate& rule) {
    rule = static_cast<duplicate>(
      at_most(static_cast<std::size_t>(duplicate::throttle)));
  }
  void field(std::string& target) { target = text(); }
  void field(header_map& headers) {
    for (auto left = at_most(rest.size()); left > 0 && is_valid; --left)
      field(headers[std::string{text()}]);
  }
  template <class T>
  void field(std::optional<T>& given) {
    if (at_most(1) == 1)
      field(given.emplace());
  }

  std::string_view rest;
  bool is_valid = true;
};

template <class Archive>
void visit_follow_up(Archive& archive, follow_up& item) {
  const auto fields = [&archive](auto&... all) { (archive.field(all), ...); };
  if (auto* message = std::get_if<outgoing>(&item))
    return fields(message->name, message->payload, message->headers,
                  message->partition_key, message->delay, message->priority,
                  message->unique_key, message->message_id);
  auto& [table, row] = std::get<follow_up_job>(item);
  fields(table, row.group, row.payload, row.headers, row.delay, row.priority,
         row.partition_key, row.unique_key, row.on_duplicate, row.longest_wait,
         row.expires);
}

field_reader reader_behind_mark(std::string_view reason) noexcept {
  return {.rest = reason.starts_with(ack_mark) ? reason.substr(ack_mark.size())
                                               : ""};
}

} // namespace

bool outcome::has_packed_reason() const noexcept {
  return what_ == kind::retry_after
         && (reason_.starts_with(ack_mark) || reason_.starts_with(failed_mark));
}

outcome::kind outcome::packed_kind() const noexcept {
  return reason_.starts_with(ack_mark) ? kind::ack : kind::retry;
}

const std::string& outcome::packed_reason() const noexcept {
  static const std::string none;
  return packed_kind() == kind::ack ? none : reason_;
}

std::string_view outcome::packed_result() const noexcept {
  return reader_behind_mark(reason_).text();
}

outcome& outcome::fail(std::string_view why) {
  if (!is_packed() || packed_kind() == kind::ack)
    *this = retry_after(packed_delay, follow_up_error(why).message());
  return *this;
}

outcome& outcome::then(const outgoing& message) & {
  detail::follow_up_codec::add(*this, message);
  return *this;
}

void continue_trace(follow_up& item, const header_map& trace) {
  auto* job = std::get_if<follow_up_job>(&item);
  auto& headers = job ? job->row.headers : std::get<outgoing>(item).headers;
  if (!has_traceparent(headers))
    headers.insert(trace.begin(), trace.end());
}

failure follow_up_error(std::string_view why) {
  return {errc::handler_failed, std::string{failed_mark}.append(why)};
}

void detail::follow_up_codec::add(outcome& answer, follow_up item) {
  if (answer.what() != outcome::kind::ack)
    return fail(answer, "only an ack can have them; do not call then() on "
                        "retry, snooze or drop");
  if (!answer.is_packed()) {
    std::string reason{ack_mark};
    field_writer{reason}.field(answer.result());
    answer = retry_after(outcome::packed_delay, std::move(reason));
  }
  field_writer writer{answer.reason_};
  const auto* job = std::get_if<follow_up_job>(&item);
  if (job != nullptr && job->row.request_key) {
    writer.field(std::int64_t{request_key_tag});
    writer.field(*job->row.request_key);
  }
  const auto run_at = job != nullptr ? job->row.run_at : std::nullopt;
  writer.field(
    static_cast<std::int64_t>(run_at ? timed_job_tag : item.index()));
  if (run_at)
    writer.field(run_at->time_since_epoch());
  visit_follow_up(writer, item);
}

expected<std::vector<follow_up>>
detail::follow_up_codec::read(const outcome& answer) {
  if (answer.what() != outcome::kind::ack)
    return refuse(errc::handler_failed, answer.reason());
  auto reader = reader_behind_mark(answer.reason_);
  reader.text(); // the result
  std::vector<follow_up> all;
  while (reader.is_valid && !reader.rest.empty()) {
    auto& item = all.emplace_back();
    auto tag = reader.at_most(request_key_tag);
    if (tag == request_key_tag) {
      reader.field(std::get<follow_up_job>(item).row.request_key.emplace());
      tag = reader.at_most(timed_job_tag);
    }
    if (tag == timed_job_tag)
      std::get<follow_up_job>(item).row.run_at.emplace(
        duration{reader.number()});
    else if (tag == 1)
      item.emplace<outgoing>();
    visit_follow_up(reader, item);
  }
  if (!reader.is_valid)
    return std::unexpected(
      follow_up_error("this service cannot read them; upgrade it to the "
                      "release of the handler's node"));
  return all;
}

} // namespace inbox
