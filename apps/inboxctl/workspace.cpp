#include "workspace.hpp"

#include <algorithm>
#include <filesystem>
#include <format>
#include <set>

#include "inbox/any/by_url.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/utf8.hpp"

#include "undeclared_outboxes.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

const std::string& name_of(const inbox::queue_settings& q) {
  return q.queue.name;
}
const std::string& name_of(const inbox::record_settings& r) {
  return r.records.queue.name;
}

/// Those of these names, in their order and each once; all without a name.
template <class Settings>
std::vector<Settings> pick(const std::vector<Settings>& from,
                           const std::vector<std::string>& names) {
  if (names.empty())
    return from;
  std::vector<Settings> picked;
  for (const auto& name : names) {
    const auto is_same = [&name](const Settings& s) {
      return name_of(s) == name;
    };
    if (std::none_of(picked.begin(), picked.end(), is_same))
      std::copy_if(from.begin(), from.end(), std::back_inserter(picked),
                   is_same);
  }
  return picked;
}

template <class Settings>
bool has(const std::vector<Settings>& all, const std::string& name) {
  return std::any_of(all.begin(), all.end(),
                     [&name](const Settings& s) { return name_of(s) == name; });
}

auto unknown(const inbox::configuration& config, const std::string& name,
             sections of) {
  std::vector<std::string> known;
  if (of != sections::outboxes)
    for (const auto& q : config.queues)
      known.push_back(name_of(q));
  if (of != sections::queues)
    for (const auto& o : config.outboxes)
      known.push_back(name_of(o));
  const auto* section = of == sections::outboxes ? "outbox" : "queue";
  return inbox::refuse(
    errc::unknown_queue,
    std::format(
      "{}: no {} is called \"{}\"; it has {}", config.file, section, name,
      known.empty() ? std::format("none: add a section [{}.{}]", section, name)
                    : inbox::comma_list(known)));
}

/// Makes each name without a section a queue of the standard table.
expected<void> declare_standard_queues(inbox::configuration& config,
                                       const std::vector<std::string>& names,
                                       sections of) {
  if (!config.standard || of == sections::outboxes)
    return {};
  for (const auto& name : names)
    if (of == sections::queues || !has(config.outboxes, name))
      if (auto declared = config.declare(name); !declared)
        return declared;
  return {};
}

expected<void> add_standard_queue(workspace& work, const std::string& name) {
  return work.config.declare(name).transform([&] {
    if (!has(work.queues, name))
      work.queues.push_back(*work.config.find(name));
  });
}

/// @param warn reports names that are not valid; may be empty.
expected<void> read_stored_queues(workspace& work,
                                  const inbox::log_sink& warn) {
  const auto table = work.config.standard->queue.description.name().qualified();
  return admin_of(work).standard_queue_names(table).transform(
    [&](const auto& names) {
      for (const auto& name : names)
        if (const auto added = add_standard_queue(work, name); !added && warn)
          warn(
            {.level = inbox::log_level::warning,
             .text = "some jobs cannot be served; change their queue with SQL",
             .fields = {{"error", added.error().message()}}});
    });
}

/// What to do about an error on the standard table, unless it says so itself.
std::string standard_table_advice(const inbox::failure& why) {
  if (why.code() == errc::schema
      && why.message().find("inboxctl") == std::string::npos)
    return "; create the standard table with inboxctl init URL or inboxctl "
           "migrate";
  // The codes by which the servers refuse bytes that are not text.
  if (why.native() == "22021" || why.native() == "MySQL 1366")
    return "; the standard table stores UTF-8 text, so encode binary data, for "
           "example as base64";
  return {};
}

/// Completes the queues of a command that was given no name.
expected<void> add_unnamed_queues(workspace& work, unnamed_queues unnamed) {
  if (unnamed != unnamed_queues::none)
    if (auto added = read_stored_queues(work, work.log); !added)
      return added;
  if (unnamed == unnamed_queues::stored || !work.queues.empty())
    return {};
  work.has_only_placeholder = true;
  return add_standard_queue(work, "default");
}

/// An empty group is easily mistaken for "no group".
void warn_of_empty_groups(const workspace& work) {
  for (const auto& q : work.queues)
    if (q.queue.settings.group == "")
      work.log({.level = inbox::log_level::warning,
                .text = "group = \"\" selects only jobs whose group column is "
                        "the empty string; remove it to use the queue's name",
                .fields = {{"queue", q.queue.name}, {"where", q.where}}});
}

/// Picks what was asked for, and refuses a name that is none.
expected<void> pick(workspace& into, const std::vector<std::string>& names,
                    sections of) {
  if (auto declared = declare_standard_queues(into.config, names, of);
      !declared)
    return declared;
  if (of != sections::outboxes)
    into.queues = pick(into.config.queues, names);
  if (of != sections::queues)
    into.outboxes = pick(into.config.outboxes, names);
  for (const auto& s : into.config.schedules)
    if (has(into.queues, s.message.name))
      into.schedules.push_back(s);
  for (const auto& name : names)
    if (!has(into.queues, name) && !has(into.outboxes, name))
      return unknown(into.config, name, of);
  if (!into.queues.empty() || !into.outboxes.empty()
      || (into.config.standard && of != sections::outboxes))
    return {};
  const auto* section = of == sections::outboxes ? "outbox" : "queue";
  return inbox::refuse(errc::unknown_queue,
                       std::format("{}: describes no {}; add a section "
                                   "[{}.NAME]",
                                   into.config.file, section, section));
}

/// The queues that have a section, a job or a running service.
std::set<std::string>
known_queue_names(const workspace& work, inbox::admin& admin,
                  const std::vector<std::string>& stored) {
  std::set<std::string> known{stored.begin(), stored.end()};
  for (const auto& q : work.config.queues)
    if (std::ranges::count(work.undeclared_names, name_of(q)) == 0)
      known.insert(name_of(q));
  const auto& standard = work.config.find(work.undeclared_names.front())->queue;
  if (const auto running = admin.processes(standard); running && *running)
    for (const auto& process : **running)
      for (const auto& served : process.queues)
        known.insert(served.name());
  return known;
}

} // namespace

expected<inbox::pool> find_database(const inbox::configuration& config,
                                    const surroundings& with,
                                    inbox::session_settings bounds) {
  const auto& options = with.options;
  const auto& url = options.url ? *options.url : config.database.url;
  if (url.empty())
    return inbox::refuse(errc::invalid_config,
                         config.file
                           + ": names no database; set url in [database], or "
                             "give --db URL");
  auto made = inbox::any::pool(
    url,
    {.size = config.database.pool,
     .sessions = bounds,
     .listen_notify = config.database.listen_notify,
     .prepared_statements = config.database.prepared_statements,
     .wal = config.database.wal && (!options.url || url.starts_with("sqlite")),
     .log = with.tell.sink(),
     // The server of --db must not receive another server's password.
     .password = options.url ? nullptr : config.database.password});
  if (made.to)
    return made;
  const auto& why = made.to.error();
  const auto where = options.url ? "--db" : config.database.where;
  return inbox::refuse(why.code(), where + ": " + why.message());
}

expected<inbox::configuration> read_config(const surroundings& with) {
  const auto& file = with.options.config;
  std::error_code unreadable;
  if (std::filesystem::exists(file, unreadable) || unreadable)
    return inbox::read_configuration(file);
  return inbox::refuse(
    errc::invalid_config,
    file
      + ": cannot be read: it does not exist; create it "
        "with inboxctl init URL, or name another file with --config");
}

expected<void> add_stored_queues(workspace& work) {
  return work.config.standard ? read_stored_queues(work, {}) : expected<void>{};
}

expected<workspace> open_workspace(const surroundings& with,
                                   const std::vector<std::string>& names,
                                   sections of, unnamed_queues unnamed) {
  auto config = read_config(with);
  if (!config)
    return std::unexpected{std::move(config.error())};
  workspace work{
    std::move(*config), {}, {}, {}, {inbox::refuse(errc::closed, "")}};
  for (const auto& name : names)
    if (with.options.expects_known_queues && !has(work.config.queues, name)
        && !has(work.config.outboxes, name))
      work.undeclared_names.push_back(name);
  if (auto picked = pick(work, names, of); !picked)
    return std::unexpected{std::move(picked.error())};
  auto pool = find_database(work.config, with);
  if (!pool)
    return std::unexpected{std::move(pool.error())};
  work.pool = std::move(*pool);
  work.log = with.tell.sink();
  warn_of_empty_groups(work);
  if (!names.empty() || !work.config.standard || of == sections::outboxes)
    return work;
  return add_unnamed_queues(work, unnamed).transform([&] {
    if (of == sections::both && unnamed != unnamed_queues::none)
      add_undeclared_outboxes(work);
    return std::move(work);
  });
}

inbox::admin admin_of(const workspace& work) {
  inbox::admin_settings settings{.log = work.log};
  for (const auto& q : work.config.queues)
    settings.queues.push_back(q.queue);
  for (const auto& o : work.config.outboxes)
    settings.outboxes.push_back(o.records.queue);
  return inbox::admin{work.pool, std::move(settings)};
}

expected<inbox::admin> open_admin(const workspace& work) {
  auto admin = admin_of(work);
  return admin.connect().transform([&] {
    warn_of_unknown_queues(work, admin);
    return std::move(admin);
  });
}

inbox::failure explain(const inbox::failure& why,
                       const inbox::subscription& queue,
                       std::string_view section) {
  auto message = why.message();
  // What the database refuses by itself comes without a way out.
  if (inbox::is_standard_table(queue.description))
    message += standard_table_advice(why);
  else if (why.code() == errc::schema && !why.native().empty()
           && !message.contains("inboxctl migrate"))
    message += std::format("; make [{}.{}] and the table agree: inboxctl ddl "
                           "prints a matching table",
                           section, queue.name);
  auto line = inbox::failure{why.code(), message}
                .in_subscription(queue.name)
                .on_table(queue.description.name().qualified())
                .with_native(why.native());
  // The name of a statement helps; its text would hide the rest.
  return why.statement().find(' ') == std::string::npos
           ? std::move(line).at(why.statement())
           : line;
}

void warn_of_stranger(const workspace& work, const inbox::table& in,
                      const std::string& group) {
  const auto uses_it = [&](const inbox::queue_settings& q) {
    return q.queue.description.name() == in.name()
           && (q.queue.group() == group
               || q.queue.dead_letter_group() == group);
  };
  if (std::ranges::none_of(work.config.queues, uses_it)
      && !inbox::is_standard_table(in))
    work.log({inbox::log_level::warning,
              "no configured queue reads this group",
              {{"group", group}}});
}

void warn_of_unknown_queues(const workspace& work, inbox::admin& admin) {
  if (work.undeclared_names.empty() || !work.config.standard)
    return;
  const auto stored = admin.standard_queue_names(
    work.config.standard->queue.description.name().qualified());
  if (!stored)
    return; // The command reports what is wrong with the table.
  const auto known = known_queue_names(work, admin, *stored);
  const auto listed = inbox::to_printable(inbox::comma_list(known), 200);
  for (const auto& name : work.undeclared_names)
    if (!known.contains(name))
      work.log({.level = inbox::log_level::warning,
                .text = "no job, running service or configuration section has "
                        "this queue's name; check its spelling",
                .fields = {{"queue", name}, {"known_queues", listed}}});
}

void warn_of_unknown_queues(const workspace& work, inbox::admin& admin,
                            const inbox::failure& error) {
  if (error.code() == errc::no_such_job)
    warn_of_unknown_queues(work, admin);
}

void warn_of_empty_key(const workspace& work,
                       const std::optional<std::string>& key) {
  if (key == "")
    work.log(
      {.level = inbox::log_level::warning,
       .text = "the unique key is empty, and all jobs with an empty key are "
               "duplicates of each other; check for an unset variable",
       .fields = {}});
}

std::string records_in_words(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " record" : " records");
}

} // namespace inboxctl
