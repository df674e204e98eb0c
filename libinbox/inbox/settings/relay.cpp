#include "inbox/settings/relay.hpp"

#include "inbox/table/outbox_tables.hpp"

namespace inbox::settings {

namespace {

enum class outbox_preset : std::uint8_t { standard, debezium };

constexpr std::array<std::pair<std::string_view, outbox_preset>, 2>
  outbox_presets{{
    {"standard", outbox_preset::standard},
    {"debezium", outbox_preset::debezium},
  }};

std::optional<table_name> read_preset_table(section& in,
                                            std::string_view fallback) {
  std::string qualified{fallback};
  in.read("table", qualified);
  const auto name = table_name::parse(qualified);
  if (name)
    return *name;
  in.refuse("table", "table: " + name.error().message(), name.error().code());
  return std::nullopt;
}

} // namespace

std::optional<table_spec> read_outbox_preset(section& in) {
  if (!in.has("preset") && (in.has("table") || in.has("columns")))
    return std::nullopt;
  auto preset = outbox_preset::standard;
  in.read("preset", preset, outbox_presets);
  if (preset == outbox_preset::debezium) {
    std::string sequence;
    in.read("sequence", sequence);
    const auto name = read_preset_table(in, "outbox");
    auto spec = name ? debezium_outbox_spec(*name, sequence) : table_spec{};
    // Debezium needs no such column, and only these settings read it.
    if (!in.has("type_header") && !in.has("cloudevents"))
      std::erase_if(spec.columns, [](const table_column& column) {
        return column.name == "type";
      });
    return spec;
  }
  if (in.has("columns"))
    in.refuse("columns", "the standard outbox has fixed columns; remove preset "
                         "to describe another table");
  const auto name = read_preset_table(in, standard_outbox_name);
  return name ? standard_outbox_spec(*name) : table_spec{};
}

relay_destination read_relay(section& in) {
  relay_destination relay;
  auto& settings = relay.settings;
  in.read("url", relay.url);
  in.read_one_or_more("secrets", relay.secrets);
  in.read("workers", settings.workers, std::uint32_t{1});
  in.read("batch", settings.batch, 1);
  in.read("ordered", settings.ordered);
  in.read("topic", settings.topic);
  in.read("source", settings.source);
  in.read("cloudevents", relay.cloudevents);
  in.read("type_header", settings.type_header);
  in.read("poll_interval", settings.poll_interval, 1ms);
  in.read("lease", settings.lease, duration{1s});
  return relay;
}

void check_relay_keys(section& in, const relay_destination& relay,
                      const table& records) {
  if (in.has("url") && in.has("exec"))
    in.refuse("url", "url and exec are both set; an outbox has one "
                     "destination, so remove one of them");
  if (in.has("url") && relay.url.empty())
    in.refuse("url", "url is empty; set it to the broker's URL, or remove it");
  if (relay.settings.ordered == true && !can_keep_order(records))
    in.refuse("ordered",
              is_debezium_outbox(records)
                ? "ordered is set, but a UUID does not say which record is "
                  "older; add a sequence column and name it with sequence"
                : "ordered needs columns with the roles partition_key and "
                  "locked_until; name both, or remove ordered");
  if (in.has("type_header") && !is_debezium_outbox(records))
    in.refuse("type_header", "type_header needs preset = \"debezium\"");
  if (in.has("lease") && records.kind() != form::lease)
    in.refuse("lease", "lease is set, but no column has the role locked_until; "
                       "remove lease or name the column");
}

} // namespace inbox::settings
