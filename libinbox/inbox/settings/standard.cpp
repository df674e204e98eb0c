#include "inbox/settings/standard.hpp"

#include "inbox/settings/queue.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::settings {

namespace {

/// Keys of [queue.NAME] that cannot apply to every queue.
void refuse_keys_of_one_queue(section& in) {
  if (in.has("table"))
    in.refuse("table", "set the table's name with name = \"...\", not table",
              errc::invalid_config);
  if (in.has("columns"))
    in.refuse("columns", "the standard table has fixed columns; describe your "
                         "own table in a section [queue.NAME]");
  if (in.has("group"))
    in.refuse("group", "group applies to one queue; set it in [queue.NAME]");
}

expected<queue_settings> read_standard_section(section& in) {
  std::string name{standard_table_name};
  in.read("name", name);
  refuse_keys_of_one_queue(in);
  const auto queue = standard_queue(in.key(), {}, name);
  if (!queue) {
    in.refuse("name", "name: " + queue.error().message(), queue.error().code());
    return std::unexpected(in.finish().error());
  }
  const queue_settings defaults{
    .queue = *queue,
    .exec = {},
    .all_columns = false,
    .declared = standard_spec(queue->description.name()),
    .where = in.where()};
  return read_queue(in, &defaults);
}

} // namespace

std::optional<queue_settings> read_standard_table(section& root) {
  auto in = root.inner("standard_table");
  if (!in)
    return std::nullopt;
  auto defaults = read_standard_section(*in);
  if (defaults)
    return std::move(*defaults);
  root.take(std::unexpected(std::move(defaults).error()));
  return std::nullopt;
}

} // namespace inbox::settings
