#include "inbox/sql/key_order.hpp"

#include "inbox/statements/claim_variant.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

/// A claim stops jumping from key to key once it has seen so many free heads.
constexpr std::uint32_t most_heads = 2000;

const table_column* key_column(const table& jobs) {
  return jobs.find(column_role::partition_key);
}

/// The order of the key index. Naming the key keeps a planner from walking the
/// primary key instead.
std::vector<fragment> key_index_order(const key_terms& terms) {
  std::vector<fragment> order{named(terms.key)};
  for (const auto* column : age_columns(*terms.jobs))
    order.push_back(named(column));
  return order;
}

std::vector<fragment> sort_columns(const table& jobs) {
  auto columns = due_order(jobs);
  columns.push_back(named(key_column(jobs)));
  return columns;
}

/// An `expression` whose `?` selects the running keys; empty without leases.
fragment with_running_keys(const key_terms& terms, std::string_view form) {
  return terms.running_keys ? expression(terms.key, form, terms.running_keys)
                            : fragment{};
}

void put_free_heads(writer& out, const key_terms& terms,
                    const fragment& heads) {
  out.text("SELECT * FROM (SELECT ").list(sort_columns(*terms.jobs)).put(heads);
  out.where(is_claimable_head(terms));
  out.text(" LIMIT " + std::to_string(most_heads) + ") AS inbox_keyed");
}

void put_keyless_jobs(writer& out, const key_terms& terms, std::uint32_t limit,
                      const fragment& only_if) {
  const auto& jobs = *terms.jobs;
  const bool is_indexed = !is_standard_table(jobs);
  out.text("SELECT * FROM (SELECT ").list(sort_columns(jobs));
  out.put(is_indexed ? terms.from_keys : terms.from_due);
  out.where({only_if, of_group(jobs), expression(key_column(jobs), "$ IS NULL"),
             terms.is_due, not_processed(jobs), terms.is_free});
  out.put(prefer_ordered_index(jobs));
  out.order_by(is_indexed ? key_index_order(terms) : due_order(jobs));
  out.text(" LIMIT " + std::to_string(limit) + ") AS inbox_keyless");
}

} // namespace

bool is_ordered(const subscription& queue) {
  return claims_heads(queue);
}

subscription without_key_order(subscription queue) {
  queue.settings.ordered_by_key = false;
  return queue;
}

std::vector<const table_column*> age_columns(const table& jobs) {
  const auto type = jobs.id().type;
  const auto* created = jobs.find(column_role::created_at);
  if (created == nullptr || type == column_type::integer
      || type == column_type::unknown)
    return {&jobs.id()};
  return {created, &jobs.id()};
}

std::vector<table_column> key_columns(const table& jobs) {
  std::vector<table_column> columns;
  if (const auto* group = jobs.find(column_role::group))
    columns.push_back(*group);
  columns.push_back(*key_column(jobs));
  for (const auto* column : age_columns(jobs))
    columns.push_back(*column);
  return columns;
}

std::vector<table_column> running_columns(const table& jobs) {
  std::vector<table_column> columns;
  if (jobs.kind() != form::lease)
    return columns;
  if (const auto* group = jobs.find(column_role::group))
    columns.push_back(*group);
  columns.push_back(*jobs.find(column_role::locked_until));
  return columns;
}

/// Without leases, the jobs of this process's workers are in the window too.
std::uint32_t window_size(const subscription& queue, std::uint32_t limit) {
  const auto running = queue.description.kind() == form::lease
                         ? 0
                         : queue.settings.workers * queue.rows_a_session();
  return (3 * limit) + 20 + running;
}

void put_key_claims(statement_set& set, const key_claim_writer& write) {
  const bool scans = is_standard_table(set.description());
  for (const auto limit : claim_limits(set.of()))
    set.put_claim({.limit = limit,
                   .text = write(limit, keyless::included),
                   .marked = scans
                               ? std::optional{write(limit, keyless::skipped)}
                               : std::nullopt});
}

fragment is_first_of_key(const table& jobs) {
  return [&jobs](writer& out) {
    const auto* key = key_column(jobs);
    const fragment outer_key = [&](writer& to) {
      to.name(jobs.name().name()).text(".").name(*key);
    };
    const fragment from_other = [&jobs](writer& to) {
      to.put(from_table(jobs)).text(" AS inbox_other");
    };
    out.text("(").name(*key).text(" IS NULL OR ");
    out.put(expression(&jobs.id(), "$ = (?)",
                       select_head({.jobs = &jobs, .from_keys = from_other},
                                   {named(&jobs.id())},
                                   expression(key, "$ = ?", outer_key))));
    out.text(")");
  };
}

fragment from_table(const table& jobs) {
  return [&jobs](writer& out) { out.text(" FROM ").name(jobs.name()); };
}

std::vector<fragment> id_and_key(const table& jobs) {
  return {expression(&jobs.id(), "$ AS libinbox_id"),
          expression(key_column(jobs), "$ AS libinbox_key")};
}

/// IS TRUE keeps a planner from reading an index of all unfinished jobs.
fragment select_running_keys(const table& jobs, fragment is_leased) {
  if (jobs.kind() != form::lease)
    return {};
  return [&jobs, is_leased = std::move(is_leased)](writer& out) {
    const auto unfinished = not_processed(jobs);
    out.text("SELECT ").name(*key_column(jobs)).put(from_table(jobs));
    out.where({of_group(jobs), is_leased,
               expression(key_column(jobs), "$ IS NOT NULL"),
               unfinished ? expression(&jobs.id(), "(?) IS TRUE", unfinished)
                          : fragment{}});
  };
}

fragment select_free_jobs(const key_terms& terms, std::vector<fragment> columns,
                          fragment of_keys, std::vector<fragment> order) {
  return [terms, columns = std::move(columns), of_keys = std::move(of_keys),
          order = std::move(order)](writer& out) {
    out.text("SELECT ").list(columns).put(terms.from_due);
    out.where({of_group(*terms.jobs), of_keys, terms.is_due,
               not_processed(*terms.jobs), terms.is_free});
    out.put(prefer_ordered_index(*terms.jobs)).order_by(order);
  };
}

fragment select_head(const key_terms& terms, std::vector<fragment> columns,
                     fragment of_keys) {
  return [terms, columns = std::move(columns),
          of_keys = std::move(of_keys)](writer& out) {
    const auto& jobs = *terms.jobs;
    out.text("SELECT ").list(columns).put(terms.from_keys);
    out.where({of_group(jobs), of_keys, not_processed(jobs)});
    out.put(prefer_ordered_index(jobs));
    out.order_by(key_index_order(terms)).text(" LIMIT 1");
  };
}

std::vector<fragment> is_claimable_head(const key_terms& terms) {
  return {terms.is_due, terms.is_free,
          with_running_keys(terms, "$ NOT IN (?)")};
}

fragment is_claimable_in_window(const key_terms& terms) {
  return [terms](writer& out) {
    out.text("CASE WHEN libinbox_key IS NULL THEN TRUE ");
    out.put(with_running_keys(terms, "WHEN libinbox_key IN (?) THEN FALSE "));
    // Looks up the head once for each key, and not for each of its jobs.
    if (terms.names_window && terms.jobs->id().type == column_type::integer)
      out.text("WHEN libinbox_id NOT IN (SELECT min(libinbox_id) FROM "
               "inbox_window GROUP BY libinbox_key) THEN FALSE ");
    out.text("ELSE libinbox_id = (");
    out.put(select_head(terms, {named(&terms.jobs->id())}, terms.has_key));
    out.text(") END");
  };
}

fragment select_heads_for(const key_terms& terms, fragment jobs) {
  return [terms, jobs = std::move(jobs)](writer& out) {
    out.text("SELECT CASE WHEN libinbox_key IS NULL THEN libinbox_id ");
    out.put(with_running_keys(terms, "WHEN libinbox_key IN (?) THEN NULL "));
    out.text("ELSE (");
    out.put(select_head(terms, {named(&terms.jobs->id())}, terms.has_key));
    out.text(") END AS libinbox_id FROM (").put(jobs).text(") AS inbox_due");
  };
}

fragment select_all_claimable(const key_terms& terms, fragment heads,
                              std::uint32_t limit, keyless others,
                              fragment only_if) {
  return [terms, heads = std::move(heads), limit, others,
          only_if = std::move(only_if)](writer& out) {
    out.text("SELECT ").list(id_and_key(*terms.jobs)).text(" FROM (");
    put_free_heads(out, terms, heads);
    if (others == keyless::included)
      put_keyless_jobs(out.text(" UNION ALL "), terms, limit, only_if);
    out.text(") AS inbox_found").order_by(due_order(*terms.jobs));
    out.text(" LIMIT " + std::to_string(most_heads + limit));
  };
}

} // namespace inbox::sql
