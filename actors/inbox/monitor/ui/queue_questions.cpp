#include "inbox/monitor/ui/queue_questions.hpp"

#include "inbox/monitor/ui/actor_views.hpp"
#include "inbox/monitor/ui/row_history.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr auto to_look = 3s;
constexpr auto to_change = 30s;

/// What is shown of a column.
constexpr std::size_t longest_text = 16'384;
constexpr std::size_t longest_octets = 512;

/// Whole characters, where the octets are text; each has up to four.
std::string_view cut(std::string_view octets) {
  if (octets.size() <= longest_text)
    return octets;
  auto end = longest_text;
  while (end > longest_text - 3 && (octets[end] & 0xC0) == 0x80)
    --end;
  return octets.substr(0, end);
}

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
  auto shown = cut(*octets);
  if (is_utf8(shown)) {
    column["text"] = shown;
  } else {
    shown = shown.substr(0, longest_octets);
    column["octets"] = id_text(value_view::bytes(shown));
  }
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
      columns.push_back(column_of(
        described ? *described : table_column{seen.name(at)}, seen.at(at)));
  }
  return columns;
}

} // namespace

/// Makes a connection the one that `stop` and `check_deadline` interrupt.
expected<void> queue_questions::use(std::shared_ptr<connection> database) {
  const std::lock_guard lock{mutex_};
  if (is_stopped_ || !deadline_)
    return refuse(errc::closed, "the request was interrupted");
  link_ = std::move(database);
  return {};
}

expected<void> queue_questions::connect() {
  while (true) {
    auto borrowed = connections_.borrow(to_look).and_then(
      [this](auto database) { return use(std::move(database)); });
    // Reading the clock detects a connection that the server closed while idle.
    if (!borrowed || link_->clock() || !link_->is_lost())
      return borrowed;
    const std::lock_guard lock{mutex_};
    link_.reset();
  }
}

expected<void> queue_questions::connect_temporarily() {
  return use((*over_.to)->connect()).and_then([this] {
    return link_->open().map([](const server_facts&) {});
  });
}

expected<page_json> queue_questions::answer(const question& by,
                                            duration at_most,
                                            connection_kind kind) {
  const std::unique_lock turn{turn_, to_look};
  if (!turn)
    return refuse(errc::busy,
                  "the page is busy with another request; try again");
  std::unique_lock lock{mutex_};
  deadline_ = std::chrono::steady_clock::now() + at_most;
  lock.unlock();
  const auto connected = kind == connection_kind::pooled
                           ? connect()
                           : connect_temporarily();
  auto told = connected.and_then([&] {
    admin api{over_, *link_, {.log = {}}};
    return by(api);
  });
  lock.lock();
  link_.reset();
  const bool is_late = !std::exchange(deadline_, std::nullopt);
  if (!told && is_late)
    return refuse(errc::timed_out, "the database took longer than "
                                     + in_words(at_most)
                                     + ", and the query was cancelled");
  return told;
}

void queue_questions::check_deadline() {
  const std::lock_guard lock{mutex_};
  if (!deadline_ || std::chrono::steady_clock::now() < *deadline_)
    return;
  deadline_.reset();
  if (link_)
    link_->interrupt();
}

void queue_questions::stop() {
  const std::lock_guard lock{mutex_};
  is_stopped_ = true;
  if (link_)
    link_->interrupt();
}

expected<page_json> queue_questions::rows(const subscription& queue,
                                          std::string_view state) {
  const list_options which{.state = parse_job_state(state),
                           .limit = look_statements::page,
                           .order = job_order::preview};
  if (!which.state)
    return refuse(
      errc::invalid_setting,
      "unknown state \"" + std::string{state}
        + "\"; the states are ready, in-work, delayed, processed and dead");
  const auto to_json = [](const job_page& page) {
    return page_json{{"rows", array_json(page.jobs, summary_of)}};
  };
  return read([&](admin& api) { return api.list(queue, which).map(to_json); });
}

expected<page_json> queue_questions::row(const subscription& queue,
                                         const std::string& id, bool is_dead) {
  const auto where = is_dead ? job_location::dead_letters : job_location::queue;
  const auto to_json = [&](const auto& found) -> expected<page_json> {
    if (!found)
      return refuse(errc::invalid_setting, "the job no longer exists");
    return page_json{{"columns", columns_of(queue.description, *found)},
                     {"history", history_of(queue.description, *found)}};
  };
  return read(
    [&](admin& api) { return api.show(queue, id, where).and_then(to_json); });
}

expected<page_json> queue_questions::job(const subscription& queue,
                                         const std::string& id,
                                         bool prefers_dead) {
  return read(
    [&](admin& api) { return read_job(api, queue, id, prefers_dead); });
}

expected<page_json> queue_questions::actor(const subscription& queue,
                                           const std::string& key) {
  return read([&](admin& api) {
    return api.show_actor(queue, key, {.limit = 1})
      .and_then([&](const actor_details& found) {
        return read_job(api, queue, found.id, false);
      });
  });
}

expected<page_json> queue_questions::read_job(admin& api,
                                              const subscription& queue,
                                              const value& id,
                                              bool prefers_dead) {
  const auto gone = refuse(errc::no_such_job, "the queue has no job with this "
                                              "id; it may have been deleted");
  const auto page = api.search(queue, {.id = id});
  if (!page || page->jobs.empty())
    return page ? gone : tl::make_unexpected(page.error());
  const auto& found = prefers_dead ? page->jobs.back() : page->jobs.front();
  const auto where = found.summary.state == job_state::dead
                       ? job_location::dead_letters
                       : job_location::anywhere;
  const auto whole = api.show(queue, id, where);
  if (!whole || !*whole)
    return whole ? gone : tl::make_unexpected(whole.error());
  const auto& sql = (*over_.to)->speaks();
  const auto listed = with_actors(
    previews_json(*link_, sql, queue, {&found, 1}), api, queue);
  auto view = with_steps(
    {{"job", listed.front()},
     {"awaited_signals", awaited_signals(*link_, sql, queue, **whole)},
     {"parent", parent_json(*link_, sql, queue, **whole)},
     {"columns", columns_of(queue.description, **whole)},
     {"history", history_of(queue.description, **whole)}},
    api, queue, id);
  return with_timers(std::move(view), api, queue);
}

expected<page_json> queue_questions::search(const subscription& queue,
                                            const search_options& options) {
  const auto ends = check_period_ends(options, period_fields);
  return read([&](admin& api) {
    return api.search(queue, options).map([&](const search_page& page) {
      auto jobs = previews_json(*link_, (*over_.to)->speaks(), queue,
                                page.jobs);
      return page_json{
        {"jobs", with_actors(std::move(jobs), api, queue)},
        {"next", page.next},
        {"timed_out", page.timed_out},
        {"scanned", page.scanned},
        {"unfinished_refusal", ends ? "" : ends.error().message()}};
    });
  });
}

expected<page_json> queue_questions::read(const question& calls) {
  return answer(calls, to_look);
}

expected<page_json> queue_questions::change(const question& calls) {
  return answer(calls, to_change);
}

expected<page_json> queue_questions::cancel(const subscription& queue,
                                            const question& calls) {
  // On SQLite, the connection keeps the file's advisory locks until it closes,
  // and no service can start in that time.
  const bool locks_file = queue.description.kind() == form::advisory
                          && (*over_.to)->has_one_writer();
  return answer(calls, to_change,
                locks_file ? connection_kind::temporary
                           : connection_kind::pooled);
}

expected<page_json> queue_questions::redrive(const subscription& queue,
                                             const redrive_options& which) {
  const auto to_json = [](const change_result& done) {
    page_json result{{"redriven", done.rows},
                     {"kept", done.kept},
                     {"why", done.why ? done.why->to_string() : ""}};
    for (const auto& id : done.may_fail_again)
      result["may_fail_again"].push_back(id_text(id));
    return result;
  };
  return change(
    [&](admin& api) { return api.redrive(queue, which).map(to_json); });
}

} // namespace inbox::actors
