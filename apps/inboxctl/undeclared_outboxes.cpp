#include "undeclared_outboxes.hpp"

#include <algorithm>
#include <cctype>
#include <format>

#include "inbox/admin/record_names.hpp"
#include "inbox/table/outbox_tables.hpp"

#include "json_text.hpp"
#include "octets.hpp"

namespace inboxctl {

namespace {

inbox::expected<inbox::table> standard_outbox_of(const workspace& work) {
  const auto& jobs = work.config.standard;
  return inbox::standard_outbox(
    outbox_beside(jobs ? jobs->queue.description.name().qualified() : ""));
}

/// Two names may mean the same table. They do not if a record waits in one both
/// before and after the other was seen empty.
bool waits_only_in(inbox::admin& admin, const inbox::subscription& one,
                   const inbox::subscription& other) {
  const auto before = admin.list_records(one, {.limit = 1});
  if (!before || before->records.empty())
    return false;
  const auto others = admin.list_records(other, {.limit = 1});
  if (!others || !others->records.empty())
    return false;
  const auto after = admin.list_records(one, {.limit = 1});
  return after && after->next == before->next;
}

void add_outbox_unless_declared(workspace& work, const inbox::table& records,
                                const std::string& name) {
  const auto sends_it = [&](const inbox::record_settings& declared) {
    const auto& queue = declared.records.queue;
    return queue.name == name
           && queue.description.name().name() == records.name().name();
  };
  const inbox::subscription queue{
    .name = name, .description = records, .settings = {}};
  if (std::ranges::any_of(work.config.outboxes, sends_it) || !check(queue))
    return;
  const inbox::record_settings outbox{
    .records = {.queue = queue, .exec = {}, .declared = {}, .where = {}}};
  work.config.outboxes.push_back(outbox);
  work.outboxes.push_back(outbox);
}

std::string toml_key(const std::string& name) {
  const auto is_bare = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-';
  };
  return std::ranges::all_of(name, is_bare) ? name : json_string(name);
}

} // namespace

std::string outbox_beside(const std::string& job_table) {
  const auto jobs = inbox::table_name::parse(job_table);
  const std::string name{inbox::standard_outbox_name};
  return jobs && !jobs->schema().empty() ? jobs->schema() + "." + name : name;
}

void add_undeclared_outboxes(workspace& work) {
  const auto records = standard_outbox_of(work);
  if (!records)
    return;
  const auto database = work.database().connect();
  const auto names = database->open().and_then([&](const inbox::server_facts&) {
    return inbox::waiting_record_names(*database, work.database().speaks(),
                                       *records);
  });
  // A user who operates queues need not be allowed to read the outbox.
  if (!names)
    return work.log({.level = inbox::log_level::debug,
                     .text = "the standard outbox cannot be read",
                     .fields = {{"error", names.error().message()}}});
  for (const auto& name : *names)
    add_outbox_unless_declared(work, *records, name);
}

bool is_undeclared(const inbox::record_settings& outbox) {
  return outbox.records.where.empty();
}

inbox::finding undeclared_outbox_warning(const inbox::record_settings& outbox) {
  const auto& queue = outbox.records.queue;
  const auto table = queue.description.name().qualified();
  const auto keys = table == inbox::standard_outbox_name
                      ? std::string{}
                      : std::format(" with preset = \"standard\", table = {}",
                                    json_string(table));
  return {.check = "section",
          .how = inbox::finding::level::advice,
          .text = "records wait under this name, which has no section in the "
                  "configuration",
          .fix = printable(std::format(
            "add [outbox.{}]{}; set its url unless a C++ service sends them",
            toml_key(queue.name), keys))};
}

std::optional<inbox::finding>
check_outbox_schema(const workspace& work, inbox::admin& admin,
                    const inbox::subscription& outbox) {
  const auto records = standard_outbox_of(work);
  const auto& own = outbox.description.name();
  if (!work.config.standard || !records || own == records->name()
      || own.name() != records->name().name())
    return std::nullopt;
  const inbox::subscription beside{
    .name = outbox.name, .description = *records, .settings = {}};
  if (!waits_only_in(admin, beside, outbox))
    return std::nullopt;
  const auto table = records->name().qualified();
  return inbox::finding{
    .check = "section",
    .how = inbox::finding::level::advice,
    .text = printable("records of this name wait in " + table
                      + ", which this section does not read"),
    .fix = printable(
      std::format("set preset = \"standard\" and table = {} in [outbox.{}]",
                  json_string(table), toml_key(outbox.name)))};
}

} // namespace inboxctl
