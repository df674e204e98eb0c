// The page's actions, and its views of schedules and outboxes.

#include "inbox/monitor/ui/page_api.hpp"

namespace inbox::actors {

namespace {

/// Stored with a pause and with a request to cancel.
constexpr auto operator_name = "the web UI";
constexpr std::uint32_t records_shown = 10;

const char* key_of(cancel_state state) {
  switch (state) {
    case cancel_state::cancelled: return "cancelled";
    case cancel_state::in_work: return "running";
    case cancel_state::cleaning_up: return "cleaning_up";
    case cancel_state::requested: return "requested";
    case cancel_state::too_late: return "too_late";
    case cancel_state::rejected: return "rejected";
    default: return "missing";
  }
}

page_json outbox_record_json(const record_summary& record) {
  return {{"id", id_text(record.id)},
          {"key", text_or_null(record.partition_key)},
          {"created_at", text_or_null(record.created_at)},
          {"last_error", text_or_null(record.last_error)}};
}

expected<page_json> cancel_each(admin& api, const subscription& queue,
                                const std::vector<value>& ids,
                                cancel_options options) {
  std::uint64_t unread = 0;
  std::size_t completed = 0;
  std::optional<failure> why;
  options.wait = cancel_wait;
  options.by = operator_name;
  options.report = [&](const cancel_report& job) {
    unread += job.unread_messages;
    completed += job.has_completed ? 1 : 0;
    why = why ? why : job.why;
  };
  return api.cancel(queue, ids, options)
    .map([&](const std::vector<cancel_state>& states) {
      page_json result{{"cancelled", page_json::array()},
                       {"running", page_json::array()},
                       {"missing", page_json::array()}};
      for (std::size_t at = 0; at < ids.size(); ++at)
        result[key_of(states[at])].push_back(id_text(ids[at]));
      if (unread > 0)
        result["unread_messages"] = unread;
      if (completed > 0)
        result["completed"] = completed;
      if (why)
        result["why"] = why->to_string();
      return result;
    });
}

} // namespace

expected<page_json> pause_or_resume(admin& api, const subscription& queue,
                                    bool paused) {
  return (paused ? api.pause(queue, operator_name) : api.resume(queue))
    .and_then([&](bool changed) {
      return api.paused_since(queue).map([changed](const auto& since) {
        return page_json{{"changed", changed}, {"paused", since.value_or("")}};
      });
    });
}

expected<page_json> cancel_jobs(admin& api, const subscription& queue,
                                const std::vector<value>& ids,
                                const cancel_options& options) {
  if (!options.in_bulk)
    return cancel_each(api, queue, ids, options);
  return inbox::detail::separate_actors(api, queue, ids)
    .and_then([&](const auto& matches) {
      auto result = cancel_each(api, queue, matches.jobs, options);
      if (result && !matches.actors.empty())
        (*result)["actors_kept"] = matches.actors.size();
      return result;
    });
}

expected<page_json> retry_jobs(admin& api, const subscription& queue,
                               const std::vector<value>& ids) {
  return api.retry_now(queue, ids).map([](const change_result& done) {
    page_json result{{"retried", done.rows},
                     {"missing", array_json(done.missing, id_text)}};
    if (done.why)
      result.update({{"kept", done.kept}, {"why", done.why->to_string()}});
    return result;
  });
}

page_json schedule_json(admin& api, const subscription& queue,
                        const std::string& name, const std::string& cron) {
  page_json schedule{{"name", name}, {"queue", queue.name}, {"cron", cron}};
  if (const auto times = api.schedule(queue, name, cron)) {
    schedule["last"] = time_or_null(times->last);
    schedule["next"] = to_rfc3339(times->next);
  } else {
    schedule["error"] = times.error().to_string();
  }
  return schedule;
}

expected<page_json> outbox_json(admin& api, const subscription& outbox) {
  const bool keeps_processed = outbox.description.has(
    column_role::processed_at);
  return api.record_stats(outbox).and_then([&](const record_counts& counts) {
    return api.list_records(outbox, {.limit = records_shown})
      .map([&](const record_page& page) {
        const auto& lag = counts.oldest_seconds;
        return page_json{
          {"name", outbox.name},
          {"table", outbox.description.name().qualified()},
          {"waiting", counts.waiting},
          {"processed",
           keeps_processed ? page_json(counts.processed) : page_json{}},
          {"lag_seconds", lag ? page_json(*lag) : page_json{}},
          {"records", array_json(page.records, outbox_record_json)}};
      });
  });
}

} // namespace inbox::actors
