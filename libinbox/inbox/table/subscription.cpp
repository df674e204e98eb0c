#include "inbox/table/subscription.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "inbox/table/custom_text.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

using result = expected<void>;

auto refuse_setting(std::string why) {
  return refuse(errc::invalid_setting, std::move(why));
}

auto refuse_declaration(std::string why) {
  return refuse(errc::declaration, std::move(why));
}

result check_counts(const subscription& s) {
  const std::pair<std::string_view, std::uint32_t> counts[] = {
    {"workers", s.settings.workers},
    {"batch", s.settings.batch},
    {"commit_every", s.settings.commit_every},
    {"prefetch", s.settings.prefetch},
    {"handler_pool", s.settings.handler_pool.value_or(1)},
    {"most_at_once", s.settings.most_at_once.value_or(1)},
    {"most_a_minute", s.settings.most_a_minute.value_or(1)},
  };
  for (const auto& [name, value] : counts)
    if (value == 0)
      return refuse_setting(std::string{name} + " is 0; at least 1 is needed");
  return {};
}

result within(std::string_view name, duration value, duration least) {
  if (value < least || value > max_delay)
    return refuse_setting(std::string{name} + " is " + to_string(value)
                          + "; it must be between " + to_string(least) + " and "
                          + to_string(max_delay));
  return {};
}

result check_durations(const subscription& s) {
  // A lease ends on a whole second, so a shorter one would be a promise of
  // less than the table can keep; no poll interval at all would be a spin.
  const struct {
    std::string_view name;
    duration value;
    duration least;
  } durations[] = {
    {"poll_interval", s.poll_interval(), 1ms},
    {"lease", s.lease(), 1s},
    {"timeout", s.settings.timeout, 0s},
    {"drain_timeout", s.settings.drain_timeout, 0s},
    {"max_age", s.settings.max_age.value_or(1s), 1ms},
    {"keep_finished", s.settings.keep_finished.value_or(0s), 0s},
    {"expires_after", s.settings.expires_after.value_or(1s), 1ms},
  };
  for (const auto& d : durations)
    if (auto checked = within(d.name, d.value, d.least); !checked)
      return checked;
  return {};
}

result check_backoff(const backoff& wait) {
  if (auto checked = within("backoff.first", wait.first, 0s); !checked)
    return checked;
  if (auto checked = within("backoff.cap", wait.cap, wait.first); !checked)
    return checked;
  if (!std::isfinite(wait.factor) || wait.factor < 1)
    return refuse_setting("backoff.factor is " + real_text(wait.factor)
                          + "; it must be 1 or more");
  if (!(wait.jitter >= 0 && wait.jitter <= 1))
    return refuse_setting("backoff.jitter is " + real_text(wait.jitter)
                          + "; it must be between 0 and 1");
  return within("backoff.step", wait.step, 0s);
}

result check_policy(std::string_view name, const failure_policy& policy) {
  if (policy.what == failure_policy::kind::retry_after)
    if (auto checked = within(name, policy.delay, 0s); !checked)
      return checked;
  return policy.wait ? check_backoff(*policy.wait) : result{};
}

result check_policies(const subscription& s) {
  if (auto checked = check_policy("on_decode_failure",
                                  s.settings.on_decode_failure);
      !checked)
    return checked;
  for (const auto& on : s.settings.on_error)
    if (auto checked = check_policy("on_error", on.what); !checked)
      return checked;
  return check_policy("on_failure", s.settings.on_failure);
}

result check_group(const subscription& s) {
  if (s.name.empty())
    return refuse_setting("a subscription's name is empty; give it a name");
  if (s.settings.group && !s.description.has(column_role::group))
    return refuse_setting("group is set and no column of the table has the "
                          "role group; remove group or name the column");
  return {};
}

result check_order(const subscription& s) {
  if (s.settings.workers_by_key
      && !s.description.has(column_role::partition_key))
    return refuse_setting(
      "workers_by_key is set and no column of the table has "
      "the role partition_key; name the column, or remove "
      "workers_by_key");
  return {};
}

/// The lock of the advisory form keeps the jobs of a key apart only if all of
/// them have the same lock key.
result check_ordered_lock_key(const table& t) {
  const auto* key = t.find(column_role::partition_key);
  const auto* group = t.find(column_role::group);
  for (const auto& part : t.lock_key())
    if (part.kind == key_part::kind_type::column && part.text != key->name
        && !(group && part.text == group->name))
      return refuse_setting(
        "ordered_by_key is set, but lock_key uses {" + part.text
        + "}, so two jobs of one key could run at once; use a lock_key such as "
          "\""
        + t.name().name() + "-{" + key->name + "}\", or the lease form");
  return {};
}

result check_ordered_by_key(const subscription& s) {
  const auto& t = s.description;
  if (!s.settings.ordered_by_key || t.only_row())
    return {};
  const std::pair<bool, std::string_view> conflicts[] = {
    {!t.has(column_role::partition_key),
     "no column of the table has the role partition_key; name the column"},
    {t.is_fifo(), "fifo runs all keys in one sequence; remove fifo"},
    {t.has_custom(event::claim),
     "a custom claim decides which jobs run; remove the custom claim"},
    {s.settings.workers_by_key,
     "workers_by_key is a weaker form of it; remove workers_by_key"},
    {s.settings.most_at_once.has_value(),
     "it already runs one job of a key at a time; remove most_at_once"}};
  for (const auto& [applies, reason] : conflicts)
    if (applies)
      return refuse_setting("ordered_by_key is set, but " + std::string{reason}
                            + ", or remove ordered_by_key");
  return check_ordered_lock_key(t);
}

result check_fair_by_key(const subscription& s) {
  const auto& t = s.description;
  if (!s.settings.fair_by_key || t.only_row())
    return {};
  const std::pair<bool, std::string_view> conflicts[] = {
    {!t.has(column_role::partition_key),
     "no column of the table has the role partition_key; name the column"},
    {t.kind() != form::lease,
     "only the lease form takes turns; add a locked_until column"},
    {t.is_fifo(), "fifo runs all keys in one sequence; remove fifo"},
    {t.has_custom(event::claim),
     "a custom claim decides which jobs run; remove the custom claim"}};
  for (const auto& [applies, reason] : conflicts)
    if (applies)
      return refuse_setting("fair_by_key is set, but " + std::string{reason}
                            + ", or remove fair_by_key");
  return {};
}

result check_expiry(const subscription& s) {
  if (!s.settings.expires_after || s.description.has(column_role::retry_after)
      || s.description.has(column_role::created_at))
    return {};
  return refuse_setting("expires_after is set, but no column has the role "
                        "retry_after or created_at; name one of them, or "
                        "remove expires_after");
}

/// Each row asks for its place on one session, which does no more than this.
result check_limit(const subscription& s, std::string_view name,
                   std::optional<std::uint32_t> value, std::uint32_t most) {
  if (!value)
    return {};
  if (*value > most)
    return refuse_setting(std::string{name} + " is " + std::to_string(*value)
                          + "; no more than " + std::to_string(most)
                          + " can be counted, so remove it");
  if (!s.description.has(column_role::retry_after))
    return refuse_setting(
      std::string{name}
      + " is set and no column of the table has the role retry_after, which "
        "jobs over the limit need to wait; name the column, or remove "
      + std::string{name});
  return {};
}

result check_limits(const subscription& s) {
  return check_limit(s, "most_at_once", s.settings.most_at_once, 1000)
    .and_then([&] {
      return check_limit(s, "most_a_minute", s.settings.most_a_minute, 60000);
    });
}

/// Only in the row lock form is there a transaction for rows to share.
result check_commits(const subscription& s) {
  if (s.settings.commit_every == 1)
    return {};
  if (s.description.kind() != form::row_lock)
    return refuse_setting("commit_every is for the row lock form, and this "
                          "table is in the "
                          + std::string{to_string(s.description.kind())}
                          + " form, which commits by itself; remove "
                            "commit_every");
  if (s.settings.batch > 1)
    return refuse_setting(
      "commit_every and batch are both set; the jobs of a batch already share "
      "a commit, so remove commit_every");
  if (s.settings.workers_by_key)
    return refuse_setting(
      "commit_every and workers_by_key are both set, which could reorder the "
      "jobs of one key; remove commit_every");
  if (s.transactional)
    return refuse_setting(
      "commit_every is set, but the handler writes in its job's transaction, "
      "which no other job can share; remove commit_every");
  return {};
}

/// A function ends one row at a time, by the session that holds it.
result check_calls(const subscription& s) {
  for (const auto& e : s.description.custom())
    if (s.transactional && e.query.index() != 0
        && (e.what == event::claim || e.what == event::extend))
      return refuse_setting(
        "the custom " + std::string{to_string(e.what)}
        + " is a function, which a handler that takes a transaction cannot "
          "have; write it in SQL");
  const bool has_calls = std::ranges::any_of(
    s.description.custom(), [](const auto& e) { return bool{e.call}; });
  const bool is_shared = s.keeps_session() && s.rows_a_session() > 1;
  if (!has_calls || !(s.transactional || is_shared))
    return {};
  return refuse_setting(
    "a custom function settles this table's jobs, and "
    + std::string{s.transactional
                    ? "its handler writes in the same transaction; move the "
                      "function's work into the handler"
                    : "does so one at a time; remove batch and commit_every"});
}

/// How a transaction opens is of no use where none is open beside a row.
result check_opening(const subscription& s) {
  const auto opens = s.description.opens();
  const auto kind = s.description.kind();
  if (opens == transaction_mode::standard || kind == form::row_lock
      || s.transactional)
    return {};
  return refuse_setting(
    std::string{setting_of(opens)} + " is " + std::string{to_string(opens)}
    + ", and in the " + std::string{to_string(kind)}
    + " form no transaction is open for a job unless its handler takes one; "
      "make it take inbox::transaction<Db>&, or remove "
    + std::string{setting_of(opens)});
}

/// A lease on a table without one would be silently ignored (C-017).
result check_lease(const subscription& s) {
  if (s.description.kind() != form::lease && s.settings.lease)
    return refuse_setting("lease is set and no column of the table has the "
                          "role locked_until; remove lease or name the column");
  return {};
}

result check_target_table(const subscription& s) {
  const auto target = table_name::parse(*s.settings.dead_letter);
  if (!target)
    return refuse_declaration("dead_letter must name the table that dead jobs "
                              "move to, as there is no group column: "
                              + target.error().message());
  if (*target == s.description.name())
    return refuse_declaration("dead_letter names the queue's own table; name "
                              "another table with the same columns");
  return {};
}

result check_target_group(const subscription& s) {
  if (s.settings.dead_letter->empty())
    return refuse_declaration(
      "dead_letter is empty; name the group that dead jobs move to");
  if (*s.settings.dead_letter == s.group())
    return refuse_declaration("dead_letter names the queue's own group, which "
                              "would run the job again; name another group");
  return {};
}

result check_cap(const subscription& s) {
  const auto& cap = s.settings.max_attempts;
  if (cap == 0U)
    return refuse_setting("max_attempts is 0; at least 1 is needed");
  if (!cap
      && (s.description.has(column_role::max_attempts)
          || s.description.has(column_role::max_retries)))
    return refuse_declaration("a column holds each job's own attempt limit; "
                              "also set max_attempts, for jobs without one");
  if (cap && !s.description.has(column_role::attempt))
    return refuse_declaration("max_attempts is set and no column of the table "
                              "has the role attempt; name the column that "
                              "counts attempts");
  if (s.settings.max_age && !s.description.has(column_role::created_at))
    return refuse_declaration("max_age is set and no column of the table has "
                              "the role created_at; name the column that says "
                              "when a row was added");
  return {};
}

result check_keep_finished(const subscription& s) {
  if (s.settings.keep_finished && !s.description.has(column_role::processed_at))
    return refuse_setting("keep_finished is set, but no column has the role "
                          "processed_at, which records when a job finished; "
                          "name the column, or remove keep_finished");
  return {};
}

/// Whether a job can become a dead letter although `dead_letter` is not set.
bool needs_no_destination(const subscription& s) {
  const auto is_dead_letter = [](const custom_event& e) {
    return e.what == event::dead_letter;
  };
  const auto uses_destination = [](const std::string& text) {
    return uses(text, "destination");
  };
  for (const auto& e : s.description.custom())
    if (is_dead_letter(e) && std::ranges::any_of(e.texts, uses_destination))
      return false;
  return s.description.has(column_role::status)
         || s.description.has_custom(event::dead_letter);
}

result check_dead_status(const subscription& s) {
  if (s.settings.dead_letter)
    return refuse_declaration("dead_letter is set, but the table has a status "
                              "column: dead jobs stay in place, with the dead "
                              "status; remove dead_letter");
  if (!needs_no_destination(s))
    return refuse_declaration("custom dead_letter uses :destination, which a "
                              "table with a status column does not have; write "
                              "the destination into the statement");
  return check_cap(s);
}

/// What a row may have and where it goes then come together (C-105).
result check_declaration(const subscription& s) {
  const auto& [cap, age, target] = std::tie(
    s.settings.max_attempts, s.settings.max_age, s.settings.dead_letter);
  if (s.description.has(column_role::status))
    return check_dead_status(s);
  if (!cap && !age && !target)
    return {};
  if (!target && needs_no_destination(s))
    return check_cap(s);
  if (!target && cap)
    return refuse_declaration("max_attempts is set without dead_letter; say "
                              "where a job goes after its last attempt");
  if (!target)
    return refuse_declaration(
      "max_age is set without dead_letter; say where an older job goes");
  if (!cap && !age)
    return refuse_declaration(
      "dead_letter is set without max_attempts; set max_attempts or max_age");
  if (auto checked = check_cap(s); !checked)
    return checked;
  return s.description.has(column_role::group) ? check_target_group(s)
                                               : check_target_table(s);
}

result check_result_column(const subscription& s) {
  const auto& t = s.description;
  if (!t.has(column_role::result) || t.has(column_role::status)
      || t.has(column_role::processed_at))
    return {};
  return refuse(errc::declaration,
                "the table has a result column, but a finished job is deleted "
                "with its result; describe a status or a processed_at column");
}

using rule = result (*)(const subscription&);

constexpr rule rules[] = {
  check_group,         check_counts,         check_durations,
  check_policies,      check_order,          check_limits,
  check_commits,       check_opening,        check_calls,
  check_lease,         check_declaration,    check_keep_finished,
  check_result_column, check_ordered_by_key, check_fair_by_key,
  check_expiry};

} // namespace

std::optional<table_name> subscription::dead_letter_table() const {
  if (!settings.dead_letter || description.has(column_role::group))
    return std::nullopt;
  auto target = table_name::parse(*settings.dead_letter);
  return target ? std::optional{std::move(*target)} : std::nullopt;
}

std::optional<std::string> subscription::dead_letter_group() const {
  if (!description.has(column_role::group))
    return std::nullopt;
  return settings.dead_letter;
}

time_point lease_end(time_point now, const subscription& queue) noexcept {
  // No job is claimed twice within this time, so a finer token is not needed.
  constexpr duration resolution = 16us;
  const auto step = queue.lease_step;
  const auto exact = after_delay(now, queue.lease());
  const auto fraction = exact - std::chrono::floor<std::chrono::seconds>(exact);
  return lease_end(now, queue.lease())
         + (fraction / std::max(step, resolution) * step);
}

expected<void> check(const subscription& s) {
  for (const auto holds : rules)
    if (auto checked = holds(s); !checked)
      return std::unexpected(
        std::move(checked).error().in_subscription(s.name).on_table(
          s.description.name().qualified()));
  return {};
}

} // namespace inbox
