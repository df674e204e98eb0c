#include "inbox/settings/queue.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "inbox/settings/relay.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::settings {

namespace {

constexpr std::array<std::pair<std::string_view, bool>, 2> processed_words{{
  {"when_sent", false},
  {"when_handled", true},
}};

constexpr std::array<std::pair<std::string_view, failure_policy>, 3>
  unsent_words{{
    {"fail", fail_fast},
    {"set_aside", keep_row},
    {"skip", {failure_policy::kind::drop, {}, {}}}, // which keeps the reason
  }};

/// The backoff of on_failure = "retry"; its keys mean nothing elsewhere.
void read_backoff(section& in, failure_policy& policy) {
  auto wait = in.inner("backoff");
  const auto retries = policy.what == failure_policy::kind::retry;
  if (wait && !retries)
    in.refuse("backoff", "backoff belongs to on_failure = \"retry\"; remove "
                         "one of the two");
  if (!retries)
    return;
  auto& how = policy.wait ? *policy.wait : policy.wait.emplace();
  if (!wait)
    return;
  if (wait->has("step")) // it grows by that alone, unless a factor is given
    how.factor = 1;
  wait->read("first", how.first, 0s);
  wait->read("factor", how.factor);
  wait->read("cap", how.cap, 0s);
  wait->read("jitter", how.jitter);
  wait->read("step", how.step, 0s);
  in.take(wait->finish());
}

void read_policy(section& in, std::string_view key, failure_policy& into) {
  std::string text;
  in.read(key, text);
  if (!in.has(key) || text.empty())
    return;
  if (auto parsed = parse_policy(text))
    into = *parsed;
  else
    in.refuse(key, std::string{key} + ": " + parsed.error().message());
}

void read_policies(section& in, subscription_settings& how) {
  read_policy(in, "on_decode_failure", how.on_decode_failure);
  read_policy(in, "on_failure", how.on_failure);
  if (how.on_failure.what == failure_policy::kind::retry_after
      || how.on_failure.what == failure_policy::kind::keep)
    in.refuse("on_failure", "on_failure must be retry, drop, ack or stop; for "
                            "a delay write \"retry\" and a backoff");
  read_backoff(in, how.on_failure);
}

std::vector<std::string> read_exec(section& in) {
  std::vector<std::string> exec;
  in.read("exec", exec);
  if (in.has("exec") && (exec.empty() || exec.front().empty()))
    in.refuse("exec", "exec must be a program and its arguments, such as "
                      "[\"./send-mail\", \"--fast\"]");
  return exec;
}

/// A queue without a handler of its own inherits the standard table's.
http_endpoint read_endpoint(section& in, const queue_settings* standard) {
  http_endpoint endpoint;
  if (standard && !in.has("exec"))
    endpoint = standard->endpoint;
  in.read("url", endpoint.url);
  in.read_one_or_more("secrets", endpoint.secrets);
  if (in.has("url") && endpoint.url.empty())
    in.refuse("url", "url is empty; write an http:// or https:// URL");
  if (in.has("url") && (in.has("exec") || in.has("long_running")))
    in.refuse("url", "url and a program are both set; a queue has one handler");
  return endpoint;
}

/// The key a refusal of `check` is about: its message begins with it.
std::string key_of(const failure& refused) {
  return refused.message().substr(0, refused.message().find_first_of(" ."));
}

/// The key a refusal of `table::make` is about.
std::string_view key_of(const failure& refused, const table_spec& spec) {
  if (refused.code() == errc::lease_on_database_clock)
    return "clock";
  if (!refused.statement().empty())
    return "custom";
  const bool has_id = std::ranges::contains(spec.columns, column_role::id,
                                            &table_column::role);
  const bool is_of_values = refused.message().starts_with("status_values")
                            || refused.message().starts_with("attempts_from");
  return spec.lock_key && has_id && !is_of_values ? "lock_key" : "columns";
}

/// Checks the description, for which every key must have been readable.
expected<table> describe(section& in, const table_spec& spec) {
  if (auto read = in.finish(); !read)
    return std::unexpected(std::move(read).error());
  auto described = table::make(spec);
  if (described)
    return described;
  const auto& why = described.error();
  in.refuse(key_of(why, spec), why.message(), why.code());
  return std::unexpected(in.finish().error());
}

/// What a record needs beside its id, and what `keep` does.
void check_records(section& in, const table& t) {
  for (const auto& [role, key] : {std::pair{column_role::group, "name"},
                                  std::pair{column_role::payload, "payload"}})
    if (!t.has(role) && !is_debezium_outbox(t))
      in.refuse("columns",
                std::string{"no column has the role "} + key
                  + "; name the one that holds the message's " + key,
                errc::invalid_description);
  if (in.has("keep") && !t.has(column_role::processed_at))
    in.refuse(
      "keep",
      "keep is set and no column of the table has the role processed_at, so "
      "processed records are deleted at once; remove keep or name the column");
}

} // namespace

subscription_settings read_settings(section& in, subscription_settings how) {
  in.read("group", how.group);
  in.read("workers", how.workers, 1);
  in.read("batch", how.batch, 1);
  in.read("workers_by_key", how.workers_by_key);
  in.read("ordered_by_key", how.ordered_by_key);
  in.read("fair_by_key", how.fair_by_key);
  in.read("most_at_once", how.most_at_once, std::uint32_t{1});
  in.read("most_a_minute", how.most_a_minute, std::uint32_t{1});
  in.read("commit_every", how.commit_every, 1);
  in.read("prefetch", how.prefetch, 1);
  in.read("handler_pool", how.handler_pool, std::uint32_t{1});
  in.read("timeout", how.timeout, 0s);
  in.read("poll_interval", how.poll_interval, 1ms);
  in.read("lease", how.lease, 1s);
  in.read("max_attempts", how.max_attempts, std::uint32_t{1});
  in.read("max_age", how.max_age, 1ms);
  in.read("expires_after", how.expires_after, 1ms);
  in.read("dead_letter", how.dead_letter);
  read_policies(in, how);
  in.read("drain_timeout", how.drain_timeout, 0s);
  in.read("keep_finished", how.keep_finished, 0s);
  in.read("delete_when_done", how.delete_when_done);
  return how;
}

expected<queue_settings> read_queue(section& in,
                                    const queue_settings* standard) {
  if (in.has("table") || in.has("columns"))
    standard = nullptr;
  bool all_columns = false;
  auto spec = standard ? standard->declared : read_table(in, all_columns);
  if (standard)
    in.read("schema", spec.schema);
  const auto how = read_settings(in, standard ? standard->queue.settings
                                              : subscription_settings{});
  auto exec = read_exec(in);
  // The setting describes a program, so it is inherited only with the program.
  bool long_running = standard && standard->long_running
                      && (exec.empty() || standard->exec.empty());
  in.read("long_running", long_running);
  auto endpoint = read_endpoint(in, standard);
  if (standard && exec.empty() && endpoint.url.empty())
    exec = standard->exec;
  if (const auto named = standard_queue(in.key()); standard && !named)
    in.refuse({}, named.error().message());
  auto described = describe(in, spec);
  if (!described)
    return std::unexpected(std::move(described).error());
  subscription queue{in.key(), std::move(*described), how};
  // A program has no transaction. Whoever serves the queue by a function of his
  // own may let it take one, and is told then if it does not.
  queue.transactional = exec.empty() && endpoint.url.empty()
                        && queue.description.kind() != form::row_lock;
  if (auto checked = check(queue); !checked)
    in.refuse(key_of(checked.error()), checked.error().message(),
              checked.error().code());
  queue.transactional = false;
  if (auto read = in.finish(); !read)
    return std::unexpected(std::move(read).error());
  return queue_settings{std::move(queue),   std::move(exec), all_columns,
                        std::move(spec),    in.where(),      long_running,
                        std::move(endpoint)};
}

expected<record_settings> read_outbox(section& in) {
  if (in.key().find('*') != std::string::npos)
    in.refuse({}, "an outbox is named after one message, and * is not a "
                  "wildcard here; add a section for each name");
  auto spec = read_records(in);
  bool until_handled = false;
  duration resend_after = 30s;
  auto unsent = keep_row;
  std::optional<duration> keep;
  duration timeout = 5min;
  in.read("processed", until_handled, processed_words);
  in.read("resend_after", resend_after, 1ms);
  in.read("unsent", unsent, unsent_words);
  in.read("keep", keep, 0s);
  in.read("timeout", timeout, 0s);
  auto exec = read_exec(in);
  auto relay = read_relay(in);
  if (in.has("timeout"))
    relay.timeout = timeout;
  auto described = describe(in, spec);
  if (!described)
    return std::unexpected(std::move(described).error());
  check_records(in, *described);
  check_relay_keys(in, relay, *described);
  if (auto read = in.finish(); !read)
    return std::unexpected(std::move(read).error());
  subscription queue{in.key(), std::move(*described), {}};
  queue.settings.on_decode_failure = unsent;
  queue.settings.timeout = timeout;
  queue.ended_by_others = until_handled;
  return record_settings{
    {std::move(queue), std::move(exec), false, std::move(spec), in.where()},
    until_handled,
    resend_after,
    keep,
    std::move(relay)};
}

} // namespace inbox::settings
