#include "commands/job_filter.hpp"

#include <algorithm>
#include <map>

#include <CLI/CLI.hpp>

#include "inbox/values/detail/time_input.hpp"

#include "commands/actor_keys.hpp"
#include "commands/job_status.hpp"
#include "progress.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::job_state;
using inbox::job_summary;

namespace {

constexpr std::uint32_t matches_per_page = 1000;

/// What the status column or JSON calls a state, and its printed name.
const std::map<std::string, std::string>& other_spellings() {
  static const std::map<std::string, std::string> names{{"pending", "ready"},
                                                        {"in-work", "running"},
                                                        {"processed", "done"},
                                                        {"failed", "dead"}};
  return names;
}

/// The names that commands print.
const std::map<std::string, std::optional<job_state>>& states_by_name() {
  using enum job_state;
  static const std::map<std::string, std::optional<job_state>> states{
    {"ready", ready},
    {"delayed", delayed},
    {"waiting", delayed},
    {"running", in_work},
    {"unfinished", std::nullopt},
    {"done", processed},
    {"discarded", processed},
    {"dropped", processed},
    {"cancelled", processed},
    {"expired", processed},
    {"dead", dead}};
  return states;
}

/// Whether the name covers only some jobs of its stored state.
bool is_substate(const std::string& name) {
  return name == "waiting" || name == "discarded" || name == "dropped"
         || name == "cancelled" || name == "expired";
}

/// A discarded job was cancelled or dropped, or has expired.
bool is_in_substate(const std::string& name, const job_summary& job,
                    const inbox::workflow_status& status) {
  if (name == "discarded")
    return job.is_discarded;
  return state_name(job, status) == name;
}

inbox::search_options search_of(const job_filter& filter,
                                const inbox::table& jobs) {
  auto search = filter.search;
  search.state = filter.stored_state();
  search.only_unfinished |= filter.state == "unfinished";
  search.limit = matches_per_page;
  search.time_limit = std::chrono::milliseconds{250};
  // These jobs have the word in their error, so the database skips the others.
  if ((filter.state == "cancelled" || filter.state == "expired")
      && search.error.empty() && jobs.has(inbox::column_role::last_error))
    search.error = filter.state;
  return search;
}

/// A search finds either key, but one job's unique key may equal another job's
/// partition key.
bool has_wanted_key(const job_filter& filter, const inbox::job_preview& job) {
  if (filter.search.key.empty())
    return true;
  const auto key
    = (filter.is_unique_key ? job.unique_key : job.partition_key).view();
  return key.as_octets() == filter.search.key
         || (!key.is_null() && id_text(key) == filter.search.key);
}

/// Calls `visit` for each match until it returns false.
expected<void> visit_matches(const job_finder& finder, job_filter filter,
                             const std::function<bool(job_summary&)>& visit) {
  if (auto possible = check_period(filter.search, period_flags); !possible)
    return possible;
  auto admin = admin_of(finder.work);
  if (filter.is_unique_key)
    filter.search.key = to_unique_key(admin, finder.queue, filter.search.key);
  auto search = search_of(filter, finder.queue.description);
  if (search.state == job_state::dead && !finder.queue.has_dead_letters())
    return inbox::refuse(
      inbox::errc::declaration,
      finder.queue.name
        + " has no dead letters; set dead_letter and max_attempts");
  progress bar{finder.output, "jobs searched", 0};
  std::uint64_t scanned = 0;
  do {
    auto page = admin.search(finder.queue, search);
    if (!page)
      return std::unexpected{explain(page.error(), finder.queue)};
    std::vector<job_summary> jobs;
    for (auto& job : page->jobs)
      if (has_wanted_key(filter, job))
        jobs.push_back(std::move(job.summary));
    if (is_substate(filter.state)) {
      auto statuses = statuses_of(finder.work, jobs);
      std::erase_if(jobs, [&](const job_summary& job) {
        return !is_in_substate(filter.state, job, statuses[id_text(job.id)]);
      });
    }
    if (!std::ranges::all_of(jobs, visit))
      break;
    bar.at(scanned += page->scanned);
    search.cursor = page->next;
  } while (!search.cursor.empty());
  return {};
}

CLI::Option* add_text_condition(CLI::App& command, const std::string& name,
                                std::string& target, const std::string& about) {
  const auto read = [name, &target](const std::string& text) {
    if (text.empty())
      throw CLI::ValidationError(
        name,
        "the text is empty, and would match every job; is a variable unset?");
    target = text;
  };
  return command.add_option_function<std::string>(name, read, about);
}

CLI::Option* add_time_condition(CLI::App& command, const std::string& name,
                                std::optional<inbox::time_point>& target,
                                const std::string& about) {
  const auto read = [name, &target](const std::string& text) {
    // Both ends of a period count from the same instant.
    static const auto now = inbox::host_now();
    target = inbox::detail::parse_time_or_age(text, now);
    if (!target)
      throw CLI::ValidationError(name,
                                 "give a time such as 2026-01-02T03:04:05Z or "
                                 "now, or an age such as 2h");
  };
  return command.add_option_function<std::string>(name, read, about)
    ->type_name("TIME");
}

} // namespace

bool job_filter::has_conditions() const {
  return !search.error.empty() || !search.key.empty() || search.from
         || search.until;
}

std::optional<job_state> job_filter::stored_state() const {
  return state.empty() ? std::nullopt : states_by_name().at(state);
}

bool job_filter::needs_search() const {
  return has_conditions() || is_substate(state) || state == "unfinished";
}

void add_conditions(CLI::App& command, job_filter& filter) {
  auto& search = filter.search;
  const std::array options{
    add_text_condition(
      command, "--error", search.error,
      "Only jobs whose last error contains this, ignoring case"),
    add_text_condition(command, "--key", search.key,
                       "Only jobs with this partition key"),
    add_text_condition(
      command, "--unique", search.key,
      "Only jobs with this unique key, or the actor with this key")
      ->excludes("--key")
      ->each([&filter](const std::string&) { filter.is_unique_key = true; }),
    add_time_condition(command, "--since", search.from,
                       "Only jobs that ended, or are due, from this time on: "
                       "2h (ago), now, 2026-01-02T03:04 (UTC)"),
    add_time_condition(command, "--until", search.until,
                       "Only jobs that ended, or are due, before this time")};
  for (const auto* name :
       {"ID", "--id", "--children", "--from-step", "--skip-message"})
    if (auto* other = command.get_option_no_throw(name))
      for (auto* option : options)
        option->excludes(other);
}

CLI::Option* add_state(CLI::App& command, job_filter& filter) {
  std::vector<std::string> names;
  for (const auto& [name, state] : states_by_name())
    if (!filter.search.only_unfinished
        || (state != job_state::processed && state != job_state::dead))
      names.push_back(name);
  return add_state(command, filter, std::move(names));
}

CLI::Option* add_state(CLI::App& command, job_filter& filter,
                       std::vector<std::string> names) {
  const auto printed_name = [](const std::string& name) {
    const auto found = other_spellings().find(name);
    return found == other_spellings().end() ? name : found->second;
  };
  return command.add_option("--state", filter.state, "Only jobs in this state")
    ->transform(printed_name)
    ->check(CLI::IsMember(std::move(names)));
}

expected<std::vector<job_summary>> job_finder::first(const job_filter& filter,
                                                     std::size_t limit) const {
  std::vector<job_summary> jobs;
  const auto keep = [&](job_summary& job) {
    jobs.push_back(std::move(job));
    return jobs.size() < limit;
  };
  return visit_matches(*this, filter, keep).transform([&] {
    return std::move(jobs);
  });
}

expected<std::vector<inbox::value>>
job_finder::ids(const job_filter& filter) const {
  std::vector<inbox::value> found;
  const auto keep = [&found](job_summary& job) {
    found.push_back(std::move(job.id));
    return true;
  };
  return visit_matches(*this, filter, keep).transform([&found] {
    std::ranges::sort(found, {}, [](const inbox::value& id) {
      const auto number = id.view().as_integer();
      return std::pair{number.value_or(0), number ? "" : id_text(id)};
    });
    // A job whose due time changes during the search can be found twice.
    found.erase(std::ranges::unique(found).begin(), found.end());
    return std::move(found);
  });
}

} // namespace inboxctl
