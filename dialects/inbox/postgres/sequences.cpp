// Finds sequences that are behind their tables. COPY, logical replication and
// an INSERT with an id all leave the sequence where it was.

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/online_changes.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::postgres {

namespace {

/// Pairs each sequence with the columns that it must be ahead of. $1 is the
/// table, $2 its id, and $3 its dead-letter table or NULL.
///
/// A dead letter brings the values of the job's columns, so their sequences in
/// the dead-letter table are unused. A sequence that cycles, descends or is
/// only part of a default cannot be compared with the highest value.
constexpr auto sequences_query = R"(
WITH numbers AS (
  SELECT attrelid, attnum, attname, attidentity,
    attrelid = to_regclass($1) AS is_of_jobs
  FROM pg_attribute JOIN pg_type AS t ON t.oid = atttypid
  WHERE attrelid IN (to_regclass($1), to_regclass($3)) AND attnum > 0
  AND typoutput::text IN ('int2out', 'int4out', 'int8out', 'numeric_out')),
filled AS (
  SELECT *, CASE WHEN attidentity <> ''
    THEN pg_get_serial_sequence(attrelid::regclass::text, attname)::regclass
    ELSE (SELECT refobjid::regclass FROM pg_attrdef AS d
      JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = d.oid
      WHERE adrelid = attrelid AND adnum = attnum
      AND pg_get_expr(adbin, adrelid)
        = format('nextval(%L::regclass)', refobjid::regclass) LIMIT 1)
    END AS counter
  FROM numbers
  WHERE (attname = $2::text OR EXISTS (SELECT 1 FROM pg_index
    WHERE indrelid = attrelid AND indisunique AND indkey[0] = attnum))
  AND (is_of_jobs OR attidentity = 'a'
    OR attname NOT IN (SELECT attname FROM numbers WHERE is_of_jobs)))
SELECT counter::text, n.attrelid::regclass::text, quote_ident(n.attname),
  seqincrement::text, seqmax::text, n.attrelid <> f.attrelid,
  has_column_privilege(n.attrelid, n.attnum, 'SELECT')
    AND has_sequence_privilege(seqrelid, 'SELECT, USAGE'),
  has_sequence_privilege(seqrelid, 'SELECT')
    AND has_schema_privilege(c.relnamespace, 'USAGE'), seqrelid::text
FROM filled AS f JOIN pg_sequence ON seqrelid = counter
JOIN pg_class AS c ON c.oid = seqrelid
JOIN numbers AS n ON n.attname = f.attname AND (n.attrelid = f.attrelid
  OR f.is_of_jobs AND f.attname = $2::text AND n.attidentity <> 'a')
WHERE seqincrement > 0 AND NOT seqcycle ORDER BY 6, 1)";

/// A row of `sequences_query`. Names are quoted.
struct sequence_use {
  explicit sequence_use(const row& found)
    : sequence{store::text_at(found, 0)},
      table{store::text_at(found, 1)},
      column{store::text_at(found, 2)},
      step{store::text_at(found, 3)},
      maximum{store::text_at(found, 4)},
      is_copy{found.at(5).as_boolean() == true},
      is_readable{found.at(6).as_boolean() == true},
      may_select{found.at(7).as_boolean() == true},
      oid{store::text_at(found, 8)} {}

  /// With USAGE alone, it is NULL for a sequence that is new or was restarted.
  [[nodiscard]] std::string next_value() const {
    if (!may_select)
      return "pg_sequence_last_value(" + oid + ") + " + step;
    return "(SELECT last_value + is_called::int * " + step + " FROM " + sequence
           + ")";
  }

  /// The sequence is read after the snapshot is taken, so producers cannot make
  /// it appear to be behind.
  [[nodiscard]] std::string comparison() const {
    return "SELECT " + next_value() + ", max(" + column + ")::bigint FROM "
           + table + " WHERE " + column + " <= " + maximum;
  }

  /// The ALTER changes no setting. It blocks nextval until the commit, and
  /// discards the values that connections have cached. The sequence moves by
  /// whole steps, because another server may own the numbers between them.
  [[nodiscard]] std::vector<std::string> move_past(std::int64_t highest) const {
    const auto target = std::to_string(highest);
    return {"SET LOCAL lock_timeout = 500",
            "ALTER SEQUENCE " + sequence + " NO CYCLE",
            "SELECT setval(" + oid + ", " + target + " - (" + target
              + " - last_value) % " + step + ") FROM " + sequence
              + " WHERE last_value <= " + target};
  }

  std::string sequence;
  std::string table;
  std::string column;
  std::string step;
  std::string maximum;
  bool is_copy; ///< The column has the ids of dead letters.
  bool is_readable;
  bool may_select;
  std::string oid;
};

expected<void> add_sequence_lag(inbox::connection& link,
                                const sequence_use& use,
                                std::vector<sequence_lag>& lags) {
  sequence_lag lag{.sequence = use.sequence,
                   .column = use.table + "." + use.column,
                   .awaits_redrive = use.is_copy};
  if (!use.is_readable) {
    lags.push_back(std::move(lag));
    return {};
  }
  return link.execute(use.comparison(), {})
    .transform([&](const execution& found) {
      const auto next = found.rows->at(0, 0).as_integer();
      const auto highest = found.rows->at(0, 1).as_integer();
      if (!highest || next > highest)
        return;
      lag.is_known = next.has_value();
      lag.next = next.value_or(0);
      lag.highest = *highest;
      lag.repair = use.move_past(*highest);
      lags.push_back(std::move(lag));
    });
}

} // namespace

expected<std::vector<sequence_lag>>
online_changes::find_sequence_lags(inbox::connection& link,
                                   const inbox::dialect& speaks,
                                   const numbered_table& table) const {
  if (speaks.is_for_citus()) // each node has its own range of ids
    return {};
  const std::array names{
    value{speaks.quote_table(table.name)}, value{table.id_column},
    table.dead_letters ? value{speaks.quote_table(*table.dead_letters)}
                       : value{}};
  const auto uses = link.execute(sequences_query, names);
  if (!uses)
    return std::unexpected(uses.error());
  std::vector<sequence_lag> lags;
  for (std::size_t at = 0; at < uses->rows->size(); ++at)
    if (auto added = add_sequence_lag(link, sequence_use{row{uses->rows, at}},
                                      lags);
        !added)
      return std::unexpected(added.error());
  return lags;
}

} // namespace inbox::postgres
