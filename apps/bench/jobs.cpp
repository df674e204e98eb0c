#include "jobs.hpp"

namespace bench {

namespace {

inbox::table_spec described(const serving& how) {
  using enum inbox::column_role;
  inbox::table_spec spec;
  spec.name = table_name;
  spec.columns = {{"id", id, true},
                  {"name", group},
                  {"retry_after", retry_after},
                  {"attempt", attempt, true},
                  {"payload", payload}};
  // Row locks work on the same table and leave this column alone.
  if (how.form == inbox::form::lease)
    spec.columns.push_back({"locked_until", locked_until});
  if (how.form == inbox::form::advisory)
    spec.lock_key = "{id}";
  spec.fifo = how.is_fifo;
  return spec;
}

} // namespace

inbox::expected<inbox::subscription> jobs(const serving& how,
                                          std::string group) {
  auto t = inbox::table::make(described(how));
  if (!t)
    return std::unexpected(t.error());
  inbox::subscription queue{std::move(group), std::move(*t), {}};
  queue.settings.workers = how.workers;
  queue.settings.prefetch = how.prefetch;
  queue.settings.low_water_mark = how.low_water_mark;
  queue.settings.commit_every = how.commit_every;
  queue.settings.batch = how.batch;
  if (auto checked = inbox::check(queue); !checked)
    return std::unexpected(checked.error());
  return queue;
}

inbox::expected<inbox::shared_statements> statements(const inbox::dialect& of,
                                                     const serving& how) {
  return jobs(how).and_then(
    [&](const inbox::subscription& queue) { return of.build(queue); });
}

} // namespace bench
