#include "inbox/actors/nodes/front_calls.hpp"

#include "inbox/store/durable/actor_messages.hpp"

namespace inbox::actors {

namespace {

std::optional<std::string> unless_empty(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional{text};
}

std::unexpected<failure> malformed_request() {
  return refuse(errc::wrong_type, "the front node's request is malformed");
}

} // namespace

front_request ask_request(job_signal message) {
  front_request request{.key = message.key.value_or(""),
                        .request_key = message.message_key.value_or("")};
  store::unmark_awaited(message.json);
  request.payloads.push_back(std::move(message.json));
  return request;
}

front_request put_request(std::vector<new_row> rows) {
  const auto& first = rows.front();
  front_request request{.call = front_call::put,
                        .request_key = first.request_key.value_or(""),
                        .fields = inbox::detail::to_option_fields(
                          {.delay = first.delay,
                           .priority = first.priority.value_or(0),
                           .unique_key = first.unique_key,
                           .partition_key = first.partition_key,
                           .headers = first.headers,
                           .on_duplicate = first.on_duplicate,
                           .longest_wait = first.longest_wait,
                           .expires = first.expires,
                           .run_at = first.run_at})};
  for (auto& row : rows)
    request.payloads.push_back(std::move(row.payload));
  return request;
}

expected<front_request> signal_request(job_signal signal) {
  if (signal.start)
    return refuse(errc::invalid_setting,
                  "a front node's message cannot start a workflow, because a "
                  "repeat could start it again; add the job with put first");
  front_request request{.call = front_call::signal,
                        .key = signal.key.value_or(""),
                        .request_key = signal.message_key.value_or(""),
                        .job = signal.job.view().as_integer().value_or(0),
                        .payloads = {std::move(signal.json)},
                        .fields = {{"name", std::move(signal.name)}}};
  if (signal.is_message)
    request.fields["is_message"] = "1";
  return request;
}

std::string order_key(const front_request& request) {
  if (request.call == front_call::signal && request.key.empty())
    return std::to_string(request.job);
  for (const auto* option : {"partition_key", "unique_key"})
    if (const auto key = request.fields.find(option);
        key != request.fields.end())
      return '=' + key->second;
  return request.key.empty() ? "" : '=' + request.key;
}

bool needs_request_key(const front_request& request) {
  return request.call == front_call::ask || request.call == front_call::put
         || request.fields.contains("is_message");
}

expected<actor_request> read_ask(const front_request& request,
                                 const inbox::detail::offered_queue& actors) {
  const auto& queue = *actors.queue;
  if (request.payloads.size() != 1 || request.request_key.empty()
      || !store::is_actor_key(queue, request.key))
    return malformed_request();
  const store::actor_message sent{request.payloads.front()};
  const auto name = sent.name();
  if (name.empty() || name.starts_with("inbox.") || !sent.sender.is_null())
    return malformed_request();
  auto query = actors.to_query(name, sent.value.front());
  if (!query)
    return std::unexpected(query.error());
  return inbox::detail::actor_message(actors.queue,
                                      store::bare_key(queue, request.key),
                                      [&sent] { return sent.value; })
    .transform([&](job_signal message) {
      inbox::detail::make_awaited(message, request.request_key);
      return actor_request{.message = std::move(message),
                           .query = std::move(*query)};
    });
}

expected<std::vector<new_row>> read_put(const front_request& request,
                                        const subscription& queue) {
  auto options = inbox::detail::from_option_fields(request.fields);
  options.request_key = request.request_key;
  if (options.on_duplicate > duplicate::throttle)
    return malformed_request();
  return inbox::detail::to_job_row(queue, std::string{}, options)
    .transform([&request](const new_row& common) {
      std::vector<new_row> rows(request.payloads.size(), common);
      for (std::size_t at = 0; at < rows.size(); ++at)
        rows[at].payload = request.payloads[at];
      inbox::detail::number_request_keys(rows);
      return rows;
    });
}

expected<job_signal> read_signal(const front_request& request) {
  const auto name = request.fields.find("name");
  if (request.payloads.size() != 1 || name == request.fields.end())
    return malformed_request();
  return job_signal{.job = request.key.empty() ? value{request.job} : value{},
                    .name = name->second,
                    .json = request.payloads.front(),
                    .key = unless_empty(request.key),
                    .is_message = request.fields.contains("is_message"),
                    .message_key = unless_empty(request.request_key)};
}

std::string to_text(const std::vector<enqueued_job>& jobs) {
  auto all = nlohmann::json::array();
  for (const auto& job : jobs)
    all.push_back({job.id, job.became});
  return all.dump();
}

expected<std::vector<row_id>> to_job_ids(std::size_t count,
                                         const std::string& text) {
  using pairs = std::vector<std::pair<std::int64_t, row_id::fate>>;
  return inbox::detail::decode_reply<pairs>(text).and_then(
    [count](const pairs& jobs) -> expected<std::vector<row_id>> {
      if (jobs.size() != count)
        return refuse(errc::outcome_unknown,
                      "the service has not returned an id for each job");
      std::vector<row_id> ids;
      for (const auto& [id, became] : jobs)
        ids.emplace_back(id, became);
      return ids;
    });
}

} // namespace inbox::actors
