// What adoption reads of an existing table, and configuration files.

#include "inbox/admin/adopt/constraints.hpp"
#include "inbox/admin/adopt/plan.hpp"
#include "inbox/settings.hpp"

#include "targets.hpp"

namespace inbox::fuzz {

namespace {

expected<configuration> parse_without_variables(std::string_view text) {
  return parse_configuration(text, "inboxctl.toml", [](const std::string&) {
    return std::optional<std::string>{};
  });
}

adopt::column_survey sampled_column(std::string_view name,
                                    std::string_view sample) {
  return {.stored = {.name = std::string{name},
                     .declared = "text",
                     .type = column_type::text,
                     .holds = {value_kind::text}},
          .values = {{.text = std::string{sample}, .rows = 1}}};
}

bool run_table_definition(std::string_view input) {
  std::vector columns{sampled_column("status", "new")};
  adopt::read_checks(input, columns);
  require(columns.front().labels.empty() || columns.front().is_checked,
          "labels come from a constraint");
  return adopt::constant_of(input) || columns.front().is_checked;
}

/// The input has the names of columns, each with a value.
bool run_adoption(std::string_view input) {
  adopt::table_survey survey{
    .name = table_name::parse("jobs").value(),
    .columns = {{.stored = {.name = "id",
                            .type = column_type::integer,
                            .is_unique = true}}},
    .primary_key = {"id"}};
  const auto fields = split_fields(input);
  for (std::size_t at = 1; at < fields.size(); at += 2)
    survey.columns.push_back(sampled_column(fields[at - 1], fields[at]));
  auto proposed = adopt::propose(survey, {});
  if (proposed)
    adopt::review_markers(*proposed);
  if (!proposed || !proposed->questions.empty() || !adopt::describe(*proposed))
    return false;
  adopt::to_cpp(*proposed);
  const auto text = adopt::to_configuration(*proposed);
  if (!text)
    return false;
  const auto config = parse_without_variables(*text);
  require(config.has_value(), "the proposed configuration can be read");
  require(std::ranges::equal(
            config->queues, proposed->queues, {},
            [](const queue_settings& read) { return read.queue.group(); },
            &adopt::planned_queue::name),
          "it has the proposed queues, and no others");
  return true;
}

bool run_configuration(std::string_view input) {
  const auto config = parse_without_variables(input);
  require(config || config.error().message().starts_with("inboxctl.toml"),
          "an error names the file");
  return config.has_value();
}

} // namespace

targets table_targets() {
  return {{.name = "table_definition",
           .run = run_table_definition,
           .seeds
           = {"CHECK ((status)::text = ANY ((ARRAY['a'::text, 'it''s'])))",
              "/* x */ CHECK (`status` in (_utf8mb4'a', -1) OR \"status\" = 2)",
              "('new'::app.state)"}},
          {.name = "adoption",
           .run = run_adoption,
           .seeds = {"status|pending|queue|mails|payload|{}"}},
          {.name = "configuration",
           .run = run_configuration,
           .seeds = {
             "[standard_table]\nlease = \"4s\"\n[queue.a]\nurl = \"http://a\"\n"
             "[ingest.a]\nfrom = \"nats://b\"\nkeep_ids = \"1d\"\n",
             "[outbox.a]\nurl = \"redis://b\"\ntopic = \"c.{name}\"\n"
             "preset = \"debezium\"\ntable = \"d\"\nsecrets = [\"e\"]\n"}}};
}

} // namespace inbox::fuzz
