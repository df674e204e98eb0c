// The calls of `admin` that search for jobs and preview their payloads.

#include <set>

#include "inbox/admin/detail/search_guards.hpp"
#include "inbox/admin/jobs/search_reader.hpp"

namespace inbox {

namespace {

constexpr std::uint32_t largest_search_page = 1000;
/// Jobs per scan. The time limit is checked between scans, so it keeps each
/// scan at a few milliseconds.
constexpr std::uint32_t largest_scan = 4096;

using detail::job_reference;

/// Fills one page, scan by scan.
class page_search {
public:
  page_search(detail::search_reader reader, detail::search_cursor cursor,
              const search_options& options)
    : reader_{std::move(reader)},
      cursor_{std::move(cursor)},
      options_{options} {}

  expected<search_page> run() && {
    const auto start = std::chrono::steady_clock::now();
    while (page_.jobs.size() < options_.limit && !page_.timed_out) {
      const auto rows = reader_.scan(cursor_, scan_size_);
      if (!rows)
        return std::unexpected(rows.error());
      if (!*rows)
        return std::move(page_);
      if (const auto added = add(take_matches(**rows)); !added)
        return std::unexpected(added.error());
      // The time limit applies within a pass, so a small queue is always
      // searched to its end.
      page_.timed_out = !cursor_.keys.empty()
                        && page_.jobs.size() < options_.limit
                        && std::chrono::floor<duration>(
                             std::chrono::steady_clock::now() - start)
                             >= options_.time_limit;
    }
    page_.next = cursor_.to_text();
    return std::move(page_);
  }

private:
  /// Takes as many matches as the page has room for, and moves the cursor.
  std::vector<job_reference> take_matches(const row_set& rows) {
    const auto columns = rows.columns().size();
    const auto room = options_.limit - page_.jobs.size();
    std::vector<job_reference> matches;
    std::size_t used = 0;
    for (; used < rows.size() && matches.size() < room; ++used)
      if (to_count(rows.at(used, 0)) == 1)
        matches.push_back({.id = value::copy_of(rows.at(used, columns - 1)),
                           .is_dead = to_count(rows.at(used, 1)) == 1});
    page_.scanned += used;
    cursor_.keys.clear();
    if (used == rows.size() && used < scan_size_)
      ++cursor_.pass;
    else
      for (std::size_t key = 2; key < columns; ++key)
        cursor_.keys.push_back(value::copy_of(rows.at(used - 1, key)));
    if (used == scan_size_)
      scan_size_ = std::min(scan_size_ * 4, largest_scan);
    return matches;
  }

  expected<void> add(const std::vector<job_reference>& matches) {
    return reader_.previews(matches).transform([this](auto previews) {
      for (auto& job : previews)
        if (job && (!options_.state || job->summary.state == options_.state))
          page_.jobs.push_back(std::move(*job));
    });
  }

  detail::search_reader reader_;
  detail::search_cursor cursor_;
  const search_options& options_;
  std::uint32_t scan_size_ = 256;
  search_page page_;
};

} // namespace

expected<void> detail::check_period(const search_options& search,
                                    period_names names) {
  if (!search.from || !search.until || *search.from < *search.until)
    return {};
  const auto shown = [](std::string_view name, time_point time) {
    return std::string{name} + " (" + to_sql_text(time).substr(0, 19) + " UTC)";
  };
  return refuse(
    errc::invalid_setting,
    shown(names.from, *search.from) + " is not before "
      + shown(names.until, *search.until) + ", so no job can match; "
      + (search.from == search.until ? "choose a later end" : "swap them"));
}

expected<void> detail::check_period_ends(const search_options& search,
                                         period_names names) {
  if (!search.from || search.until)
    return {};
  const std::string from{names.from};
  return refuse(errc::invalid_setting,
                from
                  + " compares due times, so alone it matches every delayed "
                    "job and waiting workflow; add "
                  + std::string{names.until}
                  + ", which may be \"now\", or omit " + from
                  + " to include jobs that wait for a retry");
}

expected<detail::separated_matches>
detail::separate_actors(admin& api, const subscription& queue,
                        std::vector<value> ids) {
  return api.find_actors(queue, ids).transform([&](std::vector<value> actors) {
    std::set<std::string> texts;
    for (const auto& id : actors)
      texts.insert(id_text(id));
    std::erase_if(ids,
                  [&](const value& id) { return texts.contains(id_text(id)); });
    return separated_matches{.jobs = std::move(ids),
                             .actors = std::move(actors)};
  });
}

expected<search_page> admin::search(const subscription& queue,
                                    const search_options& options) {
  if (options.limit == 0 || options.limit > largest_search_page)
    return refuse(errc::invalid_setting, "limit must be from 1 to 1000");
  auto cursor = detail::search_cursor::parse(options.cursor);
  if (!cursor)
    return std::unexpected(cursor.error());
  return run(queue, [&](const detail::admin_call& call) {
    return detail::search_reader::open(call, options)
      .and_then([&](detail::search_reader reader) {
        return page_search{std::move(reader), std::move(*cursor), options}
          .run();
      });
  });
}

expected<std::vector<value>>
admin::payload_previews(const subscription& queue,
                        std::span<const job_summary> jobs) {
  std::vector<job_reference> references;
  for (const auto& job : jobs)
    references.push_back(
      {.id = job.id, .is_dead = job.state == job_state::dead});
  return run(queue, [&](const detail::admin_call& call) {
    return detail::search_reader::open(call, {})
      .and_then([&](const detail::search_reader& reader) {
        return reader.previews(references);
      })
      .transform([](const auto& previews) {
        std::vector<value> payloads;
        for (const auto& job : previews)
          payloads.push_back(job ? job->payload : value{});
        return payloads;
      });
  });
}

} // namespace inbox
