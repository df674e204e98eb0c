#include "inbox/store/workflows/parent_address.hpp"

#include <nlohmann/json.hpp>

namespace inbox::store {

namespace {

nlohmann::json id_to_json(const value_view& id) {
  if (const auto number = id.as_integer())
    return *number;
  if (const auto text = id.as_text())
    return *text;
  const auto bytes = id.as_octets().value_or("");
  return std::vector<std::uint8_t>(bytes.begin(), bytes.end());
}

value id_from_json(const nlohmann::json& id) {
  if (id.is_number())
    return id.get<std::int64_t>();
  if (id.is_string())
    return id.get<std::string>();
  const auto bytes = id.get<std::vector<std::uint8_t>>();
  return value::bytes(std::as_bytes(std::span{bytes}));
}

} // namespace

std::string parent_address(const subscription& queue, const value& id) {
  const auto& jobs = queue.description;
  const nlohmann::json address{
    {"table", jobs.name().qualified()},
    {"group", jobs.has(column_role::group) ? queue.group() : ""},
    {"id", id_to_json(id)},
    {"id_column", jobs.id().name},
    {"run_id_column", jobs.find(column_role::run_id)->name},
    {"due_column", jobs.find(column_role::retry_after)->name}};
  return address.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

child_status read_parent_job(std::string_view address) {
  try {
    const auto fields = nlohmann::json::parse(address);
    child_status parent;
    parent.table = fields.at("table").get<std::string>();
    parent.queue = fields.at("group").get<std::string>();
    parent.id = id_text(id_from_json(fields.at("id")));
    return parent;
  } catch (const nlohmann::json::exception&) {
    return {};
  }
}

expected<bool> wake_parent(write_batch& batch, std::string_view address,
                           std::string_view run_id) {
  try {
    const auto fields = nlohmann::json::parse(address);
    const auto field = [&fields](const char* name) {
      return fields.at(name).get<std::string>();
    };
    const auto jobs = table_name::parse(field("table"));
    if (!jobs)
      return std::unexpected(jobs.error());
    const auto column = [&field](const char* name) -> sql::fragment {
      return [stored = field(name)](sql::writer& out) { out.name(stored); };
    };
    batch.due.push_back({.to = *jobs, .groups = {field("group")}});
    return batch.tables().any(
      "UPDATE ? SET ? = ? WHERE ? = ? AND ? = ?",
      {*jobs, column("due_column"), batch.now, column("id_column"),
       id_from_json(fields.at("id")), column("run_id_column"), run_id});
  } catch (const nlohmann::json::exception& error) {
    return refuse(errc::undecodable,
                  "inbox_fan_outs.parent cannot be read for run "
                    + std::string{run_id} + ": " + error.what());
  }
}

} // namespace inbox::store
