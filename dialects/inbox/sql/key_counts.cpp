#include "inbox/sql/key_counts.hpp"

#include "inbox/sql/key_order.hpp"

namespace inbox::sql {

namespace {

/// COALESCE keeps a planner from grouping along an index of the keys, which
/// may contain finished jobs.
void put_job_states(writer& out, const inspection& queue) {
  const auto& jobs = queue.of.description;
  out.text("SELECT ").name(jobs.id()).text(" AS job, ");
  out.put(expression(jobs.find(column_role::partition_key), "COALESCE($, $)"));
  out.text(" AS job_key, ").name(*age_columns(jobs).front());
  out.text(" AS place, ").put(queue.age ? queue.age : literal("1e9"));
  out.text(" AS age, CASE");
  out.put(expression(jobs.find(column_role::locked_until),
                     " WHEN NOT ? THEN 'running'", queue.free));
  out.text(" WHEN ").put(queue.due ? queue.due : literal("1 = 1"));
  out.text(" THEN 'ready' ELSE 'delayed' END AS state").put(from_table(jobs));
  out.where({of_group(jobs), not_processed(jobs)});
}

fragment lowest_value(const inspection& queue, std::string operand) {
  const auto& id = queue.of.description.id();
  return expression(&id,
                    id.type == column_type::integer ? "min(?)" : queue.minimum,
                    literal(std::move(operand)));
}

/// Whether a key's oldest job is delayed, and which job the key waits for. The
/// id is left out where the aggregates cannot identify the job.
void put_first_job(writer& out, const inspection& queue) {
  const auto in_state = [&](const std::string& state, const char* column) {
    return lowest_value(
      queue, "CASE WHEN state = '" + state + "' THEN " + column + " END");
  };
  const fragment when_delayed = [&](writer& to) {
    to.text("CASE WHEN ").put(in_state("delayed", "place")).text(" = ");
    to.put(lowest_value(queue, "place"));
  };
  out.put(when_delayed).text(" THEN 1 ELSE 0 END AS is_delayed, COALESCE(");
  out.put(in_state("running", "job")).text(", ");
  if (age_columns(queue.of.description).size() == 1)
    out.put(lowest_value(queue, "job"));
  else
    out.put(when_delayed)
      .text(" AND count(CASE WHEN state = 'delayed' THEN 1 END) = 1 THEN ")
      .put(in_state("delayed", "job"))
      .text(" END");
  out.text(") AS first_job");
}

} // namespace

statement count_keys_statement(const inspection& queue, bool are_ordered) {
  const std::string classes = "ready, running, has_key, is_delayed, is_late";
  writer out{queue.speaks};
  out.text("SELECT count(*), " + classes + ", ");
  out.put(are_ordered ? lowest_value(queue, "first_job") : literal("NULL"));
  out.text(
    " FROM (SELECT count(CASE WHEN state = 'ready' THEN 1 END) AS ready, "
    "count(CASE WHEN state = 'running' THEN 1 END) AS running, "
    "CASE WHEN count(job_key) > 0 THEN 1 ELSE 0 END AS has_key, "
    "max(CASE WHEN state <> 'ready' OR age < "
    + std::to_string(admin_query::late_seconds)
    + " THEN 0 ELSE 1 END) AS is_late, ");
  if (are_ordered)
    put_first_job(out, queue);
  else
    out.text("0 AS is_delayed");
  put_job_states(out.text(" FROM ("), queue);
  out.text(") AS inbox_states GROUP BY job_key) AS inbox_keys");
  return out.text(" GROUP BY " + classes).finish();
}

} // namespace inbox::sql
