#include "inbox/sql/search_passes.hpp"

#include "inbox/sql/search.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

class pass_planner {
public:
  pass_planner(const inspection& queue, std::optional<job_state> state,
               const search_query& query)
    : queue_{queue},
      jobs_{queue.of.description},
      state_{state},
      query_{query} {}

  std::vector<search_pass> plan() && {
    if (state_ != job_state::processed && state_ != job_state::dead)
      add_unfinished();
    if (query_.only_unfinished)
      return std::move(passes_);
    if (includes(job_state::dead) && queue_.of.has_dead_letters()
        && (queue_.of.dead_letter_table() || !jobs_.has(column_role::status)))
      add_moved_dead_letters();
    if (const auto finished = is_finished())
      is_standard_table(jobs_) ? add_by_finish_time(finished)
                               : add_by_id(finished);
    return std::move(passes_);
  }

private:
  bool includes(job_state state) const { return !state_ || state_ == state; }

  /// Those of the columns that the table has.
  std::vector<const table_column*>
  columns(std::initializer_list<column_role> roles) const {
    std::vector<const table_column*> found;
    for (const auto role : roles)
      if (const auto* column = jobs_.find(role))
        found.push_back(column);
    return found;
  }

  search_pass in_claim_order(std::vector<fragment> scope) const {
    using enum column_role;
    return {
      .from = jobs_.name(),
      .scope = std::move(scope),
      .sort_keys = columns({priority, retry_after, id}),
      .time = jobs_.find(jobs_.has(retry_after) ? retry_after : created_at)};
  }

  /// A search by id or key leaves the choice of the index to the server.
  search_pass in_queue(std::vector<fragment> scope) const {
    auto pass = in_claim_order({of_group(jobs_)});
    if (traits_of(queue_.speaks).equality_hides_range
        && is_standard_table(jobs_) && !query_.has_id
        && query_.key_roles.empty()) {
      pass.group = jobs_.find(column_role::group);
      pass.scope = {of_group_for_range(jobs_),
                    expression(pass.group, "(?) IS TRUE", of_group(jobs_))};
    }
    pass.scope.insert(pass.scope.end(), scope.begin(), scope.end());
    return pass;
  }

  /// A comparison with NULL is never true, so a cursor would skip the jobs that
  /// lack a sort key. They get a pass of their own.
  void add_with_null_keys(search_pass pass, const fragment& bound) {
    if (query_.has_nullable_order) {
      const std::vector keys(pass.sort_keys.begin(), pass.sort_keys.end() - 1);
      auto& nulls = passes_.emplace_back(pass);
      nulls.sort_keys = {&jobs_.id()};
      nulls.scope.push_back([keys](writer& out) {
        for (const auto* key : keys)
          out.text(key == keys.front() ? "(" : " OR ")
            .put(expression(key, "$ IS NULL"));
        out.text(")");
      });
      for (const auto* key : keys)
        pass.scope.push_back(expression(key, "$ IS NOT NULL"));
    }
    pass.scope.push_back(bound);
    passes_.push_back(std::move(pass));
  }

  void add_unfinished() {
    auto pass = in_queue({not_processed(jobs_)});
    fragment bound;
    if (state_ == job_state::delayed)
      bound = queue_.later;
    if (state_ == job_state::ready && queue_.later)
      bound = expression(&jobs_.id(), "NOT (?)", queue_.later);
    // Only a lock shows that a job runs in the row lock form. The scan takes
    // none, and the preview tells the due jobs apart.
    const bool needs_lock = state_ == job_state::in_work
                            && jobs_.kind() == form::row_lock;
    if (state_)
      pass.filters = {
        is_in_state(queue_, needs_lock ? job_state::ready : *state_)};
    add_with_null_keys(std::move(pass), bound);
  }

  void add_moved_dead_letters() {
    auto pass = in_claim_order({});
    pass.is_dead = literal("1 = 1");
    if (const auto target = queue_.of.dead_letter_table()) {
      pass.from = *target;
      pass.sort_keys = {&jobs_.id()};
      pass.descending = true;
      passes_.push_back(std::move(pass));
      return;
    }
    pass.scope = {is_dead_here(jobs_), not_processed(jobs_)};
    add_with_null_keys(std::move(pass), {});
  }

  /// Selects the wanted jobs among those that finished in the queue's group.
  fragment is_finished() const {
    auto done = includes(job_state::processed) ? was_processed(jobs_)
                                               : fragment{};
    auto dead = includes(job_state::dead) ? has_dead_status(jobs_) : fragment{};
    if (!done || !dead)
      return done ? done : dead;
    return [=](writer& out) {
      out.text("(").put(done).text(" OR ").put(dead).text(")");
    };
  }

  void add_by_id(const fragment& finished) {
    auto pass = in_claim_order({of_group(jobs_), finished});
    pass.sort_keys = {&jobs_.id()};
    pass.descending = true;
    pass.is_dead = has_dead_status(jobs_);
    if (const auto* finish_time = jobs_.find(column_role::processed_at))
      pass.time = finish_time;
    passes_.push_back(std::move(pass));
  }

  /// No index of the standard table has the status, but one has the jobs that
  /// ended with an error. Dead letters are therefore looked for there first.
  void add_by_finish_time(const fragment& finished) {
    const auto* finish_time = jobs_.find(column_role::processed_at);
    const auto* error = jobs_.find(column_role::last_error);
    const auto add = [&](bool has_time, const fragment& condition) {
      auto& pass = passes_.emplace_back(in_queue(
        {condition,
         expression(finish_time, has_time ? "$ IS NOT NULL" : "$ IS NULL")}));
      pass.filters = {finished};
      pass.is_dead = has_dead_status(jobs_);
      pass.descending = has_time;
      pass.time = finish_time;
      if (has_time)
        pass.sort_keys.insert(pass.sort_keys.begin(), finish_time);
    };
    const bool errors_first = query_.has_error || state_ == job_state::dead;
    add(true, errors_first ? expression(error, "$ IS NOT NULL") : fragment{});
    if (errors_first && !query_.has_error)
      add(true, expression(error, "$ IS NULL"));
    // SQL of the application may set the status, and no finish time.
    if (!query_.has_from && !query_.has_until)
      add(false, {});
  }

  const inspection& queue_;
  const table& jobs_;
  std::optional<job_state> state_;
  const search_query& query_;
  std::vector<search_pass> passes_;
};

} // namespace

std::vector<search_pass> search_passes(const inspection& queue,
                                       std::optional<job_state> state,
                                       const search_query& query) {
  return pass_planner{queue, state, query}.plan();
}

} // namespace inbox::sql
