// The routes that list and show jobs.

#include "inbox/monitor/ui/actor_views.hpp"
#include "inbox/monitor/ui/page_routes.hpp"
#include "inbox/monitor/ui/row_history.hpp"

namespace inbox::actors {

namespace {

/// What is shown of a column.
constexpr std::size_t longest_text = 16'384;
constexpr std::size_t longest_octets = 512;

page_json summary_of(const job_summary& job) {
  return {{"id", id_text(job.id)},
          {"state", to_string(job.state)},
          {"attempt", text_or_null(job.attempt)},
          {"attempts_made", text_or_null(job.attempts_made)},
          {"retry_after", text_or_null(job.retry_after)},
          {"locked_until", text_or_null(job.locked_until)},
          {"processed_at", text_or_null(job.processed_at)},
          {"last_error", text_or_null(job.last_error)}};
}

/// Text as it is, other octets as digits, and how many there are where they are
/// cut.
page_json column_of(const table_column& c, const value_view& v) {
  page_json column{{"name", c.name}, {"role", to_string(c.role)}};
  const auto octets = v.as_octets();
  if (!octets || c.role == column_role::id) {
    column["text"] = v.is_null() ? page_json{} : page_json(id_text(v));
    return column;
  }
  const auto text = text_start(*octets, longest_text);
  const auto shown = text.value_or(octets->substr(0, longest_octets));
  if (text)
    column["text"] = shown;
  else
    column["octets"] = id_text(value_view::bytes(shown));
  if (shown.size() < octets->size())
    column["size"] = octets->size();
  return column;
}

/// The described columns. Without any beside the roles a queue in row mode
/// hands all of them to its handler, and so all are shown.
page_json columns_of(const table& t, const row& seen) {
  const bool shows_all = t.is_row_mode()
                         && std::ranges::none_of(
                           t.columns(), [](const table_column& c) {
                             return c.role == column_role::data;
                           });
  auto columns = page_json::array();
  for (std::size_t at = 0; at < seen.size(); ++at) {
    const auto* described = find_named(t.columns(), seen.name(at));
    if (described || shows_all)
      columns.push_back(
        column_of(described ? *described : table_column{.name = seen.name(at)},
                  seen.at(at)));
  }
  return columns;
}

/// Up to a hundred rows of a state.
/// @returns `errc::invalid_setting` for an unknown state.
expected<page_json> list_state(queue_questions& questions,
                               const subscription& queue,
                               const std::string& state) {
  const list_options which{.state = parse_job_state(state),
                           .limit = look_statements::page,
                           .order = job_order::preview};
  if (!which.state)
    return refuse(
      errc::invalid_setting,
      "unknown state \"" + state
        + "\"; the states are ready, in-work, delayed, processed and dead");
  const auto to_json = [](const job_page& page) {
    return page_json{{"rows", array_json(page.jobs, summary_of)}};
  };
  return questions.read(
    [&](admin& api) { return api.list(queue, which).transform(to_json); });
}

/// One row with the described columns and its history. Long ones are cut.
/// @returns `errc::invalid_setting` when it is gone.
expected<page_json> row_json(admin& api, const subscription& queue,
                             const page_request& request) {
  const auto where = request.parameter("state") == "dead"
                       ? job_location::dead_letters
                       : job_location::queue;
  const auto to_json = [&](const auto& found) -> expected<page_json> {
    if (!found)
      return refuse(errc::invalid_setting, "the job no longer exists");
    return page_json{{"columns", columns_of(queue.description, *found)},
                     {"history", history_of(queue.description, *found)}};
  };
  return api.show(queue, request.parameter("id"), where).and_then(to_json);
}

/// One page of the jobs that match.
expected<page_json> search_json(admin& api, const store::executor& tables,
                                const search_options& options) {
  const auto& queue = *tables.of.queue;
  const auto ends = check_period_ends(options, period_fields);
  return api.search(queue, options).transform([&](const search_page& page) {
    return page_json{
      {"jobs", with_actors(previews_json(tables, page.jobs), api, queue)},
      {"next", page.next},
      {"timed_out", page.timed_out},
      {"scanned", page.scanned},
      {"unfinished_refusal", ends ? "" : ends.error().message()}};
  });
}

page_json top_keys_json(const key_report& report) {
  auto keys = page_json::array();
  for (const auto& [key, ready, waited] : report.keys)
    keys.push_back({{"key", key ? page_json(*key) : page_json{}},
                    {"ready", ready},
                    {"oldest_ready_seconds", waited}});
  return {{"keys", std::move(keys)}, {"sampled", report.is_sampled}};
}

} // namespace

expected<page_json> job_json(admin& api, const store::executor& tables,
                             const value& id, bool prefers_dead) {
  const auto& queue = *tables.of.queue;
  const auto gone = refuse(errc::no_such_job, "the queue has no job with this "
                                              "id; it may have been deleted");
  const auto page = api.search(queue, {.id = id});
  if (!page || page->jobs.empty())
    return page ? gone : std::unexpected(page.error());
  const auto& found = prefers_dead ? page->jobs.back() : page->jobs.front();
  const auto where = found.summary.state == job_state::dead
                       ? job_location::dead_letters
                       : job_location::anywhere;
  const auto whole = api.show(queue, id, where);
  if (!whole || !*whole)
    return whole ? gone : std::unexpected(whole.error());
  const auto listed = with_actors(previews_json(tables, {&found, 1}), api,
                                  queue);
  auto view = with_steps({{"job", listed.front()},
                          {"awaited_signals", awaited_signals(tables, **whole)},
                          {"parent", parent_json(tables, **whole)},
                          {"columns", columns_of(queue.description, **whole)},
                          {"history", history_of(queue.description, **whole)}},
                         api, queue, id);
  return with_timers(std::move(view), api, queue);
}

void page_routes::add_job_views() {
  const auto get = [&](const char* path, queue_route respond) {
    server_.get(path, for_queue(std::move(respond)));
  };
  get("/api/rows", [this](const auto& queue, const auto& request) {
    return list_state(questions_, queue, request.parameter("state"));
  });
  get("/api/row", [this](const auto& queue, const auto& request) {
    return questions_.read(
      [&](admin& api) { return row_json(api, queue, request); });
  });
  get("/api/job", [this](const auto& queue, const page_request& request) {
    return questions_.query(queue, [&](admin& api, const auto& tables) {
      return job_json(api, tables, request.parameter("id"),
                      request.parameter("state") == "dead");
    });
  });
  get("/api/keys", [this](const auto& queue, const page_request&) {
    return questions_.read(
      [&](admin& api) { return api.top_keys(queue).transform(top_keys_json); });
  });
  get("/api/jobs", [this](const auto& queue, const page_request& request) {
    return read_search_options(request.parameter)
      .and_then([&](const search_options& options) {
        return questions_.query(queue, [&](admin& api, const auto& tables) {
          return search_json(api, tables, options);
        });
      });
  });
}

} // namespace inbox::actors
