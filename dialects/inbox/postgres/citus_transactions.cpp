#include "inbox/postgres/citus_transactions.hpp"

#include <array>

#include "inbox/statements/needed_index.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::postgres {

namespace {

constexpr auto shared_settings = std::to_array<std::string_view>(
  {"'lock_timeout'", "'enable_seqscan'", "'enable_bitmapscan'", "'jit'",
   "'idle_in_transaction_session_timeout'", "'transaction_timeout'",
   "'TimeZone'", "'inbox.guard'", "'inbox.held_keys'"});

/// Propagation is turned off again, because Citus would send the whole text
/// around a later SET LOCAL to the node.
constexpr auto share_each_setting = R"(] LOOP
  CONTINUE WHEN COALESCE(current_setting(setting, true), '') = '';
  EXECUTE format('SET LOCAL %s = %L', setting, current_setting(setting));
END LOOP;
mode := set_config('citus.propagate_set_commands', mode, true); END $$)";

/// A role that may lock rows may update some column. No row has this address.
constexpr auto update_no_row = R"(); BEGIN
IF current_setting('inbox.held_shard', true) = target::text THEN RETURN; END IF;
PERFORM set_config('inbox.held_shard', target::text, true);
EXECUTE COALESCE((
  SELECT format('UPDATE %s SET %2$I = %2$I WHERE ctid = ''(0,0)''', target, attname)
  FROM pg_attribute JOIN pg_dist_partition ON logicalrelid = attrelid
  WHERE attrelid = target AND partmethod = 'n' AND attnum > 0
  AND NOT attisdropped AND attidentity = '' AND attgenerated = ''
  AND has_column_privilege(attrelid, attnum, 'SELECT')
  AND has_column_privilege(attrelid, attnum, 'UPDATE') LIMIT 1), 'SELECT');
END)";

/// The library quotes the name of every table.
std::string_view first_table_in(std::string_view text) {
  const auto from = text.find(" FROM \"");
  if (from == std::string_view::npos)
    return {};
  text.remove_prefix(text.find('"', from));
  std::size_t end = 0;
  for (bool is_quoted = false; end < text.size(); ++end)
    if (text[end] == '"')
      is_quoted = !is_quoted;
    else if (!is_quoted && text[end] != '.')
      break;
  return text.substr(0, end);
}

} // namespace

std::string hold_shard_before(std::string_view text) {
  const auto table = first_table_in(text);
  if (table.empty() || !text.contains(" FOR NO KEY UPDATE")
      || text.contains("UPDATE \"") || text.contains("DELETE FROM \""))
    return {};
  return "DO "
         + sql::quoted_text("DECLARE target regclass := to_regclass("
                            + sql::quoted_text(table) + update_no_row);
}

std::string share_settings_after(std::string_view text) {
  const bool begins = text.starts_with("BEGIN");
  if (!begins && !text.starts_with("SELECT set_config("))
    return {};
  std::string names;
  for (const auto name : shared_settings)
    if (begins || text.contains(name))
      names.append(names.empty() ? "" : ", ").append(name);
  if (names.empty())
    return {};
  return "DO $$ DECLARE mode text := "
         "current_setting('citus.propagate_set_commands', true); setting text "
         ":= set_config('citus.propagate_set_commands', 'local', true); BEGIN "
         "FOREACH setting IN ARRAY ARRAY["
         + names + share_each_setting;
}

std::vector<std::string> split_schema_changes(std::string_view text) {
  // A text with a function body or its own transaction stays whole.
  if (!text.contains(';') || text.contains('$') || has_word(text, "begin")
      || (!has_word(text, "create") && !has_word(text, "alter")
          && !has_word(text, "drop")))
    return {};
  return split_sql(text, ';');
}

} // namespace inbox::postgres
