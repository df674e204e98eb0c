#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/statements/key_turn.hpp"

#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto statements_example = "Example:\n"
                                    "  inboxctl statements emails";

/// One statement of a queue, with what is said of it.
struct shown {
  std::string title; ///< "claim, at most 10 rows"
  inbox::event what;
  const inbox::statement& text;
};

std::string claim_title(std::uint32_t limit) {
  return limit == 0 ? "claim"
                    : std::format("claim, at most {} row{}", limit,
                                  limit == 1 ? "" : "s");
}

std::vector<shown> all_statements(const inbox::statement_set& set) {
  std::vector<shown> all;
  const auto* marked_title
    = set.of().settings.ordered_by_key
        ? ", without the search for jobs that have no key"
        : ", starting at the low-water mark";
  for (const auto& c : set.claims()) {
    all.push_back({claim_title(c.limit), inbox::event::claim, c.text});
    if (c.marked)
      all.push_back(
        {claim_title(c.limit) + marked_title, inbox::event::claim, *c.marked});
  }
  if (const auto* turns = set.turns()) {
    all.push_back({"claim, for the keys whose turn it is", inbox::event::claim,
                   turns->claim});
    for (const auto& scan : turns->scans)
      all.push_back(
        {"scan for keys that have due jobs", inbox::event::claim, scan});
    all.push_back({"preview of the next jobs of keys", inbox::event::claim,
                   turns->preview});
  }
  if (set.probe())
    all.push_back({"probe, whether a claim would find any row",
                   inbox::event::claim, *set.probe()});
  for (std::uint8_t at = 0; at < inbox::event_count; ++at) {
    const auto e = static_cast<inbox::event>(at);
    for (const auto& s : set.at(e))
      all.push_back({std::string{to_string(e)}, e, s});
  }
  return all;
}

/// What a placeholder stands for; an insert's says which column.
std::string meaning(const inbox::placeholder& p, const inbox::table& t) {
  auto text = std::string{to_string(p.what)};
  if (p.what == inbox::placeholder::meaning::value)
    text += " of " + t.columns()[p.column].name;
  return text;
}

/// The same for people, who have not read the library's headers.
std::string explained(const inbox::placeholder& p, const inbox::table& t) {
  using enum inbox::placeholder::meaning;
  const auto name = meaning(p, t);
  switch (p.what) {
    case group: return name + ", the one the queue reads";
    case now: return name + ", the current time in UTC";
    case limit: return name + ", the maximum number of rows";
    case low_water_mark: return name + ", no claimable row is due before it";
    case token: return name + ", the new end of the lease";
    case id: return name + " of one row";
    case ids: return name + " of the rows, as an array or a list";
    case held_token:
      return name + ", the lease end that the row must still have";
    case held_attempt:
      return name + ", the attempt count that the row must still have";
    case retry_at: return name + ", the time at which the row is due again";
    case retry_delay: return name + " until the row is due again";
    case most_attempt: return name + ", the highest attempt count";
    case key: return name + ", the lock's key as rendered";
    case error: return name + ", why the delivery failed, or NULL";
    case destination: return name + ", the dead letters' group";
    case mark: return name + ", where claims begin";
    case due_horizon: return name + ", jobs that are due later are not read";
    case turn: return name + ", which keys to claim from, and how many jobs";
    case skipped: return name + ", the ids that a claim leaves out";
    case only_row: // of a row that is cancelled
    case value: break;
  }
  return name;
}

void print_text(const inbox::statement_set& set, const inbox::dialect& speaks) {
  const auto& t = set.description();
  std::cout << std::format("-- queue {}: table {}, {} form, {}\n",
                           set.of().name, t.name().qualified(),
                           to_string(t.kind()), speaks.name());
  for (const auto& s : all_statements(set)) {
    std::cout << "\n-- " << s.title << '\n' << s.text.text << ";\n";
    for (std::size_t n = 0; n < s.text.params.size(); ++n)
      std::cout << std::format("--   {} {}: {}\n", n + 1,
                               speaks.placeholder(n + 1),
                               explained(s.text.params[n], t));
  }
}

json to_json(const inbox::statement_set& set) {
  auto statements = json::array();
  for (const auto& s : all_statements(set)) {
    auto parameters = json::array();
    for (const auto& p : s.text.params)
      parameters.push_back(meaning(p, set.description()));
    statements.push_back({{"event", to_string(s.what)},
                          {"title", s.title},
                          {"text", s.text.text},
                          {"parameters", parameters}});
  }
  return {{"queue", set.of().name},
          {"table", set.description().name().qualified()},
          {"form", to_string(set.description().kind())},
          {"statements", statements}};
}

expected<std::vector<inbox::shared_statements>> build(const workspace& work) {
  std::vector<inbox::shared_statements> all;
  for (const auto& q : work.queues) {
    auto set = work.database().speaks().build(q.queue);
    if (!set)
      return std::unexpected{std::move(set.error())};
    all.push_back(std::move(*set));
  }
  return all;
}

expected<exit_code> statements(const std::vector<std::string>& names,
                               const surroundings& with) {
  const auto work = open_workspace(with, names);
  if (!work)
    return std::unexpected{work.error()};
  const auto sets = build(*work);
  if (!sets)
    return std::unexpected{sets.error()};
  auto queues = json::array();
  for (const auto& set : *sets) {
    if (with.options.json)
      queues.push_back(to_json(*set));
    else
      print_text(*set, work->database().speaks());
  }
  if (with.options.json)
    std::cout << json{{"queues", queues}}.dump() << '\n';
  return exit_code::success;
}

} // namespace

void add_statements(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand(
    "statements",
    "Print every SQL statement that the queues run; needs no database");
  command->add_option("QUEUE", *names, "Queues (default: all)");
  command->footer(statements_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) {
      return statements(*names, with);
    };
  });
}

} // namespace inboxctl
