#include "inbox/postgres/online_changes.hpp"

#include "inbox/postgres/index_activity.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::postgres {

namespace {

/// A table, a partition or a child table. Names are quoted.
struct indexed_table {
  std::string oid;
  std::string schema; ///< with its dot
  std::string name;   ///< with the schema
  bool is_partitioned;
};

/// The indexes that are attached to an index, which need not exist.
std::string attached_to(const std::string& index) {
  return "(SELECT inhrelid FROM pg_inherits WHERE inhparent = to_regclass("
         + (index.empty() ? "NULL" : sql::quoted_text(index)) + "))";
}

/// The index of a partition can be attached to one parent only.
std::string list_indexes(const indexed_table& table, const std::string& name,
                         const std::string& parent) {
  const auto is_attached = "oid IN " + attached_to(parent);
  return "SELECT relname::text, pg_get_indexdef(oid), indisvalid::int, "
         "indisunique::int, ("
         + is_attached
         + ")::int, 1 FROM pg_index JOIN pg_class ON oid = "
           "indexrelid WHERE indrelid = "
         + table.oid
         + (parent.empty() ? ""
                           : " AND (NOT relispartition OR " + is_attached + ")")
         + " UNION ALL SELECT relname::text, '', 0, 0, 0, 0 FROM pg_class "
           "WHERE oid = to_regclass("
         + sql::quoted_text(table.schema + name) + ") ORDER BY 5 DESC, 3 DESC";
}

/// A partitioned table cannot be indexed concurrently. It gets an empty index,
/// which becomes valid once each partition has one that is attached to it.
class index_planner {
public:
  explicit index_planner(const index_request& request) : request_{request} {}

  expected<index_plan> run() {
    const auto name = sql::quoted_text(
      request_.sql.quote_table(request_.table));
    const auto root = read_tables("oid = " + name + "::regclass");
    if (!root)
      return std::unexpected(root.error());
    return visit(root->at(0), request_.index, {}).transform([this] {
      return plan_;
    });
  }

private:
  using enum index_state::kind;

  expected<std::vector<indexed_table>>
  read_tables(const std::string& condition) const {
    const auto found = request_.link.execute(
      "SELECT oid::text, relnamespace::regnamespace::text || '.', "
      "quote_ident(relname), relkind::text FROM pg_class WHERE "
        + condition + " ORDER BY pg_class.oid",
      {});
    if (!found)
      return std::unexpected(found.error());
    std::vector<indexed_table> tables;
    for (std::size_t at = 0; at < found->rows->size(); ++at) {
      const row one{found->rows, at};
      tables.push_back({.oid = store::text_at(one, 0),
                        .schema = store::text_at(one, 1),
                        .name = store::text_at(one, 1) + store::text_at(one, 2),
                        .is_partitioned = store::text_at(one, 3) == "p"});
    }
    return tables;
  }

  /// An index is also invalid while it is being built. So it counts as left
  /// behind only if it is still invalid after no build was found.
  expected<index_state> read_state(const indexed_table& table,
                                   const needed_index& index,
                                   const std::string& parent) {
    const auto read = [&] {
      return read_index_state(
        request_.link, index,
        list_indexes(table, request_.sql.quote(index.name), parent), table.oid);
    };
    auto state = read();
    if (!state || state->is == valid || !plan_.rival.empty())
      return state;
    return find_index_rival(request_.link, table.oid)
      .and_then([&](std::string rival) {
        plan_.rival = std::move(rival);
        return read();
      });
  }

  /// @param parent the index to attach this table's to; may be empty.
  expected<void> visit(const indexed_table& table, const needed_index& index,
                       const std::string& parent) {
    const auto state = read_state(table, index, parent);
    if (!state)
      return std::unexpected(state.error());
    if (state->name.empty())
      return {};
    const auto name = table.schema + request_.sql.quote(state->name);
    const auto steps_before = plan_.steps.size();
    if (state->is != valid)
      add_build(table, *state);
    if (auto done = visit_children(table, name, state->definition); !done)
      return done;
    if (state->is == invalid && plan_.steps.size() == steps_before)
      // Another process has attached the last partition, or it was dropped.
      return refuse(errc::conflict, "it is invalid although each partition has "
                                    "it; drop "
                                      + name + " and migrate again");
    if (!parent.empty() && !state->is_attached)
      plan_.steps.push_back(locking_step(
        "ALTER INDEX " + parent + " ATTACH PARTITION " + name, table.oid));
    return {};
  }

  void add_build(const indexed_table& table, const index_state& state) {
    const std::string create = request_.index.is_unique ? "CREATE UNIQUE INDEX "
                                                        : "CREATE INDEX ";
    const auto name = request_.sql.quote(state.name);
    const auto target = table.name + " " + request_.index.definition;
    if (table.is_partitioned) {
      if (state.is == missing)
        plan_.steps.push_back(
          locking_step(create + name + " ON ONLY " + target, table.oid));
      return;
    }
    auto build = concurrent_step(create + "CONCURRENTLY " + name + " ON "
                                 + target);
    build.undo = "DROP INDEX CONCURRENTLY IF EXISTS " + table.schema + name;
    if (state.is == invalid)
      plan_.steps.push_back(concurrent_step(build.undo));
    plan_.steps.push_back(std::move(build));
  }

  /// @param definition by which an index that a child has is recognised.
  expected<void> visit_children(const indexed_table& table,
                                const std::string& name,
                                const std::string& definition) {
    const auto children = read_tables(
      "relkind <> 'f' AND oid IN (SELECT inhrelid FROM pg_inherits WHERE "
      "inhparent = "
      + table.oid
      + ") AND oid NOT IN (SELECT indrelid FROM pg_index WHERE "
        "indisvalid AND indexrelid IN "
      + attached_to(name) + ")");
    if (!children)
      return std::unexpected(children.error());
    auto index = request_.index;
    index.find.clear();
    if (!definition.empty())
      index.definition = definition;
    for (const auto& child : *children) {
      if (!plan_.steps.empty() && !request_.needs_all_steps)
        break;
      index.name = index.spare_name(child.oid);
      if (auto done = visit(child, index, table.is_partitioned ? name : "");
          !done)
        return done;
    }
    return {};
  }

  const index_request& request_;
  index_plan plan_;
};

} // namespace

expected<index_plan> online_changes::plan(const index_request& request) const {
  return index_planner{request}.run();
}

/// A session's lock would stay behind in a pooler. The lock is only tried,
/// because a build waits for the snapshot of a statement that waits.
migration_lock online_changes::lock_for_index(const inbox::dialect& speaks,
                                              const table_name& table) const {
  return {
    .acquire = std::string{"SET LOCAL idle_in_transaction_session_timeout "
                           "= 0; SELECT pg_try_advisory_xact_lock("}
               + index_lock_class + ", "
               + sql::quoted_text(speaks.quote_table(table))
               + "::regclass::int)::int"};
}

std::string online_changes::advice_after(const failure& why) const {
  if (why.code() == errc::timed_out)
    return "; migrate again to continue. Behind a transaction pooler the "
           "role's statement_timeout applies, so lift it, or connect directly "
           "without prepared_statements = false";
  if (why.code() == errc::too_large)
    return "; shorten the keys to less than 2,000 bytes";
  return {};
}

} // namespace inbox::postgres
