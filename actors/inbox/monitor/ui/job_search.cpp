// The page's lists and searches.

#include "inbox/monitor/ui/page_api.hpp"
#include "inbox/store/dead_letters.hpp"
#include "inbox/values/detail/time_input.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

/// The first request shows what it finds at once. The page then continues with
/// `deep`, which stays below the deadline of a request.
constexpr auto quick_search_time = 30ms;
constexpr auto deep_search_time = 1500ms;
constexpr std::size_t error_preview_length = 300;

std::unexpected<failure> bad_parameter(std::string_view name,
                                       std::string_view text,
                                       std::string_view expectation) {
  return refuse(errc::invalid_setting, std::string{name} + " is \""
                                         + to_printable(text, 60) + "\"; use "
                                         + std::string{expectation});
}

/// Reads the parameter into `target` if it is given.
template <class Target, class Parser>
expected<void> read_parameter(const query_parameter& parameter,
                              const char* name, Target& target, Parser parse,
                              std::string_view expectation) {
  const auto text = parameter(name);
  if (text.empty())
    return {};
  const auto parsed = parse(text);
  if (!parsed)
    return bad_parameter(name, text, expectation);
  const auto result = *parsed;
  target = result;
  return {};
}

void add_payload(page_json& job, const value& payload) {
  const auto bytes = payload.view().as_octets();
  const auto text = text_start(bytes.value_or(""), job_preview::payload_length);
  job["payload"] = !bytes ? text_or_null(payload)
                   : text ? page_json(*text)
                          : page_json(to_hex(*bytes));
  job["payload_is_binary"] = !text;
}

page_json error_preview(const value& error) {
  const auto text = text_start(error.view().as_text().value_or(""),
                               error_preview_length);
  return text && !text->empty() ? page_json(*text) : text_or_null(error);
}

} // namespace

std::optional<std::string_view> text_start(std::string_view bytes,
                                           std::size_t length) {
  const std::size_t spare = bytes.size() >= length ? 3 : 0;
  bytes = bytes.substr(0, length);
  for (std::size_t cut = 0; cut <= spare; ++cut)
    if (is_utf8(bytes.substr(0, bytes.size() - cut)))
      return bytes.substr(0, bytes.size() - cut);
  return std::nullopt;
}

expected<search_options> read_search_options(const query_parameter& parameter) {
  constexpr auto a_time
    = "a time such as 2026-01-02T03:04:05Z or now, or an age such as 2h";
  const auto read_time = [now = host_now()](std::string_view text) {
    return inbox::detail::parse_time_or_age(text, now);
  };
  search_options options{.key = parameter("key"),
                         .error = parameter("error"),
                         .cursor = parameter("cursor"),
                         .time_limit = parameter("deep").empty()
                                         ? quick_search_time
                                         : deep_search_time};
  if (const auto id = parameter("id"); !id.empty())
    options.id = id;
  for (const auto& read :
       {read_parameter(parameter, "state", options.state, parse_job_state,
                       "ready, in-work, delayed, processed or dead"),
        read_parameter(parameter, "from", options.from, read_time, a_time),
        read_parameter(parameter, "until", options.until, read_time, a_time),
        read_parameter(parameter, "limit", options.limit,
                       parse_number<std::uint32_t>, "a number from 1 to 1000")})
    if (!read)
      return std::unexpected(read.error());
  return check_period(options, period_fields).transform([&] {
    return options;
  });
}

page_json preview_json(const job_preview& job) {
  const auto& summary = job.summary;
  page_json shown{{"id", id_text(summary.id)},
                  {"state", to_string(summary.state)},
                  {"status", text_or_null(job.status)},
                  {"attempts_made", text_or_null(summary.attempts_made)},
                  {"created_at", text_or_null(job.created_at)},
                  {"retry_after", text_or_null(summary.retry_after)},
                  {"locked_until", text_or_null(summary.locked_until)},
                  {"processed_at", text_or_null(summary.processed_at)},
                  {"last_error", error_preview(summary.last_error)},
                  {"unique_key", text_or_null(job.unique_key)},
                  {"partition_key", text_or_null(job.partition_key)},
                  {"progress", text_or_null(job.progress)}};
  add_payload(shown, job.payload);
  return shown;
}

page_json queue_features(const subscription& queue,
                         std::span<const subscription> all) {
  using enum column_role;
  const auto& jobs = queue.description;
  const auto& discarded = jobs.status_values().discarded;
  const auto others = others_among_dead(queue, all);
  return {{"keys", jobs.has(unique_key) || jobs.has(partition_key)},
          {"errors", jobs.has(last_error)},
          {"times", jobs.has(retry_after) || jobs.has(created_at)},
          {"keeps_finished", jobs.has(processed_at) || jobs.has(status)},
          {"discarded_status", text_or_null(discarded)},
          {"shared_dead_letters", others ? page_json(*others) : page_json{}}};
}

} // namespace inbox::actors
